/** Parses `keeper-sites.yaml`. See docs/reference/sites.md. */

import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import { fileNameTrouble, TOKEN_PREFIX } from '@keeper/proto/wire'
import { isNode, LineCounter, parseDocument } from 'yaml'
import { parseHostPort } from '../../base/address.js'
import { durationOf, spokenDuration } from '../../base/duration-text.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { keyDistance } from '../../compiler/text/key-distance.js'
import { decodeSource } from '../../compiler/text/text.js'
import type { ConnectionOptions } from '../connection.js'
import { ALL_SITES } from './overview-types.js'

/** One keeper cluster, under the name that operators give it. */
export interface Site {
  readonly name: string
  /** Has every key, even if undefined, so that it overrides all global options. */
  readonly options: ConnectionOptions
  readonly tokenEnv: string | undefined
  readonly clusterId: string | undefined
  /** The HTTP addresses of its keepers, if they are not on the hosts of the endpoints. */
  readonly http: readonly string[]
  /** Why `--site all` leaves it out. */
  readonly outOfService: string | undefined
}

export interface SitesFile {
  readonly path: string
  readonly sites: readonly Site[]
  /** Every site is in exactly one wave. */
  readonly waves: readonly (readonly string[])[]
  readonly watchMs: number
  /** The source's name, and the absolute path of the only directory that gets it without `--source`. */
  readonly source: { readonly name: string; readonly dir: string } | undefined
}

export interface WavePlan {
  /** Without the sites that are not chosen, or skipped. */
  readonly waves: readonly (readonly Site[])[]
  /** The same sites, in the order of the file. */
  readonly taken: readonly Site[]
  readonly skipped: readonly string[]
  readonly watchMs: number
}

type Place = readonly (string | number)[]

/** A fault at a place in the document. */
class Fault extends Error {
  readonly place: Place

  constructor(place: Place, message: string) {
    super(message)
    this.place = place
  }
}

/** `path` must be absolute. Throws E_INVALID_ARGUMENT with the line of the first fault. */
export function parseSitesFile(path: string, bytes: Uint8Array): SitesFile {
  const invalid = (line: number | undefined, message: string): KeeperError =>
    new KeeperError('E_INVALID_ARGUMENT', `${path}${line ? `:${line}` : ''}: ${message}`, { path })
  const decoded = decodeSource(bytes)
  if ('issue' in decoded) throw invalid(decoded.issue.line, decoded.issue.message)
  const lineCounter = new LineCounter()
  // The failsafe schema keeps a cluster id such as 12e4567890123456 a text.
  const document = parseDocument(decoded.text, { schema: 'failsafe', merge: true, lineCounter, prettyErrors: false })
  const [error] = document.errors
  if (error) throw invalid(lineCounter.linePos(error.pos[0]).line, error.message)
  try {
    return fileOf(path, document.toJS({ mapAsMap: true, maxAliasCount: limits.sitesMax * siteKeys.length }))
  } catch (thrown) {
    const { place = [], message } = thrown as Partial<Fault> & Error
    // A merged key has no node of its own, so the nearest one above it counts.
    const node = place.map((_, at) => document.getIn(place.slice(0, at + 1), true)).findLast(isNode)
    const line = node?.range ? lineCounter.linePos(node.range[0]).line : undefined
    throw invalid(line, place.length > 0 ? `${place.join('.')}: ${message}` : message)
  }
}

function fileOf(path: string, value: unknown): SitesFile {
  const fields = fieldsOf(value, [], ['sites', 'waves', 'watch', 'source', 'sourceDir'])
  const listed = fields.get('sites')
  if (!(listed instanceof Map) || listed.size === 0)
    throw new Fault(['sites'], 'expected each site under its name, such as `bj: { endpoints: [k1.bj.example:7400] }`')
  if (listed.size > limits.sitesMax) throw new Fault(['sites'], `there may be ${limits.sitesMax}, not ${listed.size}`)
  const sites = [...listed].map(([name, entry]) => siteOf(String(name), entry, dirname(path)))
  requireDistinct(sites)
  const text = (key: string): string | undefined => (fields.has(key) ? textOf(fields.get(key), [key]) : undefined)
  const name = text('source')
  if (name === undefined && fields.has('sourceDir')) throw new Fault(['sourceDir'], 'give its name in `source`')
  const source = name === undefined ? undefined : { name, dir: resolve(dirname(path), text('sourceDir') ?? name) }
  const watch = text('watch')
  const watchMs = watch === undefined ? limits.waveWatchMs : watchOf(watch)
  if (watchMs === undefined) throw new Fault(['watch'], `expected ${WATCH_FORM}, got "${watch}"`)
  return { path, sites, waves: wavesOf(fields.get('waves') ?? [], sites), watchMs, source }
}

export const WATCH_FORM: string = `a duration such as 30s or 10m, of at most ${spokenDuration(limits.waveWatchMsMax)}`

/** Milliseconds; undefined unless the text has the `WATCH_FORM`. */
export function watchOf(text: string): number | undefined {
  const ms = text === '0' ? 0 : durationOf(text)
  return ms <= limits.waveWatchMsMax ? ms : undefined
}

function fieldsOf(value: unknown, place: Place, known: readonly string[]): ReadonlyMap<unknown, unknown> {
  if (!(value instanceof Map)) throw new Fault(place, `expected the keys ${known.join(', ')}`)
  const unknown = [...value.keys()].map(String).find((key) => !known.includes(key))
  if (unknown === undefined) return value
  if (unknown === 'token') throw new Fault([...place, unknown], TOKEN_IN_FILE)
  const meant = known.find((key) => keyDistance(key, unknown) <= 1)
  throw new Fault(
    [...place, unknown],
    `unknown key; ${meant ? `did you mean ${meant}?` : `there are ${known.join(', ')}`}`,
  )
}

