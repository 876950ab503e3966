/**
 * Guesses whether the keys of a table are data (regions, hosts, ids) or the names of settings. For types without a schema, an unclear
 * table becomes a map, because a struct would drop new keys. In a schema it becomes a struct, because a map would accept misspelled
 * keys.
 */

import { groupBy } from '../../base/lists.js'
import { isObject, type Json, type JsonObject, typeName } from '../text/json.js'

/** Where a table stands: it is the config itself, has a key, or is an item of a list or a value of a map. */
export type Position = 'top' | 'member' | 'item'

/** What a draft is for: a schema file, or the types of a config without one. */
export type Purpose = 'schema' | 'types'

/** Decides by the keys, the values and the name of a table. `members` has the values of each key in all `tables`. */
export function hasDataKeys(
  name: string,
  position: Position,
  tables: readonly JsonObject[],
  members: ReadonlyMap<string, readonly Json[]>,
  purpose: Purpose,
): boolean {
  const keys = [...members.keys()]
  const values = [...members.values()].flat().filter((value) => value !== null)
  const settings = keys.filter(namesASetting).length
  // The keys of a flat .properties file have dots, as hosts do.
  const ids = idsAmong(position === 'top' ? keys.filter((key) => !namesASetting(key)) : keys)
  if (keys.length === 0 || ids > keys.length / 2) return true
  if (position === 'item' && areAlike(tables)) return false
  const isUniform = new Set(values.map(apparentType)).size <= 1 && areAlike(values.filter(isObject))
  const areNames = isUniform && keys.length > 1 && settings === 0
  if (position === 'top') return areNames && (namesMany(name) || values.every((value) => typeof value === 'object'))
  if (!namesMany(name)) return areNames && purpose === 'types'
  return isUniform ? settings < keys.length || tableNames.has(lastWord(name)) : settings === 0
}

/** Whether tables look like records of one kind: a key is in most of them. */
export function areAlike(tables: readonly JsonObject[]): boolean {
  const filled = tables.map((table) => Object.keys(table)).filter((keys) => keys.length > 0)
  return (
    filled.length < 2 ||
    [...groupBy(filled.flat(), (key) => key).values()].some(({ length }) => length > filled.length / 2)
  )
}

/** Counts keys such as `42`, `db.example.org`, `/api`, `us-east-1`, or `node1` beside `node2`. */
function idsAmong(keys: readonly string[]): number {
  const stem = (key: string) => key.replace(/\d+/g, '0')
  const stems = groupBy(keys, stem)
  return keys.filter(
    (key) => /^[^\p{L}_$]|[./:@*[]|[-_]\d+[a-z]?$/u.test(key) || (stems.get(stem(key))?.length ?? 0) > 1,
  ).length
}

/** The JSON type, or what a text stands for in a format that has only texts. */
function apparentType(value: Json): string {
  if (typeof value !== 'string') return typeName(value)
  if (/^-?\d+(?:\.\d+)?$/.test(value)) return 'number'
  return /^(?:true|false)$/i.test(value) ? 'boolean' : 'string'
}

/** The words of a key, in lower case: `maxIdle_conns` has three. */
export const wordsOf = (key: string): string[] =>
  key
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .split(/[^\p{L}]+/u)
    .filter(Boolean)

const lastWord = (name: string): string => wordsOf(name).at(-1) ?? ''

const namesASetting = (key: string): boolean =>
  wordsOf(key).some((word) => settingWords.has(word) || settingWords.has(word.replace(/s$/, '')))

/** True for `weights`, `quotaByTenant` and `env`, but not for `redis` or `tls`. */
const namesMany = (name: string): boolean =>
  tableNames.has(lastWord(name)) ||
  /^.{2,}[^isu]s$/.test(lastWord(name)) ||
  wordsOf(name).some((word) => word === 'by' || word === 'per')

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Tables of these names hold data, even if each key could name a setting. */
const tableNames = words(`aliases annotations env environment features flags headers hosts labels map mapping metadata
  regions tags tenants users variables vars weights zones`)

const settingWords =
  words(`addr address allow attempt auth backoff batch bind broker buf buffer burst byte ca cache capacity
  cert client command config conn connect connection count database db deadline debug delay deny dial dir directory disable
  disabled driver dsn duration enable enabled endpoint exclude expire file format group grpc heartbeat host hostname http
  https id idle include interval keepalive key kind level lifetime limit listen log logging max method min mode name
  namespace network num password path period policy pool port prefix protocol queue rate ratio read retries retry rpc scheme
  secret server size ssl tcp threshold time timeout tls token topic ttl type uri url user username value version wait window
  worker write`)
