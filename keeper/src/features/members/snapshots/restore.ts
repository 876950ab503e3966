/** Builds the data folder of a new cluster, offline, from a snapshot or from a surviving member's folder. */

import { createHash, randomBytes } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { access, readdir, rename, rm, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { briefList } from '../../../base/brief-list.js'
import { systemClock } from '../../../base/clock.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { syncFolder } from '../../../base/platform.js'
import { systemRandom } from '../../../base/random.js'
import type { SealingKeys } from '../../../base/sealing.js'
import { readRecord, readRecords } from '../../../model/read.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { type UnreadableSecret, unreadableSecretsIn } from '../../../model/unreadable-secrets.js'
import { decodeSnapshot, type SnapshotHeader } from '../../../node/snapshots/format.js'
import { isFreshEpoch, mintEpoch, type OldState, rebuild, storeOf } from '../../../node/snapshots/rebuild.js'
import { LevelDisk } from '../../../storage/files/level-disk.js'
import { claimFolder, openMemberDisk } from '../../../storage/member-disk.js'
import type { MemberDisk, MemberIdentity } from '../../../storage/types.js'
import { decodeBatch } from '../../../store/commands/command-codec.js'
import type { StoreReader } from '../../../store/types.js'
import { idOfName } from '../setup.js'

export interface RestoredMember {
  readonly name: string
  readonly peer: string
}

export interface RestoreOptions {
  readonly file: string
  /** The folder to create. It must be missing or empty. */
  readonly dataDir: string
  readonly name: string
  /** All members of the new cluster; the same on each. Default: this one alone. */
  readonly founders?: readonly RestoredMember[]
  /** The new store epoch, equal on all members. A cluster of one gets a new one by itself. */
  readonly epoch?: number
  readonly sealingKeys?: SealingKeys | undefined
  readonly allowsUnreadableSecrets?: boolean | undefined
  readonly onProgress?: (records: number, total: number) => void
}

export interface Restored extends Revived {
  readonly clusterId: string
  readonly storeEpoch: number
  readonly header: SnapshotHeader
}

/** Verifies all checksums and returns the header. Rejects with E_BAD_SNAPSHOT, E_DATA_VERSION or E_NOT_FOUND. */
export async function examineSnapshot(
  file: string,
  onProgress?: RestoreOptions['onProgress'],
): Promise<SnapshotHeader & { hash: string }> {
  await expectFile(file)
  const hash = createHash('sha256')
  const { header, records } = await decodeSnapshot(hashed(file, hash))
  let count = 0
  for await (const _ of records) if (++count % progressEvery === 0) onProgress?.(count, header.records)
  return { ...header, hash: hash.digest('hex') }
}

/**
 * Creates a member's data folder from a snapshot. Folders restored from the same file with the same founders and epoch
 * form one cluster. Rejects with E_DATA_EXISTS, E_SECRET_KEY, E_INVALID_ARGUMENT, or as `examineSnapshot` does.
 */
export async function restoreSnapshot(options: RestoreOptions): Promise<Restored> {
  const { file, dataDir, name, founders = [], epoch, sealingKeys, allowsUnreadableSecrets, onProgress } = options
  if (founders.length > 0 && !founders.some((founder) => founder.name === name))
    throw invalidArgument(`--initial-cluster does not name ${name}, this member`)
  await expectEmpty(dataDir)
  const { hash, ...examined } = await examineSnapshot(file)
  const minted = mintEpoch(examined, systemClock.wall(), systemRandom.unit())
  if (epoch === undefined ? founders.length > 1 : !isFreshEpoch(epoch, minted, examined))
    throw invalidArgument(
      `give each member of this restore the same new epoch, a time of the last day, which tells it from earlier restores: --epoch ${minted}`,
    )
  const storeEpoch = epoch ?? minted
  const { header, records } = await decodeSnapshot(createReadStream(file))
  const idParts = [hash, String(storeEpoch), ...founders.map((founder) => `${founder.name}=${founder.peer}`).sort()]
  const clusterId = clusterIdOf(idParts)
  const old = {
    index: header.index,
    term: header.term,
    records: counted(records, header.records, onProgress),
    entries: [],
  }
  const identity = { clusterId, storeEpoch, memberId: idOfName(name), memberName: name }
  const revived = await build(dataDir, identity, founders, old, (store) => {
    const found = revivedIn(store, sealingKeys, systemClock.wall())
    if (found.unreadableSecrets.length > 0 && !allowsUnreadableSecrets) throw unreadableError(found)
    return found
  })
  return { clusterId, storeEpoch, header, ...revived }
}

export interface Remains {
  readonly identity: MemberIdentity
  readonly condition: string
  readonly lastIndex: number
  readonly lastTerm: number
  /** The index of the highest entry that the member knows to be committed. */
  readonly commit: number
  /** The time of the newest log entry with commands; 0 if there is none. */
  readonly lastWallMs: number
  /** When the folder was written to last, by its machine's clock. */
  readonly writtenWallMs: number
  readonly voters: readonly number[]
}

/** Inspects a survivor's data folder. Rejects with E_NOT_FOUND, E_DATA_LOCKED, E_CORRUPT or E_DATA_VERSION. */
export async function examineRemains(dataDir: string): Promise<Remains> {
  return await withRemains(dataDir, async (remains) => remains)
}

/**
 * Creates a cluster of one from a survivor's folder, when the other members are lost for good. Every entry of its log
 * counts as committed. The old folder is not changed. Each recovery gets a unique store epoch.
 * Rejects with E_DATA_EXISTS, or as `examineRemains` does.
 */
export async function recoverQuorum(from: string, dataDir: string): Promise<MemberIdentity> {
  await expectEmpty(dataDir)
  return await withRemains(from, async ({ identity, lastIndex, lastTerm }, old) => {
    const storeEpoch = mintEpoch(identity, systemClock.wall(), systemRandom.unit())
    const clusterId = clusterIdOf([
      identity.clusterId,
      String(storeEpoch),
      `${lastIndex}/${lastTerm}`,
      randomBytes(16).toString('hex'),
    ])
    const own = { ...identity, clusterId, storeEpoch }
    await build(dataDir, own, [], old, () => {})
    return own
  })
}

/** True if the data folder of a stopped keeper has an access file. False if it has no data that can be trusted. */
export function hasAccessFile(dataDir: string): Promise<boolean> {
  return withRemains(dataDir, async (_, old, disk) => {
    const file = readRecord(await storeOf(disk, old), DEFAULT_NAMESPACE, 'config', ACCESS_CONFIG)
    return file !== undefined && !file.record.removed
  }).catch((error: KeeperError) => (['E_NOT_FOUND', 'E_CORRUPT'].includes(error.code) ? false : Promise.reject(error)))
}

async function withRemains<T>(
  dataDir: string,
  use: (remains: Remains, old: OldState, disk: MemberDisk) => Promise<T>,
): Promise<T> {
  // Every data folder has the file `marks`. Its modification time serves as the time of the last write.
  const marks = await stat(join(dataDir, 'marks')).catch(() => {
    throw new KeeperError('E_NOT_FOUND', `${dataDir} is not a keeper’s data folder`)
  })
  const { identity } = await claimFolder(new LevelDisk(dataDir), '', () => '')
  if (!identity) throw new KeeperError('E_NOT_FOUND', `${dataDir} was claimed, but never joined a cluster`)
  const disk = await openMemberDisk(new LevelDisk(dataDir), { identity, create: false, keepStaged: true })
  try {
    const { entries, hardState, flush, condition } = disk.recovered
    // `flush` is the last log entry that the stored state includes.
    const last = entries.at(-1) ?? flush
    const remains: Remains = {
      identity,
      condition,
      lastIndex: last.index,
      lastTerm: last.term,
      commit: Math.max(hardState.commit, flush.index),
      lastWallMs: newestWallMs(entries),
      writtenWallMs: Math.floor(marks.mtimeMs),
      voters: flush.confState.voters,
    }
    if (last.index === 0)
      throw new KeeperError(
        'E_CORRUPT',
        `nothing in ${dataDir} can be trusted: use another survivor, or restore a snapshot`,
      )
    return await use(remains, { index: flush.index, term: flush.term, records: disk.stateRecords(), entries }, disk)
  } finally {
    await disk.close()
  }
}

function newestWallMs(entries: OldState['entries']): number {
  const newest = entries.findLast(({ type, data }) => type === 'normal' && data.length > 0)
  return newest ? decodeBatch(newest.data).wallMs : 0
}

/** Builds the data folder under a temporary name and renames it, so that it is never seen incomplete. `check` may refuse its state. */
async function build<Found>(
  dataDir: string,
  identity: MemberIdentity,
  members: readonly RestoredMember[],
  old: OldState,
  check: (store: StoreReader) => Found,
): Promise<Found> {
  const folder = randomBytes(16).toString('hex')
  const founders = members.map((founder) => ({
    ...founder,
    id: idOfName(founder.name),
    // The other members generate their own folder ids, which are not known here.
    folder: founder.name === identity.memberName ? folder : '',
  }))
  const voters = founders.length > 0 ? founders.map(({ id }) => id) : [identity.memberId]
  const tempDir = `${dataDir}.making`
  await rm(tempDir, { recursive: true, force: true })
  try {
    const disk = await openMemberDisk(new LevelDisk(tempDir), { identity, home: { folder, founders } })
    const found = await rebuild(disk, old, voters)
      .then(check)
      .finally(() => disk.close())
    await rm(dataDir, { recursive: true, force: true })
    await rename(tempDir, dataDir)
    await syncFolder(dirname(dataDir))
    return found
  } catch (thrown) {
    await rm(tempDir, { recursive: true, force: true })
    throw thrown
  }
}

/** Throws E_DATA_EXISTS for a folder with anything in it. */
async function expectEmpty(dataDir: string): Promise<void> {
  const found = await readdir(dataDir).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return []
    if (error.code === 'ENOTDIR') return ['a file']
    throw error
  })
  if (found.length > 0) throw new KeeperError('E_DATA_EXISTS', `${dataDir} is not empty`)
}

