import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { stat } from 'node:fs/promises'
import { readCredentialFile } from '@keeper/proto/wire'
import { invalidArgument } from '../arguments.js'
import { KeeperClientError, messageOf } from '../errors.js'
import { platform } from './platform.js'

const header = 'keeper last-good sealed 1'
const cipher = 'aes-256-gcm'
const keyBytes = 32
const nonceBytes = 12
const tagBytes = 16

/** The key that encrypts (seals) a process's last-good file. */
export type LastGoodKey = Uint8Array

/** Parses the base64 of 32 bytes. Throws E_INVALID_ARGUMENT; the message never contains the key. */
export function parseLastGoodKey(text: string, source: string): LastGoodKey {
  const key = Buffer.from(text.trim(), 'base64')
  if (key.length === keyBytes) return key
  throw invalidArgument(`${source}: expected the base64 of ${keyBytes} random bytes`)
}

/** Reads the key from a file that only its owner may read. Throws E_INVALID_ARGUMENT. */
export async function readLastGoodKey(file: string): Promise<LastGoodKey> {
  let text: string
  try {
    const { mode } = await stat(file)
    if ((mode & 0o077) !== 0 && platform.hasFileModes) throw invalidArgument(`others can read it: chmod 600 ${file}`)
    text = readCredentialFile(file).toString()
  } catch (cause) {
    const why = `cannot take the key of last good values from ${file}: ${messageOf(cause)}`
    throw new KeeperClientError('E_INVALID_ARGUMENT', why, {}, { cause })
  }
  return parseLastGoodKey(text, file)
}

/** Encrypts text with AES-256-GCM. The result is a header line, then base64. */
export function sealText(text: string, key: LastGoodKey): string {
  const nonce = randomBytes(nonceBytes)
  const sealing = createCipheriv(cipher, key, nonce).setAAD(Buffer.from(header))
  const parts = [nonce, sealing.update(text, 'utf8'), sealing.final(), sealing.getAuthTag()]
  return `${header}\n${Buffer.concat(parts).toString('base64')}\n`
}

export const isSealed = (text: string): boolean => text.startsWith(`${header}\n`)

/** Decrypts sealed text. Throws E_CORRUPT for a missing or wrong key, and for changed bytes. */
export function openText(text: string, key: LastGoodKey | undefined): string {
  if (!key) throw new KeeperClientError('E_CORRUPT', 'it is sealed, and this process has no KEEPER_LAST_GOOD_KEY')
  const bytes = Buffer.from(text.slice(header.length + 1), 'base64')
  try {
    const opening = createDecipheriv(cipher, key, bytes.subarray(0, nonceBytes), { authTagLength: tagBytes })
    opening.setAAD(Buffer.from(header)).setAuthTag(bytes.subarray(-tagBytes))
    return Buffer.concat([opening.update(bytes.subarray(nonceBytes, -tagBytes)), opening.final()]).toString('utf8')
  } catch (cause) {
    throw new KeeperClientError(
      'E_CORRUPT',
      'it cannot be decrypted: another key sealed it, or it was changed',
      {},
      { cause },
    )
  }
}
