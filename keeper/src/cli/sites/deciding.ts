/** `keeper approve` and `keeper reject` with several sites. One decision counts for all waves of a change. */

import type { PendingSet__Output, VerdictRequest } from '@keeper/proto'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { isWaveId } from '../../model/waves.js'
import type { Several, SiteContext } from './several.js'

interface Decision {
  /** Decides where the change is parked. Returns the exit code. */
  decide(context: SiteContext, id: string): Promise<number>
  /** Builds the request for a site that the change has not reached yet. If absent, such a site gets no request. */
  ahead?(context: SiteContext, id: string): Promise<VerdictRequest>
}

export async function decideEverywhere(several: Several, given: string, { decide, ahead }: Decision): Promise<number> {
  const contexts = new Map(several.choice.sites.map((site) => [site, several.connect(site)]))
  const searches = await Promise.allSettled(
    [...contexts.values()].map(async (one) => parkedAt(await one, given, ahead !== undefined)),
  )
  const found = searches.flatMap((one) => (one.status === 'fulfilled' && one.value) || [])
  const [first] = found
  if (found.some(({ id }) => id !== first?.id)) throw invalidArgument(`several parked change sets begin with ${given}`)
  if (!first && searches.every(({ status }) => status === 'fulfilled'))
    throw new KeeperError(
      'E_NOT_FOUND',
      `no site has ${given} parked: it was decided, or newer files have replaced it; \`keeper pending --site ${several.nameOf()}\` shows what waits`,
    )
  const shown = found.filter(({ stale }) => !stale)
  const decideAt = async (context: SiteContext): Promise<number> => {
    const [set] = shown
    const isAhead = ahead && set?.filesDigest && isWaveId(set.id)
    const names = [...new Set(shown.flatMap(({ deltas }) => deltas.map(({ name }) => name)))]
    if (isAhead) {
      const request = { ...(await ahead(context, set.id)), filesDigest: set.filesDigest, names }
      await context.client.call('control', 'ApproveAhead', request)
    }
    const state = isAhead ? 'approved' : 'absent'
    // The waves may have parked it here since the search.
    const parked = await parkedAt(context, first?.id ?? given)
    if (parked) return decide(context, parked.id)
    if (context.output.json) context.output.value({ changed: false, state })
    else context.output.line(stateTexts[state])
    return ExitCode.done
  }
  return several.runAtEach(decideAt, { heading: 'RESULT' }, (site) => contexts.get(site) as Promise<SiteContext>)
}

const stateTexts = {
  absent: 'it is not parked here',
  approved: 'approved for its wave, if that is still to come',
} as const

/** The change set that waits there for a decision. */
async function parkedAt(
  { client, namespace }: SiteContext,
  prefix: string,
  withDeltas = false,
): Promise<PendingSet__Output | undefined> {
  const { sets } = await client.call('control', 'Pending', { namespace })
  const set = sets.find(
    ({ id, rejectedBy }) => rejectedBy === '' && (isWaveId(prefix) ? id === prefix : id.startsWith(prefix)),
  )
  return set && withDeltas ? (await client.call('control', 'Pending', { namespace, id: set.id })).sets[0] : set
}
