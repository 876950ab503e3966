import type { CancelTimer, Clock } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { readRecord, readRecords, type Stored } from '../../model/read.js'
import type { LifeRecord, SlotRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../model/records.js'
import { Writes } from '../../model/writes.js'
import type { Member } from '../../node/types.js'
import { proposeBody } from '../../node/writes/propose.js'
import { watchRecords } from '../../runtime/record-watch.js'
import { EndedHolders } from './holders.js'
import { ROLES_PREFIX, type Roles } from './roles.js'
import { hasGivenBack } from './slot-index.js'

export interface SlotsOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  readonly roles: Roles
}

/** An instance that stands by for a slot. */
interface Candidate {
  readonly path: string
  readonly life: LifeRecord
  readonly modRevision: number
  readonly createRevision: number
}

const namespace = DEFAULT_NAMESPACE

/**
 * Gives the slots of roles to instances that stand by. It runs on the leader, and each of its writes compares the
 * leader's term. A slot is free when its holder gave it back, left, or its lease ran out. A holder whose name went to
 * another process may still work: its slot stays until a whole lease has passed.
 */
export class Slots {
  readonly #options: SlotsOptions
  #term: number | undefined
  readonly #ended = new EndedHolders()
  #stops: (() => void)[] = []
  #cancel: CancelTimer = () => {}
  #due = false
  #running: Promise<void> | undefined

  constructor(options: SlotsOptions) {
    this.#options = options
  }

  start(): void {
    const { member } = this.#options
    const kinds = ['life', 'instance', 'slot', 'stopped', 'config', 'paused'] as const
    this.#stops = [
      member.onLeadership((leading, term) => this.#lead(leading ? term : undefined)),
      watchRecords(member, namespace, kinds, ({ kind, path }) => {
        if (kind !== 'config' || path.startsWith(ROLES_PREFIX)) this.#look()
      }),
    ]
    const { role, term } = member.status()
    this.#lead(role === 'leader' ? term : undefined)
  }