const TOKEN_IN_FILE =
  'a token does not belong into this file: revoke it, and name a variable in tokenEnv or a file in tokenFile'

function textOf(value: unknown, place: Place): string {
  if (typeof value !== 'string' || value.trim() === '') throw new Fault(place, 'expected one value')
  if (value.trim().startsWith(TOKEN_PREFIX)) throw new Fault(place, TOKEN_IN_FILE)
  return value.trim()
}

/** A list, or one text with commas, as on the command line. */
function listOf(value: unknown, place: Place): string[] {
  const items = [value].flat().flatMap((item) => textOf(item, place).split(','))
  if (items.length === 0) throw new Fault(place, 'the list is empty')
  return items.map((item) => item.trim())
}

function addressesOf(value: unknown, place: Place): string[] {
  const addresses = listOf(value, place)
  try {
    addresses.forEach(parseHostPort)
  } catch (thrown) {
    throw new Fault(place, (thrown as Error).message)
  }
  return addresses
}

const siteKeys = [
  'endpoints',
  'clusterId',
  'cacert',
  'cert',
  'key',
  'tls',
  'tlsServerName',
  'tokenFile',
  'tokenEnv',
  'http',
  'outOfService',
]

export const isSiteName = (name: string): boolean =>
  /^[\p{L}\p{N}][\p{L}\p{N}_.-]{0,62}$/u.test(name) && name !== ALL_SITES

function siteOf(name: string, value: unknown, folder: string): Site {
  const place = ['sites', name]
  if (!isSiteName(name))
    throw new Fault(place, `a name has up to 63 letters, digits, "_", "." and "-", and is not "${ALL_SITES}"`)
  const fields = fieldsOf(value, place, siteKeys)
  const text = (key: string, form = /./, expected = 'a text'): string | undefined => {
    const given = fields.has(key) ? textOf(fields.get(key), [...place, key]) : undefined
    if (given !== undefined && !form.test(given)) throw new Fault([...place, key], `expected ${expected}`)
    return given
  }
  const file = (key: string): string | undefined => {
    const given = text(key)
    const trouble = given && fileNameTrouble(key, given)
    if (trouble) throw new Fault([...place, key], trouble)
    return (
      given &&
      resolve(
        folder,
        given.replace(/^~(?=[\\/])/, () => homedir()),
      )
    )
  }
  if (!fields.has('endpoints')) throw new Fault(place, 'give its endpoints')
  if (fields.has('cert') !== fields.has('key')) throw new Fault(place, 'cert and key go together')
  if (fields.has('tokenFile') && fields.has('tokenEnv')) throw new Fault(place, 'give tokenFile or tokenEnv, not both')
  const options = {
    endpoints: addressesOf(fields.get('endpoints'), [...place, 'endpoints']).join(),
    cacert: file('cacert'),
    cert: file('cert'),
    key: file('key'),
    tls: /^(?:true|yes|on)$/i.test(text('tls', /^(?:true|yes|on|false|no|off)$/i, 'true or false') ?? ''),
    tlsServerName: text('tlsServerName'),
    tokenFile: file('tokenFile'),
  }
  return {
    name,
    options,
    tokenEnv: text('tokenEnv', /^[A-Za-z_]\w*$/, 'the name of a variable, without $'),
    clusterId: text(
      'clusterId',
      /^[0-9a-f]{16}$/i,
      'the 16 hex digits that `keeper status --verbose` shows',
    )?.toLowerCase(),
    http: fields.has('http') ? addressesOf(fields.get('http'), [...place, 'http']) : [],
    outOfService: text('outOfService', /^(?!(?:true|yes|on|false|no|off|null|~)$)/i, 'the reason, or no such key'),
  }
}

/** Refuses two names for one cluster, and one token for two clusters: each would get the other's credential. */
function requireDistinct(sites: readonly Site[]): void {
  const owners = new Map<string, string>()
  for (const { name, options, clusterId, tokenEnv, http } of sites) {
    // A proxy may serve several clusters at one address, by the name that TLS asks for.
    const endpoints = options.endpoints
      .split(',')
      .map((one) => [one.toLowerCase(), options.tlsServerName ?? []].flat().join(' as '))
    const own = { endpoints, http, clusterId, tokenEnv, tokenFile: options.tokenFile }
    for (const [key, values] of Object.entries(own))
      for (const value of [values ?? []].flat()) {
        const owner = owners.get(`${key} ${value}`) ?? name
        const rule = key.startsWith('token') ? 'each site needs its own token' : 'a keeper cluster has one name'
        if (owner !== name) throw new Fault(['sites', name, key], `${owner} has ${value} too: ${rule}`)
        owners.set(`${key} ${value}`, name)
      }
  }
}

function wavesOf(value: unknown, sites: readonly Site[]): string[][] {
  if (!Array.isArray(value)) throw new Fault(['waves'], 'expected a list, such as [staging, bj, [sh, gz]]')
  const left = new Set(sites.map(({ name }) => name))
  const waves = value.map((wave, at) => listOf(wave, ['waves', at]))
  for (const [at, wave] of waves.entries())
    for (const name of wave) {
      if (left.delete(name)) continue
      const isKnown = sites.some((site) => site.name === name)
      throw new Fault(['waves', at], isKnown ? `${name} is named twice` : unknownSite(name, sites))
    }
  return left.size > 0 ? [...waves, [...left]] : waves
}

export const unknownSite = (name: string, sites: readonly Site[]): string =>
  `there is no site "${name}", only ${sites.map((site) => site.name).join(', ')}`
