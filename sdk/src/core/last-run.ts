/** Gives a process without last good values the earlier ones of its role or instance. See `ConfigChange.last_run`. */

import { type ConfigChange__Output, type Push__Output, toSafe } from '@keeper/proto/wire'
import { messageOf } from '../errors.js'
import type { ConfigVersion } from './config-version.js'
import type { FeedDeps } from './feed.js'
import { parseValue } from './values.js'

/** Call it before the push is applied. A value that is damaged, or does not fit this process, is only logged. */
export function takeLastRuns(
  configs: FeedDeps['configs'],
  push: Push__Output,
  clusterId: string,
  { log, goodChanged }: Pick<FeedDeps, 'log' | 'goodChanged'>,
): void {
  const versionOf = (whole: ConfigChange__Output): ConfigVersion => {
    const { name, hash, value: bytes, secret, shortSecrets, syntax, isLastStart } = whole
    return configs.fill({
      name,
      clusterId,
      storeEpoch: toSafe(push.storeEpoch),
      revision: toSafe(whole.revision),
      hash,
      value: parseValue(bytes, hash, false),
      bytes,
      secret,
      ...(shortSecrets.length > 0 && { shortSecrets }),
      ...(syntax && { syntax }),
      ...(isLastStart && { isLastStart }),
    })
  }
  for (const change of push.changes) {
    const { name, lastRun } = change
    const entry = lastRun && configs.entry(name)
    if (!lastRun || !entry || entry.held || entry.good) continue
    try {
      const earlier = versionOf(lastRun)
      // The instance has run the published value, and only a start needs the earlier one.
      entry.restore(lastRun.isLastStart && !entry.onFed ? { ...versionOf(change), started: earlier } : earlier)
      goodChanged()
    } catch (error) {
      log.warn({ config: name }, `keeper: the value of ${name} that its role last ran is not used: ${messageOf(error)}`)
    }
  }
}
