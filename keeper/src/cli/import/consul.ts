import { readFile, stat } from 'node:fs/promises'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type HttpAnswer, HttpServers, jsonOf, type Login } from './http.js'
import { type ImportEntry, type ImportSource, segmentsOf } from './item.js'
import { parseSourceAddress, type SourceAddress } from './source-address.js'

interface Exported {
  readonly key: string
  readonly value?: string | null
}

/** Opens a file from `consul kv export`, or a running Consul. Rejects with E_INVALID_ARGUMENT. */
export async function openConsul(from: string, { user, password = '', token }: Login = {}): Promise<ImportSource> {
  const file = await stat(from).catch(() => undefined)
  if (file?.isFile()) return { title: `consul ${from}`, items: () => exported(from, file.size), close: () => {} }
  // An argument that looks like a file's path is not tried as a host.
  if (/^[./]|^[^:/]*\.json$/.test(from))
    throw new KeeperError('E_INVALID_ARGUMENT', `cannot read ${from}: there is no such file`, { from })
  const scheme = from.startsWith('https://') ? 'https' : 'http'
  const place = parseSourceAddress(from, 8500)
  const origins = place.hosts.map((host) => `${scheme}://${host}`)
  const servers = new HttpServers(
    origins,
    'Consul wants a --token that may read these keys, or its proxy --user and --password',
  )
  if (token) servers.headers['x-consul-token'] = token
  if (user) servers.headers.authorization = `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`
  return { title: `consul ${place.text}`, items: () => walk(servers, place), close: () => {} }
}

async function* exported(file: string, size: number): AsyncIterable<ImportEntry> {
  if (size > limits.importFileBytesMax)
    throw new KeeperError('E_TOO_LARGE', `${file} has more than ${limits.importFileBytesMax} bytes: export it in parts`)
  const bytes = await readFile(file)
  // PowerShell writes redirected output as UTF-16.
  const all = parseExport(file, new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8').decode(bytes))
  for (const { key, value } of all.toSorted((a, b) => (a.key < b.key ? -1 : 1)))
    yield* entriesOfKey(key, Buffer.from(value ?? '', 'base64'), 0)
}

function parseExport(file: string, text: string): Exported[] {
  try {
    const all: unknown = JSON.parse(text)
    const isEntry = (one: unknown) => typeof (one as Exported | null)?.key === 'string'
    if (Array.isArray(all) && all.every(isEntry)) return all as Exported[]
  } catch {
    // the error is thrown below
  }
  throw new KeeperError('E_INVALID_ARGUMENT', `${file} is not an export of \`consul kv export\``, { file })
}

async function* walk(servers: HttpServers, { path, isContent, text }: SourceAddress): AsyncIterable<ImportEntry> {
  // The number of leading segments to remove from each key.
  const dropped = isContent ? path.length : path.length - 1
  const prefix = path.map((segment) => `${segment}/`).join('')
  const names = await read(servers, prefix, keysQuery)
  // `own` is the key with the folder's own name. It is not wanted if only the folder's contents are imported.
  const own = isContent
    ? undefined
    : await read(servers, path.join('/'), 'raw').catch((error: KeeperError) => {
        // A token that may read the folder may still be denied the key with the folder's name.
        if (error.code !== 'E_PERMISSION' || !names) throw error
      })
  if (!names && !own)
    throw new KeeperError('E_NOT_FOUND', `Consul has no key below ${text}, or shows them only to another --token`)
  if (own) yield* entriesOfKey(path.join('/'), own.bytes, dropped)
  if (names) yield* folder(servers, prefix, names, dropped)
}

const keysQuery = 'keys&separator=/'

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
    const answer = await read(servers, name, isFolder ? keysQuery : 'raw')
    if (!answer) yield { path: name, reason: 'it was deleted during the import' }
    else yield* isFolder ? folder(servers, name, answer, dropped) : entriesOfKey(name, answer.bytes, dropped)
  }
}

/** Reads a key from Consul. Resolves with undefined if there is no such key. */
const read = (servers: HttpServers, key: string, query: string): Promise<HttpAnswer | undefined> =>
  servers
    .request(`/v1/kv/${encoded(key)}?${query}`)
    .catch((error: KeeperError) => (error.code === 'E_NOT_FOUND' ? undefined : Promise.reject(error)))

const encoded = (key: string): string => key.split('/').map(encodeURIComponent).join('/')

function* entriesOfKey(key: string, bytes: Uint8Array, dropped: number): Iterable<ImportEntry> {
  // A key that ends with a slash is a folder.
  if (key.endsWith('/') && bytes.length === 0) return
  const segments = segmentsOf(key)
  if ('reason' in segments) yield segments
  else yield { path: segments.slice(dropped), bytes }
}
