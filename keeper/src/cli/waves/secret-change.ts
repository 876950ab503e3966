/** `keeper secret put` and `keeper secret rotate` with several sites. */

import { asKeeperError, ExitCode } from '../../base/errors.js'
import { authorOf } from '../input/author.js'
import { atOnceNotes } from '../output/secret-change.js'
import { secretSubject } from '../sites/history.js'
import type { Several } from '../sites/several.js'
import { type Change, keyOf } from './change.js'
import { type RunOptions, runWaves } from './run.js'

interface Secret {
  readonly name: string
  readonly value: Buffer
  readonly mustExist: boolean
}

export async function secretInWaves(
  several: Several,
  secret: Secret,
  options: RunOptions & { readonly rollout?: boolean; readonly reason: string },
): Promise<number> {
  const { reason, rollout = false } = options
  const author = await authorOf()
  const check: Change['check'] = async ({ client, namespace, site }) => {
    const plan = () => client.call('secrets', 'Plan', { ...secret, namespace, rollout })
    const { revision, isLive } = await plan()
    return {
      revision: Number(revision),
      isLive,
      names: isLive ? [] : [secretSubject(secret.name)],
      guards: [],
      async publish(wave) {
        if (isLive) return
        try {
          const request = { ...secret, namespace, author, reason, wave }
          if (rollout) await client.call('secrets', 'RollOut', request)
          else
            for (const note of atOnceNotes(
              secret.name,
              await client.call('secrets', 'Put', request),
              ` --site ${several.nameOf()}`,
            ))
              several.output.error(`${site.name}  ${note}`)
        } catch (thrown) {
          // An earlier attempt may have stored the value, or another run.
          if (asKeeperError(thrown).code !== 'E_MOVED' || !(await plan()).isLive) throw thrown
        }
      },
      waitForUnchanged: async () => ExitCode.done,
    }
  }
  // The value is not in the key, because everybody who reads the history could test guesses against it.
  const subject = secretSubject(secret.name)
  return runWaves(several, { subject, key: keyOf([subject]), author, check }, options)
}
