import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import { oneLine } from '../../base/one-line.js'
import { type FullReading, type Lack, lacksOf, readFully } from '../../client/sites/catching-up.js'
import { noFileError, outOfServiceText } from '../../client/sites/choice.js'
import { overviewOf } from '../../client/sites/overview.js'
import type { AnsweredSite, SitesOverview, SourceState } from '../../client/sites/overview-types.js'
import { hasUncommittedEdits } from '../../model/commits.js'
import { withContext } from '../context.js'
import { counted } from '../output/counted.js'
import { ago, type Output, paint } from '../output/output.js'
import { type AdvisedLack, labelWarnings, withCommands } from '../sites/advice.js'
import { Merger } from '../sites/merging.js'
import { Recording } from '../sites/recording.js'
import { exitCodeAtSite, type Several, worstOf } from '../sites/several.js'
import { stagesText } from '../sites/stages.js'

export const sitesCommand = (): Command =>
  new Command('sites')
    .description('Show the keepers, problems, commit and version of each site, and the commands for what a site lacks')
    .option('--trust', 'confirm a site’s new cluster id, CA or addresses, so that this machine sends its token there')
    .addHelpText(
      'after',
      `
A site is one keeper cluster. keeper-sites.yaml lists them, in this folder or above, or at KEEPER_SITES:

  sites:
    staging: { endpoints: [k1.staging.example:7400], cacert: ca/staging.pem, tokenEnv: STAGING_TOKEN }
    bj: { endpoints: [k1.bj.example:7400], cacert: ca/bj.pem, cert: ~/.keeper/bj.pem, key: ~/.keeper/bj.key }
  waves: [staging, bj]
  watch: 10m
  source: config

Examples:
  keeper sites
  keeper sites --site bj --trust    # after a restore of bj
  keeper ps --site bj               # every command takes one site
  keeper status --site all          # also ps, ledger, get, history, rollout, events, host list, pending, plan
  keeper apply config --site all    # wave by wave; also secret put, secret rotate and restart
  keeper undo --site all            # at once; also release, stop, start and token revoke`,
    )
    .action(
      withContext<object, []>(() => Promise.reject(noFileError()), {
        prefersSites: true,
        showsLeftOut: true,
        atSites: showSites,
      }),
    )

async function showSites(several: Several): Promise<number> {
  const { output, choice } = several
  const readings = new Map<string, FullReading | KeeperError>()
  const names = choice.sites.map(({ name }) => name)
  const merger = new Merger(output, { heading: 'STATE', keepsEqualRows: true }, names, (some) => some.join())
  const printed = new Set<string>()
  const print = (): void => {
    // A row in JSON has what the site lacks, which depends on all answers.
    if (output.json) return
    const rows = overviewOf(choice, readings).sites.filter(({ site }) => !printed.has(site))
    for (const { site } of rows) printed.add(site)
    const recordings = rows.map((row) => {
      const recording = new Recording(row.site, output)
      if ('error' in row) recording.fail(readings.get(row.site) as KeeperError)
      else printRow(recording.output, row)
      return recording
    })
    merger.print(recordings)
  }
  await several.inBatches({
    run: async (context) => void readings.set(context.site.name, await readFully(context)),
    fail: ({ name }, error) => void readings.set(name, error),
    print,
  })
  const overview = overviewOf(choice, readings)
  const answered = names
    .map((name) => readings.get(name))
    .filter((one): one is FullReading => !(one instanceof KeeperError))
  const current = answered.filter(({ history }) => history)
  const lacks = withCommands(several, lacksOf(choice.file, overview, current), current)
  const warnings = new Map(answered.map((one) => [one.site, labelWarnings(one)]))
  if (output.json) {
    for (const row of overview.sites) {
      const own = { lacks: lacks.filter(({ sites }) => sites.includes(row.site)), warnings: warnings.get(row.site) }
      output.value('error' in row ? row : { ...row, ...own })
    }
    for (const { name, outOfService } of choice.leftOut) output.value({ site: name, outOfService })
  } else output.line([...choice.leftOut.map(outOfServiceText), ...notesOf(several, overview, warnings, lacks)])
  return worstOf([...readings.values()].flatMap((one) => (one instanceof KeeperError ? exitCodeAtSite(one) : [])))
}

