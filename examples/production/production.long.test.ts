/**
 * Runs the commands of docs/operating/production.md, of the units and of the pods, with loopback addresses and a folder for each host.
 * Scripts stand in for SSH, npm, the hosts' users and systemd.
 */

import { type ChildProcess, execFile, type StdioOptions, spawn, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { freePorts } from '../../keeper/src/transport/testing/free-address.js'
import { blocksFor } from '../../test/docs/tested-blocks.js'
import { PATIENCE_MS, until } from '../../test/harness/keeper-process.js'
import { writeTree } from '../../test/harness/tree.js'

const root = join(import.meta.dirname, '../..')
const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8')
const lacks = (program: string) => spawnSync(program, ['--version']).error !== undefined
const cannotRun = process.platform !== 'linux' || lacks('curl')

const [install = '', access = '', role = '', deploy = '', add = '', renew = '', backupToken = '', restore = ''] =
  blocksFor('docs/operating/production.md', import.meta.filename)
const manifests = (file: string) => parseAllDocuments(read(`kubernetes/${file}`)).map((one) => one.toJS())
const [service, budget, statefulSet] = manifests('keeper.yaml')
const [pod] = statefulSet.spec.template.spec.containers
const [backupPod] = manifests('backup.yaml')[1].spec.jobTemplate.spec.template.spec.containers
const scripts = [...read('Dockerfile').matchAll(/^COPY examples\/production\/(\S+) \/usr\/local\/bin\/(\S+)$/gm)]
const hosts = [1, 2, 3]

const agents = [4, 5]
/** Each probe starts a shell and a program. */
const PROBE_PAUSE_MS = 250
/** As in the harness, a busy machine does not miss this election timeout. */
const KEEPER_OPTIONS = '--log-level error --election-timeout 3s'
/** The page's ports are fixed, so each run has loopback addresses of its own. */
const network = `127.${randomInt(1, 255)}.${randomInt(1, 255)}.`

let folder: string
const keepers = new Map<number, ChildProcess>()

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-production-'))
  const put = (host: number, name: string, text: string) =>
    writeFileSync(on(host, `/usr/local/bin/${name}`), text, { mode: 0o755 })
  for (const host of [0, ...hosts, ...agents]) {
    for (const path of ['/usr/local/bin', '/var/lib/keeper', '/var/lib/keeper-backup', '/etc/systemd/system'])
      mkdirSync(on(host, path), { recursive: true })
    for (const [, from = '', name = ''] of scripts) put(host, name, on(host, read(from)))
    const standIns = {
      keeper: `exec '${root}/keeper/bin/keeper.js' "$@"`,
      npm: on(
        host,
        'test -e "$6"; mkdir -p /opt/keeper/node_modules/.bin; cp /usr/local/bin/keeper /opt/keeper/node_modules/.bin',
      ),
      id: '[ $# = 1 ] && echo 0',
      useradd: on(host, 'echo "$5" >> /var/lib/users'),
      systemctl: on(host, 'echo "$*" >> /var/lib/systemctl'),
      install: `exec /usr/bin/install $(echo "$*" | sed 's/-o [a-z]* //')`,
      ssh: `cd ${folder}/host\${1##*.}; shift; PATH=$PWD/usr/local/bin:$PATH exec sh -c "$(echo "$*" | sed -E "s#${paths.source}#$PWD&#g")"`,
    }
    for (const [name, text] of Object.entries(standIns)) put(host, name, `#!/bin/sh -e\n${text}`)
  }
})

afterEach(async () => {
  await stopAgents().finally(() => kill(...keepers.keys()))
  rmSync(folder, { recursive: true, force: true })
})

const paths = /\/var\/lib|\/usr\/local\/bin|\/etc\/keeper|\/etc\/systemd|\/opt\/keeper|\/srv\/keeper/g

/** `text` with the addresses and folders that stand for those of a host here. Host 0 is the administrator's. */
function on(host: number, text: string) {
  return text
    .replaceAll('10.0.0.', network)
    .replaceAll('0.0.0.0', network + host)
    .replace(/keeper-(\d)\.keeper\.keeper\.svc/g, (_, number) => network + (Number(number) + 1))
    .replace(paths, `${folder}/host${host}$&`)
}

/** Runs commands of the page on the administrator's machine. Their paths are those of the host that SSH reaches. */
const typed = async (script: string) => {
  const command = `PATH=${on(0, '/usr/local/bin')}:$PATH\n${script.replaceAll('10.0.0.', network)}`
  return (await promisify(execFile)('sh', ['-ec', command], { cwd: folder })).stdout
}
const admin = (script: string) => typed(`. cluster/admin/env\n${script}`)

