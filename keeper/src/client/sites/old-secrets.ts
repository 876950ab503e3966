/** Finds the secrets that a site has missed. Nobody can read the values, so the sites' change sets decide. */

import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { SECRET_ACTION } from '../../model/records/secret.js'
import { isWaveId } from '../../model/waves.js'
import type { Site } from './file.js'
import type { ChangeSet } from './history.js'
import type { Sites } from './sites.js'

/** One site's change sets, newest first. */
type Sets = readonly ChangeSet[]

/** By secret: the changes that are not undone, newest first. */
const valuesOf = (sets: Sets): ReadonlyMap<string, Sets> =>
  groupBy(
    sets.filter(({ action, undone }) => action === SECRET_ACTION && !undone),
    ({ secret }) => secret?.name ?? '',
  )

const isLater = (a: ChangeSet, b: ChangeSet | undefined): boolean => Number(a.wallMs) > Number(b?.wallMs ?? 0)

/** The secrets that waves have rotated at another site after this site got its value. */
export function oldSecrets(own: Sets, all: readonly Sets[]): string[] {
  const ownValues = valuesOf(own)
  const missed = all.flatMap((sets) =>
    [...valuesOf(sets)].filter(([name, values]) => {
      const [theirs] = values
      const [last, before] = ownValues.get(name) ?? []
      if (!theirs || !isWaveId(theirs.id) || theirs.secret?.version === '1') return false
      if (own.some(({ id }) => id === theirs.id) || last?.secret?.version === '0') return false
      // A history at its size limit may have dropped the site's last change of the secret. That change is then older than all others.
      if (!last) return own.length >= limits.undoChangeSetsMax && isLater(theirs, own.at(-1))
      const isByHand = before !== undefined && !isWaveId(before.id) && !isWaveId(last.id)
      const isOnPurpose = isByHand && values.some((one) => isWaveId(one.id) && isLater(last, one))
      return isLater(theirs, last) && !isOnPurpose
    }),
  )
  return [...new Set(missed.map(([name]) => name))].sort()
}

/** The secrets whose live value another site has taken back. */
const undoneSecrets = (own: Sets, all: readonly Sets[]): string[] =>
  [...valuesOf(own)].flatMap(([name, [live]]) =>
    all.some((sets) => sets.some(({ id, undone }) => undone && id === live?.id)) ? name : [],
  )

/** Finds each site's old secrets, for `keeper plan --check`. The list is empty if the client may not read the history. */
export async function readOldSecrets(sites: Sites): Promise<Map<Site, string[] | KeeperError>> {
  const answers = await sites.askEach(({ client, namespace }) =>
    client.call('control', 'ChangeSets', { namespace, limit: limits.undoChangeSetsMax }),
  )
  const all = [...answers.values()].flatMap((one) => (one instanceof KeeperError ? [] : [one.sets]))
  const oldIn = (one: { sets: Sets } | KeeperError): string[] | KeeperError => {
    if (one instanceof KeeperError) return one.code === 'E_PERMISSION' ? [] : one
    return [...new Set([...oldSecrets(one.sets, all), ...undoneSecrets(one.sets, all)])]
  }
  return new Map([...answers].map(([site, one]) => [site, oldIn(one)]))
}
