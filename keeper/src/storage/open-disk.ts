import type { StateFlush, StateReader } from '../store/types.js'
import { type FolderFindings, isLogUsable, recoveredOf, type Stores } from './findings.js'
import { LogSegments } from './log-segments.js'
import { LogWriter } from './log-writer.js'
import { MarkWriter, redoneEntries } from './marks.js'
import type { KeyAndValue } from './recover.js'
import { encodeSide, type SideContent } from './side-file.js'
import { StateWriter } from './state-writer.js'
import type {
  DiskSpace,
  FolderCondition,
  MemberDisk,
  RawDisk,
  Recovered,
  SnapshotView,
  StagedSnapshot,
} from './types.js'
import { WriteGate } from './write-gate.js'

/** Yields each record and drops the array's reference to it, so that it can be garbage-collected. */
function* drain(records: KeyAndValue[]): Generator<KeyAndValue> {
  for (const [at, record] of records.entries()) {
    records[at] = nothing
    yield record
  }
}

const nothing: KeyAndValue = { key: new Uint8Array(0), value: new Uint8Array(0) }

/** An open data folder; every write goes through here. */
export class OpenDisk implements MemberDisk {
  readonly recovered: Recovered
  readonly reader: StateReader
  readonly #raw: RawDisk
  readonly #segments: LogSegments
  readonly #gate = new WriteGate()
  readonly #marks: MarkWriter
  readonly #log: LogWriter
  readonly #state: StateWriter
  #side: SideContent
  /** The repair that must run before the first write to a damaged folder. */
  #repair: (() => Promise<void>) | undefined
  readonly #stateDamaged: boolean
  /** The records that `OpenOptions.keep` selected, until `kept` hands them out or the state changes. */
  #kept: KeyAndValue[] | undefined
  /** The tail of the promise chain that serializes work on the state. */
  #stateWork: Promise<unknown> = Promise.resolve()
  /** Set while the log is being replaced. Appends wait for it. */
  #blocked: Promise<unknown> | undefined

