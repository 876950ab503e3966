import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { commonOptions, give, inTurn, medianOfEach, oneOf, positive, progress, releaseOption } from '../report.js'
import { buildOf, releaseOf, thisBuild } from '../subjects/release.js'
import { withScratch } from '../subjects/scratch.js'
import { table } from '../table.js'
import { type Figures, scenes } from './scenes.js'

const help = `npm run bench -- repository [OPTIONS]

Wall time of check, plan and apply as whole processes. Each config has 26 values and a schema of its own. Every third has an
overlay file, every tenth a list of overlays, and every other one a reference. One config lists instances for a load balancer.

  --configs N       in the directory (300)
  --scenes NAMES    separated by commas (all)
                      check  without a cache, and after one edit
                      plan   one keeper with five sources, of which four have a tenth of the configs; near and far
                      waves  apply --site all of one edit, at three far sites
  --away MS         a round trip to a far keeper (100)
  --rounds N        each with new keepers and empty caches (3)
  --keeper RELEASE  a version or its commit, as the further subject "release", on the same Node
  --json FILE       the figures as JSON, beside the table
  --output json     the figures as JSON instead of the table

Examples:
  npm run bench -- repository --keeper 0.13.0
  npm run bench -- repository --configs 3000 --scenes plan --rounds 1`

const labels: Readonly<Record<string, string>> = {
  firstCheckMs: 'check, the first run',
  checkOfEditMs: 'check after one edit',
  firstApplyMs: 'the first apply',
  planBesideFirstMs: 'plan of another source meanwhile',
  planAfterOtherMs: 'plan after that of another source',
  nearPlanMs: 'plan of one edit, near',
  farPlanMs: 'plan of one edit, far',
  applyMs: 'apply of one edit, near',
  applyOfSharedMs: 'apply of a value that half of the configs reference',
  peakMb: 'peak memory of the keeper, MB',
  applyAtSitesMs: 'apply --site all of one edit, far',
}

/** The bench of a repository as teams have it. */
export async function repositoryBench(argv: readonly string[]): Promise<void> {
  const { only: _, members: __, ...common } = commonOptions
  const sceneNames = Object.keys(scenes) as (keyof typeof scenes)[]
  const options = {
    ...common,
    ...releaseOption,
    configs: { type: 'string', default: '300' },
    scenes: { type: 'string', default: sceneNames.join() },
    away: { type: 'string', default: '100' },
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const chosen = values.scenes.split(',').map((name) => oneOf('scenes', name, sceneNames))
  const size = { configs: positive('configs', values.configs), roundTripMs: positive('away', values.away) }
  const release = values.keeper && { name: 'release', ...(await buildOf(releaseOf('--keeper', values.keeper))) }
  const builds = [{ name: 'keeper', ...thisBuild }, ...(release ? [release] : [])]
  const subjects = builds.map((build) => ({ ...build, rounds: [] as Figures[] }))
  for (let round = 0; round < positive('rounds', values.rounds); round++)
    for (const { name, tree, rounds } of inTurn(subjects, round)) {
      const figures: Figures = {}
      const program = join(tree, 'keeper/bin/keeper.js')
      for (const scene of chosen) {
        progress(`round ${round + 1}: ${scene} with the ${name}`)
        Object.assign(figures, await withScratch((folder) => scenes[scene]({ ...size, program, folder })))
      }
      rounds.push(figures)
    }
  const medians = Object.fromEntries(subjects.map(({ name, rounds }) => [name, medianOfEach(rounds)]))
  await give(values, render(medians.keeper ?? {}, medians.release), { options: size, ...medians })
}

function render(keeper: Figures, release: Figures | undefined): string {
  const rows = Object.entries(keeper).map(([name, figure]) => {
    const before = release?.[name]
    const compared = before === undefined ? [] : [before.toFixed(0), (figure / before).toFixed(2)]
    return [labels[name] ?? name, figure.toFixed(0), ...compared]
  })
  return table(['MILLISECONDS', 'THIS TREE', ...(release ? ['RELEASE', 'RATIO'] : [])], rows)
}
