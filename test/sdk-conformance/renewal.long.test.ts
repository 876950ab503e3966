/** A holder of a slot gets a new token or certificate, and loses the old one. */

import { copyFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeAll, describe, test } from 'vitest'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { casesOn, eventually, folder } from './declare.js'
import { sdks } from './sdks.js'

const roles = ['exec', ...sdks.flatMap(({ name }) => [`${name}-token`, `${name}-cert`])]
const access = [
  { who: 'cert:admin', may: ['all'] },
  ...roles.flatMap((role) =>
    ['token:room-*', 'cert:room-*'].map((who) => ({ who, may: ['join'], as: `push/${role}` })),
  ),
]

describe.skipIf(noCertificates())('renewal', { concurrent: true }, () => {
  let authority
  let keeper
  let admin
  const as = ({ cert, key }) => ({ KEEPER_CACERT: authority.ca, KEEPER_CERT: cert, KEEPER_KEY: key })
  async function run(...args) {
    const { code, stdout, stderr } = await keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint, ...admin })
    if (code !== 0) throw new Error(stdout + stderr)
    return stdout.trim()
  }
  beforeAll(async () => {
    authority = new TestAuthority(folder(), 'own')
    admin = as(authority.sign('admin'))
    const { cert, key } = authority.sign('keeper')
    const extra = ['--cert-file', cert, '--key-file', key, '--trusted-ca-file', authority.ca, '--client-cert-auth']
    keeper = await KeeperProcess.start({ dataDir: join(folder(), 'data'), extra })
    const files = {
      '_keeper/access.yaml': JSON.stringify(access),
      ...Object.fromEntries(roles.map((role) => [`_keeper/roles/push/${role}.yaml`, 'slots: 1'])),
    }
    await run('apply', await writeTree(join(folder(), 'config'), files))
    return () => keeper.kill('SIGKILL')
  })
  const { each } = casesOn(() => keeper.endpoint)

  async function holder({ scene, sdk, expect }, kind, env) {
    const own = { KEEPER_CLUSTER: 'push', KEEPER_CACERT: authority.ca, KEEPER_TTL_MS: '15000' }
    const driver = await scene.join(sdk, `${sdk.name}-${kind}/a`, { ...own, ...env })
    await driver.ask('run')
    const { n } = await driver.next('start')
    /** Waits until the keeper knows the process as this principal, which then must still have its first slot. */
    return async (principal) => {
      // A refusal names the principal.
      const refusal = () => driver.ask('put', { key: 'k', value: 'v' }).catch(({ message }) => message)
      await expect.poll(refusal, { ...eventually, interval: 500 }).toContain(`${principal} lacks`)
      await driver.ask('check', { n })
      expect(driver.callbacks).toEqual(['start'])
    }
  }

  each('a token file gets another token, before and after the old one is revoked', async (given) => {
    const file = join(folder(), `${given.sdk.name}.token`)
    const [first, second, third] = [1, 2, 3].map((at) => `room-${given.sdk.name}-${at}`)
    const renew = async (name) => writeFile(file, await run('token', 'create', name))
    await renew(first)
    const holdsAs = await holder(given, 'token', { KEEPER_TOKEN_FILE: file })
    await renew(second)
    await holdsAs(`token:${second}`)

    await run('token', 'revoke', first)
    await run('token', 'revoke', second)
    await renew(third)
    await holdsAs(`token:${third}`)
  })

  each('a certificate is replaced by one that is refused, and then by a good one', async (given) => {
    const { name } = given.sdk
    const files = authority.sign(`room-${name}-1`)
    const replace = async ({ cert, key }) => Promise.all([copyFile(cert, files.cert), copyFile(key, files.key)])
    const holdsAs = await holder(given, 'cert', as(files))
    await replace(authority.sign(`stranger-${name}`))
    await given.expect.poll(() => keeper.errorOutput, eventually).toContain(`cert:stranger-${name} lacks`)
    await holdsAs(`cert:room-${name}-1`)
    await replace(authority.sign(`room-${name}-2`))
    await holdsAs(`cert:room-${name}-2`)
  })

  test('the program of `keeper exec` runs on when its token is replaced and revoked', async ({
    expect,
    onTestFinished,
  }) => {
    const file = join(folder(), 'exec.token')
    await writeFile(file, await run('token', 'create', 'room-exec-1'))
    const identity = { KEEPER_CLUSTER: 'push', KEEPER_ROLE: 'exec', KEEPER_INSTANCE: 'a', KEEPER_STATE_DIR: folder() }
    const connection = { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_CACERT: authority.ca, KEEPER_TOKEN_FILE: file }
    const program = ['sh', '-c', 'echo works; exec sleep 600']
    const exec = new RunningCommand(['exec', '--', ...program], { ...identity, ...connection })
    onTestFinished(() => exec.kill())
    await exec.says('works')
    const slots = () => run('ps', 'push/exec', '--output', 'json')
    const [epoch] = /"epoch":"?\d+/.exec(await slots())
    await writeFile(file, await run('token', 'create', 'room-exec-2'))
    await run('token', 'revoke', 'room-exec-1')
    await expect.poll(() => exec.stderr, eventually).toContain('keeper: back')
    expect([await slots(), exec.stdout]).toEqual([expect.stringContaining(epoch), 'works\n'])
  })
})
