import { asBuffer } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { ConfState } from '../raft/types.js'
import type { StateFlush, StateReader } from '../store/types.js'
import { FlushChanges, type FlushSlices } from './flush-changes.js'
import type { LogWriter } from './log-writer.js'
import type { MarkWriter } from './marks.js'
import { seal, unseal } from './record.js'
import type { RecordSums } from './record-sums.js'
import { type FoundState, snapshotView, userRecords } from './recover.js'
import {
  addToSum,
  emptyManifest,
  generationRange,
  type Manifest,
  manifestKey,
  sealManifest,
  stateKey,
} from './state-records.js'
import type { MemberDisk, RawBatchOperation, RawDb, SnapshotView, StagedSnapshot } from './types.js'
import type { WriteGate } from './write-gate.js'

type SnapshotToInstall = Parameters<MemberDisk['installSnapshot']>[0]
type Records = Parameters<MemberDisk['stageSnapshot']>[0]

/** What the manifest of the next flush says about records. */
interface Totals {
  readonly count: number
  readonly sum: number
}

/** A snapshot's records, written under a new generation (key prefix) that no manifest names yet. */
interface Staged extends StagedSnapshot {
  readonly generation: number
  readonly totals: Totals
}

// biome-ignore lint/correctness/useYield: a batch of a manifest alone
async function* unchanged(manifest: Manifest): FlushSlices {
  return manifest
}

/** The state on disk at startup. */
type Start = Pick<FoundState, 'manifest' | 'manifestSum' | 'numberMax' | 'generationMax' | 'sums'>

/** Writes the state: flush by flush, or all at once from a snapshot. Calls must not overlap. */
export class StateWriter {
  readonly #db: RawDb
  readonly #marks: MarkWriter
  readonly #gate: WriteGate
  readonly #log: LogWriter
  #manifest: Manifest
  #manifestSum: number
  #numberMax: number
  #generationMax: number
  readonly #sums: RecordSums

  constructor(parts: { db: RawDb; marks: MarkWriter; gate: WriteGate; log: LogWriter }, start: Start) {
    this.#db = parts.db
    this.#marks = parts.marks
    this.#gate = parts.gate
    this.#log = parts.log
    this.#manifest = start.manifest
    this.#manifestSum = start.manifestSum
    this.#numberMax = start.numberMax
    this.#sums = start.sums
    // An empty state has no record that shows its generation.
    this.#generationMax = Math.max(start.generationMax, start.manifest.generation)
  }

