import type { PutSecretResponse__Output } from '@keeper/proto'
import { asKeeperError } from '../../base/errors.js'
import { authorOf } from '../git/author.js'
import { secretSubject } from '../sites/history.js'
import { keyOf, type WaveChange } from './change.js'

export interface SecretValue {
  readonly name: string
  readonly value: Buffer
  readonly mustExist: boolean
  readonly now: boolean
}

/** `onPut` gets the answer of each site at which the value went out at once. */
export async function secretChange(
  secret: SecretValue,
  { reason, rollout = false }: { readonly reason: string; readonly rollout?: boolean },
  onPut: (site: string, answer: PutSecretResponse__Output) => void,
): Promise<WaveChange> {
  const author = await authorOf()
  const check: WaveChange['check'] = async ({ client, namespace, site }) => {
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
          else onPut(site.name, await client.call('secrets', 'Put', request))
        } catch (thrown) {
          // An earlier attempt may have stored the value, or another run.
          if (asKeeperError(thrown).code !== 'E_MOVED' || !(await plan()).isLive) throw thrown
        }
      },
    }
  }
  // The value is not in the key, because everybody who reads the history could test guesses against it.
  const subject = secretSubject(secret.name)
  return { subject, key: keyOf([subject]), author, check }
}
