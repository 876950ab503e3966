/** A token goes only where this machine has seen it accepted, whatever the sites file says. */

import { once } from 'node:events'
import { readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises'
import { createSecureServer, createServer } from 'node:http2'
import { join } from 'node:path'
import { services } from '@keeper/proto'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperProcess } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { onTerminal } from '../harness/terminal.js'
import { World } from './world.js'

const grpcStatus = { ok: 0, permissionDenied: 7, unimplemented: 12, unavailable: 14 }

describe.skipIf(noCertificates())('the token of a site', () => {
  let world: World
  let clusterId: string
  const file = (...path) => join(world.folder, ...path)
  const ps = () => world.run('ps', '--site', 'a')
  const trust = () => world.run('sites', '--site', 'a', '--trust')
  const refused = { code: 2, stderr: expect.stringContaining('run: keeper sites --site a --trust') }
  const joins = () => ['--as', 'cluster=push,role=room', '--render', `push/room=${file('room.json')}`]
  const exec = () =>
    world.run('exec', '--site', 'a', ...joins(), '--timeout', '1s', '--', 'printenv', 'KEEPER_ENDPOINTS')
  const proxy = () => world.links.before('a', world.site('a').cluster.endpoints[0])

  /** A server that claims the site's cluster id and knows every token, or that answers with `status`. */
  async function stranger(authority: TestAuthority | undefined, status = grpcStatus.ok) {
    const pair = authority?.sign('stranger', '127.0.0.1', 1)
    const server = pair
      ? createSecureServer({ cert: await readFile(pair.cert), key: await readFile(pair.key), allowHTTP1: true })
      : createServer()
    const tokens = []
    server.on('request', (request, response) => {
      if (request.headers.authorization) tokens.push(request.headers.authorization)
      const body = services.cluster.Identify.responseSerialize({ clusterId, endpoints: [address] })
      response.writeHead(200, { 'content-type': 'application/grpc', 'keeper-cluster-id': clusterId })
      response.addTrailers({ 'grpc-status': String(status) })
      response.end(Buffer.concat([Buffer.from([0, 0, 0, 0, body.length]), body]))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const address = `127.0.0.1:${(server.address() as { port: number }).port}`
    return { address, tokens }
  }

  beforeAll(async () => {
    world = await World.begin({ a: { members: 3 } })
    clusterId = JSON.parse(await world.site('a').command('status', '--output', 'json')).clusterId
    await world.publish({ max: 1 })
  })
  beforeEach(async () => {
    await rm(file('accepted-tokens'), { recursive: true, force: true })
    await world.writeSites({})
    expect((await Promise.all([ps(), ps(), ps()])).map(({ code }) => code)).toEqual([0, 0, 0])
  })
  afterAll(() => world?.end())

  test.for(Object.keys(grpcStatus))('does not go to a new server of the same CA that answers %s', async (status) => {
    const { address, tokens } = await stranger(world.ca, grpcStatus[status])
    await world.writeSites({ a: { endpoints: [address], clusterId } })
    expect((await exec()).code).not.toBe(0)
    expect((await world.run('sites')).code).not.toBe(0)
    if (status !== 'unavailable') expect((await ps()).code).not.toBe(0)
    expect(tokens).toEqual([])
  })

  test('does not go to a server that claims to be old, even at its first use', async () => {
    await rm(file('accepted-tokens'), { recursive: true })
    const { address, tokens } = await stranger(world.ca, grpcStatus.unimplemented)
    await world.writeSites({ a: { endpoints: [address], clusterId } })
    expect(await ps()).toMatchObject({ code: 1, stderr: expect.stringContaining('runs 0.12.0 or older') })
    expect(tokens).toEqual([])
  })

  test('does not go there under another name, file, CA or without TLS, until that is confirmed', async () => {
    const { address, tokens } = await stranger(new TestAuthority(world.folder, 'other'))
    const plain = await stranger(undefined)
    await writeFile(file('copy'), `${world.site('a').tokens.ops}\n`)
    for (const entry of [{ endpoints: [plain.address] }, { endpoints: [address], cacert: 'other.pem' }]) {
      await writeFile(world.file, JSON.stringify({ sites: { renamed: { ...entry, tokenFile: 'copy' } } }))
      expect(await world.run('ps', '--site', 'renamed')).toMatchObject({ code: 2 })
    }
    expect([...tokens, ...plain.tokens]).toEqual([])
    await world.run('sites', '--trust')
    expect(tokens).not.toEqual([])
  })

  test('does not go to a known address under another server name', async () => {
    await world.writeSites({ a: { tlsServerName: '127.0.0.1' } })
    expect(await ps()).toMatchObject(refused)
  })

  test('needs one confirmation for a further CA, and none when the first one leaves', async () => {
    const { ca } = new TestAuthority(world.folder, 'next')
    await writeFile(file('both.pem'), `${await readFile(file('ca.pem'))}${await readFile(ca)}`)
    await world.writeSites({ a: { cacert: 'both.pem' } })
    expect(await ps()).toMatchObject(refused)
    expect(await exec()).toMatchObject(refused)
    expect(await trust()).toMatchObject({ code: 0, stderr: expect.stringContaining('with another cacert') })
    expect(await ps()).toMatchObject({ code: 0, stderr: '' })
    await world.writeSites({})
    expect(await ps()).toMatchObject({ code: 0, stderr: '' })
  })

  test('does not go to a new HTTP address of `keeper console`', async () => {
    const { address, tokens } = await stranger(world.ca)
    await world.writeSites({ a: { http: address } })
    const served = world.start('console')
    const url = new URL(await until('the address', () => /http:\S+/.exec(served.stdout)?.[0]))
    const body = JSON.stringify({ key: /key=([\w-]+)/.exec(url.href)[1] })
    const redeemed = await fetch(`${url.origin}/_site/a/v1/key`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    })
    const headers = { authorization: `Bearer ${((await redeemed.json()) as { token: string }).token}` }
    expect(await (await fetch(`${url.origin}/_site/a/v1/console/summary`, { headers })).text()).toContain(
      'keeper sites --site a --trust',
    )
    expect(tokens).toEqual([])
  })

  test('is asked for at a terminal, once', async () => {
    await world.writeSites({ a: { endpoints: [await proxy()] } })
    const answer = (typed) =>
      onTerminal(['ps', '--site', 'a'], { KEEPER_SITES: world.file }, { prompt: '[y/N]', typed })
    expect(await answer('n\n')).toMatchObject({ code: 2, shown: expect.stringContaining('Do you expect that change?') })
    expect(await answer('y\n')).toMatchObject({ code: 0 })
    expect(await ps()).toMatchObject({ code: 0 })
  })

  test('is left out of an unconfirmed endpoint by `keeper exec`, which goes on with the others', async () => {
    const { endpoints } = world.site('a')
    await world.writeSites({ a: { endpoints: [await proxy(), ...endpoints] } })
    expect(await exec()).toMatchObject({ code: 0, stdout: `${endpoints.join()}\n` })
  })

  test('is not in the memory, nor is its hash; a cut file needs a confirmation', async () => {
    const [name] = await readdir(file('accepted-tokens'))
    const token = world.site('a').tokens.ops
    const kept = name + (await readFile(file('accepted-tokens', name), 'utf8'))
    for (const secret of [token, tokenHash(token)]) expect(kept).not.toContain(secret)
    for (const bytes of [40, 0]) {
      await truncate(file('accepted-tokens', name), bytes)
      expect(await ps()).toMatchObject(refused)
      expect(await trust()).toMatchObject({ code: 0 })
      expect(await ps()).toMatchObject({ code: 0 })
    }
  })

  test('works without a home folder, and the command says so once', async () => {
    const env = { KEEPER_SITES: world.file, KEEPER_STATE_DIR: '', XDG_STATE_HOME: '', HOME: file('ca.pem') }
    const { code, stderr } = await keeperProcess(['sites'], env)
    expect({ code, said: stderr.match(/does not remember/g) }).toEqual({ code: 0, said: ['does not remember'] })
  })

  test('needs no person when it is new, or at a member that a known one names, also without a quorum', async () => {
    const { cluster } = world.site('a')
    await writeFile(file('rotated'), await world.site('a').command('token', 'create', 'ops-2'))
    await world.writeSites({ a: { tokenFile: 'rotated' } })
    expect(await ps()).toMatchObject({ code: 0, stderr: '' })
    await Promise.all(['n2', 'n3'].map((name) => cluster.kill(name, 'SIGKILL')))
    await world.writeSites({ a: { endpoints: [cluster.endpoints[0]], clusterId } })
    const { stdout, stderr } = await world.run('status', '--site', 'a', '--output', 'json')
    expect(JSON.parse(stdout), stderr).toMatchObject({ clusterId })
  })
})
