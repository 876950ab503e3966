/** Callers that cannot merge lists keep every serving backend through a restore, and get no dead one. */

import { setTimeout as sleep } from 'node:timers/promises'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { eventually, openRestoreScene } from '../harness/restore-scene.js'
import { describeReleases } from './site.js'

const namesOf = (instances) =>
  instances
    .map(({ name, labels }) => name ?? labels.instance)
    .sort()
    .join()

async function follow(sdk, endpoint, instance) {
  const options = { cluster: 'shop', role: 'web', instance, endpoints: [endpoint] }
  const keeper = await sdk.join({ ...options, stateDir: false, profiling: false, logger: silentLogger })
  onTestFinished(() => keeper.leave())
  const peers = await keeper.discover('shop/api')
  const seen = new Set([namesOf(peers.pickMany(9))])
  peers.onChange(() => seen.add(namesOf(peers.pickMany(9))))
  return seen
}

/** Polls as a load balancer does: it takes each list, and keeps the last one after any other answer. */
function poll(url, { isConditional = false } = {}) {
  const seen = new Set()
  const ended = new AbortController()
  let etag = '""'
  async function ask() {
    const answer = await fetch(url, { signal: ended.signal, headers: isConditional ? { 'if-none-match': etag } : {} })
    if (answer.status !== 200) return
    etag = answer.headers.get('etag')
    seen.add(namesOf(await answer.json()))
  }
  const polling = (async () => {
    while (!ended.signal.aborted) await Promise.allSettled([ask(), sleep(50)])
  })()
  onTestFinished(() => {
    ended.abort()
    return polling
  })
  return seen
}

describeReleases((_release, built) => {
  test('through a restore, its SDK and pollers over HTTP keep what serves, and a new caller gets no dead backend', async () => {
    const { endpoint, http, run, start, restore } = await openRestoreScene()
    const url = `http://${http}/v1/discover/shop/api`
    const callers = {
      released: await follow(built().sdk, endpoint, 'released'),
      plain: poll(url),
      long: poll(`${url}?wait=15s`, { isConditional: true }),
      prometheus: poll(`http://${http}/sd`),
    }
    const lists = () => Object.values(callers).map((seen) => [...seen])
    await expect.poll(lists, eventually).toEqual(Array(4).fill(['late,same']))

    const letReturn = await restore()
    await expect.poll(async () => (await (await fetch(url)).json()).error?.message).toContain('just restored')
    const refused = await fetch(`${url}?wait=100ms`)
    expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '1'])
    const command = run('discover', 'shop/api')
    const waiting = fetch(`${url}?wait=${2 * limits.restoredListsMs}ms`).then((answer) => answer.json())
    const newCallers = await Promise.all([follow(built().sdk, endpoint, 'new-1'), follow(Keeper, endpoint, 'new-2')])
    letReturn()
    expect(await command).toMatchObject({ code: 1, stderr: expect.stringContaining('just restored') })
    expect(namesOf(await waiting)).toBe('late,same')

    start('next')
    const all = 'late,next,same'
    await expect
      .poll(() => lists().map((seen) => seen.at(-1)), eventually)
      .toEqual([all, all, all, expect.stringContaining(all)])
    expect(lists().slice(0, 3)).toEqual(Array(3).fill(['late,same', all]))
    // Prometheus keeps the target of a process that fell silent, so that it sees it down.
    for (const targets of callers.prometheus) expect(targets).toMatch(/late.*same/)
    for (const seen of newCallers) await expect.poll(() => [...seen]).toEqual(['same', 'late,same', all])
  })
})
