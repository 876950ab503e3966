import { invalidArgument, KeeperError } from '../base/errors.js'
import { examine, type Stores } from './findings.js'
import { emptyMark, MarkWriter } from './marks.js'
import { OpenDisk } from './open-disk.js'
import type { Keep } from './recover.js'
import { SEGMENT_HEADER_BYTES } from './segment-records.js'
import { decodeSide, encodeSide, type SideContent } from './side-file.js'
import type { FolderCondition, Home, MemberDisk, MemberIdentity, RawDb, RawDisk, RawLog, RawSegment } from './types.js'

export interface OpenOptions {
  /** The expected owner. Absent fields are not checked. A new folder needs a cluster id. */
  readonly identity: Pick<MemberIdentity, 'memberId' | 'memberName'> & Partial<MemberIdentity>
  /** Whether to initialize a folder that has no data yet. Default: true. */
  readonly create?: boolean
  /** The folder id and the cluster's founders, for a new folder. Default: a cluster of one, and no folder id. */
  readonly home?: Home
  /** The condition of a new folder. Pass `recovering` if the member has lost its disk. Default: `clean`. */
  readonly condition?: FolderCondition
  /** Keeps staged snapshots that are not installed, for a caller that will continue with them. Default: drop them. */
  readonly keepStaged?: boolean
  /** Selects by key the state records that `kept` returns. Default: none. */
  readonly keep?: Keep
}

/**
 * Opens a member's data folder and verifies every record in it. Rejects with E_DATA_LOCKED,
 * E_DATA_FOREIGN, E_DATA_VERSION, E_CORRUPT (member.json, or a database that does not open), E_NOT_FOUND (nothing
 * there and not to be created), E_DISK, E_NO_SPACE.
 *
 * The member's condition depends on what is found:
 * - An append is missing from the log, but the mark file has a copy (see marks.ts). It is replayed, and the member
 *   stays `clean`.
 * - A flush was lost, but the log still has all its entries. The flush is rebuilt from them, and the member stays
 *   `clean`, with a note.
 * - After any other loss or checksum mismatch the member is `recovering`. That is written to member.json before this
 *   resolves. A damaged state is returned as an empty one at index 0. Nothing on disk is deleted before the first
 *   write, so that a single voter's folder can still be examined.
 */
export async function openMemberDisk(raw: RawDisk, options: OpenOptions): Promise<MemberDisk> {
  await raw.open()
  try {
    const stores = { log: await raw.log(), state: await raw.state() }
    // The side file is member.json. It has `forming` if the folder is claimed, but belongs to no cluster yet.
    const bytes = await raw.readSide()
    const found = bytes && decodeSide(bytes)
    const side = found && !('forming' in found) ? found : await createFolder(raw, stores, options)
    checkIdentity(side.identity, options.identity)
    return await recover(raw, stores, side, options)
  } catch (thrown) {
    await raw.close()
    throw thrown
  }
}

/**
 * Reads the folder's id and owner before the cluster is known. A new folder durably gets an id, which stays the
 * same across retries. Rejects with E_DATA_LOCKED, E_DATA_FOREIGN, E_DATA_VERSION, E_CORRUPT or E_DISK.
 */
export async function claimFolder(
  raw: RawDisk,
  memberName: string,
  newFolder: () => string,
): Promise<{ folder: string; identity?: MemberIdentity }> {
  await raw.open()
  try {
    const bytes = await raw.readSide()
    const found = bytes && decodeSide(bytes)
    if (found && !('forming' in found)) return { folder: found.home.folder, identity: found.identity }
    // A missing member.json is normal only in an empty folder.
    if (!found && !(await isNew(raw))) throw sideFileMissing()
    const owner = found?.forming.memberName ?? memberName
    if (owner !== memberName)
      throw new KeeperError('E_DATA_FOREIGN', `the data folder was claimed by ${owner}, not ${memberName}`)
    const folder = found?.forming.folder ?? newFolder()
    if (!found) await raw.writeSide(encodeSide({ forming: { folder, memberName } }))
    return { folder }
  } finally {
    await raw.close()
  }
}

const sideFileMissing = () =>
  new KeeperError('E_CORRUPT', 'side file member.json is missing beside a log: the owner of this data is unknown')

async function createFolder(raw: RawDisk, { log }: Stores, options: OpenOptions): Promise<SideContent> {
  const { identity, create = true, home = { folder: '', founders: [] }, condition = 'clean' } = options
  if (!(await isNew(raw))) throw sideFileMissing()
  if (!create) throw new KeeperError('E_NOT_FOUND', 'no member has ever used this data folder')
  const { clusterId, memberId, memberName, storeEpoch = 1 } = identity
  if (!clusterId) throw invalidArgument('a new data folder needs a cluster id')
  await new MarkWriter(raw, emptyMark, 1).update({})
  await log.make(1, log.segmentBytes.min)
  const reason = condition === 'recovering' ? { reason: 'lost-disk' } : {}
  const side: SideContent = { identity: { clusterId, memberId, memberName, storeEpoch }, home, condition, ...reason }
  // Write member.json last, because its presence means that the folder is complete.
  await raw.writeSide(encodeSide(side))
  return side
}

async function isNew(raw: RawDisk): Promise<boolean> {
  const log = await raw.log()
  for (const segment of await log.segments()) if (!(await isUnused(log, segment))) return false
  return await isEmpty(await raw.state())
}

/** True if the segment's header is all zeros, as an interrupted creation of the folder may leave it. */
const isUnused = async (log: RawLog, { number }: RawSegment): Promise<boolean> =>
  (await log.read(number, 0, SEGMENT_HEADER_BYTES)).every((byte) => byte === 0)

async function isEmpty(db: RawDb): Promise<boolean> {
  for await (const _ of db.iterate({ limit: 1 })) return false
  return true
}

function checkIdentity(found: MemberIdentity, wanted: OpenOptions['identity']): void {
  // Check the name before the id, which derives from it and makes a less helpful message.
  for (const field of ['clusterId', 'memberName', 'memberId', 'storeEpoch'] as const) {
    const expected = wanted[field]
    if (expected === undefined || expected === found[field]) continue
    throw new KeeperError('E_DATA_FOREIGN', `the data folder has ${field} ${found[field]}, not ${expected}`, { found })
  }
}

const keepNone: Keep = () => false

async function recover(
  raw: RawDisk,
  stores: Stores,
  before: SideContent,
  { keepStaged = false, keep = keepNone }: OpenOptions,
): Promise<MemberDisk> {
  const findings = await examine(raw, stores, keep)
  const { damage } = findings
  const side: SideContent = damage ? { ...before, condition: 'recovering', reason: damage.reason } : before
  // A folder that was `recovering` before this start already has that condition on disk.
  if (damage && before.condition === 'clean') await raw.writeSide(encodeSide(side))
  const disk = new OpenDisk(raw, stores, findings, side)
  if (!damage) await disk.finishInterrupted(findings, keepStaged)
  return disk
}
