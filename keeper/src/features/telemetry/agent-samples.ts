/** Gets the CPU and memory of deployed programs from their agents, which measure the whole tree of processes. */

import { limits } from '../../base/limits.js'
import { batchesOf, groupBy } from '../../base/lists.js'
import { currentRun, isSupervisor, readProcess } from '../../model/process.js'
import { hasRecord, readPaths } from '../../model/read.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { isProxied } from '../../model/role.js'
import type { Sample } from '../../model/samples.js'
import type { StoreReader } from '../../store/types.js'
import type { LastHour } from './last-hour.js'

export interface AgentSampling {
  readonly store: StoreReader
  readonly hour: Pick<LastHour, 'add'>
  readonly isHere: (path: string) => boolean
  /** Returns the resource usage of a host's processes, by path. Rejects if the host's agent does not answer. */
  readonly usageAt: (host: string) => Promise<Readonly<Record<string, { cores: number; rssBytes: number }>>>
}

/** Rounds and clamps a value, because an agent may send any number. */
const whole = (value: number, max: number): number => Math.min(max, Math.max(0, Math.round(value) || 0))

export type TreeUsage = ReadonlyMap<string, Pick<Sample, 'cpu' | 'rssBytes'>>

/**
 * Samples the running processes that lack a session, through the agents connected here. Resolves with the usage of
 * those that are connected here and measure only themselves. Never rejects.
 */
export async function sampleByAgents({ store, hour, isHere, usageAt }: AgentSampling): Promise<TreeUsage> {
  const trees = new Map<string, Pick<Sample, 'cpu' | 'rssBytes'>>()
  const sampled = readPaths(store, DEFAULT_NAMESPACE, 'placement').flatMap((path) => {
    const hasSession = hasRecord(store, 'instance', path)
    if (hasSession && !isHere(path)) return []
    const process = readProcess(store, path)
    const [{ placement }, run] = [process, currentRun(process)]
    if (!placement || run?.state !== 'running' || isSupervisor(process.live?.identity)) return []
    if (!hasSession && !isHere(`${AGENT_ROLE}/${placement.host}`)) return []
    const hadSession = run.hasJoined || isProxied(placement.program)
    // `start` lets the chart show a restart. It is needed only for a program that never has a session.
    const start = hadSession ? undefined : { id: `${placement.host} ${run.pid}`, at: run.sinceWallMs }
    return { path, host: placement.host, start, hasSession }
  })
  for (const hosts of batchesOf([...groupBy(sampled, ({ host }) => host)], limits.sampledAgentsMax))
    await Promise.all(
      hosts.map(async ([host, processes]) => {
        // The chart has a gap where the agent is silent.
        const usage = await usageAt(host).catch(() => undefined)
        for (const { path, start, hasSession } of processes) {
          const used = usage?.[path]
          if (!used?.rssBytes) continue
          const [cpu, rssBytes] = [whole(used.cores * 1_000, 2 ** 31), whole(used.rssBytes, Number.MAX_SAFE_INTEGER)]
          if (hasSession) trees.set(path, { cpu, rssBytes })
          else hour.add(path, { cpu, rssBytes, lagUs: 0, stallUs: 0, metrics: {} }, start)
        }
      }),
    )
  return trees
}
