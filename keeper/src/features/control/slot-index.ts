import { readRecords } from '../../model/read.js'
import type { LifeRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'

export interface SlotPlace {
  readonly number: number
  readonly epoch: number
}

/** Has a process given back the slot that it got with `epoch`? Each slot that a process gets has a greater epoch. */
export const hasGivenBack = ({ state, epoch: told = 0 }: Pick<LifeRecord, 'state' | 'epoch'>, epoch: number): boolean =>
  told > epoch || (told === epoch && (state === 'standby' || state === 'joined'))

/** Which session holds which slot, as the log says: looked up at every word of a process, so it is kept by session. */
export class SlotIndex {
  readonly #store: StoreReader
  /** Session → its newest slot. The record of an earlier slot names the session until that slot has a new holder. */
  readonly #places = new Map<string, SlotPlace>()
  /** `cluster/role/number` → its holder's session. */
  readonly #holders = new Map<string, string>()

  constructor(store: StoreReader) {
    this.#store = store
    this.reload()
  }

  of(session: bigint): SlotPlace | undefined {
    return this.#places.get(String(session))
  }

  reload(): void {
    this.#places.clear()
    this.#holders.clear()
    for (const { path, record } of readRecords(this.#store, DEFAULT_NAMESPACE, 'slot'))
      this.#set(path, record.session, record.epoch)
  }

  /** Takes a change of a slot record; gives the sessions that it concerns. */
  changed({ path, kv, deleted }: RecordChange): bigint[] {
    const before = this.#holders.get(path)
    if (before !== undefined && this.#places.get(before)?.number === numberOf(path)) this.#places.delete(before)
    this.#holders.delete(path)
    if (!kv || deleted) return before === undefined ? [] : [BigInt(before)]
    const { session, epoch } = decodeRecord('slot', kv.value)
    this.#set(path, session, epoch)
    return [...new Set([before ?? session, session])].map(BigInt)
  }

  #set(path: string, session: string, epoch: number): void {
    this.#holders.set(path, session)
    if (epoch > (this.#places.get(session)?.epoch ?? 0)) this.#places.set(session, { number: numberOf(path), epoch })
  }
}

const numberOf = (path: string): number => Number(path.slice(path.lastIndexOf('/') + 1))
