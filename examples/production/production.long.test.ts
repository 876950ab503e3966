/** Runs the commands of docs/production.md, of the units and of the pods, with loopback addresses and a folder for each host. */

import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { freePorts } from '../../keeper/src/transport/testing/free-address.js'
import { blocksFor } from '../../test/docs/tested-blocks.js'
import { until } from '../../test/harness/keeper-process.js'

const root = join(import.meta.dirname, '../..')
const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8')
const lacks = (program: string) => spawnSync(program, ['--version']).error !== undefined
const cannotRun = process.platform !== 'linux' || lacks('openssl') || lacks('curl')

const [certificates = '', access = '', restore = ''] = blocksFor('docs/production.md', import.meta.filename)
const manifests = (file: string) => parseAllDocuments(read(`kubernetes/${file}`)).map((one) => one.toJS())
const [service, budget, statefulSet] = manifests('keeper.yaml')
const [pod] = statefulSet.spec.template.spec.containers
const [backupPod] = manifests('backup.yaml')[1].spec.jobTemplate.spec.template.spec.containers
const scripts = [...read('Dockerfile').matchAll(/^COPY examples\/production\/(\S+) \/usr\/local\/bin\/(\S+)$/gm)]
const hosts = [1, 2, 3]

let folder: string
let ports: number[]
const keepers = new Map<number, ChildProcess>()

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-production-'))
  ports = await freePorts(3)
  for (const host of hosts) {
    for (const path of ['/usr/local/bin', '/var/lib/keeper', '/var/lib/keeper-backup'])
      mkdirSync(on(host, path), { recursive: true })
    const install = (name: string, text: string) =>
      writeFileSync(on(host, `/usr/local/bin/${name}`), text, { mode: 0o755 })
    install('keeper', `#!/bin/sh\nexec '${root}/keeper/bin/keeper.js' "$@"`)
    for (const [, from = '', name = ''] of scripts) install(name, on(host, read(from)))
  }
})

afterEach(async () => {
  await kill(...keepers.keys())
  rmSync(folder, { recursive: true, force: true })
})

/** `text` with the addresses, ports and folders that stand for those of a host here. */
function on(host: number, text: string) {
  return text
    .replaceAll('10.0.0.', '127.0.0.1')
    .replaceAll('0.0.0.0', `127.0.0.1${host}`)
    .replace(/keeper-(\d)\.keeper\.keeper\.svc/g, (_, number) => `127.0.0.1${Number(number) + 1}`)
    .replace(/:(7400|7401|7480)\b/g, (_, port) => `:${ports[['7400', '7401', '7480'].indexOf(port)]}`)
    .replace(/\/var\/lib|\/usr\/local\/bin/g, `${folder}/host${host}$&`)
    .replaceAll('/etc/keeper', `${folder}/n${host}`)
}

const shellArguments = (host: number, script: string) => ['-ec', on(host, `PATH=/usr/local/bin:$PATH\n${script}`)]
const run = async (host: number, script: string) =>
  (await promisify(execFile)('sh', shellArguments(host, script), { cwd: folder })).stdout
const succeeds = (host: number, script: string) =>
  until(
    script,
    () =>
      run(host, script).then(
        () => true,
        () => false,
      ),
    60_000,
  )
const curl = (host: number, path: string) =>
  `curl -sf --noproxy '*' --cacert clients-ca.pem https://10.0.0.${host}:7480${path}`
const client = 'KEEPER_ENDPOINTS=10.0.0.1:7400 KEEPER_CACERT=clients-ca.pem keeper'
const admin = (command: string) => run(1, `${client} ${command} --token-file admin.token`)

function start(host: number, script: string) {
  const quiet = `${script} --log-level error`
  keepers.set(host, spawn('sh', shellArguments(host, quiet), { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] }))
}

async function kill(...some: number[]) {
  for (const host of some) {
    const child = keepers.get(host)
    keepers.delete(host)
    if (child?.kill('SIGKILL')) await once(child, 'exit')
  }
}

async function allServe() {
  for (const host of hosts) await succeeds(host, curl(host, '/readyz'))
}

/** The environment and the command of a unit, as a script. */
const unit = (name: string) =>
  [...read(`systemd/${name}`).matchAll(/^(Environment|ExecStart)=(.*)$/gm)]
    .map(([, key, value]) => `${key === 'Environment' ? 'export' : 'exec'} ${value}`)
    .join('\n')

/** A command in the environment of a container, as a script. */
function inPod(host: number, container: typeof pod, command: string[] = container.command) {
  const given: Record<string, string> = { POD_NAME: `keeper-${host - 1}`, KEEPER_SECRET_KEY: '$(cat secret.key)\n' }
  const variables: { name: string; value?: string }[] = container.env
  return `${variables.map(({ name, value }) => `export ${name}="${value ?? given[name]}"\n`).join('')}exec ${command.join(' ')}`
}

