/** What people wait for. Each scene runs whole commands of one build, and gives its figures by name. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { asShipped } from '../../harness/as-shipped.js'
import { keeperProcess } from '../../harness/command-line.js'
import { KeeperProcess, peakBytes } from '../../harness/keeper-process.js'
import { Links } from '../../harness/links.js'
import { writeTree } from '../../harness/tree.js'
import { pause } from '../report.js'
import { baseFile, directoryOf, sharedFile } from './files.js'

export interface Stage {
  /** The command `keeper` of the build. */
  readonly program: string
  /** An empty folder. */
  readonly folder: string
  readonly configs: number
  readonly roundTripMs: number
}

export type Figures = Record<string, number>

const TEAM = 'push'
/** Each has a tenth of the configs. */
const otherTeams: readonly string[] = ['billing', 'search', 'chat', 'video']
const sites: readonly string[] = ['bj', 'sh', 'gz']
/** After this time, a keeper has received a directory and compiles it. */
const compilingAfterMs = ({ configs }: Stage): number => 300 + configs / 2

/** The milliseconds of one command. Throws if it fails. */
async function timed({ program, folder }: Stage, args: readonly string[], env: object = {}): Promise<number> {
  const beganMs = performance.now()
  // With NODE_EXTRA_CA_CERTS, Node parses all root certificates at its start.
  const own = { XDG_CACHE_HOME: folder, NODE_EXTRA_CA_CERTS: '', ...env }
  const { code, stdout, stderr } = await keeperProcess(args, own, program)
  if (code !== 0) throw new Error(`keeper ${args.join(' ')} ended with ${code}: ${stdout}${stderr}`)
  return performance.now() - beganMs
}

const written = ({ folder }: Stage, team: string, configs: number): Promise<string> =>
  writeTree(join(folder, team), directoryOf(team, configs))

async function withKeepers(
  { program, folder }: Stage,
  names: readonly string[],
  body: (keepers: readonly KeeperProcess[], links: Links) => Promise<Figures>,
): Promise<Figures> {
  const links = new Links()
  const nodeFlags = asShipped().argv.slice(1, -1)
  const start = (name: string): Promise<KeeperProcess> =>
    KeeperProcess.start({ dataDir: join(folder, `data-${name}`), program, nodeFlags })
  const keepers = await Promise.all(names.map(start))
  try {
    return await body(keepers, links)
  } finally {
    links.end()
    await Promise.all(keepers.map((keeper) => keeper.kill('SIGKILL')))
  }
}

async function farAddress({ roundTripMs }: Stage, links: Links, name: string, to: KeeperProcess): Promise<string> {
  links.shapeAround(name, [''], { delayMs: roundTripMs / 2 })
  return await links.before(name, to.endpoint)
}

async function check(stage: Stage): Promise<Figures> {
  const dir = await written(stage, TEAM, stage.configs)
  const firstCheckMs = await timed(stage, ['check', dir])
  await writeTree(dir, baseFile(TEAM, 0, 1))
  return { firstCheckMs, checkOfEditMs: await timed(stage, ['check', dir]) }
}

/** One keeper with five sources. */
const plan = (stage: Stage): Promise<Figures> =>
  withKeepers(stage, ['one'], async ([first], links) => {
    const keeper = first as KeeperProcess
    const far = await farAddress(stage, links, 'one', keeper)
    const run = (command: string, team: string, endpoint = keeper.endpoint): Promise<number> =>
      timed(stage, [command, join(stage.folder, team), '--source', team], { KEEPER_ENDPOINTS: endpoint })
    const dir = await written(stage, TEAM, stage.configs)
    for (const team of otherTeams) {
      await written(stage, team, Math.ceil(stage.configs / 10))
      await run('apply', team)
    }
    const [firstApplyMs, planBesideFirstMs] = await Promise.all([
      run('apply', TEAM),
      pause(compilingAfterMs(stage)).then(() => run('plan', otherTeams[0] as string)),
    ])
    await run('plan', otherTeams[1] as string)
    const planAfterOtherMs = await run('plan', TEAM)
    await writeTree(dir, baseFile(TEAM, 0, 1))
    const nearPlanMs = await run('plan', TEAM)
    await writeTree(dir, baseFile(TEAM, 0, 2))
    const farPlanMs = await run('plan', TEAM, far)
    const applyMs = await run('apply', TEAM)
    await writeTree(dir, sharedFile(1))
    const applyOfSharedMs = await run('apply', TEAM)
    const peakMb = (await peakBytes(keeper.pid)) / 2 ** 20
    return {
      firstApplyMs,
      planBesideFirstMs,
      planAfterOtherMs,
      nearPlanMs,
      farPlanMs,
      applyMs,
      applyOfSharedMs,
      peakMb,
    }
  })

/** One edit goes to three far sites, which have the directory already. */
const waves = (stage: Stage): Promise<Figures> =>
  withKeepers(stage, sites, async (keepers, links) => {
    const dir = await written(stage, TEAM, stage.configs)
    const apply = ['apply', dir, '--source', TEAM]
    const entries: Record<string, object> = {}
    for (const [at, name] of sites.entries()) {
      const keeper = keepers[at] as KeeperProcess
      await timed(stage, apply, { KEEPER_ENDPOINTS: keeper.endpoint })
      entries[name] = { endpoints: [await farAddress(stage, links, name, keeper)] }
    }
    const file = join(stage.folder, 'keeper-sites.yaml')
    await writeFile(file, stringify({ sites: entries, watch: '0s' }))
    await writeTree(dir, baseFile(TEAM, 0, 1))
    return { applyAtSitesMs: await timed(stage, [...apply, '--site', 'all'], { KEEPER_SITES: file }) }
  })

export const scenes = { check, plan, waves } as const
