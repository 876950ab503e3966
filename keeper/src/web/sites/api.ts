/** Requests that `keeper console` answers itself. */

import { useEffect, useState } from 'preact/hooks'
import type { SitesOverview, Spread } from '../../client/sites/overview-types.js'
import { searchOf } from '../address.js'
import { asApiError, type Loaded, retryMs, send, settle, usePolling } from '../api.js'
import { choose, isLocal, settings } from '../settings.js'

const timeoutMs = 10_000

const get = async <Data>(route: string): Promise<Data> =>
  (await send(`v1/${route}`, { signal: AbortSignal.timeout(timeoutMs) })).json()

/** Trades the key in the address for a token. After a used key, the token of an earlier visit may still work. */
export async function redeemKey(): Promise<void> {
  const [, key] = /^#key=(.*)/.exec(location.hash) ?? []
  if (!isLocal || key === undefined) return
  history.replaceState(null, '', '#/')
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ key }) }
  const answer = await send('v1/key', init).catch(() => undefined)
  if (answer) choose('token', (await answer.json()).token)
}

function useAnswer<Data>(route: string | undefined): Loaded<Data> {
  const [loaded, setLoaded] = useState<Loaded<Data>>({})
  useEffect(() => {
    if (route !== undefined) void settle(get<Data>(route)).then(setLoaded)
  }, [route, settings.token])
  return loaded
}

export const useSiteNames = (): readonly string[] => useAnswer<Pick<SitesOverview, 'names'>>('names').data?.names ?? []

/** Where a change set of this site stands at all sites. Without `target` it asks nothing. */
export const useSpread = (target: string | undefined): Loaded<Spread> =>
  useAnswer(target === undefined ? undefined : `spread${searchOf({ target })}`)

/** An error keeps the last data. */
export function useOverview(): Loaded<SitesOverview> {
  const [loaded, setLoaded] = useState<Loaded<SitesOverview>>({})
  usePolling([settings.token, document.hidden], 0, async () => {
    await get<SitesOverview>('sites').then(
      (data) => setLoaded({ data }),
      (thrown) => setLoaded((old) => ({ ...old, error: asApiError(thrown) })),
    )
    return document.hidden ? timeoutMs : retryMs
  })
  return loaded
}
