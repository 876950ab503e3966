import { type Assignment, type CommandInfo__Output, type Life__Output, toSafe } from '@keeper/proto'
import type { CancelTimer, Clock } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { readRecord } from '../../model/read.js'
import type { LifeRecord, LifeStateName } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE, encodeRecord, recordKey } from '../../model/records.js'
import type { Member } from '../../node/types.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { Session } from '../../session/stream/session.js'
import type { Command } from '../../store/types.js'
import { ROLES_PREFIX, type Roles } from './roles.js'
import { hasGivenBack, SlotIndex } from './slot-index.js'

export interface LivesOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  readonly roles: Roles
}

/** A process with a stream here that has said what it does. */
export interface LocalLife {
  readonly session: Session
  life: Life__Output
  /** That the process serves. */
  commands: readonly CommandInfo__Output[]
  /** The newest assignment that it was sent, as JSON. */
  assigned: string
}

export const roleOf = ({ identity }: Pick<Session, 'identity'>): string => `${identity.cluster}/${identity.role}`
export const pathOf = (session: Pick<Session, 'identity'>): string => `${roleOf(session)}/${session.identity.instance}`

/**
 * What the processes of this member do for their roles. It writes their words into records, and tells each process what
 * the keepers want of it. Only the newest word and the newest wish count, so that neither needs a queue.
 */
export class Lives {
  readonly #options: LivesOptions
  /** By session id. */
  readonly #local = new Map<bigint, LocalLife>()
  readonly #paths = new Map<string, LocalLife>()
  /** Records that are to be written; the newest of each session. */
  #due = new Map<bigint, { readonly session: Session; readonly record: LifeRecord }>()
  /** The records of the write that is under way. */
  #sent: ReadonlyMap<bigint, { readonly record: LifeRecord }> = new Map()
  #writing: Promise<void> | undefined
  #cancel: CancelTimer = () => {}
  #unwatch: () => void = () => {}
  #stopping = false
  readonly #slots: SlotIndex

  constructor(options: LivesOptions) {
    this.#options = options
    this.#slots = new SlotIndex(options.member.store)
  }

