import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { removeSecretFiles } from '../files/secret-files.js'
import type { Host } from '../host.js'
import { limits } from '../limits.js'
import type { ProgramLog } from '../logs/log.js'
import type { SavedFile } from '../machine.js'
import type { Explained, Order, Report, RunState } from '../protocol.js'
import { OTHER } from '../protocol.js'
import { workingOrder } from '../proxy/new-keys.js'
import { hasSameSecrets } from '../secrets/env-secrets.js'
import type { Saved } from '../state/saved-state.js'
import { folderOf } from '../state/state-file.js'
import type { Running } from './running.js'
import { reasonNotToStart } from './stops.js'
import { Wakeups } from './wakeups.js'

/** One instance on this host: the state, report and log that the parts of its supervisor share. */
export class Instance {
  readonly host: Host
  readonly saved: Saved
  readonly folder: string
  readonly file: SavedFile
  readonly log: ProgramLog
  readonly wakeups: Wakeups
  /** Its process, from its start or adoption until all its descendants are gone. Only `ProcessWatch` sets it. */
  running: Running | undefined

  constructor(host: Host, saved: Saved) {
    this.host = host
    this.saved = saved
    this.wakeups = new Wakeups(host.machine)
    this.folder = folderOf(host.dataDir, saved.order.path)
    this.file = host.machine.openState(this.folder, saved, host.tell)
    this.log = host.machine.openLog(this.folder)
  }

  /** Whether an attempt that began with this order should continue. */
  isCurrent({ generation, hasSlots, startsInSlot }: Order): boolean {
    const { order } = this.saved
    const hasSameSlots = order.hasSlots === hasSlots && order.startsInSlot === startsInSlot
    return order.generation === generation && hasSameSlots && !reasonNotToStart(this.saved, this.host)
  }

  /** Waits for `work`, but rejects as soon as `order` is no longer current. */
  whileCurrent<Result>(order: Order, work: Promise<Result>): Promise<Result> {
    return this.wakeups.while(() => this.isCurrent(order), work)
  }

  /** Whether the `deploy` settings, or their secrets, have changed since this order. */
  hasOtherKeys(order: Order): boolean {
    const next = workingOrder(this.saved)
    return !isDeepStrictEqual(order.program, next.program) || !hasSameSecrets(order, next)
  }

  /**
   * Updates the report, saves it and sends it. Without `more`, it does so only if something has changed. A bare
   * sentence has the cause `other`.
   */
  setState(state: RunState, why: Explained | string = '', more?: Partial<Report>): void {
    const { reason: sentence, cause = OTHER }: Explained = typeof why === 'string' ? { reason: why } : why
    const { report, token, session } = this.saved
    const credential = token && createHash('sha256').update(token).digest('hex')
    const reason = this.host.secrets.hide(report.path, sentence).slice(0, limits.reasonChars)
    const isSame = state === report.state && reason === report.reason && credential === report.credential
    if (!more && isSame && isDeepStrictEqual(cause, report.cause)) return
    this.saved.report = {
      ...report,
      ...more,
      state,
      reason,
      cause,
      credential,
      hasJoined: session !== undefined,
      sinceWallMs: more?.sinceWallMs ?? (state === report.state ? report.sinceWallMs : this.host.machine.wallMs()),
    }
    void this.file.save()
    void this.host.report()
  }

  amendReport(more: Partial<Report>): void {
    this.setState(this.saved.report.state, this.saved.report, more)
  }

  /** Gives up the files that `order` does not render, or all, and removes those with secrets. */
  releaseFiles(order?: Order): void {
    const { saved, host } = this
    if (order && !saved.ownFiles) return
    const written = Object.values(order?.program.render ?? {})
    saved.ownFiles = Object.fromEntries(Object.entries(saved.ownFiles ?? {}).filter(([, one]) => written.includes(one)))
    for (const line of removeSecretFiles(saved, host.states())) this.tell(line)
  }

  /** Writes a line, with secrets masked, to the instance's log and to the agent's output. */
  tell(text: string): void {
    const line = this.host.secrets.hide(this.saved.order.path, text)
    this.log.note(line)
    this.host.tell(`${this.saved.order.path}: ${line}`)
  }
}
