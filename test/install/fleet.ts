/** What the tests of real hosts do and ask. */

import { stepsOf } from '../docs/blocks.js'
import { matches } from '../docs/compare.js'
import { until } from '../harness/keeper-process.js'
import { addressOf, type Ran, type SystemdHosts } from '../harness/systemd-hosts.js'

export const keepers: readonly number[] = [1, 2, 3]
/** An agent that was refused, or a host that boots, needs some seconds. */
const SETTLE_MS = 90_000
const PAUSE_MS = 500

/** A role file that every release runs: a web server from the tools that each host has. */
export const helloRole: string = String.raw`deploy:
  count: 2
  command:
    - sh
    - -c
    - exec systemd-socket-activate --listen $KEEPER_PORT_HTTP --accept --inetd sh -c "$0"
    - sed -n '/^.$/q'; printf 'HTTP/1.0 200 OK\r\n\r\nhello'
  ports: { http: 8080-8099 }
  up: http/
`

const unitOf = (host: number): string => (keepers.includes(host) ? 'keeper' : 'keeper-agent')

export class Fleet {
  readonly hosts: SystemdHosts

  constructor(hosts: SystemdHosts) {
    this.hosts = hosts
  }

  /** Runs commands in a terminal that has read `cluster/admin/env`. */
  admin(script: string): Promise<string> {
    return this.hosts.type(`. cluster/admin/env\n${script}`)
  }

  /** Runs the commands of a `console` block as `admin` does. Rejects if one prints something else than the block shows. */
  async follow(block: string): Promise<void> {
    for (const step of stepsOf(`\`\`\`console\n${block}\n\`\`\``)) {
      if (step.kind !== 'run') continue
      const output = await this.admin(step.command)
      if (!matches(step.output ?? '', output))
        throw new Error(`${step.command}\n--- the page shows ---\n${step.output}\n--- it printed ---\n${output}`)
    }
  }

  /** Repeats a script until it succeeds. */
  async eventually(script: string): Promise<void> {
    let last: Ran | undefined
    const succeeds = async (): Promise<boolean> => {
      last = await this.hosts.attempt(`. cluster/admin/env\n${script}`)
      return last.code === 0
    }
    await until(script, succeeds, SETTLE_MS, PAUSE_MS).catch((error: Error) => {
      throw new Error(`${error.message}\n${last?.output}`)
    })
  }

  /** Copies the folder `name` and some files to root's home on a host. */
  async copy(host: number, files: readonly string[], name: string = addressOf(host)): Promise<void> {
    await this.hosts.type(`tar -cf - cluster/${name} ${files.join(' ')} | ssh root@${addressOf(host)} tar -xof -`)
  }

  /** Runs the install.sh that `copy` brought. */
  install(host: number, words: string): Promise<Ran> {
    return this.hosts.attemptOn(host, `sh cluster/*/install.sh ${words}`)
  }

  pidOf(host: number): Promise<string> {
    return this.hosts.on(host, `systemctl show --value --property=MainPID ${unitOf(host)}`)
  }

  /** The Node that the keeper or the agent of a host runs. */
  async nodeOf(host: number): Promise<string> {
    return this.hosts.on(host, `readlink /proc/${await this.pidOf(host)}/exe`)
  }

  /** The pids of the deployed programs of a host. */
  async programsOn(host: number): Promise<number[]> {
    const lines = (await this.hosts.on(host, 'keeper agent ps --output json')).split('\n')
    return lines.filter(Boolean).map((line) => JSON.parse(line).pid)
  }

  async untilKeepersReady(): Promise<void> {
    for (const host of keepers)
      await this.eventually(`curl -sSf --cacert "$KEEPER_CACERT" https://${addressOf(host)}:7480/readyz`)
  }

  /** Waits until `helloRole` answers on a host. */
  untilHello(host: number): Promise<void> {
    return this.eventually(`test "$(curl -sS http://${addressOf(host)}:8080)" = hello`)
  }
}
