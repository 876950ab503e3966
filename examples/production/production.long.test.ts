/** Runs the commands of the pods, with loopback addresses and a folder for each pod, and checks the units. */

import { type ChildProcess, execFile, type StdioOptions, spawn, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { PATIENCE_MS, until } from '../../test/harness/keeper-process.js'

const root = join(import.meta.dirname, '../..')
const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8')
const lacks = (program: string) => spawnSync(program, ['--version']).error !== undefined
const cannotRun = process.platform !== 'linux' || lacks('curl')

const manifests = (file: string) => parseAllDocuments(read(`kubernetes/${file}`)).map((one) => one.toJS())
const [service, budget, statefulSet] = manifests('keeper.yaml')
const [pod] = statefulSet.spec.template.spec.containers
const [backupPod] = manifests('backup.yaml')[1].spec.jobTemplate.spec.template.spec.containers
const scripts = [...read('Dockerfile').matchAll(/^COPY (\S+) \/usr\/local\/bin\/(\S+)$/gm)]
const hosts = [1, 2, 3]

/** Each probe starts a shell and a program. */
const PROBE_PAUSE_MS = 250
/** As in the harness, a busy machine does not miss this election timeout. */
const KEEPER_OPTIONS = '--log-level error --election-timeout 3s'
/** The pods' ports are fixed, so each run has loopback addresses of its own. */
const network = `127.${randomInt(1, 255)}.${randomInt(1, 255)}.`

let folder: string
const keepers = new Map<number, ChildProcess>()

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-production-'))
  const put = (host: number, name: string, text: string) =>
    writeFileSync(on(host, `/usr/local/bin/${name}`), text, { mode: 0o755 })
  for (const host of hosts) {
    for (const path of ['/usr/local/bin', '/var/lib/keeper', '/var/lib/keeper-backup'])
      mkdirSync(on(host, path), { recursive: true })
    for (const [, from = '', name = ''] of scripts) put(host, name, on(host, readFileSync(join(root, from), 'utf8')))
    put(host, 'keeper', `#!/bin/sh\nexec '${root}/keeper/bin/keeper.js' "$@"`)
  }
})

afterEach(async () => {
  await kill(...keepers.keys())
  rmSync(folder, { recursive: true, force: true })
})

const paths = /\/var\/lib|\/usr\/local\/bin|\/etc\/keeper/g

/** `text` with the addresses and folders that stand for those of a host here. */
function on(host: number, text: string) {
  return text
    .replaceAll('10.0.0.', network)
    .replaceAll('0.0.0.0', network + host)
    .replace(/keeper-(\d)\.keeper\.keeper\.svc/g, (_, number) => network + (Number(number) + 1))
    .replace(paths, `${folder}/host${host}$&`)
}

const admin = (script: string) => run(1, `. cluster/admin/env\n${script}`)

/** Gives each pod the files of its Secrets. */
async function mountSecrets() {
  await run(1, 'keeper init cluster --keepers 10.0.0.1,10.0.0.2,10.0.0.3')
  for (const host of hosts)
    cpSync(join(folder, 'cluster', network + host), on(host, '/etc/keeper'), { recursive: true })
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
    PATIENCE_MS,
    PROBE_PAUSE_MS,
  )
const curl = (host: number, path: string) =>
  `curl -sf --noproxy '*' --cacert /etc/keeper/clients-ca.pem https://10.0.0.${host}:7480${path}`

function start(host: number, script: string) {
  const line = `${script} ${KEEPER_OPTIONS}`
  const stdio: StdioOptions = ['ignore', 'ignore', 'inherit']
  keepers.set(host, spawn('sh', ['-ec', `PATH=${on(host, '/usr/local/bin')}:$PATH\n${line}`], { cwd: folder, stdio }))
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

/** A command in the environment of a container, as a script. */
function inPod(host: number, container: typeof pod, command: string[] = container.command) {
  const given: Record<string, string> = {
    POD_NAME: `keeper-${host - 1}`,
    KEEPER_SECRET_KEY: '$(cat /etc/keeper/secret.key)\n',
  }
  const variables: { name: string; value?: string }[] = container.env
  return `${variables.map(({ name, value }) => `export ${name}="${value ?? given[name]}"\n`).join('')}exec ${command.join(' ')}`
}

test.skipIf(cannotRun)(
  'pods start in order: new, after an outage, and with a lost disk',
  { timeout: 240_000 },
  async () => {
    const probe = (host: number) => inPod(host, pod, pod.readinessProbe.exec.command)
    const startInOrder = async (...some: number[]) => {
      for (const host of some) {
        start(host, on(host, inPod(host, pod)))
        for (const { httpGet } of [pod.startupProbe, pod.livenessProbe]) await succeeds(host, curl(host, httpGet.path))
        for (const earlier of hosts.slice(0, host)) await succeeds(earlier, probe(earlier))
      }
      await allServe()
    }
    await mountSecrets()
    await expect(run(1, probe(1))).rejects.toThrow()
    await expect(run(1, inPod(4, pod))).rejects.toThrow('HOSTS has no entry for keeper-3')
    await startInOrder(...hosts)
    await admin(`KEEPER_TOKEN=$(keeper access init --data-dir /var/lib/keeper/data) keeper apply cluster/admin/access --source access
      keeper token create admin-backup --ttl 365d > /etc/keeper/backup.token
      keeper kv put job saved`)
    await run(1, `(${inPod(1, backupPod)}); test -s /var/lib/keeper-backup/latest.snapshot`)

    await kill(1, 2)
    // The last pod waits for no other: without a majority it is not ready.
    await succeeds(3, `! (${probe(3)})`)
    await kill(3)
    await startInOrder(...hosts)

    await kill(1)
    await run(1, 'rm -r /var/lib/keeper/data')
    await startInOrder(1)
    expect(await admin('keeper kv get job')).toContain('saved')
  },
)

test.skipIf(lacks('systemd-analyze'))('systemd accepts the units', async () => {
  const names = ['keeper.service', 'keeper-agent.service', 'keeper-backup.service', 'keeper-backup.timer']
  await run(1, `keeper init cluster --keepers 10.0.0.1 --agents 10.0.0.1 --allow-dir '/srv/a "b" %c $d'`)
  const written = (name: string) => readFileSync(join(folder, 'cluster', `${network}1`, name), 'utf8')
  expect(written('keeper.service')).toBe(read('systemd/keeper.service'))
  for (const name of names) writeFileSync(join(folder, name), on(1, written(name)))
  const verify = `systemd-analyze verify ./${names.join(' ./')} 2>&1`
  expect(await run(1, verify)).not.toContain('keeper')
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
  for (const [, from = ''] of scripts) expect(statSync(join(root, from)).mode & 0o100, from).not.toBe(0)
})
