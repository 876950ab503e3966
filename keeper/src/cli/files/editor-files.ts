import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { homedir } from 'node:os'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { plainJson } from '@keeper/proto/wire'
import { applyEdits, modify, type ParseError, parse } from 'jsonc-parser'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { withSlashes } from '../../base/platform.js'
import { readIfThere } from '../../base/read-input.js'
import { testsSchema } from '../../compiler/config/expectations-schema.js'
import { parseJson } from '../../compiler/formats/json.js'
import { accessSchema } from '../../compiler/source/access-file.js'
import { bridgeSchema } from '../../compiler/source/bridge-file.js'
import { roleSchema } from '../../compiler/source/role-files.js'
import { settingsSchema } from '../../compiler/source/settings-schema.js'
import { isObject, type Json } from '../../compiler/text/json.js'
import { sourceText } from '../../compiler/text/text.js'
import { forEditors } from '../../compiler/typegen/editor-schema.js'
import type { SourceTree } from '../../compiler/types.js'
import { BRIDGE_CONFIG } from '../../model/bridge.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'

export interface EditorFiles {
  readonly workspace: string
  /** Path → text. */
  readonly files: ReadonlyMap<string, string>
  readonly schemas: number
  /** Paths of schema files that hold no valid schema. */
  readonly invalid: readonly string[]
}

/**
 * Builds the editor schemas and settings for the config directory `dir`, with paths relative to the workspace. Removes
 * what an earlier export wrote for the same directory. Throws E_INVALID_ARGUMENT if `workspace` does not contain `dir`,
 * and E_INVALID_CONFIG if the existing settings cannot be parsed.
 */
export async function exportSchemas(tree: SourceTree, dir: string, workspace?: string): Promise<EditorFiles> {
  const home = resolve(workspace ?? nearestWorkspace(resolve(dir)))
  // `home` is the workspace. `inside` is the config directory and `base` the schemas' folder, both relative to it.
  const inside = withSlashes(relative(home, resolve(dir)))
  if (inside.startsWith('..')) throw invalidArgument(`--workspace ${home} is not a folder above ${dir}`)
  const base = ['.vscode/keeper', inside].filter(Boolean).join('/')
  const files = new Map<string, string>()
  const associations: Association[] = []
  const invalid: string[] = []
  for (const { path, bytes } of tree.files.filter((file) => file.path.endsWith('.schema.json'))) {
    const { value } = parseJson(sourceText(bytes))
    if (!isObject(value)) invalid.push(path)
    else associations.push(...addSchemas(files, home, base, inside, path.slice(0, -'.schema.json'.length), value))
  }
  // Each config has three associations: for its base file, its overlay files and its `.overlays` file.
  const schemas = associations.length / 3
  for (const [name, schema] of Object.entries({ [ACCESS_CONFIG]: accessSchema, [BRIDGE_CONFIG]: bridgeSchema }))
    associations.push(...addSchemas(files, home, base, inside, name, schema as Schema))
  // A pattern also fits the role files that are yet to be written. It cannot tell them from overlays, so none is whole.
  addSchemas(files, home, base, inside, '_keeper/role', roleSchema as Schema)
  const anyRoleFile = { anyOf: ['overlay', 'overlays'].map((kind) => ({ $ref: `./role.${kind}.schema.json` })) }
  for (const [name, stem, schema] of [
    ['roles', 'roles/*/*', anyRoleFile],
    ['settings', 'settings', settingsSchema],
    ['tests', 'tests/*', testsSchema],
  ] as const) {
    const url = `${base}/_keeper/${name}.schema.json`
    files.set(join(home, url), schemaText(schema))
    associations.push({ url, stem: [inside, '_keeper', stem].filter(Boolean).join('/'), isPattern: true })
  }
  const settings = join(home, '.vscode/settings.json')
  files.set(settings, await mergedSettings(settings, base, associations))
  await rm(join(home, base), { recursive: true, force: true })
  return { workspace: home, files, schemas, invalid }
}

type Schema = Parameters<typeof forEditors>[0]

