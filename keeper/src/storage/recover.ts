/** Reads and verifies the state at startup. Writes nothing; open-disk.ts makes any repairs. */

import { KeeperError } from '../base/errors.js'
import { unseal } from './record.js'
import { RecordSums } from './record-sums.js'
import {
  addToSum,
  allManifests,
  emptyManifest,
  generationOf,
  generationRange,
  type Manifest,
  manifestNumber,
  unsealManifest,
  userKey,
} from './state-records.js'
import type { RawDb, SnapshotView } from './types.js'

/** The kind of damage found in a data folder, and a description. */
export interface Damage {
  readonly reason: 'lost-tail' | 'hole' | 'bad-sum'
  readonly detail: string
}

export interface FoundState {
  /** The manifest of the newest flush; `emptyManifest` if there is none or it is damaged. */
  readonly manifest: Manifest
  /** Checksum of the manifest's record. The next manifest stores it as its `link`. */
  readonly manifestSum: number
  /** The greatest manifest number and generation on disk (see state-records.ts). New ones must be greater. */
  readonly numberMax: number
  readonly generationMax: number
  /** Checksums of the live generation's records. */
  readonly sums: RecordSums
  /** The verified records that `keep` selected, in key order. */
  readonly kept: readonly KeyAndValue[]
  readonly damage?: Damage
}

/** Runs `read`, and returns an E_CORRUPT error as `Damage` instead of throwing it. */
export async function catchDamage(read: () => Promise<Damage | undefined>): Promise<Damage | undefined> {
  try {
    return await read()
  } catch (thrown) {
    if (!(thrown instanceof KeeperError) || thrown.code !== 'E_CORRUPT') throw thrown
    return { reason: 'bad-sum', detail: thrown.message }
  }
}

/** Returns true if the record with this store key should be kept in memory. */
export type Keep = (key: Uint8Array) => boolean

/** Reads the manifests and every record of the live generation. Rejects with E_DATA_VERSION or E_DISK. */
export async function readState(db: RawDb, keep: Keep): Promise<FoundState> {
  const scanned: Scanned = { sums: new RecordSums(), kept: [] }
  let state: FoundState = { manifest: emptyManifest, manifestSum: 0, numberMax: 0, generationMax: 0, ...scanned }
  const damage = await catchDamage(async () => {
    state = { ...state, generationMax: await greatestGeneration(db) }
    const [newest, before] = await newestManifests(db)
    if (!newest) return undefined
    state = { ...state, numberMax: manifestNumber(newest.key) ?? 0 }
    const { manifest, sum } = unsealManifest(newest.key, newest.value)
    state = { ...state, manifest, manifestSum: sum }
    return checkLink(manifest, before) ?? (await verifyRecords(db, manifest, keep, scanned))
  })
  return damage ? { ...state, damage, sums: new RecordSums(), kept: [] } : state
}

async function greatestGeneration(db: RawDb): Promise<number> {
  // A generation is a u32, and the range's upper bound is one greater than its last generation.
  for await (const { key } of db.iterate({ ...generationRange(0, 2 ** 32 - 2), reverse: true, limit: 1 }))
    return generationOf(key)
  return 0
}

export type KeyAndValue = { key: Uint8Array; value: Uint8Array }

/** What one scan of the records finds besides damage. */
type Scanned = Pick<FoundState, 'sums'> & { readonly kept: KeyAndValue[] }

async function newestManifests(db: RawDb): Promise<KeyAndValue[]> {
  const found: KeyAndValue[] = []
  for await (const record of db.iterate({ ...allManifests, reverse: true, limit: 2 })) found.push(record)
  return found
}

/** Reports damage unless `manifest` links to the manifest before it. */
function checkLink(manifest: Manifest, before: KeyAndValue | undefined): Damage | undefined {
  // The first flush, and the first after damage, have no predecessor.
  if (manifest.link === 0) return undefined
  if (before && unsealManifest(before.key, before.value).sum === manifest.link) return undefined
  return { reason: 'hole', detail: `the flush before flush ${manifest.number} is missing` }
}

/** Verifies each record, and compares their count and total checksum with the manifest. */
async function verifyRecords(
  db: RawDb,
  manifest: Manifest,
  keep: Keep,
  { sums, kept }: Scanned,
): Promise<Damage | undefined> {
  let count = 0
  let sum = 0
  for await (const { key, value } of db.iterate(generationRange(manifest.generation))) {
    const record = unseal(key, value)
    sums.set(key, record.sum, value.length)
    if (keep(userKey(key))) kept.push({ key: userKey(key), value: record.body })
    sum = addToSum(sum, record.sum)
    count++
  }
  if (count === manifest.count && sum === manifest.sum) return undefined
  const found = count === manifest.count ? 'others' : String(count)
  return { reason: 'hole', detail: `flush ${manifest.number} left ${manifest.count} records, there are ${found}` }
}

/**
 * Opens a view of the last flush. One iterator reads the manifest and its records, so a later flush cannot mix in.
 * Rejects with E_CORRUPT.
 */
export async function snapshotView(db: RawDb): Promise<SnapshotView> {
  const all = db.iterate({ low: allManifests.low, high: generationRange(2 ** 32 - 2).high })
  const iterator = all[Symbol.asyncIterator]()
  let newest: KeyAndValue | undefined
  let found = await nextOf(iterator)
  // Manifest keys sort before record keys, and in order of their numbers.
  for (; found && manifestNumber(found.key) !== undefined; found = await nextOf(iterator)) newest = found
  const manifest = newest ? unsealManifest(newest.key, newest.value).manifest : emptyManifest
  const { index, term, confState, count } = manifest
  return { index, term, confState, count, records: verified(found, iterator, manifest) }
}

async function* verified(
  first: KeyAndValue | undefined,
  rest: AsyncIterator<KeyAndValue>,
  manifest: Manifest,
): AsyncGenerator<KeyAndValue> {
  let count = 0
  let sum = 0
  try {
    for (let found = first; found; found = await nextOf(rest)) {
      if (generationOf(found.key) !== manifest.generation) continue
      const record = unseal(found.key, found.value)
      sum = addToSum(sum, record.sum)
      count++
      yield { key: userKey(found.key), value: record.body }
    }
  } finally {
    await rest.return?.()
  }
  if (count !== manifest.count || sum !== manifest.sum)
    throw new KeeperError('E_CORRUPT', `flush ${manifest.number} has ${manifest.count} records, ${count} are there`)
}

const nextOf = async (iterator: AsyncIterator<KeyAndValue>): Promise<KeyAndValue | undefined> => {
  const { value, done } = await iterator.next()
  return done ? undefined : value
}

/** Verifies state records, and yields them without their key prefix and checksum envelope. */
export async function* userRecords(records: AsyncIterable<KeyAndValue>): AsyncGenerator<KeyAndValue> {
  for await (const { key, value } of records) yield { key: userKey(key), value: unseal(key, value).body }
}
