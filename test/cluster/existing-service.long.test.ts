import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { chromiumPath, launchBrowser, visit } from '../console/browser.js'
import { Deployment } from '../harness/deployment.js'
import { go, hasGo } from '../harness/go.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'

describe.runIf(isLinux && hasGo)('a Go service with its own TOML file, under an agent', { timeout: 120_000 }, () => {
  let site: Deployment
  let roles
  const config = () => join(site.folder, 'config')
  const write = (lines: string) =>
    writeTree(config(), {
      'shop/room.toml': `listen = ":\u0024{ref:process#/ports/http}"\ntimeout = "1m30s"\n${lines}\n`,
      'shop/room.schema.json': JSON.stringify({ properties: { buckets: { onChange: 'restart' } } }),
    })
  const apply = async (lines: string) => {
    await write(lines)
    const { code, stdout, stderr } = await site.apply(roles, '--wait')
    return { code, text: stdout + stderr }
  }
  /** What each process serves with. */
  const served = async () => {
    const ports = (await site.until('shop/room')).map(({ addresses }) => addresses.http.split(':').at(-1))
    return Promise.all(ports.map(async (port) => (await fetch(`http://127.0.0.1:${port}`)).json()))
  }

  beforeAll(async () => {
    site = await Deployment.begin(3)
    const module = join(import.meta.dirname, '../sdk-conformance/go')
    const program = join(site.folder, 'srv/room')
    await Promise.all([
      site.startAgent('h1'),
      go(['build', '-o', program, join(import.meta.dirname, 'go-room/main.go')], module),
    ])
    const port = Number((await freeAddress()).split(':')[1])
    const deploy = { count: 2, command: [program], ports: { http: `${port}-${port + 20}` } }
    roles = { room: { rollout: { watch: '0s' }, deploy } }
    expect(await apply('buckets = 32')).toMatchObject({ code: 0 })
  }, 240_000)

  afterAll(() => site?.end())

  test('takes an ordinary key without a restart, and a misspelled one is named with its nearest field', async () => {
    const before = await served()
    expect(before).toMatchObject(Array(2).fill({ buckets: 32, maxConns: 100, timeout: '1m30s' }))
    const misspelled = await apply('buckets = 32\nmax_cons = 5')
    expect(misspelled.text).toMatch(/max_cons.*no running process takes this key; the nearest field is \/max_conns/)
    expect((await site.keeper('ledger', 'shop/room')).stdout).toContain(
      'shop/room in shop/room (room-0, room-1)\n' +
        '  ignored, because no field takes them: /max_cons\n' +
        '  fields without a key: /max_conns',
    )
    expect(await apply('buckets = 32\nmax_conns = 5')).toEqual({
      code: 0,
      text: expect.not.stringContaining('warning'),
    })
    expect(await served()).toEqual(before.map((one) => ({ ...one, maxConns: 5 })))
  })

  test.runIf(chromiumPath)('has its ignored keys and unset fields on the page of the config, as text', async () => {
    await apply('buckets = 32\n"<img src=x>" = 1')
    const browser = await launchBrowser()
    onTestFinished(() => browser.close())
    const tab = await visit(browser, site.cluster.process('n1').ready.http)
    await tab.go('config/shop/room')
    await tab.shows(/Ignored keys.*Fields without a key.*shop\/room.*2.*\/<img src=x>.*\/max_conns/s)
    await tab.fitsPhone('keys')
    expect(tab.faults).toEqual([])
  })

  test('restarts each process once for a start-only key, and `plan` names the key', async () => {
    const starts = () => site.said.match(/started pid/g).length
    const before = starts()
    await write('buckets = 64')
    expect((await site.keeper('plan', config())).stdout).toContain(
      'restarts 2: room-0, room-1 · shop/room#/buckets is read only at the start',
    )
    const applied = await apply('buckets = 64')
    expect(applied.code, applied.text).toBe(0)
    expect(await served()).toMatchObject([{ buckets: 64 }, { buckets: 64 }])
    expect(starts()).toBe(before + 2)
  })

  test('goes back if the new process fails, and leaves the other one running', async () => {
    const [, other] = await served()
    const applied = await apply('buckets = -1')
    expect(applied.code, applied.text).toBe(5)
    const { rollouts } = await site.client.call('rollouts', 'List', {})
    expect(rollouts[0]).toMatchObject({ state: 'reverted', step: 1, stateReason: expect.stringContaining('room-0') })
    expect(await served()).toMatchObject([{ buckets: other.buckets }, other])
  })
})