function addSchemas(
  files: Map<string, string>,
  home: string,
  base: string,
  inside: string,
  name: string,
  schema: Schema,
): Association[] {
  const short = name.slice(name.lastIndexOf('/') + 1)
  const schemas = forEditors(schema, `./${encodeURIComponent(short)}.overlay.schema.json`)
  const url = (kind: string) => `${base}/${name}${kind}.schema.json`
  for (const [kind, text] of Object.entries({
    '': schemas.config,
    '.overlay': schemas.overlay,
    '.overlays': schemas.overlays,
  }))
    files.set(join(home, url(kind)), schemaText(text))
  const stem = [inside, name].filter(Boolean).join('/')
  return [
    { url: url(''), stem },
    { url: url('.overlay'), stem: `${stem}@*`, isPattern: true },
    { url: url('.overlays'), stem: `${stem}.overlays` },
  ]
}

const schemaText = (schema: Schema): string => `${plainJson(schema, 2)}\n`

async function mergedSettings(file: string, base: string, associations: readonly Association[]): Promise<string> {
  const existing = (await readIfThere(file, limits.fileBytesMax))?.toString() ?? '{}\n'
  const merged = mergeSettings(existing, base, associations)
  if (merged !== undefined) return merged
  throw new KeeperError('E_INVALID_CONFIG', `${file} is not a JSON object: correct it first; it was left as it is`)
}

/**
 * Guesses the workspace: the nearest folder with `.git` or `.vscode`, else the current folder, else the parent of
 * `dir`. It avoids `dir` itself, because editor files are not configs. The `.vscode` in the home folder belongs to the
 * editor and does not count.
 */
function nearestWorkspace(dir: string): string {
  for (let folder = dir; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder
    if (folder !== homedir() && existsSync(join(folder, '.vscode'))) return folder
    if (folder === dirname(folder)) break
  }
  return dir.startsWith(`${process.cwd()}${sep}`) ? process.cwd() : dirname(dir)
}

/** A schema file and the config files that it applies to. Both paths are relative to the workspace. */
interface Association {
  readonly url: string
  /** Path without extension. */
  readonly stem: string
  /** `*` in the stem is a wildcard. */
  readonly isPattern?: boolean
}

const options = { formattingOptions: { insertSpaces: true, tabSize: 2 } }

/**
 * Adds the associations to `json.schemas` and `yaml.schemas` in VS Code's settings, replacing earlier ones whose
 * schemas are below `base`. The rest of the text is unchanged. Undefined if the text is not a JSON object.
 */
export function mergeSettings(text: string, base: string, associations: readonly Association[]): string | undefined {
  const errors: ParseError[] = []
  const settings: Json | undefined = parse(text, errors, { allowTrailingComma: true, allowEmptyContent: true })
  if (errors.length > 0 || (settings !== undefined && !isObject(settings))) return undefined
  const own = (url: unknown) => typeof url === 'string' && url.replace(/^\.?\//, '').startsWith(`${base}/`)
  const { 'json.schemas': jsonSchemas, 'yaml.schemas': yamlSchemas } = settings ?? {}
  const json = [
    ...(Array.isArray(jsonSchemas) ? jsonSchemas.filter((entry) => !own(entry?.url)) : []),
    ...associations.map((one) => ({ fileMatch: patterns(one, ['json', 'jsonc'], '/'), url: `./${one.url}` })),
  ]
  const yaml = Object.fromEntries([
    ...Object.entries(isObject(yamlSchemas) ? yamlSchemas : {}).filter(([url]) => !own(url)),
    ...associations.map((one) => [`./${one.url}`, patterns(one, ['yaml', 'yml'], '')]),
  ])
  const whole = settings === undefined ? '{}\n' : text
  return [
    ['json.schemas', json],
    ['yaml.schemas', yaml],
  ].reduce((now, [key, value]) => applyEdits(now, modify(now, [key as string], value, options)), whole)
}

/** The globs of an association. Glob metacharacters in the path are replaced by `?`, which matches any character. */
const patterns = ({ stem, isPattern }: Association, extensions: readonly string[], start: string): string[] => {
  const escaped = stem.replace(isPattern ? /[?[\]{}!]/g : /[*?[\]{}!]/g, '?')
  return extensions.map((extension) => `${start}${escaped}.${extension}`)
}