function printRow(output: Output, row: AnsweredSite): void {
  const { keepers, processes, problems, sources, versions } = row
  const head = ['KEEPERS', 'PROCESSES', 'PROBLEMS', ...sources.map(({ source }) => `SOURCE ${source}`), 'VERSION']
  const cells = [`${keepers.answering}/${keepers.members}`, String(processes), String(problems)]
  output.table({ head, rows: [[...cells, ...sources.map(sourceCell), versions.join(', ')]], empty: '' })
}

const SHORT_COMMIT_CHARS = 7

const stateWords: Readonly<Record<SourceState['state'], string>> = {
  live: '',
  none: '',
  'rolling-out': 'rolling out',
  parked: 'a change is parked',
  held: 'held',
}

/** `4f2a91c  2 min ago`, `b07e113  1 change behind` */
function sourceCell({ commit, wallMs, state, behind, undone, hasOwnFiles }: SourceState): string {
  const short = commit && commit.slice(0, SHORT_COMMIT_CHARS) + (hasUncommittedEdits(commit) ? '+' : '')
  const notes = [
    stateWords[state],
    behind > 0 && `${counted(behind, 'change')} behind`,
    undone > 0 && `${counted(undone, 'change')} undone but live elsewhere`,
    hasOwnFiles && 'other files than elsewhere',
  ].filter(Boolean)
  return [short, notes.join(', ') || ago(wallMs, Date.now())].filter(Boolean).join('  ')
}

const lackWords: Readonly<Record<Lack['kind'], string>> = {
  secret: 'missing or old',
  undo: 'taken back at another site',
  source: 'lacks a publish',
  token: 'revoked at another site',
}

/** The changes on their way, the worst problems, the versions if they differ, and what the sites lack. */
function notesOf(
  several: Several,
  { sites, changes }: SitesOverview,
  warnings: ReadonlyMap<string, readonly string[]>,
  lacks: readonly AdvisedLack[],
): string[] {
  const { output } = several
  const answered = sites.filter((row): row is AnsweredSite => !('error' in row))
  const ofChanges = changes.flatMap(({ changeSet, subject, author, reason, isUndecided, sites: stages }) => [
    paint(output, 'yellow', `change ${changeSet} of ${subject} by ${author}${reason && `: ${oneLine(reason)}`}`),
    `  ${stagesText(stages)}${isUndecided ? ` · keeper undo ${changeSet} --site ${several.nameOf()}` : ''}`,
  ])
  const problems = answered.flatMap(({ site, worst }) =>
    worst.map(({ kind, title }) => ({ site, text: oneLine(`${kind}: ${title}`) })),
  )
  const ofProblems = [...groupBy(problems, ({ text }) => text)].map(([text, group]) => {
    const where = several.nameOf([...new Set(group.map(({ site }) => site))])
    return `${paint(output, 'red', text)} · keeper status --site ${where}`
  })
  const versions = [...new Set(answered.flatMap((row) => row.versions))].map((version) => {
    const some = answered.filter((row) => row.versions.includes(version))
    return `${oneLine(version)} at ${some.map(({ site }) => site).join(', ')}`
  })
  const lines = [
    ...ofChanges,
    ...ofProblems,
    ...(versions.length > 1 ? [`versions differ · ${versions.join(' · ')}`] : []),
    ...[...warnings].flatMap(([site, texts]) => texts.map((text) => `warning · ${site}: ${text}`)),
    ...(lacks.length > 0 ? ['to catch up, run in this order:'] : []),
    ...lacks.map(({ command, kind, sites: some }) => `  ${command}    # ${some.join(', ')}: ${lackWords[kind]}`),
  ]
  return lines.length > 0 ? ['', ...lines] : []
}
