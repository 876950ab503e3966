/** A role whose processes are sessions of the bench, and the CPU of the leader that watches them. */

import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { keeperCommand } from '../harness/command-line.js'
import type { KeeperCluster } from '../harness/keeper-cluster.js'
import { cpuSeconds } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { progress } from './report.js'

interface Value {
  readonly n: number
  readonly refusedBy?: readonly number[]
}

interface JoinedRole {
  /** Publishes the value with `--wait`, which must end with the code `exit`. */
  apply(value: Value, exit: number): Promise<void>
  readonly seen: { refusedAt: number; changedAt: number; readonly changed: Set<number> }
  leave(): Promise<unknown>
}

/** The role NAME/room with its processes, spread evenly over the keepers. */
export async function openRole(
  { endpoints }: KeeperCluster,
  folder: string,
  name: string,
  count: number,
  roleFile: string,
): Promise<JoinedRole> {
  async function apply(value: Value, exit: number): Promise<void> {
    const files = {
      [`_keeper/roles/${name}/room.yaml`]: roleFile,
      [`${name}/room.json`]: JSON.stringify(value),
    }
    const args = ['apply', await writeTree(join(folder, name), files), '--wait', '100%', '--release', `${name}/room`]
    const { code, stdout, stderr } = await keeperCommand(args, { KEEPER_ENDPOINTS: endpoints.join(',') })
    if (code !== exit) throw new Error(`keeper apply ended with ${code}: ${stdout}${stderr}`)
  }
  await apply({ n: 0 }, 0)
  const seen = { refusedAt: 0, changedAt: 0, changed: new Set<number>() }
  const joined: Keeper[] = []
  let next = 0
  async function joinNext(): Promise<void> {
    for (let at = next++; at < count; at = next++) {
      const keeper = await Keeper.join({
        cluster: name,
        role: 'room',
        instance: `room-${at}`,
        endpoints: [endpoints[at % endpoints.length] ?? ''],
        stateDir: false,
        profiling: false,
        // Thousands of sessions in one process would each measure its event loop.
        program: { usage: () => undefined },
        logger: { info() {}, warn() {} },
      })
      joined.push(keeper)
      keeper.metricsText(() => `requests_total{status="200"} ${Math.round(performance.now() / 10)}`)
      const validate = ({ refusedBy }: Value) => {
        if (!refusedBy?.includes(at)) return
        seen.refusedAt ||= performance.now()
        throw new Error('not here')
      }
      const config = await keeper.config<Value>(`${name}/room`, { validate })
      config.onUpdate(({ n }) => {
        seen.changed[n === 0 ? 'delete' : 'add'](at)
        seen.changedAt = performance.now()
      })
    }
  }
  progress(`${count} processes join`)
  await Promise.all(Array.from({ length: 30 }, joinNext))
  return { apply, seen, leave: () => Promise.all(joined.map((keeper) => keeper.leave())) }
}

/** The cores that the leader uses while `work` runs. */
export async function coresDuring(cluster: KeeperCluster, work: () => Promise<unknown>): Promise<number> {
  const leader = await cluster.leader()
  const { pid } = cluster.process(leader)
  const [before, began] = [await cpuSeconds(pid), performance.now()]
  await work()
  if ((await cluster.leader()) !== leader) progress('the leader changed: this figure is too low')
  return ((await cpuSeconds(pid)) - before) / ((performance.now() - began) / 1_000)
}
