/** Gives a process without last good values those that its role last ran. See `ConfigChange.last_run`. */

import { type Push__Output, toSafe } from '@keeper/proto/wire'
import { messageOf } from '../errors.js'
import type { FeedDeps } from './feed.js'
import { parseValue } from './values.js'

/** Call it before the push is applied. A value that is damaged, or does not fit this process, is only logged. */
export function takeLastRuns(
  configs: FeedDeps['configs'],
  push: Push__Output,
  clusterId: string,
  { log, goodChanged }: Pick<FeedDeps, 'log' | 'goodChanged'>,
): void {
  for (const { name, lastRun } of push.changes) {
    const entry = lastRun && configs.entry(name)
    if (!lastRun || !entry || entry.held || entry.good) continue
    const { hash, value: bytes, secret, shortSecrets, syntax } = lastRun
    try {
      const version = configs.fill({
        name,
        clusterId,
        storeEpoch: toSafe(push.storeEpoch),
        revision: toSafe(lastRun.revision),
        hash,
        value: parseValue(bytes, hash, false),
        bytes,
        secret,
        ...(shortSecrets.length > 0 && { shortSecrets }),
        ...(syntax && { syntax }),
      })
      entry.restore(version)
      goodChanged()
    } catch (error) {
      log.warn({ config: name }, `keeper: the value of ${name} that its role last ran is not used: ${messageOf(error)}`)
    }
  }
}
