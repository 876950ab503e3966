import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { go, hasGo } from '../harness/go.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'

describe.runIf(isLinux && hasGo)('a role with `expect`', () => {
  let site: Deployment

  beforeAll(async () => {
    site = await Deployment.begin(1)
    // The module of the conformance driver has the SDK and its dependencies.
    const module = join(import.meta.dirname, '../sdk-conformance/go')
    const source = join(import.meta.dirname, 'go-shop/main.go')
    await Promise.all([site.startAgent('h1'), go(['build', '-o', join(site.folder, 'srv/web'), source], module)])
  }, 240_000)

  afterAll(() => site?.end())

  test('takes back, in its first step, a config that makes a Go service answer in 7 s', {
    timeout: 120_000,
  }, async () => {
    const port = Number((await freeAddress()).split(':')[1])
    const deploy = {
      count: 2,
      command: [join(site.folder, 'srv/web')],
      ports: { http: `${port}-${port + 20}` },
      up: 'http/healthz',
    }
    const web = { expect: { latency_ms: { below: 2_000 } }, rollout: { steps: [1], watch: '1s' }, deploy }
    const delay = (delayMs) => writeTree(join(site.folder, 'config'), { 'shop/web.json': JSON.stringify({ delayMs }) })
    await delay(1)
    expect(await site.apply({ web })).toMatchObject({ code: 0 })
    await site.until('shop/web')

    await delay(7_000)
    const waited = await site.apply({ web }, '--wait')
    expect(waited.code, waited.stdout + waited.stderr).toBe(5)
    const { rollouts } = await site.client.call('rollouts', 'List', {})
    expect(rollouts[0]).toMatchObject({
      state: 'reverted',
      step: 1,
      stateReason: expect.stringMatching(/^web-\d: latency_ms is 7\d\d\d, and should be below 2000$/),
    })
  })
})
