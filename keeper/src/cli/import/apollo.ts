import { KeeperError } from '../../base/errors.js'
import { formats, parseConfig } from '../../features/config/compile/formats/parse.js'
import { printValue } from '../../features/config/compile/formats/print.js'
import { below, isObject, type Json } from '../../features/config/compile/text/json.js'
import { sourceText } from '../../features/config/compile/text/text.js'
import { namespaceText } from './apollo-items.js'
import { openArchive, readOrSkip } from './archive.js'
import { type ImportEntry, type ImportSource, type Item, isSkipped } from './item.js'
import type { ArchivedFile } from './zip.js'

/** A file of Apollo's export: `owner/appId/ENV/appId+cluster+namespace.properties`. */
interface Namespace {
  readonly file: ArchivedFile
  readonly app: string
  readonly env: string
  readonly cluster: string
  /** Without its extension. */
  readonly name: string
  readonly extension: string
}

/** The Apollo cluster (a deployment group, such as a data centre) that every app has. */
const base = 'default'

/**
 * Opens the ZIP that Apollo's portal exports. An app becomes a folder and a namespace a config. A cluster other than
 * `default` becomes an overlay for processes with the label `idc=CLUSTER`. Only one environment is imported. Rejects
 * with E_INVALID_ARGUMENT if there are several and `env` names none of them.
 */
export async function openApollo(from: string, env: string | undefined): Promise<ImportSource> {
  const files = await openArchive(from)
  const all = files.flatMap((file) => namespaceOf(file, files.length === 1) ?? [])
  if (all.length === 0)
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      `${from}: no file is named app+cluster+namespace, as Apollo exports them`,
    )
  const chosen = chooseEnv(all, env)
  const known = new Set(all.map(({ file }) => file))
  const others = files.filter((file) => !known.has(file) && !file.path.endsWith('.metadata'))
  return { title: `apollo ${from}`, items: () => items(all, others, chosen), close: () => {} }
}

function chooseEnv(all: readonly Namespace[], wanted: string | undefined): string {
  const envs = [...new Set(all.map(({ env }) => env))].sort()
  const chosen =
    wanted === undefined && envs.length === 1
      ? envs[0]
      : // '' is the environment of files that lie in no folder, and matches any `--env`.
        envs.find((env) => env === '' || env.toLowerCase() === wanted?.toLowerCase())
  if (chosen !== undefined) return chosen
  throw new KeeperError('E_INVALID_ARGUMENT', `--env: choose one of ${envs.join(', ')}; a directory is one environment`)
}

async function* items(
  all: readonly Namespace[],
  others: readonly ArchivedFile[],
  env: string,
): AsyncIterable<ImportEntry> {
  const wanted = all.filter((one) => one.env === env).sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1))
  const bases = new Map<string, ImportEntry>()
  for (const { file, app, name, cluster, extension } of wanted) {
    const path = [...(app ? [app] : []), cluster === base ? name : `${name}@idc=${cluster}`]
    const entry = await readOrSkip(file, (bytes) => ({ path, bytes: namespaceText(bytes, extension), extension }))
    const id = `${app}/${name}.${extension}`
    const under = bases.get(id)
    if (cluster === base) bases.set(id, entry)
    if (cluster === base || isSkipped(entry)) yield entry
    else if (under && !isSkipped(under)) yield overlayOf(under, entry)
    else yield { path: file.path, reason: `the cluster ${base} has no ${name} that it could overlay` }
  }
  for (const { path } of others) yield { path, reason: 'it is not named app+cluster+namespace' }
  for (const one of all)
    if (one.env !== env)
      yield { path: one.file.path, reason: `of another environment: import it with --env ${one.env}` }
}

/**
 * Builds the overlay for an Apollo cluster. In Apollo its YAML or JSON replaces that of `default`, but an overlay is
 * merged, so the overlay deletes the keys that the Apollo cluster lacks.
 */
function overlayOf(under: Item, item: Item): Item {
  const overlay = { ...item, isOverlay: true }
  const format = formats.get(item.extension ?? '')
  if (format !== 'yaml' && format !== 'json') return overlay
  const [before, after] = [under, item].map(({ bytes }) => parseConfig(format, sourceText(bytes)).value)
  const patch = after && withDeletes(before, after)
  if (!patch || JSON.stringify(patch) === JSON.stringify(after)) return overlay
  return { ...overlay, bytes: Buffer.from(printValue(format, patch)) }
}

function withDeletes(before: Json | undefined, after: Json): Json {
  if (!isObject(before) || !isObject(after)) return after
  const kept = Object.entries(after).map(([key, value]) => [key, withDeletes(below(before, key), value)])
  const gone = Object.keys(before).filter((key) => !Object.hasOwn(after, key))
  return Object.fromEntries([...kept, ...gone.map((key) => [key, { $delete: true }])])
}

/** A sort key that puts the `default` cluster before the overlays of the same namespace. */
const orderOf = ({ app, name, cluster }: Namespace): string => [app, name, cluster === base ? '' : cluster].join('\0')

/** Parses a file's path as a namespace, if it is one. A namespace that was exported alone may lack app and cluster. */
function namespaceOf(file: ArchivedFile, isAlone: boolean): Namespace | undefined {
  const folders = file.path.split('/')
  const isBare = isAlone && /^[^/+]+\.(?:properties|ya?ml|json|xml|txt)$/.test(file.path)
  const [app = '', cluster, namespace, ...more] = isBare ? ['', base, file.path] : (folders.at(-1) ?? '').split('+')
  if (!cluster || !namespace || more.length > 0) return undefined
  const dot = namespace.lastIndexOf('.')
  if (dot < 1 || namespace.endsWith('.metadata')) return undefined
  const env = folders.at(-2) ?? ''
  return { file, app, env, cluster, name: namespace.slice(0, dot), extension: namespace.slice(dot + 1).toLowerCase() }
}
