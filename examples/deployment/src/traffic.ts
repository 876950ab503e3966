import { get } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { Keeper, silentLogger } from '@keeper/sdk'

export interface Tally {
  answered: number
  refused: number
}

/** Sends requests to the processes that discovery picks, and never repeats one. Resolves with the way to stop. */
export async function startTraffic(endpoints: readonly string[], perSecond: number): Promise<() => Promise<Tally>> {
  const keeper = await Keeper.join({
    cluster: 'shop',
    role: 'visitor',
    endpoints,
    stateDir: false,
    logger: silentLogger,
  })
  const web = await keeper.discover('shop/web')
  const tally: Tally = { answered: 0, refused: 0 }
  const send = (): void => {
    const address = web.pick()?.addresses.http
    if (address === undefined) tally.refused++
    else
      get(`http://${address}/`, { signal: AbortSignal.timeout(30_000) }, (answer) =>
        answer.resume().on('end', () => tally.answered++),
      ).on('error', () => tally.refused++)
  }
  const beganMs = performance.now()
  let sent = 0
  const timer = setInterval(() => {
    // After a pause of this process, the news of discovery is read before the next pick.
    for (; sent < ((performance.now() - beganMs) * perSecond) / 1_000; sent++) setImmediate(send)
  }, 1_000 / perSecond)
  return async () => {
    clearInterval(timer)
    while (tally.answered + tally.refused < sent) await sleep(10)
    await keeper.leave()
    return tally
  }
}