  /** Slots that nobody holds, of all roles; any member knows. */
  vacant(): number {
    const { member, roles } = this.#options
    return this.#rolesWithSlots().reduce((sum, role) => {
      const path = role.split('/')
      const held = readRecords(member.store, namespace, 'slot', ...path).filter(({ path: slot, record }) => {
        const life = readRecord(member.store, namespace, 'life', ...path, record.instance)?.record
        return (
          life?.session === record.session &&
          !hasGivenBack(life, record.epoch) &&
          Number(slot.slice(role.length + 1)) < (roles.of(namespace, role).slots ?? 0)
        )
      })
      return sum + (roles.of(namespace, role).slots ?? 0) - held.length
    }, 0)
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops) stop()
    this.#lead(undefined)
    await this.#running
  }

  #lead(term: number | undefined): void {
    this.#term = term
    this.#ended.clear()
    this.#cancel()
    this.#look()
  }

  /** Something changed: one round soon, however much did. */
  #look(): void {
    if (this.#term === undefined) return
    this.#due = true
    this.#running ??= this.#rounds().finally(() => {
      this.#running = undefined
      if (this.#due) this.#look()
    })
  }

  async #rounds(): Promise<void> {
    while (this.#due && this.#term !== undefined) {
      this.#due = false
      const term = this.#term
      try {
        await this.#round(term)
      } catch (thrown) {
        this.#options.logger.debug({ err: asKeeperError(thrown) }, 'slots are given a little later')
        this.#later(limits.slotRetryMs)
      }
    }
  }

  #later(ms: number): void {
    this.#cancel()
    this.#cancel = this.#options.clock.setTimer(Math.max(1, ms), () => this.#look())
  }

  async #round(term: number): Promise<void> {
    if (readRecord(this.#options.member.store, namespace, 'paused', 'control')) return
    const { clock } = this.#options
    const began = clock.monotonic()
    for (const role of this.#rolesWithSlots()) await this.#fill(term, role)
    const waitMs = this.#ended.waitMs(began)
    if (waitMs !== undefined) this.#later(began + waitMs - clock.monotonic())
  }

  #rolesWithSlots(): string[] {
    const { member, roles } = this.#options
    return readRecords(member.store, namespace, 'config', '_keeper', 'roles')
      .map(({ path }) => path.slice(ROLES_PREFIX.length))
      .filter((role) => roles.of(namespace, role).slots !== undefined)
  }

  async #fill(term: number, role: string): Promise<void> {
    const { member, roles } = this.#options
    const { store } = member
    const slots = roles.of(namespace, role).slots ?? 0
    const held = new Map(
      readRecords(store, namespace, 'slot', ...role.split('/')).map(({ path, record, kv }) => [
        Number(path.slice(role.length + 1)),
        { record, modRevision: kv.modRevision },
      ]),
    )
    const taken = new Map([...held].filter(([number, slot]) => !this.#isFree(role, number, slot)))
    const holders = new Set([...taken.values()].map(({ record }) => record.session))
    const free = Array.from({ length: slots }, (_, number) => number).filter((number) => !taken.has(number))
    if (free.length === 0) return
    const candidates = this.#candidates(role, holders)
    await Promise.all(
      free.map(async (number) => {
        const next = candidates.shift()
        if (next) await this.#give(term, role, number, held.get(number), next)
      }),
    )
  }

  #isFree(role: string, number: number, { record, modRevision }: Stored<SlotRecord>): boolean {
    const { member, clock } = this.#options
    const { store } = member
    const path = [...role.split('/'), record.instance]
    const life = readRecord(store, namespace, 'life', ...path)?.record
    if (life?.session === record.session) return hasGivenBack(life, record.epoch)
    const holder = { ...record, path: `${role}/${record.instance}` }
    return this.#ended.hasEnded(store, `${role}/${number} ${modRevision}`, holder, clock.monotonic())
  }

  /** Those that stand by, the longest first; those whose start failed last. */
  #candidates(role: string, holders: ReadonlySet<string>): Candidate[] {
    const { store } = this.#options.member
    const stopped = new Set(readRecords(store, namespace, 'stopped', ...role.split('/')).map(({ path }) => path))
    if (readRecord(store, namespace, 'stopped', ...role.split('/'))) return []
    return readRecords(store, namespace, 'life', ...role.split('/'))
      .filter(
        ({ path, record }) =>
          record.state === 'standby' && !record.away && !holders.has(record.session) && !stopped.has(path),
      )
      .map(({ path, record, kv }) => ({
        path,
        life: record,
        modRevision: kv.modRevision,
        createRevision: kv.createRevision,
      }))
      .sort(
        (a, b) =>
          Number(a.life.reason !== undefined) - Number(b.life.reason !== undefined) ||
          a.createRevision - b.createRevision,
      )
  }

  async #give(
    term: number,
    role: string,
    number: number,
    before: Stored<SlotRecord> | undefined,
    { path, life, modRevision }: Candidate,
  ): Promise<void> {
    const { member, clock } = this.#options
    const { store } = member
    const instance = readRecord(store, namespace, 'instance', ...path.split('/'))?.record
    const lease = store.lease('system', BigInt(life.session))
    if (!instance || !lease) return
    const key = recordKey(namespace, 'slot', ...role.split('/'), String(number))
    const epoch = Math.max((before?.record.epoch ?? 0) + 1, (life.epoch ?? 0) + 1, clock.wall())
    const writes = new Writes()
    writes.expect(key, before)
    writes.expect(recordKey(namespace, 'life', ...path.split('/')), { record: life, modRevision })
    writes.put(key, 'slot', {
      v: 1,
      epoch,
      instance: instance.identity.instance,
      session: life.session,
      incarnation: instance.identity.incarnation,
      ttlMs: lease.ttlSeconds * 1_000,
      sinceWallMs: clock.wall(),
    })
    const { compares, puts } = writes
    const txn = { compares: [{ target: 'term', term } as const, ...compares], success: puts, failure: [] }
    const { succeeded } = await proposeBody(member, 'system', { kind: 'txn', keyspace: 'system', txn })
    if (succeeded) this.#ended.forget(`${role}/${number} ${before?.modRevision}`)
    else this.#due = true
  }
}