  async flush(flush: StateFlush, confState: ConfState): Promise<void> {
    const { appliedIndex: index, appliedTerm: term } = flush
    if (index < this.#manifest.index)
      throw new KeeperError('E_INTERNAL', `flush at ${index} below the last one at ${this.#manifest.index}`)
    // An append in flight may replace the entry at this index.
    await this.#log.written()
    const chain = this.#log.chainAt(index)
    // A flush that is retried after a full disk may already be on disk.
    const changes = new FlushChanges({ db: this.#db, sums: this.#sums }, index > this.#manifest.index)
    await this.#gate.run(async () => {
      await this.#write(changes.operations(flush, { ...this.#manifest, index, term, chain, confState }))
      changes.settle()
      await this.#marks.update(this.#marked())
    })
    this.#log.rebase(index)
  }

  /** Each staged snapshot gets its own generation, so that several can be staged at once. */
  async stage(records: Records): Promise<Staged> {
    const generation = ++this.#generationMax
    const discard = () => this.#gate.run(() => this.#db.clear(generationRange(generation, generation)))
    try {
      const totals = await this.#writeGeneration(generation, records)
      return { generation, totals, count: totals.count, discard }
    } catch (thrown) {
      await discard().catch(() => {})
      throw thrown
    }
  }

  async installSnapshot({ index, term, confState, staged }: SnapshotToInstall): Promise<void> {
    const { generation, totals } = staged as Staged
    // A retry after a full disk: the snapshot is already installed.
    if (generation === this.#manifest.generation && index === this.#manifest.index) return
    if (generation <= this.#manifest.generation)
      throw new KeeperError('E_INTERNAL', `snapshot ${index} was overtaken by one that was staged after it`)
    const logEpoch = this.#log.epoch + 1
    await this.#switchTo({ ...emptyManifest, ...totals, index, term, confState, generation, logEpoch })
  }

  /** After damage: keeps the verified state or starts an empty one, and starts an empty log after it. */
  async resetAfterDamage(manifest: Manifest, damaged: boolean): Promise<void> {
    if (damaged) await this.#gate.run(() => this.#db.renew())
    // An empty state takes an unused generation, so that no leftover record on disk belongs to it.
    const generation = manifest.count === 0 ? ++this.#generationMax : manifest.generation
    await this.#switchTo({ ...manifest, generation, logEpoch: this.#log.epoch + 1 })
  }

  /** Records the current flush in the mark file (see marks.ts). The file may still name a newer flush that was lost. */
  async mark(): Promise<void> {
    await this.#gate.run(() => this.#marks.update(this.#marked()))
  }

  /** Deletes the generations before the current one. Not synced, because leftovers are harmless. */
  async dropOldGenerations(): Promise<void> {
    const { generation } = this.#manifest
    if (generation > 0) await this.#gate.run(() => this.#db.clear(generationRange(0, generation - 1)))
  }

  /** Deletes all generations but the current one. Call only while nothing is being staged. */
  async dropOtherGenerations(): Promise<void> {
    await this.dropOldGenerations()
    const { generation } = this.#manifest
    if (this.#generationMax > generation)
      await this.#gate.run(() => this.#db.clear(generationRange(generation + 1, this.#generationMax)))
  }

  /** Opens a consistent view of the last flush. Later flushes do not affect it. */
  snapshot(): Promise<SnapshotView> {
    return snapshotView(this.#db)
  }

  reader(): StateReader {
    const generation = () => this.#manifest.generation
    return {
      get generation() {
        return generation()
      },
      getSync: (key) => {
        const diskKey = stateKey(this.#manifest.generation, key)
        const record = this.#db.getSync(diskKey)
        return record && unseal(diskKey, record).body
      },
      get: async (key) => {
        const diskKey = stateKey(this.#manifest.generation, key)
        const record = await this.#db.get(diskKey)
        return record && unseal(diskKey, record).body
      },
      iterate: ({ low, high, ...rest }) => {
        const { generation } = this.#manifest
        const range = { low: stateKey(generation, low), high: stateKey(generation, high), ...rest }
        return userRecords(this.#db.iterate(range))
      },
    }
  }

  /** Switches to `manifest` in one batch, then restarts the log. A crash in between correctly yields an empty log. */
  async #switchTo(manifest: Manifest): Promise<void> {
    if (manifest.generation !== this.#manifest.generation) this.#sums.clear()
    await this.#gate.run(() => this.#write(unchanged(manifest)))
    const marked = this.#marks.update(this.#marked())
    await Promise.all([marked, this.#log.restart(manifest.logEpoch, { index: manifest.index, chain: manifest.chain })])
    await this.dropOldGenerations()
  }

  #marked(): { flush: { number: number; index: number; term: number }; confState: ConfState } {
    const { number, index, term, confState } = this.#manifest
    return { flush: { number, index, term }, confState }
  }

  /** Writes the changes and the resulting manifest in one batch. */
  async #write(changes: FlushSlices): Promise<void> {
    const number = this.#numberMax + 1
    const draft: ManifestDraft = { number, link: this.#manifestSum }
    await this.#db.batch(withManifest(changes, draft), { sync: true })
    const { written } = draft
    if (!written) throw new KeeperError('E_INTERNAL', `flush ${number} was not finished`)
    this.#manifest = written.manifest
    this.#manifestSum = written.sum
    this.#numberMax = number
  }

  /**
   * Writes a snapshot's records in batches of about a megabyte. Each batch is synced, or it could be lost although the
   * manifest that switches to this generation survives.
   */
  async #writeGeneration(generation: number, records: Records): Promise<Totals> {
    let totals: Totals = { count: 0, sum: 0 }
    let operations: RawBatchOperation[] = []
    let bytes = 0
    const write = () => this.#gate.run(() => this.#db.batch(operations, { sync: true }))
    for await (const { key, value } of records) {
      const diskKey = stateKey(generation, key)
      const { record, sum } = seal(diskKey, value)
      operations.push({ type: 'put', key: diskKey, value: record })
      totals = { count: totals.count + 1, sum: addToSum(totals.sum, sum) }
      bytes += asBuffer(diskKey).length + record.length
      if (bytes < limits.snapshotBatchBytes) continue
      await write()
      operations = []
      bytes = 0
    }
    if (operations.length > 0) await write()
    return totals
  }
}

/** The number and link of the manifest to write. `withManifest` sets `written`. */
interface ManifestDraft {
  readonly number: number
  readonly link: number
  written?: { readonly manifest: Manifest; readonly sum: number }
}

/** The changes of a flush and, last, its manifest. */
async function* withManifest(changes: FlushSlices, draft: ManifestDraft): AsyncGenerator<readonly RawBatchOperation[]> {
  const { number, link } = draft
  const manifest = { ...(yield* changes), number, link }
  const { key, record, sum } = sealManifest(manifest)
  draft.written = { manifest, sum }
  const last: RawBatchOperation[] = [{ type: 'put', key, value: record }]
  // The newest two manifests stay, so that recovery can check the link between them.
  if (number > 2) last.push({ type: 'del', key: manifestKey(number - 2) })
  yield last
}
