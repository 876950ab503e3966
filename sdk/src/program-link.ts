import { checkName } from './arguments.js'
import type { SlotHolding } from './control/role-policy.js'
import { slotEndsAtMs, stopEndsAtMs } from './control/role-policy.js'
import type { Instance, Omission } from './control/types.js'
import type { ClientUse } from './core/client-use.js'
import { type ConfigReader, type FedConfig, type FedConfigs, fedOf, type Taken } from './core/feed.js'

export interface ProgramRole {
  /** The instances that may be picked. */
  pickable(): readonly Instance[]
  /** The instances in every state. */
  all(): readonly Instance[]
  /** False while the instances are those of the last good values, because no keeper has sent any. */
  isReceived(): boolean
  /** Returns a function that removes the listener. */
  onChange(listener: () => void): () => void
  /** Names the instances that the program may still call. Their drains wait until a later call omits them. */
  use(names: readonly string[]): void
  /** Names the instances that the files leave out. They have the problem `unlisted` until a later call omits them. */
  omit?(omissions: readonly Omission[]): void
}

/** What a supervisor keeps of its program between runs. It is sealed like the last good values. */
export interface ProgramMemory {
  /** Resolves with undefined if there is none, or if it is unusable. */
  load(): Promise<{ readonly configs: FedConfigs; readonly text: string } | undefined>
  /** Saves atomically, and resolves when the data is durable. Rejects for secrets if there is no key. */
  save(content: { readonly configs: FedConfigs; readonly text: string }): Promise<void>
}

/** The API with which a supervisor, such as an agent, represents a program that it runs. */
export interface ProgramLink {
  /** Reports a health probe: `''` for success, a reason for failure, or undefined when probing has stopped. */
  probed(fault: string | undefined): void
  /** Says that the program has ended, so that `Keeper.leave` waits for no drain. The keepers get the `code`. */
  exited?(code?: number): void
  /** The wait before a drain, for a program that has served under an earlier session. Never rejects. */
  untilHidden?(signal: AbortSignal): Promise<void>
  /**
   * Feeds configs to the program, replacing those of an earlier call. They count as applied when `reader.apply`
   * resolves. `trouble` is the error that keeps the program from getting them.
   */
  feed(names: readonly string[], reader: ConfigReader): { readonly trouble: unknown }
  /** Reports the outcome of a later change of the program's files, for configs that it had already applied. */
  fared(configs: FedConfigs, outcome: Taken | Error): void
  /** Follows a role for the program's files. It rejects as `Keeper.discover` does. */
  follow(role: string): Promise<ProgramRole>
  /** Absent if the process keeps no last good values. */
  readonly memory?: ProgramMemory | undefined
  /** The JSON of a config that the process follows, as the keeper wrote it. */
  bytesOf?(name: string): Uint8Array | undefined
  /** A config that the process follows, as a feed would deliver it. */
  fedOf?(name: string): FedConfig | undefined
  /** Resumes the session on a new connection, which reads the TLS files again. */
  reconnect?(why: string): void
  /** The held slot. Without a new confirmation, the program must stop in `stopInMs` and be gone in `killInMs`. */
  readonly holding?: (SlotHolding & { readonly stopInMs: number; readonly killInMs: number }) | undefined
}

export function programLink(use: ClientUse, memory: ProgramMemory | undefined): ProgramLink {
  const { control, applier, configs } = use.client
  return {
    memory,
    probed: (fault) => control.probed(fault),
    exited(code) {
      use.client.session.exitCode = code
      control.lifecycle.programEnded()
    },
    untilHidden: (signal) => control.hiding.wait(signal),
    feed(names, reader) {
      use.check()
      for (const name of names) checkName(name)
      applier.feed.follow(names, reader)
      return applier.feed
    },
    fared: (fed, outcome) => applier.feed.fared(fed, outcome),
    async follow(role) {
      use.check()
      const list = await control.discovery.list(use, role)
      list.used(false)
      return {
        pickable: () => list.choosable,
        all: () => list.instances,
        isReceived: () => control.discovery.isReceived(role),
        onChange: (listener) => list.onChange(listener),
        use: (names) => control.discovery.use(role, names),
        omit: (omissions) => control.discovery.omit(role, omissions),
      }
    },
    bytesOf: (name) => configs.entry(name)?.held?.bytes,
    fedOf(name) {
      const held = configs.entry(name)?.held
      return held && fedOf(held)
    },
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
