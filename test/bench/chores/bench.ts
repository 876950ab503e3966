import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Deployment } from '../../harness/deployment.js'
import { withFolder } from '../../harness/keeper-process.js'
import { commonOptions, give, medianOfEach, oneOf, positive, progress } from '../report.js'
import { table } from '../table.js'
import { artefacts } from './artefacts.js'
import { imports } from './imports.js'
import { logs } from './logs.js'
import { formats, lists } from './rendering.js'
import type { Chore, Figure, Size } from './timing.js'
import { tls } from './tls.js'

const help = `npm run bench -- chores [OPTIONS]

Whole commands and real agents, each with a small and a large input, and beside a floor:

  artefacts  an agent installs a tar and a zip archive; the floor is curl, sha256sum, tar or unzip, and sync
  tls        keeper get with a client certificate; the floor has no TLS
  imports    keeper import from Nacos and Consul; the floor is keeper check of the result, which an import includes
  formats    keeper exec renders a config; the floor renders nothing
  lists      keeper exec renders a list of instances; the floor renders nothing
  logs       a process prints under an agent, beside a pipe to cat; then keeper logs reads it

The CPU is that of the command or the agent, with their children. For tls and keeper logs it includes the servers.

  --only NAMES      of those above, separated by commas (all)
  --sizes NAMES     of small, large, separated by commas (both)
  --rounds N        the figures are the medians of so many (3)
  --output json     the figures as JSON instead of the table`

const chores = { artefacts, tls, imports, formats, lists, logs } as const
const names = Object.keys(chores) as (keyof typeof chores)[]
const allSizes: readonly Size[] = ['small', 'large']

interface Row extends Omit<Figure, 'floor'> {
  readonly size: Size
  readonly floorWallMs: number | undefined
  readonly floorCpuMs: number | undefined
}

/** The bench of artefacts, TLS, imports, rendered files and logs. */
export async function choresBench(argv: readonly string[]): Promise<void> {
  const { only, rounds, json, output, help: wantsHelp } = commonOptions
  const options = { only, rounds, json, output, help: wantsHelp, sizes: { type: 'string' } } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const chosen = values.only?.split(',').map((name) => oneOf('only', name, names)) ?? names
  const sizes = values.sizes?.split(',').map((size) => oneOf('sizes', size, allSizes)) ?? allSizes
  const measured: Row[] = []
  for (let left = positive('rounds', values.rounds); left > 0; left--)
    for (const name of chosen)
      for (const size of sizes) {
        progress(`${name}, ${size}`)
        measured.push(...(await measure(chores[name], size)))
      }
  const rows = [...Map.groupBy(measured, ({ what }) => what).values()].map(medianOfEach)
  const cells = rows.map(({ what, wallMs, cpuMs, floorWallMs, floorCpuMs }) => [
    what,
    ...[wallMs, cpuMs, floorWallMs, floorCpuMs].map((ms) => ms?.toFixed(0) ?? ''),
  ])
  const figures: Record<string, Partial<Record<Size, object>>> = {}
  for (const { name, size, ...figure } of rows) figures[name] = { ...figures[name], [size]: figure }
  await give(values, table(['WORK', 'WALL MS', 'CPU MS', 'FLOOR WALL', 'FLOOR CPU'], cells), figures)
}

function measure(chore: Chore, size: Size): Promise<Row[]> {
  return withFolder(async (folder) => {
    const key = join(folder, 'key')
    await writeFile(key, randomBytes(32).toString('base64'), { mode: 0o600 })
    const site = await Deployment.begin(1, { extra: ['--secret-key-file', key] })
    const figures = await chore(site, size).finally(() => site.end())
    return figures.map(({ floor, ...one }) => ({ ...one, size, floorWallMs: floor?.wallMs, floorCpuMs: floor?.cpuMs }))
  })
}