test.skipIf(cannotRun)('the units run a closed cluster, and its backup restores it', { timeout: 240_000 }, async () => {
  await run(1, certificates)
  for (const host of hosts) {
    const options = read('systemd/keeper.yaml').replace(/(: n|: 10\.0\.0\.)1(?!=)/g, (_, before) => before + host)
    writeFileSync(on(host, '/etc/keeper/keeper.yaml'), on(host, options))
    start(host, unit('keeper.service'))
  }
  await allServe()
  await expect(run(1, `${client} kv put job early`)).rejects.toThrow('E_UNAUTHENTICATED')
  await run(1, access)
  await admin('kv put job saved')

  const backups = () => readdirSync(on(1, '/var/lib/keeper-backup')).sort()
  const older = Array.from({ length: 168 }, (_, at) => `keeper-${1800 + at}0101T000000Z.snapshot`)
  for (const name of older) writeFileSync(on(1, `/var/lib/keeper-backup/${name}`), '')
  await run(1, unit('keeper-backup.service'))
  const kept = backups()
  expect(kept).toEqual([...older.slice(1), expect.stringMatching(/^keeper-2/), 'latest.snapshot'])
  await admin('kv put job lost')

  await kill(...hosts)
  await expect(run(1, unit('keeper-backup.service').replace(/168$/, '1'))).rejects.toThrow()
  expect(backups()).toEqual(kept)
  await run(1, 'cp /var/lib/keeper-backup/latest.snapshot .')
  for (const host of hosts) {
    await run(host, `rm -r /var/lib/keeper/data\n${restore.replace('--name n1', `--name n${host}`)}`)
    start(host, unit('keeper.service'))
  }
  await allServe()
  expect(await admin('kv get job')).toContain('saved')
})

test.skipIf(cannotRun)(
  'pods start in order: new, after an outage, and with a lost disk',
  { timeout: 240_000 },
  async () => {
    const probe = (host: number) => inPod(host, pod, pod.readinessProbe.exec.command)
    const startInOrder = async (...some: number[]) => {
      for (const host of some) {
        start(host, inPod(host, pod))
        for (const { httpGet } of [pod.startupProbe, pod.livenessProbe]) await succeeds(host, curl(host, httpGet.path))
        for (const earlier of hosts.slice(0, host)) await succeeds(earlier, probe(earlier))
      }
      await allServe()
    }
    await run(1, certificates)
    await expect(run(1, probe(1))).rejects.toThrow()
    await expect(run(1, inPod(4, pod))).rejects.toThrow('HOSTS has no entry for keeper-3')
    await startInOrder(...hosts)
    await run(1, access)
    await admin('kv put job saved')
    await run(1, `(${inPod(1, backupPod)}); test -s /var/lib/keeper-backup/latest.snapshot`)

    await kill(1, 2)
    // The last pod waits for no other: without a majority it is not ready.
    await succeeds(3, `! (${probe(3)})`)
    await kill(3)
    await startInOrder(...hosts)

    await kill(1)
    await run(1, 'rm -r /var/lib/keeper/data')
    await startInOrder(1)
    expect(await admin('kv get job')).toContain('saved')
  },
)

test.skipIf(lacks('systemd-analyze'))('systemd accepts the units', async () => {
  const names = ['keeper.service', 'keeper-backup.service', 'keeper-backup.timer']
  for (const name of names) writeFileSync(join(folder, name), on(1, read(`systemd/${name}`)))
  expect(await run(1, `systemd-analyze verify ./${names.join(' ./')} 2>&1`)).not.toContain('keeper')
})

test('the manifests and the image fit together', () => {
  const { replicas, serviceName, selector, template } = statefulSet.spec
  const { name, namespace } = statefulSet.metadata
  for (const labels of [service.spec.selector, budget.spec.selector.matchLabels, selector.matchLabels])
    expect(labels).toEqual(template.metadata.labels)
  expect(service.metadata).toEqual({ name: serviceName, namespace })
  const names = Array.from({ length: replicas }, (_, at) => `${name}-${at}.${serviceName}.${namespace}.svc`)
  expect(pod.env).toContainEqual({ name: 'HOSTS', value: names.join(' ') })
  expect(budget.spec.maxUnavailable).toBeLessThan(replicas / 2)
  for (const { image } of [pod, backupPod]) expect(read('Dockerfile')).toContain(`-t ${image} `)
  for (const [, from = ''] of scripts) expect(statSync(join(import.meta.dirname, from)).mode & 0o100, from).not.toBe(0)
})