  start(): void {
    const { member } = this.#options
    this.#unwatch = watchRecords(member, DEFAULT_NAMESPACE, ['slot', 'stopped', 'config'], (change) => {
      const { kind, path } = change
      if (kind === '') this.#slots.reload()
      if (kind === 'slot') {
        for (const id of this.#slots.changed(change)) {
          const local = this.#local.get(id)
          if (local) this.#assign(local)
        }
        return
      }
      if (kind === 'config' && !path.startsWith(ROLES_PREFIX)) return
      const below = kind === 'config' ? path.slice(ROLES_PREFIX.length) : path
      const role = below.split('/').slice(0, 2).join('/')
      for (const local of this.#local.values()) if (kind === '' || roleOf(local.session) === role) this.#assign(local)
    })
  }

  /** Streams end from now on because this keeper stops: their processes are not away. */
  async stop(): Promise<void> {
    this.#stopping = true
    this.#unwatch()
    this.#cancel()
    await this.#write()
  }

  all(): Iterable<LocalLife> {
    return this.#local.values()
  }

  find(path: string): LocalLife | undefined {
    return this.#paths.get(path)
  }

  errorsOf(session: Session): number | undefined {
    const step = this.#local.get(session.id)?.life.errors
    return step ? Math.min(1, (step - 1) / 10_000) : undefined
  }

  /** A process says what it does. */
  told(session: Session, life: Life__Output): void {
    const known = this.#local.get(session.id)
    const local = known?.session === session ? known : { session, life, commands: [], assigned: '' }
    local.life = life
    if (!life.sameCommands) local.commands = life.commands
    this.#local.set(session.id, local)
    this.#paths.set(pathOf(session), local)
    this.#note(session, this.#recordOf(local))
    this.#assign(local)
  }

  detached(session: Session): void {
    const local = this.#local.get(session.id)
    if (local?.session !== session || this.#stopping || session.leaving) return
    this.#note(session, { ...this.#recordOf(local), away: true })
  }

  ended(session: Session): void {
    if (this.#local.get(session.id)?.session !== session) return
    this.#local.delete(session.id)
    const path = pathOf(session)
    if (this.#paths.get(path)?.session === session) this.#paths.delete(path)
    this.#due.delete(session.id)
  }

  /** Resolves when all that was told before is in the log, as far as it can be. */
  async written(): Promise<void> {
    this.#cancel()
    await this.#write()
  }

  #assign(local: LocalLife): void {
    const { session } = local
    const assignment = this.#assignmentOf(local)
    const text = JSON.stringify(assignment)
    if (text === local.assigned || !session.stream) return
    local.assigned = text
    session.stream.control({ assignment })
  }

  #assignmentOf({ session, life }: LocalLife): Assignment {
    const { member, roles } = this.#options
    const { store } = member
    const [role, path] = [roleOf(session), pathOf(session)]
    const settings = roles.of(session.namespace, role)
    const stopped =
      readRecord(store, session.namespace, 'stopped', path) ?? readRecord(store, session.namespace, 'stopped', role)
    const told = { state: stateOf(life.state), epoch: toSafe(life.epoch) }
    const held = this.#slots.of(session.id)
    const slot = held && !hasGivenBack(told, held.epoch) ? held : undefined
    // The role has fewer slots than before: the holder drains, and then stands by.
    const isSurplus = slot !== undefined && slot.number >= (settings.slots ?? Infinity)
    return {
      stopped: stopped !== undefined || isSurplus,
      atOnce: stopped?.record.atOnce === true,
      reason: stopped ? `${stopped.record.author}: ${stopped.record.reason}` : '',
      hasSlots: settings.slots !== undefined,
      slot: slot?.number ?? 0,
      epoch: slot?.epoch ?? 0,
      keepWhenCutOff: settings.whenCutOff === 'keep',
      startMs: settings.startMs,
      drainMs: settings.drainMs,
      stopMs: settings.stopMs,
    }
  }

  #recordOf({ session, life }: LocalLife): LifeRecord {
    const { state, needsSlot, reason } = life
    const epoch = toSafe(life.epoch)
    const slot = epoch > 0 ? this.#slots.of(session.id) : undefined
    return {
      v: 1,
      session: String(session.id),
      state: stateOf(state),
      ...(needsSlot && { needsSlot }),
      ...(epoch > 0 && { epoch }),
      ...(slot?.epoch === epoch && { slot: slot.number }),
      ...(reason !== '' && { reason: reason.slice(0, limits.reasonBytesMax) }),
    }
  }

  #note(session: Session, record: LifeRecord): void {
    const stored = readRecord(this.#options.member.store, session.namespace, 'life', pathOf(session))
    const isSame = (one?: { readonly record: LifeRecord }) => JSON.stringify(one?.record) === JSON.stringify(record)
    if (!this.#due.has(session.id) && isSame(stored) && isSame(this.#sent.get(session.id) ?? stored)) return
    if (this.#due.size === 0) {
      this.#cancel()
      this.#cancel = this.#options.clock.setTimer(limits.lifeBatchMs, () => void this.#write())
    }
    this.#due.set(session.id, { session, record })
  }

  /** One write at a time, so that an older word never follows a newer one. */
  async #write(): Promise<void> {
    while (this.#writing) await this.#writing
    if (this.#due.size === 0) return
    this.#writing = this.#writeAll().finally(() => {
      this.#writing = undefined
      this.#sent = new Map()
    })
    await this.#writing
  }

  async #writeAll(): Promise<void> {
    const { member, clock, logger } = this.#options
    const due = [...this.#due.values()]
    this.#sent = this.#due
    this.#due = new Map()
    try {
      // A session that ended meanwhile has no lease: its word is refused, and needed no more.
      await member.proposeTogether(due.flatMap((one) => commandOf(member, one) ?? []))
    } catch (thrown) {
      logger.debug({ err: asKeeperError(thrown) }, 'what processes do is written a little later')
      for (const one of due) if (!this.#due.has(one.session.id)) this.#due.set(one.session.id, one)
      if (!this.#stopping) this.#cancel = clock.setTimer(limits.lifeRetryMs, () => void this.#write())
    }
  }
}

export const stateOf = (state: Life__Output['state']): LifeStateName =>
  String(state).replace('LIFE_STATE_', '').toLowerCase() as LifeStateName

/**
 * It holds only while the session's stream is here. A member that was paused wakes up to streams that broke, and would
 * call processes away that are at another member since then.
 */
function commandOf(member: Member, { session, record }: { session: Session; record: LifeRecord }): Command | undefined {
  const key = recordKey(session.namespace, 'life', ...pathOf(session).split('/'))
  const streamKey = recordKey(session.namespace, 'session', String(session.id))
  const stream = readRecord(member.store, session.namespace, 'session', String(session.id))
  if (stream?.record.member !== member.status().identity.memberId) return undefined
  const put = { kind: 'put', key, value: encodeRecord('life', record), lease: session.id } as const
  const plain = { revisionSuffix: false, prevKv: false, ignoreValue: false, ignoreLease: false }
  return {
    principal: session.principal,
    body: {
      kind: 'txn',
      keyspace: 'system',
      txn: {
        compares: [{ target: 'modRevision', key: streamKey, comparison: 'equal', operand: stream.modRevision }],
        success: [{ ...put, ...plain }],
        failure: [],
      },
    },
  }
}
