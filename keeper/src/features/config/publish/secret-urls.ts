/** Finds the secrets that would change how a URL, a connection string or a JSON text around them is split or decoded. */

import { attempt } from '../../../base/attempt.js'
import { decodeText } from '../../../base/codec.js'
import { KeeperError } from '../../../base/errors.js'
import { eachTemplate } from '../../../compiler/refs/placeholders.js'
import { isSpringKey } from '../../../compiler/spring/keys.js'
import { isObject, type Json } from '../../../compiler/text/json.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { secretPlaceholder } from '../../../model/records/secret.js'
import { envPointersOf } from '../../../model/role.js'
import type { SecretValues } from '../push/secret-values.js'
import type { PublishView } from '../types.js'

/** Matches what a value must not have in a part of a URL: by RFC 3986, all but `allowed` and escapes such as `%2F`. */
const allBut = (allowed: string): RegExp => new RegExp(`[^\\w.~!$'()*,%${allowed}-]|%(?![\\da-f]{2})`, 'i')

const spoilers = {
  user: allBut('&+;='),
  password: allBut('&+;=:'),
  segment: allBut('&+;=:@'),
  /** The end of a path may have several segments, as the token of a webhook does. */
  pathEnd: allBut('&+;=:@/'),
  /** Servers read `+` in a query as a space. */
  queryValue: allBut('=:@/?'),
  pairs: allBut('&+;=:@/?'),
}

/** A secret without `|url` inside a longer text, and the values that would spoil that text. */
interface Place {
  readonly secret: string
  readonly spoiler: RegExp
  /** A `property`, as behind `;password=`, is decoded by no driver. */
  readonly kind: 'url' | 'property' | 'connection string' | 'JSON' | 'Spring value'
}

