import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { HttpServers, jsonOf, type Login } from './http.js'
import { type ImportEntry, type ImportSource, nameless, segmentsOf } from './item.js'
import type { SourceAddress } from './source-address.js'
import { droppedOf } from './source-address.js'

interface RangeAnswer {
  readonly header?: { readonly revision?: string }
  readonly kvs?: readonly { readonly key: string; readonly value?: string; readonly lease?: string }[]
  readonly more?: boolean
}

type ReadRange = (range: object) => Promise<RangeAnswer>

const pageMin = 16
const pageMax = 2_000

/**
 * Reads all keys with a prefix at one revision, through etcd's JSON gateway (`/v3/kv/range` on its client port). Keys
 * with a lease belong to running processes, and are skipped.
 */
export function openEtcd(place: SourceAddress, { user, password = '', token }: Login = {}): ImportSource {
  const servers = new HttpServers(place, 'etcd wants the --user and --password of a user who may read these keys')
  if (token) servers.headers.authorization = token
  let revision: string | undefined
  const range: ReadRange = async (body) => {
    const answer = jsonOf(await servers.request('/v3/kv/range', { ...body, revision: revision ?? '0' })) as RangeAnswer
    // The header has the newest revision, not the one that was asked for.
    revision ??= answer.header?.revision
    return answer
  }
  // Log in only after a refusal, because tokens expire and are valid at one server only.
  const ask: ReadRange = (body) =>
    range(body).catch(async (error: KeeperError) => {
      if (error.code !== 'E_PERMISSION' || user === undefined) throw error
      delete servers.headers.authorization
      const answer = await servers.request('/v3/auth/authenticate', { name: user, password })
      servers.headers.authorization = (jsonOf(answer) as { token: string }).token
      return range(body)
    })
  return { title: `etcd ${place.text}`, items: () => keys(ask, place) }
}

async function* keys(ask: ReadRange, place: SourceAddress): AsyncIterable<ImportEntry> {
  const { path, text } = place
  // etcd's keys are plain bytes, so `/push` and `push` are different keys. Read both.
  const names = [`/${path.join('/')}`, path.join('/')]
  // Each name has two ranges: the key itself, and the keys below it (`0` follows `/` in ASCII). An etcd role may grant
  // access to only one of them.
  // Without a path, the range from `\0` to `\0` is etcd's way to ask for all keys.
  const ranges =
    path.length === 0
      ? [['\0', '\0']]
      : names.flatMap((name) => [
          [name, `${name}\0`],
          [`${name}/`, `${name}0`],
        ])
  const refused: { readonly from: string; readonly error: KeeperError }[] = []
  let count = 0
  for (const [from = '', end = ''] of ranges) {
    const before = count
    try {
      for await (const found of between(ask, from, end, droppedOf(place))) {
        count++
        yield found
      }
    } catch (error) {
      // Only a range that is denied from its start is skipped. Any other error ends the import.
      if (count > before || !(error instanceof KeeperError && error.code === 'E_PERMISSION')) throw error
      refused.push({ from, error })
    }
  }
  if (count === 0) throw refused[0]?.error ?? new KeeperError('E_NOT_FOUND', `etcd has no key below ${text}`)
  for (const { from } of refused) yield { path: from, reason: 'no permission to see whether there are such keys' }
}

/** Reads a key range page by page. `dropped` is the number of leading segments to remove from each key. */
async function* between(ask: ReadRange, first: string, end: string, dropped: number): AsyncIterable<ImportEntry> {
  let [from, limit] = [Buffer.from(first), pageMin]
  for (;;) {
    const answer = await ask({
      key: from.toString('base64'),
      range_end: Buffer.from(end).toString('base64'),
      limit: String(limit),
    })
    const kvs = answer.kvs ?? []
    let bytes = 0
    for (const { key: encoded, value = '', lease = '0' } of kvs) {
      bytes += value.length
      const key = Buffer.from(encoded, 'base64')
      // The next page starts right after this key.
      from = Buffer.concat([key, Buffer.of(0)])
      yield* entriesOfKey(key, Buffer.from(value, 'base64'), lease, dropped)
    }
    if (!answer.more || kvs.length === 0) return
    // Sizes the next page by the average value so far in this one, to stay near `importPageBytes`.
    limit = Math.min(pageMax, Math.max(pageMin, Math.floor(limits.importPageBytes / (bytes / kvs.length + 1))))
  }
}

function* entriesOfKey(key: Buffer, bytes: Buffer, lease: string, dropped: number): Iterable<ImportEntry> {
  const text = key.toString()
  const segments = segmentsOf(text)
  if (!Buffer.from(text).equals(key)) yield { path: text, reason: 'its name is not UTF-8' }
  else if (lease !== '0') yield { path: text, reason: 'bound to a lease: it belongs to a process that runs' }
  else if ('reason' in segments) yield segments
  else if (segments.length > dropped) yield { path: segments.slice(dropped), bytes }
  else yield nameless(text)
}
