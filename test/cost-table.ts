import type { Reporter, TestModule } from 'vitest/node'
import type { FileCost } from './cost-of-file.js'

const row = ({ wallSeconds, cpuSeconds }: FileCost, name: string): string =>
  `${wallSeconds.toFixed(1).padStart(8)}${cpuSeconds.toFixed(1).padStart(8)}  ${name}`

/** Prints the wall and CPU time of each test file, the most expensive first. `.ci/run` sets `KEEPER_COSTS=on` for it. */
export default class CostTable implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (process.env.KEEPER_COSTS !== 'on') return
    const files = modules
      .flatMap((module) => {
        const { cost } = module.meta()
        return cost ? [{ ...cost, name: module.relativeModuleId }] : []
      })
      .sort((a, b) => b.cpuSeconds - a.cpuSeconds)
    const sum = (field: keyof FileCost): number => files.reduce((total, file) => total + file[field], 0)
    const total = { wallSeconds: sum('wallSeconds'), cpuSeconds: sum('cpuSeconds') }
    const rows = files.map((file) => row(file, file.name))
    console.log(['  wall s   CPU s  file', ...rows, row(total, `all ${files.length} files`)].join('\n'))
  }
}
