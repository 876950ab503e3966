/** Cases that need keepers of a special kind: with TLS and an access file, with a clock that jumps. */

import { mkdtemp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { casesOn, eventually, folder, play } from './declare.js'
import { sdks } from './sdks.js'

const concurrent = { concurrent: true }

describe.skipIf(noCertificates())('with TLS and an access file', concurrent, () => {
  let client
  let keeper
  let token
  let trust
  beforeAll(async () => {
    const authority = new TestAuthority(folder(), 'own')
    client = authority.sign('room')
    const { cert, key } = authority.sign('keeper', 'keeper.example')
    const dataDir = join(folder(), 'closed')
    const tls = ['--cert-file', cert, '--key-file', key, '--trusted-ca-file', authority.ca, '--client-cert-auth']
    keeper = await KeeperProcess.start({ dataDir, extra: ['--closed', ...tls] })
    trust = { KEEPER_CACERT: authority.ca, KEEPER_TLS_SERVER_NAME: 'keeper.example' }
    const run = async (args, env = {}) => {
      const { code, stdout, stderr } = await keeperCommand(args, {
        KEEPER_ENDPOINTS: keeper.endpoint,
        ...trust,
        ...env,
      })
      if (code !== 0) throw new Error(stderr)
      return stdout.trim()
    }
    const admin = { KEEPER_TOKEN: await run(['access', 'init', '--data-dir', dataDir]) }
    token = await run(['token', 'create', 'room'], admin)
    const lines = [
      { who: 'token:admin', may: ['all'] },
      { who: 'token:room', may: ['read', 'write'], on: ['kv:large/'] },
      ...['token:room', 'cert:room'].map((who) => ({ who, may: ['join'], as: 'push/room' })),
    ]
    await run(['token', 'create', 'admin'], admin)
    await run(
      ['apply', await writeTree(join(folder(), 'access'), { '_keeper/access.yaml': JSON.stringify(lines) })],
      admin,
    )
  })
  afterAll(() => keeper.kill('SIGKILL'))
  const { each } = casesOn(() => keeper.endpoint)
  const joinAs = ({ scene, sdk }, name, env) =>
    scene.join(sdk, `room/${sdk.name}-${name}`, { KEEPER_CLUSTER: 'push', ...trust, ...env })

  each('a certificate, a token or its file lets a process join, and no more', async (given) => {
    const file = join(folder(), `${given.sdk.name}.token`)
    await writeFile(file, `${token}\n`)
    await joinAs(given, 'cert', { KEEPER_CERT: client.cert, KEEPER_KEY: client.key })
    await joinAs(given, 'file', { KEEPER_TOKEN_FILE: file })
    const room = await joinAs(given, 'token', { KEEPER_TOKEN: token })
    await given.expect(room.ask('put', { key: 'k', value: 'v' })).rejects.toMatchObject({ code: 'E_PERMISSION' })
  })

  each('a large range comes in pages, and a request that is too large fails alone', async (given) => {
    const { scene, expect } = given
    const job = await joinAs(given, 'large', { KEEPER_TOKEN: token })
    const [prefix, value] = [`large/${scene.name('')}`, 'x'.repeat(1_000_000)]
    const keys = [0, 1, 2, 3, 4, 5, 6, 7, 8].map((at) => `${prefix}${at}`)
    const tooLarge = job.ask('put', { key: prefix, value: value.repeat(5) })
    await Promise.all(keys.map((key) => job.ask('put', { key, value, timeoutMs: eventually.timeout })))
    await expect(tooLarge).rejects.toMatchObject({ code: 'E_TOO_LARGE' })
    const entries = await job.ask('range', { prefix, timeoutMs: eventually.timeout })
    expect(entries.map((entry) => [entry.key, entry.value.length])).toEqual(keys.map((key) => [key, value.length]))
  })

  each('a wrong proof, role or keeper is refused with its code', async (given) => {
    const refused = (env, code) =>
      given.expect(joinAs(given, 'wrong', { KEEPER_TOKEN: token, ...env })).rejects.toMatchObject({ code })
    const untrusted = { KEEPER_JOIN_TIMEOUT_MS: '3000' }
    await Promise.all([
      refused({ KEEPER_TOKEN: 'kpr_wrong' }, 'E_UNAUTHENTICATED'),
      refused({ KEEPER_ROLE: 'gate' }, 'E_PERMISSION'),
      refused({ ...untrusted, KEEPER_CACERT: new TestAuthority(folder(), `strangers-${given.sdk.name}`).ca }, 'E_TLS'),
      refused({ ...untrusted, KEEPER_TLS_SERVER_NAME: 'other.example' }, 'E_TLS'),
    ])
  })
})

for (const sdk of sdks)
  test.concurrent(`${sdk.name}: a schedule fires with its time`, async (context) => {
    const nodeFlags = ['--require', join(import.meta.dirname, '../harness/suspended-clock.cjs')]
    const keeper = await KeeperProcess.start({ dataDir: await mkdtemp(join(folder(), 'clock-')), nodeFlags })
    context.onTestFinished(() => keeper.kill('SIGKILL'))
    await play(context, [keeper.endpoint], [sdk], async ({ scene, sdk, expect }) => {
      const center = await scene.handle(sdk, 'center/c', { cron: ' 30  * * * *', timeZone: 'Asia/Kolkata' })
      // Its machine wakes up an hour later. The pause makes the keeper look at the schedules.
      keeper.signal('SIGUSR2')
      await expect.poll(() => keeper.errorOutput, eventually).toContain('the cluster time steps ahead')
      for (const paused of [true, false]) await scene.client.call('operations', 'SetPaused', { paused })
      const { firing } = await center.next('firing')
      expect(firing.id).toEqual(expect.any(String))
      expect(firing.atMs % 3_600_000, 'that zone is 5:30 ahead').toBe(0)
      expect(Math.abs(firing.atMs - Date.now())).toBeLessThan(3_600_000 + eventually.timeout)
    })
  })
