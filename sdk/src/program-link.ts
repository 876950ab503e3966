import { checkName } from './arguments.js'
import { type RolePolicy, slotEndsAtMs, stopEndsAtMs } from './control/role-policy.js'
import type { Slot } from './control/types.js'
import type { ClientUse } from './core/client-use.js'
import type { ConfigReader } from './core/feed.js'

/** A slot and its session. With it, a later process goes on as the holder for the same program. */
export interface SlotHolding {
  readonly incarnation: string
  /** Without it the process asks for a new session, and claims the slot by its incarnation and epoch. */
  readonly session?: { readonly id: string; readonly secret: string; readonly attempts: number }
  readonly ttlMs: number
  readonly confirmedAgoMs: number
  readonly slot: Pick<Slot, 'number' | 'epoch' | 'of'>
  readonly policy: RolePolicy
}

/** What a process says and takes for a program that it runs. */
export interface ProgramLink {
  /** `''`: one probe succeeded. A reason: the program is unhealthy until one does. Undefined: it is no longer probed. */
  probed(fault: string | undefined): void
  /**
   * Hands configs to the program, in place of those of an earlier call. They count as applied only when `reader` says so.
   * `trouble` is the error that keeps the program from having them.
   */
  feed(names: readonly string[], reader: ConfigReader): { readonly trouble: unknown }
  /** As `Config.status.secret`, for any config that the process follows. */
  holdsSecrets(name: string): boolean
  /** The JSON of a config that the process follows, as the keeper wrote it. */
  bytesOf?(name: string): Uint8Array | undefined
  /** Goes on with the session on a new connection, which reads the files of TLS again. */
  reconnect?(why: string): void
  /** The slot that it holds. Unless a keeper confirms it, the program must stop and must have ended within these times. */
  readonly holding?: (SlotHolding & { readonly stopInMs: number; readonly killInMs: number }) | undefined
}

export function programLink(use: ClientUse): ProgramLink {
  const { control, applier, configs } = use.client
  return {
    probed: (fault) => control.probed(fault),
    feed(names, reader) {
      use.check()
      for (const name of names) checkName(name)
      applier.feed.follow(names, reader)
      return applier.feed
    },
    holdsSecrets: (name) => configs.entry(name)?.held?.secret === true,
    bytesOf: (name) => configs.entry(name)?.held?.bytes,
    reconnect: (why) => use.client.session.reconnect(why),
    get holding() {
      const { slot, policy } = control.lifecycle
      if (!slot) return undefined
      const { identity, session } = use.client
      const { nowMs, ...resumable } = session.resumable
      return {
        ...resumable,
        incarnation: identity.incarnation ?? '',
        slot: { number: slot.number, epoch: slot.epoch, of: slot.of },
        policy,
        stopInMs: slotEndsAtMs(session, policy) - nowMs,
        killInMs: stopEndsAtMs(session) - nowMs,
      }
    },
  }
}
