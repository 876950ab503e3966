/** Real agents say what their hosts can run, and the scheduler asks them before it stops a process. */

import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterAll, describe, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const sites: Deployment[] = []
afterAll(() => Promise.all(sites.map((site) => site.end())))

const server = `require('http').createServer((_, answer) => answer.end()).listen(process.env.KEEPER_PORT_HTTP)`
const serving = (port) => ({ command: [process.execPath, '-e', server], ports: { http: port }, up: 'http/' })

async function begin() {
  const site = await Deployment.begin(1)
  sites.push(site)
  return site
}

describe.concurrent('placement', () => {
  test('a drain waits for a host that has the artefact, and takes a fixed port along', async ({ expect }) => {
    const site = await begin()
    const own = join(site.folder, 'only-h2')
    await writeTree(own, { 'app/version': '1' })
    await Promise.all([site.startAgent('h1'), site.startAgent('h2', ['--allow-dir', own])])
    await site.apply({ web: { deploy: { ...serving(await freePort()), artefact: { from: join(own, 'app') } } } })
    const [{ host, pid }] = await site.until('shop/web')
    expect(host).toBe('h2')
    await site.keeper('host', 'drain', 'h2', '--no-wait')
    const [waiting] = await site.until('shop/web', ({ reason }) => /cannot leave h2.*h1: .*--allow-dir/.test(reason))
    expect(waiting).toMatchObject({ pid, up: true })
    await site.killAgent('h1')
    await site.startAgent('h1', ['--allow-dir', own])
    await site.until('shop/web', (one) => one.up && one.host === 'h1')
    await expect
      .poll(async () => (await site.keeper('events')).stdout)
      .toContain('web-0 of shop/web moves from h2 to h1')
  })

  test('status warns of a role on one of two hosts, and the command that it names spreads it', async ({ expect }) => {
    const site = await begin()
    const status = async () => (await site.keeper('status')).stdout
    const deploy = { count: 2, command: ['sleep', '600'], place: { apart: ['host'] } }
    await site.startAgent('h1')
    await site.apply({ web: { deploy }, db: { deploy: { ...deploy, data: true } } }, '--wait')
    await site.startAgent('h2')
    await expect.poll(status).toMatch(/shop\/web are not spread by place.apart.*keeper restart shop\/web/s)
    await expect.poll(status).toContain('keeper data move db-0')

    expect(await site.keeper('restart', 'shop/web', '--yes')).toMatchObject({ code: 0 })
    expect((await site.placements('shop/web')).map(({ host, up }) => `${host} ${up}`)).toEqual(['h2 true', 'h1 true'])
    await expect.poll(status).not.toContain('shop/web are not spread')
  })

  test('a rollout to a taken port or a refused user goes back, and stops no process', async ({
    expect,
    onTestFinished,
  }) => {
    const site = await begin()
    const other = createServer().listen(0, '127.0.0.1')
    onTestFinished(() => void other.close())
    await Promise.all([once(other, 'listening'), site.startAgent('h1')])
    const deploy = serving(await freePort())
    await site.apply({ web: { deploy }, api: { deploy: serving(await freePort()) } })
    const pids = async () => (await site.until('')).map(({ pid }) => pid)
    const before = await pids()
    const change = async (roles) => {
      const { code, stdout, stderr } = await site.apply(roles, '--wait', '100%', '--timeout', '60s')
      return `${code} ${stdout}${stderr}`
    }
    const { port } = other.address()
    expect(await change({ web: { deploy: serving(port) } })).toMatch(/^[1-9].*h1 cannot run r\d+: ports.http/s)
    expect(await change({ api: { deploy: { ...serving(1), user: 'stranger' } } })).toMatch(
      /^[1-9].*user stranger is not/s,
    )
    expect(await pids()).toEqual(before)
  })
})
