import { decodeText } from '../../../keeper/src/base/codec.js'
import { decodeRecord, recordPath } from '../../../keeper/src/model/records.js'
import type { Event } from '../../../keeper/src/store/types.js'
import { Violation } from '../trace.js'

/** What a request of the command line was answered. */
export type CommandCall =
  | {
      readonly kind: 'publish'
      /** In the value that it makes live. */
      readonly n: number
      readonly changed: boolean
      readonly revision: number
      readonly names: readonly string[]
    }
  | { readonly kind: 'release'; readonly isReleased: boolean }

/** Each request had one effect, and its answer tells of that effect. `blobOf` gives a value by its hash. */
export function checkCommands(
  config: string,
  calls: readonly CommandCall[],
  events: readonly Event[],
  blobOf: (hash: string) => Uint8Array | undefined,
): void {
  const published = calls.filter((call) => call.kind === 'publish')
  const of = (kind: string) =>
    events.filter(({ keyspace, kv }) => {
      const at = keyspace === 'system' ? recordPath(kv.key) : undefined
      return at?.kind === kind && at.path === config
    })
  const written = of('config')
  if (written.length !== published.length)
    throw new Violation('commands', `${config} was written ${written.length} times by ${published.length} requests`)
  for (const [at, { n, changed, revision, names }] of published.entries()) {
    const kv = written[at]?.kv
    const hash = kv && decodeRecord('config', kv.value).variants[0]?.hash
    const value = hash && blobOf(hash)
    const live = value ? (JSON.parse(decodeText(value)) as { n: number }).n : undefined
    const isTold = changed && revision === kv?.modRevision && names.join() === config
    if (!isTold || live !== n)
      throw new Violation(
        'commands',
        `${config}: n${n} was answered ${changed ? 'changed' : 'unchanged'} r${revision} of ${names}, and is n${live} r${kv?.modRevision}`,
      )
  }
  const ended = of('hold').filter(({ type }) => type === 'delete').length
  const releases = calls.filter((call) => call.kind === 'release' && call.isReleased).length
  if (ended !== releases) throw new Violation('commands', `${config} was released ${ended} times, told ${releases}`)
}
