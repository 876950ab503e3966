import { checkName } from './arguments.js'
import type { ClientUse } from './core/client-use.js'
import type { ConfigReader } from './core/feed.js'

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
  }
}
