/**
 * Reads pages of a process's log, with secrets masked. A secret may span two pages, so the cursor carries any trailing
 * bytes that could start one. The cursor is encrypted, so that a client can neither read them nor start mid-secret.
 */

import type { LogPage } from '@keeper/agent'
import { FILLER, MASK } from '@keeper/agent/mask'
import type { LogsResponse } from '@keeper/proto'
import { attempt } from '../../base/attempt.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import type { SealingKeys } from '../../base/sealing.js'
import type { Masking } from '../../session/wire/free-text.js'

export interface LogSource {
  readonly host: string
  readonly path: string
  /** The keys that encrypt the cursor. Without them, the cursor is plain text and carries no withheld bytes. */
  readonly keys: SealingKeys | undefined
  /** Fetches a page from the agent, with a mask that covers all secrets up to the time of that page. */
  read(cursor: string): Promise<{ readonly page: LogPage; readonly masking: Masking }>
}

interface LogPosition {
  /** The agent's cursor; empty for the last lines. */
  readonly cursor: string
  /** The withheld bytes of the previous page, in base64. */
  readonly held: string
}

const start: LogPosition = { cursor: '', held: '' }

/** Decodes a client's cursor. If it is invalid or from the process's previous host, reading starts at the tail. */
function decodeCursor({ host, path, keys }: LogSource, cursor: string): LogPosition {
  if (!keys) return cursor.startsWith(`${host}/`) ? { cursor: cursor.slice(host.length + 1), held: '' } : start
  const [key = '', nonce = '', bytes = ''] = cursor.split('~')
  return attempt(() => JSON.parse(decodeText(keys.open({ key, nonce, bytes }, `logs ${host} ${path}`)))) ?? start
}

function encodeCursor({ host, path, keys }: LogSource, position: LogPosition): string {
  if (!keys) return `${host}/${position.cursor}`
  const { key, nonce, bytes } = keys.seal(encodeText(JSON.stringify(position)), `logs ${host} ${path}`)
  return [key, nonce, bytes].join('~')
}

/** Reads one masked page. Rejects as `source.read` does, or with E_SECRET_KEY if a secret cannot be decrypted here. */
export async function readLogPage(source: LogSource, given: string): Promise<LogsResponse> {
  const position = decodeCursor(source, given)
  const { page, masking } = await source.read(position.cursor)
  if (masking instanceof KeeperError) {
    const message = `the log may hold a secret: ${masking.message}. Run keeper agent logs on ${source.host}`
    throw new KeeperError(masking.code, message)
  }
  const bytes = joined(Buffer.from(position.held, 'base64'), Buffer.from(String(page.base64), 'base64'))
  // After a change of file, the page may begin in the middle of a secret whose start was in a deleted file.
  const isOtherFile = position.cursor.split(':')[0] !== String(page.cursor).split(':')[0]
  const { shown, held } = masking?.page(bytes, isOtherFile) ?? { shown: bytes, held: Buffer.alloc(0) }
  const cursor = encodeCursor(source, { cursor: String(page.cursor), held: held.toString('base64') })
  return { text: shown, cursor, more: page.more === true }
}

/**
 * Joins the withheld bytes and the next page. If the agent has meanwhile overwritten the secret in its file, the page
 * begins with the rest of that mask, and the withheld start of the secret is masked too.
 */
function joined(held: Buffer, page: Buffer): Buffer {
  // The agent overwrites a secret with the mask's asterisks, and pads it to the secret's length with `FILLER`.
  const [rest = ''] = new RegExp(`^\\*{0,2}${String.fromCharCode(FILLER)}`).exec(page.toString('latin1', 0, 3)) ?? []
  if (held.length === 0 || rest === '') return Buffer.concat([held, page])
  return Buffer.concat([Buffer.from(MASK), page.subarray(rest.length)])
}
