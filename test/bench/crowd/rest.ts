import { median, pause } from '../report.js'
import type { Figures, Stage } from './scenes.js'

/** The CPU is the median of so many parts of the rest, so that one long garbage collection does not decide it. */
const parts = 3

/** The sessions have just joined, and do nothing. The time for the CPU begins to run when the machine `isQuiet`. */
export async function rest(stage: Stage, isQuiet: Promise<unknown>): Promise<Figures> {
  const { cluster, crowd, settings } = stage
  const [residentBytes, cpu] = await Promise.all([
    pause(settings.memoryAfterMs).then(() => cluster.residentBytes()),
    isQuiet.then(() => cpuAtRest(stage)),
  ])
  const { joinedAt, lost } = await crowd.order('report')
  const away = settings.sessions - joinedAt.length
  return { joined: joinedAt.length, away, lost, ...cpu, residentMb: residentBytes / 1e6 }
}

async function cpuAtRest({ cluster, crowd, settings }: Stage): Promise<Figures> {
  await pause(settings.settleMs)
  const percentOf = async (processes: { cpuSeconds(): Promise<number> }): Promise<number> => {
    const percents: number[] = []
    while (percents.length < parts) {
      const [before, began] = [await processes.cpuSeconds(), performance.now()]
      await pause(settings.restMs / parts)
      percents.push((((await processes.cpuSeconds()) - before) * 1e5) / (performance.now() - began))
    }
    return median(percents)
  }
  const [serverCpuPercent, generatorCpuPercent] = await Promise.all([percentOf(cluster), percentOf(crowd)])
  return { serverCpuPercent, generatorCpuPercent }
}