  constructor(raw: RawDisk, stores: Stores, findings: FolderFindings, side: SideContent) {
    const { mark, state, log } = findings
    const { manifest } = state
    const usable = isLogUsable(findings)
    this.recovered = recoveredOf(findings, side)
    const marks = new MarkWriter(raw, mark, findings.slot)
    const parts = { marks, gate: this.#gate }
    this.#raw = raw
    this.#marks = marks
    this.#side = side
    this.#segments = new LogSegments(stores.log, log)
    this.#log = new LogWriter(
      { segments: this.#segments, ...parts },
      {
        epoch: usable ? manifest.logEpoch : Math.max(manifest.logEpoch, log.head?.epoch ?? 0, mark.head.epoch),
        base: { index: manifest.index, chain: manifest.chain },
        chains: usable ? log.chains : [],
        // An append that is replayed from the mark must get its old number again, so the count starts one below it.
        sequence: Math.max(log.head?.sequence ?? 0, mark.head.sequence - (findings.redo ? 1 : 0)),
        hardState: this.recovered.hardState,
      },
    )
    this.#state = new StateWriter({ db: stores.state, ...parts, log: this.#log }, state)
    this.reader = this.#state.reader()
    this.#repair = findings.damage && (() => this.#gate.run(() => this.#repairFolder(findings, usable)))
    this.#stateDamaged = state.damage !== undefined
    this.#kept = state.kept.length > 0 ? [...state.kept] : undefined
  }

  /**
   * Completes work that a crash interrupted. Each append goes to both the log and the mark file (see marks.ts), and may
   * have reached only one of them. Deletions may also be pending.
   */
  async finishInterrupted({ redo, state, mark, log }: FolderFindings, keepStaged: boolean): Promise<void> {
    // The mark names a flush that the state has lost, so it is reset to the flush that the state has.
    if (state.manifest.number < mark.flush.number) await this.#state.mark()
    const { head } = log
    // The marks may lag the log by at most one append, so catch them up before another crash can happen.
    if (head && head.sequence > mark.head.sequence)
      await this.#gate.run(() => this.#marks.update({ head, redo: undefined }))
    if (redo) await this.#log.append({ entries: redoneEntries(redo), force: true })
    await this.#segments.drop(state.manifest.logEpoch, state.manifest.index)
    void this.#segments.preallocate()
    if (keepStaged) await this.#state.dropOldGenerations()
    else await this.#state.dropOtherGenerations()
  }

  async append(batch: Parameters<MemberDisk['append']>[0]): Promise<void> {
    // `#onState` starts the pending repair, which blocks this append until it is done.
    if (this.#repair) this.#onState(async () => {})
    while (this.#blocked) await this.#blocked
    await this.#log.append(batch)
  }

  flush(flush: StateFlush, confState: Parameters<MemberDisk['flush']>[1]): Promise<void> {
    this.#kept = undefined
    return this.#onState(() => this.#state.flush(flush, confState))
  }

  truncateLog(index: number): Promise<void> {
    return this.#onState(() => this.#log.truncate(index))
  }

  async stageSnapshot(records: Parameters<MemberDisk['stageSnapshot']>[0]): Promise<StagedSnapshot> {
    // Repair a damaged folder first, because nothing may be written next to damaged data.
    await this.#onState(async () => {})
    return await this.#state.stage(records)
  }

  installSnapshot(snapshot: Parameters<MemberDisk['installSnapshot']>[0]): Promise<void> {
    this.#kept = undefined
    return this.#blocking(this.#onState(() => this.#state.installSnapshot(snapshot)))
  }

  async *stateRecords(): AsyncGenerator<{ key: Uint8Array; value: Uint8Array }> {
    // A damaged state counts as empty until it is repaired.
    if (this.#stateDamaged && this.#repair) return
    yield* (await this.#state.snapshot()).records
  }

  kept(): Iterable<KeyAndValue> | undefined {
    const kept = this.#kept
    this.#kept = undefined
    return kept && drain(kept)
  }

  openSnapshot(): Promise<SnapshotView> {
    return this.#state.snapshot()
  }

  setCondition(condition: FolderCondition, reason?: string): Promise<void> {
    return this.#onState(async () => {
      const { reason: _before, ...side } = this.#side
      this.#side = { ...side, condition, ...(reason !== undefined && { reason }) }
      await this.#gate.run(() => this.#raw.writeSide(encodeSide(this.#side)))
    })
  }

  /** This class does not monitor free space; see reopening-disk.ts. */
  space(): DiskSpace {
    return { freeBytes: Number.POSITIVE_INFINITY, low: false }
  }

  /** This method and the next do nothing, because this class never reopens its folder or waits for space. */
  opening(): undefined {}

  waitNoMore(): void {}

  async close(): Promise<void> {
    await this.#stateWork.catch(() => {})
    await this.#log.idle()
    await this.#raw.close()
  }

  /** Runs `work` after all earlier work on the state, and after the repair if one is pending. */
  #onState<T>(work: () => Promise<T>): Promise<T> {
    const repair = this.#repair
    this.#repair = undefined
    const before = repair ? this.#blocking(this.#stateWork.then(repair)) : this.#stateWork.catch(() => {})
    const done = before.then(work)
    this.#stateWork = done
    // The caller handles the failure. This only prevents an unhandled rejection.
    done.catch(() => {})
    return done
  }

  /** Appends wait until `work` is over. */
  #blocking<T>(work: Promise<T>): Promise<T> {
    const over = work.then(
      () => {},
      () => {},
    )
    const blocked = Promise.all([this.#blocked, over]).then(() => {
      if (this.#blocked === blocked) this.#blocked = undefined
    })
    this.#blocked = blocked
    return work
  }

  async #repairFolder({ state, log }: FolderFindings, usable: boolean): Promise<void> {
    if (!usable) return await this.#state.resetAfterDamage(state.manifest, state.damage !== undefined)
    // A crash before the mark is written leaves the marks one append behind, which recovery accepts.
    const head = await this.#log.rewrite(log.entries)
    await this.#gate.run(() => this.#marks.update({ head, redo: undefined }))
    await this.#log.dropRewritten()
    await this.#state.mark()
  }
}
