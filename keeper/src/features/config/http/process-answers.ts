/** The rules for a reader that names its process. It gets a placeholder as text only if it asks for that. */

import type { IncomingMessage } from 'node:http'
import { exactJson } from '@keeper/proto/wire'
import { KeeperError } from '../../../base/errors.js'
import { mapTexts, withProcessValues } from '../../../compiler/refs/process.js'
import type { Json } from '../../../compiler/text/json.js'
import { invalid } from '../../../http/query.js'
import { hasProcessMark } from '../../../model/records/deploy.js'
import { ANONYMOUS, type Rights } from '../../../session/rights.js'
import type { HttpReader } from '../ledger/http-readers.js'

/** Throws unless the client has proved an identity with which a session of that process would get the config. */
export function requireSecretReader({ headers }: IncomingMessage, rights: Rights, reader: HttpReader): void {
  // Loopback alone proves nothing, because a proxy connects from there too. A token counts only over TLS or loopback.
  if (rights.principal === ANONYMOUS) {
    const message =
      'secrets=values needs a token or a client certificate, over TLS or loopback: see `keeper token create`'
    throw rights.refused(new KeeperError('E_UNAUTHENTICATED', message))
  }
  // A browser presents its certificate for the pages of any site.
  if (headers.origin !== undefined || headers['sec-fetch-site'] !== undefined)
    throw rights.refused(new KeeperError('E_PERMISSION', 'a browser gets no secrets'))
  rights.ask('frame hello', reader.labels)
  rights.ask('subscribe', reader)
}

const unknown =
  'only its host knows that value. Render the config to a file with an agent or `keeper exec`, or move the key to another config'
const lacks = { address: unknown, data: unknown, port: () => unknown }

/** Fills in the name of the instance. Throws E_INVALID_ARGUMENT for the other values of a process. */
export function withInstance(body: Buffer, instance: string): Buffer {
  if (!hasProcessMark(body)) return body
  const fill = (text: string) => withProcessValues(text, { instance, data: undefined, port: () => undefined }, lacks)
  return Buffer.from(`${exactJson(mapTexts(body, (value) => value as Json, fill))}\n`)
}

export const secretsUnasked = (name: string): KeeperError =>
  invalid(`${name} holds a secret: add secrets=values to get it, or secrets=names to get its placeholder`)