const urlParts = /^(?:([^/?#]*)@)?([^/?#]*)([^?#]*)(.*)/s

/** The places of the secrets in the URLs of a text. A secret may be a whole URL, or its host and all behind that. */
function* placesIn(text: string): Iterable<Place> {
  const names: string[] = []
  // Numbers stand for the placeholders, because a placeholder may have `/`, `:` and `#` itself.
  const numbered = text.replace(/\$\{[^{}]*\}/g, (all) => {
    const [, name, filter] = [...all.matchAll(secretPlaceholder)][0] ?? []
    return name === undefined || filter ? 'x' : `\${${names.push(name) - 1}}`
  })
  yield* plainPlacesIn(numbered, names)
  for (const rest of numbered.split('://').slice(1)) {
    const [, login = '', host = '', path = '', query = ''] = urlParts.exec(rest.split(/[\s"'`<>]/, 1)[0] ?? '') ?? []
    const pairs = query.split('&').map((pair) => [pair, pair.includes('=') ? 'queryValue' : 'pairs'] as const)
    // Without a colon around it, a secret may be `USER:PASSWORD`.
    const [user = '', password = ''] = login.includes(':') ? login.split(/:(.*)/s) : ['', login]
    const [, segments = '', end = ''] = /^(.*?)(\/\$\{\d+\})?$/s.exec(path) ?? []
    const parts = [[user, 'user'], [password, 'password'], [host], [segments, 'segment'], [end, 'pathEnd']] as const
    for (const [part, kind] of [...parts, ...pairs])
      for (const [, separator, number] of part.matchAll(/(?:([;,])\w+=)?\$\{(\d+)\}/g)) {
        const spoiler = separator ? new RegExp(separator) : kind && spoilers[kind]
        if (spoiler) yield { secret: names[Number(number)] ?? '', spoiler, kind: separator ? 'property' : 'url' }
      }
  }
}

/** Escapes that a user has written by hand pass. */
const spoilsJson = /^(?:[^"\\\p{Cc}]|\\["\\/bfnrtu])*(?:["\p{Cc}]|\\(?!["\\/bfnrtu]))/u

/** The places in a JSON text, and in one line of pairs such as `host=db password=…` or `Server=db;Password=…`. */
function* plainPlacesIn(numbered: string, names: readonly string[]): Iterable<Place> {
  if (/^\s*[[{][\s[{]*"/.test(numbered))
    for (const [literal] of numbered.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"/g))
      for (const [, number] of literal.matchAll(/\$\{(\d+)\}/g))
        yield { secret: names[Number(number)] ?? '', spoiler: spoilsJson, kind: 'JSON' }
  const separator = /^\w[\w ]*=[^\s;]*([ ;]) ?\w[\w ]*=[^\n]*$/.exec(numbered)?.[1]
  if (separator === undefined || numbered.includes('://')) return
  const spoiler = separator === ' ' ? /^[^'"].*\s|^\s/s : /^[^'"{].*;|^;/s
  for (const [, number] of numbered.matchAll(/\w=\$\{(\d+)\}/g))
    yield { secret: names[Number(number)] ?? '', spoiler, kind: 'connection string' }
}

/** Spring expands `${…}` in every value. */
const springPlacesIn = (text: string): Place[] =>
  [...text.matchAll(secretPlaceholder)].flatMap(([, secret = '', filter]): Place[] =>
    filter ? [] : [{ secret, spoiler: /\$\{[^{}]*\}/, kind: 'Spring value' }],
  )

const quoteAdvice = 'quote it as the driver asks, or give it a key of its own'

type Blobs = PublishView['blob']

/** The JSON of each variant of a config with secrets. */
const valuesOf = ({ secrets, variants }: ConfigRecord, blob: Blobs): string[] =>
  [...new Set(secrets && variants.map(({ hash }) => hash))].map((hash) => decodeText(blob(hash) ?? new Uint8Array()))

/**
 * Says which URL of a config a secret would spoil, and what to write; undefined if there is none. The text never quotes
 * a value. `textOf` gives a secret's value, or undefined to skip that secret.
 */
export function spoiledUrl(
  record: ConfigRecord,
  blob: Blobs,
  textOf: (secret: string) => string | undefined,
): string | undefined {
  let message: string | undefined
  for (const value of valuesOf(record, blob).map((json): Json => JSON.parse(json))) {
    const isSpring = Object.keys(isObject(value) ? value : {}).some((key) => isSpringKey(`${key}.`))
    eachTemplate(value, (text, pointer) => {
      for (const { secret, spoiler, kind } of [...placesIn(text), ...(isSpring ? springPlacesIn(text) : [])]) {
        if (!spoiler.test(textOf(secret) ?? '')) continue
        const advice = {
          url: `write \${secret:${secret}|url} there, which percent-encodes it`,
          property: quoteAdvice,
          'connection string': quoteAdvice,
          JSON: 'write that JSON as keys of the config, or store the secret with its escapes',
          'Spring value': 'Spring would expand a placeholder in it, so choose another value',
        }[kind]
        const around = kind === 'url' || kind === 'property' ? 'URL' : kind
        message ??= `the value of the secret ${secret} would spoil the ${around} in ${record.name}${pointer && `#${pointer}`}: ${advice}`
      }
    })
  }
  return message
}

/** Why these configs must not be published with the present secrets; undefined if they may. */
export function urlRefusal(
  values: SecretValues,
  view: PublishView,
  records: readonly ConfigRecord[],
  blob: Blobs,
): KeeperError | undefined {
  const textOf = (name: string): string | undefined => {
    const sealed = view.secret(name)?.record.sealed
    // A lost key must not stop an undo. No process gets such a secret.
    return sealed && attempt(() => values.unseal(view.namespace, name, sealed).text)
  }
  const hasFilter = (json: string): boolean => json.matchAll(secretPlaceholder).some(([, , filter]) => filter)
  const early = 'needs all keepers upgraded. Until then, leave it out and store the secret percent-encoded'
  for (const record of records) {
    if (view.hasOlderKeepers && envPointersOf(record).length > 0)
      return new KeeperError('E_UNSUPPORTED', `a secret in deploy.env of ${record.name} needs all keepers upgraded`)
    if (view.hasOlderKeepers && valuesOf(record, blob).some(hasFilter))
      return new KeeperError('E_UNSUPPORTED', `|url in ${record.name} ${early}`)
    const message = spoiledUrl(record, blob, textOf)
    if (message) return new KeeperError('E_INVALID_CONFIG', message)
  }
  return undefined
}
