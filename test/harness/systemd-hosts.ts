/**
 * Hosts that boot this system's systemd in namespaces of their own, and an administrator's machine that reaches them.
 * They have the addresses of the manual, and no route out. A host has this system's /usr and an empty /etc, /var and /opt.
 */

import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { until } from './keeper-process.js'
import { linkTools, type ToolSet } from './tool-sets.js'

export interface Ran {
  readonly code: number | null
  /** Standard output and standard error, in their order. */
  readonly output: string
}

export interface HostOptions {
  readonly tools?: ToolSet
  /** Without it, the host lacks Node and npm. */
  readonly hasNode?: boolean
}

const SYSTEM_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin'
const BOOT_MS = 60_000
const BOOT_POLL_MS = 200
export const nodePrograms: readonly string[] = ['node', 'nodejs', 'npm', 'npx', 'corepack']
/** They need devices, or would change the kernel of the machine that runs the test. */
const maskedUnits = [
  'getty.target',
  ...['logind', 'binfmt', 'sysctl', 'modules-load'].map((one) => `systemd-${one}.service`),
]

const run = (program: string, ...args: string[]): string => execFileSync(program, args, { encoding: 'utf8' })
export const addressOf = (host: number): string => `10.0.0.${host}`

function write(path: string, content: string, mode = 0o644): void {
  fs.mkdirSync(dirname(path), { recursive: true })
  fs.writeFileSync(path, content, { mode })
}

