import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

const access = `
- { who: 'cert:admin', may: [all] }
- { who: 'cert:h1', may: [agent] }`

test.skipIf(noCertificates())(
  'status stops asking to renew the certificate of an agent once its file is new',
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'keeper-renewal-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const authority = new TestAuthority(folder, 'ca')
    const own = authority.sign('n1', '127.0.0.1', 365)
    const extra = [
      '--cert-file',
      own.cert,
      '--key-file',
      own.key,
      '--trusted-ca-file',
      authority.ca,
      '--client-cert-auth',
    ]
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), extra })
    onTestFinished(() => keeper.kill('SIGKILL'))
    const as = ({ cert, key }) => ({
      KEEPER_ENDPOINTS: keeper.ready.client,
      KEEPER_CACERT: authority.ca,
      KEEPER_CERT: cert,
      KEEPER_KEY: key,
    })
    const admin = as(authority.sign('admin'))
    const applied = await keeperCommand(
      ['apply', await writeTree(join(folder, 'config'), { '_keeper/access.yaml': access })],
      admin,
    )
    expect(applied.code, applied.stderr).toBe(0)
    const flags = [
      '--name',
      'h1',
      '--allow-user',
      userInfo().username,
      '--allow-dir',
      folder,
      '--data-dir',
      join(folder, 'h1'),
    ]
    const agent = new RunningCommand(['agent', ...flags], as(authority.sign('h1')))
    onTestFinished(() => agent.kill())
    const status = async () => (await keeperCommand(['status'], admin)).stdout
    await expect.poll(status, { interval: 500 }).toContain('the agent cert:h1')
    authority.sign('h1', '127.0.0.1', 365)
    await expect.poll(status, { interval: 500 }).not.toContain('the agent cert:h1')
    expect((await keeperCommand(['host', 'list'], admin)).stdout).toMatch(/h1 +up/)
  },
)

test.skipIf(noCertificates())('an agent joins for a program without the SDK under its --tls-server-name', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-server-name-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const authority = new TestAuthority(folder, 'ca')
  const { cert, key } = authority.sign('n1', 'keeper.example')
  const extra = ['--cert-file', cert, '--key-file', key]
  const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), extra })
  onTestFinished(() => keeper.kill('SIGKILL'))
  const tls = ['--endpoints', keeper.ready.client, '--cacert', authority.ca, '--tls-server-name', 'keeper.example']
  const dataDir = ['--data-dir', join(folder, 'h1')]
  const allowed = ['--allow-user', userInfo().username, '--allow-dir', folder]
  const agent = new RunningCommand(['agent', '--name', 'h1', ...allowed, ...dataDir, ...tls])
  onTestFinished(async () => {
    await keeperCommand(['agent', 'shutdown', ...dataDir])
    await agent.kill()
  })
  const config = await writeTree(join(folder, 'config'), {
    'shop/web.yaml': 'limit: 7',
    '_keeper/roles/shop/web.yaml': 'deploy: { command: [sleep, 600], render: { shop/web: web.json } }',
  })
  const applied = await keeperCommand(['apply', config, '--wait', '--timeout', '30s', ...tls])
  expect(applied.code, applied.stdout + applied.stderr).toBe(0)
})
