/** Finds the work that a command has left in the background. Agents and `keeper exec` share it. */

import { limits } from '../limits.js'
import type { Tree } from './tree.js'

export const FOREGROUND_ADVICE = 'run it in the foreground, or end the script with `wait`'

/** Gives the descendants of an ended command a moment to end too. Resolves with true if some run on. */
export async function runsOn(tree: Pick<Tree, 'find'>, sleep: (ms: number) => Promise<void>): Promise<boolean> {
  for (let waitedMs = 0; (await tree.find()).length > 0; waitedMs += limits.treePauseMsMax) {
    if (waitedMs >= limits.helpersEndMs) return true
    await sleep(limits.treePauseMsMax)
  }
  return false
}

/** Names the processes that `Tree.signal` has returned, as `pid 7 (sleep) and 2 more`. */
export const namesOf = ([first = '', ...others]: readonly string[]): string =>
  others.length > 0 ? `${first} and ${others.length} more` : first
