/** An agent that is root, with roles of two other users: what they can run, and what they cannot reach. */

import { execSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { blocksFor } from '../docs/tested-blocks.js'
import { ArtefactServer, sumOf } from '../harness/artefact-server.js'
import { TestAuthority } from '../harness/certificates.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const files = {
  'srv/tool/package.json': '{ "name": "tool", "version": "1.0.0", "bin": { "tool": "cli.js" } }',
  'srv/tool/cli.js': "#!/usr/bin/env node\nrequire('./main.js')",
  'srv/tool/main.js': "console.log('ran', require('fs').readFileSync('app.json', 'utf8')); setInterval(() => {}, 1e6)",
  'srv/node/package.json': '{}',
  'srv/node/app.json': 'the default of the artefact',
  'srv/pyz/__main__.py': "import time; print('ran', flush=True); time.sleep(600)",
  'srv/billing/inner/key': 'BILLING-ONLY',
  'srv/run.sh': 'the program of root',
  'config/shop/common.json': '{ "limit": 7 }',
}
const [makeVenv] = blocksFor('docs/deploying/artefacts.md', import.meta.filename)
const build = `(cd node; npm install --offline --no-audit --no-fund --install-links ../tool; zip -qry ../node.zip .)
  for one in linked copied; do mkdir $one; cp pyz/__main__.py $one/app.py; done
  /usr/bin/python3 -m venv --without-pip linked/venv; (cd copied; /usr/bin/${makeVenv} --without-pip)
  (cd pyz; zip -q ../app.zip __main__.py); echo 'echo ran; exec sleep 600' > main.sh; tar czf remote.tgz main.sh
  chown -R daemon billing; chmod 700 billing`
const password = 'correct-horse-battery'
const sleeps = ['sleep', 600]