/** The first block of the page. Between its two commands, the hosts' files get the paths that they have here. */
async function installHosts() {
  const [init = '', ...loop] = install.split('\n')
  await typed(`touch keeper-0.12.0.tgz\n${init}`)
  for (const host of [...hosts, ...agents]) {
    const own = join(folder, 'cluster', network + host)
    for (const name of readdirSync(own).filter((one) => !/\.(?:pem|key)$/.test(one))) {
      const text = readFileSync(join(own, name), 'utf8').replace(paths, `${folder}/host${host}$&`)
      writeFileSync(join(own, name), text.replace('--allow-user keeper-run', `--allow-user ${userInfo().username}`))
    }
  }
  await typed(loop.join('\n'))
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
  const line = hosts.includes(host) ? `${script} ${KEEPER_OPTIONS}` : script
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

/** The processes would outlive their agents. */
async function stopAgents() {
  const running = agents.filter((host) => keepers.has(host))
  await Promise.all(
    running.map((host) => run(host, `keeper agent shutdown --data-dir /var/lib/keeper-agent/10.0.0.${host}`)),
  )
  await kill(...running)
}

async function allServe() {
  for (const host of hosts) await succeeds(host, curl(host, '/readyz'))
}

/** The environment and the command of a unit, as a script. */
const scriptOf = (unit: string) =>
  [...unit.matchAll(/^(Environment|ExecStart)=(.*)$/gm)]
    .map(([, key, value]) => `${key === 'Environment' ? 'export' : 'exec'} ${value}`)
    .join('\n')

const installed = (host: number, path: string) => readFileSync(on(host, path), 'utf8')
const startUnit = (host: number, name: string) => start(host, scriptOf(installed(host, `/etc/systemd/system/${name}`)))
const backup = scriptOf(read('systemd/keeper-backup.service'))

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
  'the page leads to a closed cluster with a service, and its backup restores it',
  { timeout: 240_000 },
  async () => {
    await installHosts()
    expect(installed(1, '/var/lib/systemctl')).toContain('enable --now keeper.service')
    expect(installed(4, '/var/lib/systemctl')).toContain('enable --now keeper-agent.service')
    expect([installed(1, '/var/lib/users'), installed(4, '/var/lib/users')]).toEqual(['keeper\n', 'keeper-run\n'])
    for (const host of hosts) startUnit(host, 'keeper.service')
    await allServe()
    await expect(admin('keeper kv put job early')).rejects.toThrow(/E_UNAUTHENTICATED|E_PERMISSION/)
    await typed(access)
    // Under systemd the agents try again until the access file is there.
    for (const host of agents) startUnit(host, 'keeper-agent.service')
    const [port] = await freePorts(1)
    await writeTree(join(folder, 'config'), {
      '_keeper/roles/shop/hello.yaml': role.replace('8080-8099', `${port}-${Number(port) + 19}`),
    })
    expect((await admin(deploy)).match(/hello-\d.* healthy/g)).toHaveLength(2)
    expect(await (await fetch(`http://${network}4:${port}`)).text()).toBe('hello')
    await stopAgents()

    await admin(`${add}\n${renew}\n${backupToken}\nkeeper kv put job saved`)
    const [options, certificate] = [
      `${installed(1, '/etc/keeper/keeper.yaml')}# mine\n`,
      installed(1, '/etc/keeper/peers.pem'),
    ]
    writeFileSync(on(1, '/etc/keeper/keeper.yaml'), options)
    await run(1, 'sh cluster/10.0.0.1/install.sh')
    expect(installed(1, '/etc/keeper/keeper.yaml')).toBe(options)
    expect(installed(1, '/etc/keeper/peers.pem')).not.toBe(certificate)
    await expect(run(2, 'echo other > /etc/keeper/cluster-id; sh cluster/10.0.0.2/install.sh')).rejects.toThrow(
      'another cluster',
    )

    const backups = () => readdirSync(on(1, '/var/lib/keeper-backup')).sort()
    const older = Array.from({ length: 168 }, (_, at) => `keeper-${1800 + at}0101T000000Z.snapshot`)
    for (const name of older) writeFileSync(on(1, `/var/lib/keeper-backup/${name}`), '')
    await run(1, backup)
    const kept = backups()
    expect(kept).toEqual([...older.slice(1), expect.stringMatching(/^keeper-2/), 'latest.snapshot'])
    await admin('keeper kv put job lost')

    await kill(...hosts)
    await expect(run(1, backup.replace(/168$/, '1'))).rejects.toThrow()
    expect(backups()).toEqual(kept)
    await run(1, 'cp /var/lib/keeper-backup/latest.snapshot .')
    for (const host of hosts) {
      await run(host, `rm -r /var/lib/keeper/data\n${restore.replace('--name 10.0.0.1', `--name 10.0.0.${host}`)}`)
      startUnit(host, 'keeper.service')
    }
    await allServe()
    expect(await admin('keeper kv get job')).toContain('saved')
  },
)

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
    await installHosts()
    await expect(run(1, probe(1))).rejects.toThrow()
    await expect(run(1, inPod(4, pod))).rejects.toThrow('HOSTS has no entry for keeper-3')
    await startInOrder(...hosts)
    await typed(access)
    await admin(`${backupToken}\nkeeper kv put job saved`)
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
  const names = ['keeper.service', 'keeper-backup.service', 'keeper-backup.timer']
  for (const name of names) writeFileSync(join(folder, name), on(1, read(`systemd/${name}`)))
  await typed(`keeper init cluster --keepers 10.0.0.1 --agents 10.0.0.1 --allow-dir '/srv/a "b" %c $d'`)
  const written = (name: string) => readFileSync(join(folder, 'cluster', `${network}1`, name), 'utf8')
  expect(written('keeper.service')).toBe(read('systemd/keeper.service'))
  writeFileSync(join(folder, 'keeper-agent.service'), on(1, written('keeper-agent.service')))
  const verify = `systemd-analyze verify ./${names.join(' ./')} ./keeper-agent.service 2>&1`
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
  for (const [, from = ''] of scripts) expect(statSync(join(import.meta.dirname, from)).mode & 0o100, from).not.toBe(0)
})
