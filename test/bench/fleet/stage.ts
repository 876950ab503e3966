/** What the scenes of the fleet's bench share. */

import type { Crowd } from '../crowd/crowd.js'
import { fineCpuSeconds } from '../load/cpu-clock.js'
import { medianOfEach, pause } from '../report.js'
import { type Cluster, sum } from '../subjects/cluster.js'

export type Figures = Readonly<Record<string, number>>

/** A cluster that all processes have joined. */
export interface Stage {
  readonly cluster: Cluster
  readonly crowd: Crowd
  readonly sessions: number
  readonly configs: number
  readonly changes: number
  /** A scratch folder. */
  readonly folder: string
  /** The built tree whose command belongs to the keepers. */
  readonly tree: string
}

/** Lets the work of one change end before the next begins. */
const restMs = 500

/** The medians of `act`, which runs once for each change. */
export async function mediansOf({ changes }: Stage, act: () => Promise<Figures>): Promise<Figures> {
  const all: Figures[] = []
  while (all.length < changes) {
    await pause(restMs)
    all.push(await act())
  }
  return medianOfEach(all)
}

/** How long `act` takes, and the CPU of all servers meanwhile. */
export async function timed({ cluster }: Stage, act: () => Promise<void>): Promise<{ ms: number; cpuMs: number }> {
  const cpuMs = async (): Promise<number> => sum(await Promise.all(cluster.pids.map(fineCpuSeconds))) * 1_000
  const cpuBefore = await cpuMs()
  const began = performance.now()
  await act()
  return { ms: performance.now() - began, cpuMs: (await cpuMs()) - cpuBefore }
}