describe.runIf(process.getuid?.() === 0)('an agent that is root', () => {
  const keys = mkdtempSync(join(tmpdir(), 'keeper-key-'))
  let site: Deployment
  let server: ArtefactServer
  let remote
  const sh = (script) => String(execSync(script, { cwd: join(site.folder, 'srv'), stdio: 'pipe' }))
  const role = (deploy) => ({ deploy: { user: 'nobody', command: sleeps, ...deploy } })
  const rendering = (file, more = {}) => role({ render: { 'shop/common': file }, ...more })
  const reasonOf = async (name) => (await site.until(`shop/${name}`, ({ state }) => state === 'failed'))[0].reason
  const logOf = (name) => {
    const file = join(site.folder, `h1/processes/shop,${name},${name}-0/log`)
    return expect.poll(() => (existsSync(file) ? readFileSync(file, 'utf8') : ''))
  }

  beforeAll(async () => {
    writeFileSync(join(keys, 'key'), Buffer.alloc(32, 7).toString('base64'), { mode: 0o600 })
    site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
    await writeTree(site.folder, files)
    sh(`set -e; ${build}`)
    const authority = new TestAuthority(keys, 'ca')
    server = await ArtefactServer.listen(authority)
    const archive = readFileSync(join(site.folder, 'srv/remote.tgz'))
    const from = server.serve('/download', (answer, { headers }) =>
      headers.authorization === `Basic ${btoa(`ci:${password}`)}` ? answer.end(archive) : answer.writeHead(401).end(),
    )
    remote = { from, sha256: sumOf(archive), login: 'ci:${secret:ci}' }
    await site.client.call('secrets', 'Put', { name: 'ci', value: Buffer.from(password) })
    const allowed = ['--allow-user', 'nobody', '--allow-user', 'daemon', '--allow-dir', site.folder]
    await site.startAgent('h1', allowed, { NODE_EXTRA_CA_CERTS: authority.ca, https_proxy: '', HTTPS_PROXY: '' })
    const python = ['venv/bin/python', 'app.py']
    const busy = server.serve('/busy', (answer) => answer.writeHead(503, { 'retry-after': 60 }).end())
    const applied = await site.apply({
      npm: rendering('app.json', { command: ['node_modules/.bin/tool'], artefact: { from: 'node.zip' } }),
      linked: role({ command: python, artefact: { from: 'linked' } }),
      copied: role({ command: python, artefact: { from: 'copied' } }),
      pyz: role({ command: ['/usr/bin/python3', 'app.zip'], artefact: { from: 'app.zip' } }),
      remote: role({ command: ['sh', 'main.sh'], artefact: remote }),
      busy: role({ artefact: { from: busy, sha256: remote.sha256 } }),
      billing: rendering('app.json', { user: 'daemon', artefact: { from: 'billing' } }),
      open: rendering('open.json'),
      closed: rendering('billing/inner/app.json'),
      foreign: rendering('run.sh'),
      state: rendering('../h1/processes/shop,npm,npm-0/work/app.json'),
      later: { ...role({ artefact: { from: 'main.sh' } }), rollout: { watch: '100ms' } },
    })
    expect(applied.code, applied.stdout + applied.stderr).toBe(0)
  })
  afterAll(async () => {
    server?.close()
    await site?.end()
    rmSync(keys, { recursive: true })
  })

  test('runs a tree of npm from its own copy, a venv, and a zip that its command names', async () => {
    await logOf('npm').toMatch(/ran \{\s*"limit": 7/)
    for (const name of ['copied', 'pyz']) await logOf(name).toMatch(/^ran$/m)
    expect(await reasonOf('linked')).toMatch(/leads out of the artefact.*python3 -m venv --copies/)
  })

  test('says why it tries a download again', async () => {
    const [{ state }] = await site.until('shop/busy', ({ reason }) => reason.includes('answers 503 (try 1 of 5)'))
    expect(state).toBe('fetching')
  })

  test('downloads with a login that stands in no file', async () => {
    await logOf('remote').toMatch(/^ran$/m)
    const forms = ['-e', password, '-e', btoa(`ci:${password}`)]
    expect(String(spawnSync('grep', ['-rlF', ...forms, site.folder]).stdout)).toBe('')
    expect(site.said).not.toContain(password)
  })

  test('renders only where the user may enter, and over its own files', async () => {
    expect(await reasonOf('closed')).toContain('user nobody may not enter')
    expect(await reasonOf('foreign')).toContain('run.sh belongs to uid 0')
    await logOf('npm').toContain('ran')
    await site.until('shop/state', ({ reason }) => reason.includes("is in the agent's --data-dir"))
    await site.until('shop/open', ({ pid }) => Boolean(pid))
    expect(sh('cat run.sh; stat -c " %U %a" open.json; ls -A billing/inner')).toBe(
      'the program of root nobody 600\nkey\n',
    )
  })

  test('lets no other user read the files of a name', async () => {
    await site.until('shop/billing', ({ pid }) => Boolean(pid))
    const all = sh('find ../h1/processes/shop,billing,* ../h1/artefacts/billing* -type f').trim().split('\n')
    expect(all.filter((path) => /\/(?:key|log|state\.json|app\.json)$/.test(path))).toHaveLength(5)
    const asNobody = { cwd: join(site.folder, 'srv'), uid: 65_534, gid: 65_534 }
    expect(all.filter((path) => spawnSync('test', ['-r', path], asNobody).status === 0)).toEqual([])
  })

  test('a URL with a login is refused, and the password is not shown', async () => {
    const artefact = { from: 'https://ci:hunter2@127.0.0.1/app.tgz', sha256: remote.sha256 }
    const { code, stdout, stderr } = await site.apply({ later: role({ artefact }) }, '--dry-run')
    expect([code, stderr]).toEqual([3, expect.stringContaining('see the login in this URL')])
    expect(stdout + stderr).not.toContain('hunter2')
  })

  test('takes a rollout back before any stop, although another user has its artefact', async () => {
    const [{ pid }] = await site.until('shop/later', (one) => Boolean(one.pid))
    const later = { ...role({ artefact: { from: 'billing' } }), rollout: { watch: '100ms' } }
    const { code, stdout, stderr } = await site.apply({ later }, '--wait', '100%')
    expect([code, stdout + stderr]).toEqual([5, expect.stringContaining('user nobody may not read')])
    expect((await site.placements('shop/later'))[0].pid).toBe(pid)
  })
})