/** The cgroup of this process in the unified hierarchy. */
function ownCgroup(): string {
  const [mount = ''] = run('findmnt', '--noheadings', '--types=cgroup2', '--output=TARGET').split('\n')
  return join(mount, /^0::(.*)$/m.exec(fs.readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '')
}

export class SystemdHosts {
  readonly #folder = fs.mkdtempSync(join(tmpdir(), 'keeper-hosts-'))
  /** The name is one that `Namespaces` sweeps away after a killed run. */
  readonly #name = `kt-${process.pid}-0-${randomUUID().slice(0, 4)}`
  readonly #spaces: string[] = []
  readonly #booted = new Map<number, ChildProcess>()
  /** The working folder of the administrator. */
  readonly home: string = join(this.#folder, 'home')

  constructor() {
    fs.mkdirSync(this.home)
    const lan = this.#addSpace('lan')
    run('ip', '-n', lan, 'link', 'add', 'switch', 'up', 'type', 'bridge')
    run('ip', '-n', lan, 'address', 'add', `${addressOf(254)}/24`, 'dev', 'switch')
    // As SSH for root, it runs a command line in root's home. It fails unless the host is up.
    const enter = `nsenter --all --target "$pid" /usr/bin/env -i HOME=/root PATH=${SYSTEM_PATH} sh -c "cd; $*"`
    const ssh = `#!/bin/sh -eu\npid=$(cat "${this.#folder}/\${1#root@}/pid")\nshift\nexec ${enter}\n`
    write(join(this.#folder, 'bin/ssh'), ssh, 0o755)
  }

  /** Creates a host, and boots it. */
  async add(host: number, { tools = 'GNU', hasNode = false }: HostOptions = {}): Promise<void> {
    const [lan, space, port] = [`${this.#name}-lan`, this.#addSpace(host), `port${host}`]
    run('ip', '-n', lan, 'link', 'add', port, 'up', 'master', 'switch', 'type', 'veth', 'peer', 'eth0', 'netns', space)
    run('ip', '-n', space, 'address', 'add', `${addressOf(host)}/24`, 'dev', 'eth0')
    run('ip', '-n', space, 'link', 'set', 'eth0', 'up')
    this.#createDisk(host)
    linkTools(tools, this.pathOn(host, '/local/sbin'))
    // A character device 0:0 hides a file of an overlay.
    if (hasNode) fs.copyFileSync(process.execPath, join(this.#diskOf(host), 'usr-changes/bin/node'))
    else for (const name of nodePrograms) run('mknod', join(this.#diskOf(host), 'usr-changes/bin', name), 'c', '0', '0')
    await this.#boot(host)
  }

  /** The place of a host's file on this machine. */
  pathOn(host: number, path: string): string {
    return join(this.#diskOf(host), 'root', path)
  }

  /** Gives the administrator's machine a command. */
  link(name: string, target: string): void {
    fs.rmSync(join(this.#folder, 'bin', name), { force: true })
    fs.symlinkSync(target, join(this.#folder, 'bin', name))
  }

  /** Runs a script on the administrator's machine, until its first failure. */
  async attempt(script: string, tools: ToolSet = 'GNU'): Promise<Ran> {
    const folder = join(this.#folder, tools)
    if (!fs.existsSync(folder)) linkTools(tools, folder)
    const env = { HOME: this.home, PATH: `${this.#folder}/bin:${folder}:${dirname(process.execPath)}:${SYSTEM_PATH}` }
    const argv = [`--net=/run/netns/${this.#name}-lan`, 'sh', '-ec', `exec 2>&1\n${script}`]
    const child = spawn('nsenter', argv, { cwd: this.home, env, stdio: ['ignore', 'pipe', 'inherit'] })
    const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'exit')])
    return { code, output }
  }

  /** As `attempt`, but it rejects if the script fails. */
  async type(script: string, tools?: ToolSet): Promise<string> {
    const { code, output } = await this.attempt(script, tools)
    if (code !== 0) throw new Error(`${script}\nended with ${code}:\n${output}`)
    return output
  }

  attemptOn(host: number, script: string): Promise<Ran> {
    return this.attempt(overSsh(host, script))
  }

  async on(host: number, script: string): Promise<string> {
    return (await this.type(overSsh(host, script))).trim()
  }

  /** Shuts a host down in order, and boots it again. */
  async reboot(host: number): Promise<void> {
    const ended = once(this.#booted.get(host) as ChildProcess, 'exit')
    // The shutdown may end the command before it returns.
    await this.attemptOn(host, 'systemctl --no-block start reboot.target')
    await ended
    await this.#removeCgroup(host)
    await this.#boot(host)
  }

  async close(): Promise<void> {
    for (const [host, child] of this.#booted) {
      child.kill('SIGKILL')
      await this.#removeCgroup(host)
    }
    for (const space of this.#spaces) run('ip', 'netns', 'delete', space)
    run('rm', '-rf', this.#folder)
  }

  #diskOf(host: number): string {
    return join(this.#folder, addressOf(host))
  }

  #cgroupOf(host: number): string {
    return join(ownCgroup(), `${this.#name}-${host}`)
  }

  #addSpace(part: number | string): string {
    const space = `${this.#name}-${part}`
    run('ip', 'netns', 'add', space)
    this.#spaces.push(space)
    run('ip', '-n', space, 'link', 'set', 'lo', 'up')
    return space
  }

  #createDisk(host: number): void {
    const at = (path: string): string => this.pathOn(host, path)
    const folders =
      'dev etc/systemd/system local/bin mnt opt proc root run srv sys tmp usr var/lib var/log/journal var/tmp'
    for (const path of [...folders.split(' '), '../usr-changes/bin', '../usr-work'])
      fs.mkdirSync(at(path), { recursive: true })
    for (const path of ['tmp', 'var/tmp']) fs.chmodSync(at(path), 0o1777)
    for (const name of ['bin', 'sbin', 'lib', 'lib64']) fs.symlinkSync(`usr/${name}`, at(name))
    for (const unit of maskedUnits) fs.symlinkSync('/dev/null', at(`etc/systemd/system/${unit}`))
    run('cp', '--archive', '/etc/alternatives', '/etc/ld.so.cache', at('etc'))
    write(at('etc/passwd'), 'root:x:0:0::/root:/bin/sh\n')
    write(at('etc/group'), 'root:x:0:\n')
    write(at('etc/hosts'), '127.0.0.1 localhost\n')
    write(at('etc/hostname'), `host${host}\n`)
    write(at('etc/machine-id'), `${randomUUID().replaceAll('-', '')}\n`)
  }

  async #boot(host: number): Promise<void> {
    const [cgroup, pidFile] = [this.#cgroupOf(host), join(this.#diskOf(host), 'pid')]
    fs.rmSync(pidFile, { force: true })
    fs.mkdirSync(cgroup)
    const argv = [
      // The host ends with this process, however that ends.
      ...['setpriv', '--pdeathsig=KILL', 'nsenter', `--net=/run/netns/${this.#name}-${host}`],
      ...['unshare', '--kill-child', '--pid', '--mount', '--cgroup', '--uts', '--ipc'],
      ...['sh', join(import.meta.dirname, 'boot-host.sh'), this.#diskOf(host)],
    ]
    const inCgroup = 'echo $$ > "$0/cgroup.procs" && exec "$@"'
    this.#booted.set(host, spawn('sh', ['-c', inCgroup, cgroup, ...argv], { stdio: ['ignore', 'ignore', 'inherit'] }))
    // Only systemd makes this cgroup, so a command that enters by this pid finds the host's root, and never this machine's.
    const init = join(cgroup, 'init.scope/cgroup.procs')
    const isUp = async (): Promise<boolean> => {
      const pids = fs.existsSync(init) ? fs.readFileSync(init, 'utf8').split('\n') : []
      const pid = pids.find(isFirstOfNamespace)
      if (pid === undefined) return false
      write(pidFile, pid)
      return (await this.attemptOn(host, 'systemctl is-active multi-user.target')).code === 0
    }
    await until(`the boot of host ${host}`, isUp, BOOT_MS, BOOT_POLL_MS)
  }

  async #removeCgroup(host: number): Promise<void> {
    const cgroup = this.#cgroupOf(host)
    const isEmpty = (): boolean => fs.readFileSync(join(cgroup, 'cgroup.events'), 'utf8').includes('populated 0')
    await until(`the end of host ${host}`, isEmpty, BOOT_MS, BOOT_POLL_MS)
    run('find', cgroup, '-type', 'd', '-delete')
  }
}

function isFirstOfNamespace(pid: string): boolean {
  try {
    return /^NSpid:.*\d\t1$/m.test(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))
  } catch {
    return false
  }
}

const overSsh = (host: number, script: string): string =>
  `ssh root@${addressOf(host)} '${`set -e\n${script}`.replaceAll("'", "'\\''")}'`
