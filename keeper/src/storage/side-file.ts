import { crc32 } from '../base/checksum.js'
import { decodeText, encodeText } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import type { FolderCondition, Home, MemberIdentity, StoredFounder } from './types.js'

export const DATA_FORMAT = 2

/**
 * The content of the side file `member.json`: the folder's owner and condition. It is rarely written, so it is
 * JSON.
 */
export interface SideContent {
  readonly identity: MemberIdentity
  readonly home: Home
  readonly condition: FolderCondition
  readonly reason?: string
}

/** The side file of a member that has not yet formed or joined a cluster. */
export interface Forming {
  readonly forming: { readonly folder: string; readonly memberName: string }
}

/** One line of JSON and a line with its CRC-32 in hex. */
export function encodeSide(side: SideContent | Forming): Uint8Array {
  const line = JSON.stringify({ format: DATA_FORMAT, ...side })
  return encodeText(`${line}\n${sumOf(line)}\n`)
}

/** Throws E_DATA_VERSION for another format, E_CORRUPT for anything else that encodeSide did not write. */
export function decodeSide(bytes: Uint8Array): SideContent | Forming {
  const [line = '', sum] = decodeText(bytes).split('\n')
  if (sumOf(line) !== sum) throw garbage('its checksum does not match')
  const { format, identity, condition, reason, forming, home } = parse(line)
  if (format !== DATA_FORMAT)
    throw new KeeperError('E_DATA_VERSION', `data format ${String(format)}, this keeper knows ${DATA_FORMAT}`)
  if (isForming(forming)) return { forming }
  if (!isIdentity(identity) || !isHome(home) || (condition !== 'clean' && condition !== 'recovering'))
    throw garbage('fields are missing')
  return { identity, home, condition, ...(typeof reason === 'string' && { reason }) }
}

const sumOf = (line: string): string => crc32(encodeText(line)).toString(16).padStart(8, '0')

function parse(line: string): Record<string, unknown> {
  try {
    return JSON.parse(line)
  } catch {
    throw garbage('it is not JSON')
  }
}

const garbage = (why: string): KeeperError =>
  new KeeperError(
    'E_CORRUPT',
    `side file member.json is damaged (${why}): this member’s votes are unknown. ` +
      'Remove the data folder and let the member join again, or restore a snapshot',
  )

/** Gives the unchecked fields of a JSON value. Only an object has any. */
const fieldsOf = <T>(value: unknown): Partial<Record<keyof T, unknown>> => value ?? {}

function isForming(value: unknown): value is Forming['forming'] {
  const { folder, memberName } = fieldsOf<Forming['forming']>(value)
  return typeof folder === 'string' && typeof memberName === 'string'
}

function isHome(value: unknown): value is Home {
  const { folder, founders } = fieldsOf<Home>(value)
  return typeof folder === 'string' && Array.isArray(founders) && founders.every(isFounder)
}

function isFounder(value: unknown): value is StoredFounder {
  const { id, name, peer, folder } = fieldsOf<StoredFounder>(value)
  return Number.isSafeInteger(id) && [name, peer, folder].every((one) => typeof one === 'string')
}

function isIdentity(value: unknown): value is MemberIdentity {
  const { clusterId, memberId, memberName, storeEpoch } = fieldsOf<MemberIdentity>(value)
  return (
    typeof clusterId === 'string' &&
    typeof memberName === 'string' &&
    Number.isSafeInteger(memberId) &&
    Number.isSafeInteger(storeEpoch)
  )
}
