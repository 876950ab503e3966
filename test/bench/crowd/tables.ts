import { median } from '../report.js'
import { table } from '../table.js'
import type { Contender } from './contenders.js'
import type { Figures, Scene } from './scenes.js'

/** One scene of one subject. */
export interface Measured {
  /** The scene and the subject. */
  readonly what: string
  readonly scene: Scene
  readonly subject: string
  /** The contender of this tree with the same client. */
  readonly rival: string
  readonly medians: Figures
  readonly rounds: readonly Figures[]
}

interface Row {
  readonly label: string
  readonly digits?: number
  /** Keeper's figure is divided by each other subject's. */
  readonly hasRatio?: true
  /** A median would hide one bad round, so the worst is shown too. */
  readonly worst?: (...values: number[]) => number
}

const rows: Readonly<Record<string, Row>> = {
  joined: { label: 'sessions joined', worst: Math.min },
  failed: { label: 'failed joins', worst: Math.max },
  allMs: { label: 'all joined, ms', hasRatio: true },
  moved: { label: 'sessions that had to move' },
  away: { label: 'not back at the deadline', worst: Math.max },
  allBackMs: { label: 'all back, ms', hasRatio: true },
  p50Ms: { label: 'p50, ms', hasRatio: true },
  lost: { label: 'sessions lost', worst: Math.max },
  hellosEach: { label: 'hellos for each', digits: 2 },
  connectionsEach: { label: 'connections for each', digits: 2 },
  dialsEach: { label: 'dials for each', digits: 2 },
  peakMb: { label: "servers' peak memory, MB", hasRatio: true },
  elections: { label: 'elections', worst: Math.max },
  serverCpuMs: { label: "servers' CPU per join, ms", digits: 2, hasRatio: true },
  generatorCpuMs: { label: "generator's CPU per join, ms", digits: 2 },
  operatorP50Ms: { label: "operator's median wait, ms" },
  operatorMs: { label: "operator's longest wait, ms", worst: Math.max },
  operatorFailed: { label: "operator's failed calls", worst: Math.max },
  serverCpuPercent: { label: "servers' CPU, % of a core", digits: 1, hasRatio: true },
  residentMb: { label: "servers' resident memory, MB", hasRatio: true },
  generatorCpuPercent: { label: "generator's CPU, % of a core", digits: 1 },
  newestMs: { label: 'all have the new value, ms' },
  sentTwice: { label: 'values sent twice', worst: Math.max },
}

const valuesOf = (rounds: readonly Figures[], name: string): number[] =>
  rounds.map((one) => one[name] ?? Number.NaN).filter((value) => !Number.isNaN(value))

export function summary(scene: Scene, { name: subject, rival }: Contender, rounds: readonly Figures[]): Measured {
  const medians = Object.keys(rounds[0] ?? {}).map((name) => [name, median(valuesOf(rounds, name))])
  return { what: `${scene} ${subject}`, scene, subject, rival, medians: Object.fromEntries(medians), rounds }
}

/** A table for each scene: the medians of each subject, then the ratios of this tree's keeper to the others with the same client. */
export function render(measured: readonly Measured[]): string {
  const scenes = [...new Set(measured.map(({ scene }) => scene))]
  return scenes.map((name) => renderScene(measured.filter(({ scene }) => scene === name))).join('\n\n')
}

function renderScene(all: readonly Measured[]): string {
  const pairs = all.flatMap((other) =>
    all.filter((keeper) => keeper !== other && keeper.subject === other.rival).map((keeper) => ({ keeper, other })),
  )
  const lines = Object.entries(rows)
    .filter(([name]) => all.some(({ medians }) => name in medians))
    .map(([name, row]) => [
      row.label,
      ...all.map((one) => cell(one, name, row)),
      ...pairs.map(({ keeper, other }) => (row.hasRatio ? ratio(keeper, other, name) : '')),
    ])
  const heads = [...all.map(({ subject }) => subject), ...pairs.map(({ other }) => `keeper/${other.subject}`)]
  return table([all[0]?.scene.toUpperCase() ?? '', ...heads], lines)
}

function cell({ medians, rounds }: Measured, name: string, { digits = 0, worst }: Row): string {
  const value = medians[name] ?? Number.NaN
  if (Number.isNaN(value)) return '–'
  if (!Number.isFinite(value)) return 'never'
  const extreme = worst?.(...valuesOf(rounds, name)) ?? value
  return `${value.toFixed(digits)}${extreme === value ? '' : ` (worst ${extreme.toFixed(digits)})`}`
}

/** A crowd of which only a part joined is not compared. */
function ratio(keeper: Measured, other: Measured, name: string): string {
  const [own = Number.NaN, theirs = Number.NaN] = [keeper.medians[name], other.medians[name]]
  const isComparable =
    keeper.medians.joined === other.medians.joined && [own, theirs, own / theirs].every(Number.isFinite)
  return isComparable ? (own / theirs).toFixed(2) : '–'
}
