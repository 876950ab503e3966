import { invalidArgument } from '../../base/errors.js'
import { sourceText } from '../../compiler/text/text.js'
import { openArchive } from './archive.js'
import type { Skipped } from './item.js'
import type { ArchivedFile } from './zip.js'

/** The file of one namespace in one cluster: `owner/appId/ENV/appId+cluster+namespace.properties`. */
export interface NamespaceFile {
  readonly file: ArchivedFile
  /** '' for a namespace that was exported alone. */
  readonly app: string
  readonly env: string
  readonly cluster: string
  /** Without its extension. */
  readonly name: string
  readonly extension: string
}

/** Says which app owns a namespace. */
export interface Definition {
  readonly app: string
  /** With its extension, unless it holds properties. */
  readonly name: string
  readonly isPublic: boolean
}

export interface ApolloExport {
  readonly namespaces: readonly NamespaceFile[]
  /** Only an export of all apps from Apollo 2 has them. */
  readonly definitions: readonly Definition[]
  readonly skipped: readonly Skipped[]
}

/** The Apollo cluster (a deployment group, such as a data centre) that every app has. */
export const defaultCluster = 'default'

/** Reads an export. Rejects with E_INVALID_ARGUMENT if it has several environments and `env` names none of them. */
export async function readApolloExport(from: string, env: string | undefined): Promise<ApolloExport> {
  const files = await openArchive(from)
  const all = files.flatMap((file) => namespaceOf(file, files.length === 1) ?? [])
  if (all.length === 0) throw invalidArgument(`${from}: no file is named app+cluster+namespace, as Apollo exports them`)
  const chosen = chooseEnv(all, env)
  const known = new Set(all.map(({ file }) => file))
  const definitions: Definition[] = []
  const skipped: Skipped[] = []
  for (const file of files) {
    const { path } = file
    if (path.endsWith('.appnamespace.metadata')) {
      const definition = await definitionOf(file).catch(() => undefined)
      if (definition) definitions.push(definition)
      else skipped.push({ path, reason: 'it cannot be read, so links to this namespace lack the owner’s values' })
    } else if (!known.has(file) && !path.endsWith('.metadata'))
      skipped.push({ path, reason: 'it is not named app+cluster+namespace' })
  }
  for (const one of all)
    if (one.env !== chosen)
      skipped.push({ path: one.file.path, reason: `of another environment: import it with --env ${one.env}` })
  return { namespaces: all.filter((one) => one.env === chosen), definitions, skipped }
}

async function definitionOf(file: ArchivedFile): Promise<Definition | undefined> {
  const { appId: app, name, isPublic }: Record<string, unknown> = JSON.parse(sourceText(await file.read()))
  return typeof app === 'string' && typeof name === 'string' ? { app, name, isPublic: isPublic === true } : undefined
}

function chooseEnv(all: readonly NamespaceFile[], wanted: string | undefined): string {
  const envs = [...new Set(all.map(({ env }) => env))].sort()
  const chosen =
    wanted === undefined && envs.length === 1
      ? envs[0]
      : // '' is the environment of files that lie in no folder, and matches any `--env`.
        envs.find((env) => env === '' || env.toLowerCase() === wanted?.toLowerCase())
  if (chosen !== undefined) return chosen
  throw invalidArgument(`--env: choose one of ${envs.join(', ')}; a directory is one environment`)
}

/** Parses a file's path as a namespace, if it is one. A namespace that was exported alone may lack app and cluster. */
function namespaceOf(file: ArchivedFile, isAlone: boolean): NamespaceFile | undefined {
  const folders = file.path.split('/')
  const isBare = isAlone && /^[^/+]+\.(?:properties|ya?ml|json|xml|txt)$/.test(file.path)
  const [app = '', cluster, namespace, ...more] = isBare
    ? ['', defaultCluster, file.path]
    : (folders.at(-1) ?? '').split('+')
  if (!cluster || !namespace || more.length > 0) return undefined
  const dot = namespace.lastIndexOf('.')
  if (dot < 1 || namespace.endsWith('.metadata')) return undefined
  const env = folders.at(-2) ?? ''
  return { file, app, env, cluster, name: namespace.slice(0, dot), extension: namespace.slice(dot + 1).toLowerCase() }
}
