import { stat } from 'node:fs/promises'
import { attempt } from '../../base/attempt.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readInput } from '../../base/read-input.js'
import { type HttpAnswer, HttpServers, jsonOf, type Login } from './http.js'
import { type ImportEntry, type ImportSource, segmentsOf } from './item.js'
import { Notes } from './notes.js'
import { droppedOf, parseSourceAddress, type SourceAddress } from './source-address.js'

interface Exported {
  readonly key: string
  readonly value?: string | null
  readonly flags?: number | undefined
  /** Only Consul Enterprise has partitions and namespaces. */
  readonly partition?: string
  readonly namespace?: string
}

/** A key from an export or from a server. Only a server reports the session that holds a key. */
interface Pair extends Exported {
  readonly session?: string | undefined
}

/** The flags with which Consul's clients mark the keys of locks and semaphores, rounded as `JSON.parse` rounds them. */
const lockFlags: ReadonlySet<number> = new Set([0x2ddccbc058a50c18n, 0xe0f69a2baa414de0n].map(Number))

const defaultScope = 'default/default'
const scopeOf = ({ partition, namespace }: Exported): string => `${partition || 'default'}/${namespace || 'default'}`

/** Opens a file from `consul kv export`, or a running Consul. Rejects with E_INVALID_ARGUMENT. */
export async function openConsul(from: string, { user, password = '', token }: Login = {}): Promise<ImportSource> {
  const file = await stat(from).catch(() => undefined)
  if (file?.isFile())
    return { title: `consul ${from}`, items: () => exported(from, file.size), notes: new Notes('consulSessions') }
  // An argument that looks like a file's path is not tried as a host.
  if (/^[./]|^[^:/]*\.json$/.test(from))
    throw new KeeperError('E_INVALID_ARGUMENT', `cannot read ${from}: there is no such file`, { from })
  const place = parseSourceAddress(from, 8500)
  const servers = new HttpServers(
    place,
    'Consul wants a --token that may read these keys, or its proxy --user and --password',
  )
  if (token) servers.headers['x-consul-token'] = token
  if (user) servers.headers.authorization = `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`
  return { title: `consul ${place.text}`, items: () => walk(servers, place) }
}

async function* exported(file: string, size: number): AsyncIterable<ImportEntry> {
  if (size > limits.importFileBytesMax)
    throw new KeeperError('E_TOO_LARGE', `${file} has more than ${limits.importFileBytesMax} bytes: export it in parts`)
  const bytes = await readInput(file, limits.importFileBytesMax)
  // PowerShell writes redirected output as UTF-16.
  const all = parseExport(file, new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8').decode(bytes))
  // A process reads one namespace, so the keys of several must not end up in one config.
  const scopes = all.map(scopeOf)
  const scope = scopes.includes(defaultScope) ? defaultScope : scopes[0]
  for (const pair of all.toSorted((a, b) => (a.key < b.key ? -1 : 1)))
    if (scopeOf(pair) === scope) yield* entriesOfKey(pair, 0)
    else yield { path: pair.key, reason: `of another partition or namespace: export ${scopeOf(pair)} alone` }
}

function parseExport(file: string, text: string): Exported[] {
  const all: unknown = attempt(() => JSON.parse(text))
  const isEntry = (one: unknown) => typeof (one as Exported | null)?.key === 'string'
  if (Array.isArray(all) && all.every(isEntry)) return all as Exported[]
  throw new KeeperError('E_INVALID_ARGUMENT', `${file} is not an export of \`consul kv export\``, { file })
}

async function* walk(servers: HttpServers, place: SourceAddress): AsyncIterable<ImportEntry> {
  const { path, isContent, text } = place
  const dropped = droppedOf(place)
  const prefix = path.map((segment) => `${segment}/`).join('')
  const names = await read(servers, prefix, keysQuery)
  // `own` is the key with the folder's own name. It is not wanted if only the folder's contents are imported.
  const own = isContent
    ? undefined
    : await read(servers, path.join('/'), valueQuery).catch((error: KeeperError) => {
        // A token that may read the folder may still be denied the key with the folder's name.
        if (error.code !== 'E_PERMISSION' || !names) throw error
      })
  if (!names && !own)
    throw new KeeperError('E_NOT_FOUND', `Consul has no key below ${text}, or shows them only to another --token`)
  if (own) yield* entriesOfKey(pairOf(path.join('/'), own), dropped)
  if (names) yield* folder(servers, prefix, names, dropped)
}

const keysQuery = 'keys&separator=/'
/** Without `raw`, the answer has the key's flags and session. */
const valueQuery = ''

function pairOf(key: string, answer: HttpAnswer): Pair {
  const [pair] = [jsonOf(answer)].flat() as ({ Value?: string | null; Flags?: number; Session?: string } | null)[]
  if (pair?.Value === undefined) throw invalidArgument(`the answer for ${key} is not Consul’s: check the address`)
  return { key, value: pair.Value, flags: pair.Flags, session: pair.Session }
}

/** One folder's keys at a time: names first, then values. */
async function* folder(
  servers: HttpServers,
  prefix: string,
  names: HttpAnswer,
  dropped: number,
): AsyncIterable<ImportEntry> {
  if (names.headers.get('x-consul-results-filtered-by-acls') === 'true')
    yield { path: prefix, reason: 'Consul hides some of its keys from this --token' }
  for (const name of jsonOf(names) as readonly string[]) {
    const isFolder = name.endsWith('/') && name !== prefix
    const answer = await read(servers, name, isFolder ? keysQuery : valueQuery)
    if (!answer) yield { path: name, reason: 'it was deleted during the import' }
    else yield* isFolder ? folder(servers, name, answer, dropped) : entriesOfKey(pairOf(name, answer), dropped)
  }
}

/** Reads a key from Consul. Resolves with undefined if there is no such key. */
const read = (servers: HttpServers, key: string, query: string): Promise<HttpAnswer | undefined> =>
  servers
    .request(`/v1/kv/${encoded(key)}?${query}`)
    .catch((error: KeeperError) => (error.code === 'E_NOT_FOUND' ? undefined : Promise.reject(error)))

const encoded = (key: string): string => key.split('/').map(encodeURIComponent).join('/')

function* entriesOfKey({ key, value, flags, session }: Pair, dropped: number): Iterable<ImportEntry> {
  const bytes = Buffer.from(value ?? '', 'base64')
  // A key that ends with a slash is a folder.
  if (key.endsWith('/') && bytes.length === 0) return
  const segments = segmentsOf(key)
  if (session || lockFlags.has(Number(flags)))
    yield { path: key, reason: 'a lock, or held by a session: it belongs to a process that runs' }
  else if ('reason' in segments) yield segments
  else yield { path: segments.slice(dropped), bytes }
}