/** Rejects with E_NOT_FOUND if the file is not accessible. */
export async function expectFile(file: string): Promise<void> {
  await access(file).catch((error: NodeJS.ErrnoException) => {
    throw new KeeperError('E_NOT_FOUND', `cannot read ${file}: ${error.code}`)
  })
}

const progressEvery = 1_000

async function* hashed(file: string, hash: ReturnType<typeof createHash>): AsyncGenerator<Buffer> {
  for await (const piece of createReadStream(file) as AsyncIterable<Buffer>) {
    hash.update(piece)
    yield piece
  }
}

async function* counted<T>(
  records: AsyncIterable<T>,
  total: number,
  onProgress?: RestoreOptions['onProgress'],
): AsyncGenerator<T> {
  let count = 0
  for await (const record of records) {
    if (++count % progressEvery === 0) onProgress?.(count, total)
    yield record
  }
}

const clusterIdOf = (idParts: readonly string[]): string =>
  createHash('sha256').update(idParts.join('\n')).digest('hex').slice(0, 16)

/** The parts of a restored state that an operator must check. */
export interface Revived {
  /** The tokens that are valid in the restored state, including any that were revoked after the snapshot. */
  readonly tokens: readonly string[]
  readonly unreadableSecrets: readonly UnreadableSecret[]
}

function revivedIn(store: StoreReader, keys: SealingKeys | undefined, nowMs: number): Revived {
  const tokens = readRecords(store, DEFAULT_NAMESPACE, 'token').flatMap(({ record: { name, revokedMs, endsMs } }) =>
    revokedMs === undefined && endsMs > nowMs ? name : [],
  )
  return { tokens: tokens.sort(), unreadableSecrets: unreadableSecretsIn(store, keys) }
}

function unreadableError({ unreadableSecrets: all }: Revived): KeeperError {
  const names = all.map(({ name }) => name)
  const keys = [...new Set(all.map(({ key }) => key))]
  return new KeeperError(
    'E_SECRET_KEY',
    `nothing is restored, because the secrets ${briefList(names, NAMES_SHOWN)} need the key ${briefList(keys)}: give the keepers' --secret-key-file with that key in it. If the key is lost, --allow-unreadable-secrets restores the rest`,
    { names, keys },
  )
}

const NAMES_SHOWN = 50
