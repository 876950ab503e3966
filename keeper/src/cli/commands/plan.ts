import { resolve } from 'node:path'
import type { ApplyHeader } from '@keeper/proto'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, errorKinds, isErrorCode, KeeperError } from '../../base/errors.js'
import { fetchPlan } from '../../client/applying.js'
import { exact } from '../../client/exact.js'
import { authorOf } from '../../client/git/author.js'
import { type FilesOrigin, originOf, sendAnswering } from '../../client/git/checkout.js'
import { sourceHeader, sourceNameOf } from '../../client/stored-name.js'
import type { SourceTree } from '../../compiler/types.js'
import { plainName } from '../../model/sources.js'
import { type Context, type GlobalOptions, oneSiteError, withContext } from '../context.js'
import { writePlanFile } from '../files/plan-file.js'
import { plannedTexts } from '../files/planned-lists.js'
import { readDirectory } from '../files/read-directory.js'
import { releaseCorrectedOption } from '../input/applying.js'
import { collect, parseShare } from '../input/arguments.js'
import { refuseWaveOptions, skipOption, type WaveOptions } from '../input/waves.js'
import { hasDiffering } from '../output/files-state.js'
import { plain } from '../output/plain.js'
import { planComment } from '../output/plan-markdown.js'
import { describePlan, type PrintedPlan, printPlan } from '../output/plan-view.js'
import { printDiagnostics } from '../output/published.js'
import type { Several, SiteContext } from '../sites/several.js'

interface Options extends Pick<WaveOptions, 'skip'> {
  out?: string
  source?: string
  takeover?: boolean
  maxAffected?: string
  release: string[]
  now?: boolean
  check?: boolean
  rendered?: boolean
  output: GlobalOptions['output']
}

export function planCommand(): Command {
  return new Command('plan')
    .description(
      'Show what applying a directory would change, line by line, and for which live processes; changes nothing',
    )
    .argument('<dir>', 'the config directory')
    .option(
      '-o, --out <file>',
      'save the plan: `keeper apply FILE` applies exactly this, or fails if the live configs have changed',
    )
    .option('--source <name>', 'the name of the publishing source (default: the absolute path of the directory)')
    .option('--max-affected <share>', 'plan an apply that needs approval above this share of the processes')
    .option('--takeover', 'plan as if the configs of another source were taken over')
    .option('--release <name>', 'plan as if the hold on a config had ended; repeatable', collect, [])
    .addOption(releaseCorrectedOption())
    .option('--now', 'plan an apply that skips the steps of all roles, and stays even if processes fail')
    .option('--check', 'exit with 1 if any live config differs from its files, or if a site has an old secret')
    .option('--rendered', 'also show each text that lists instances, filled in with the live ones')
    .addOption(skipOption())
    .addHelpText(
      'after',
      '\nExamples:\n  keeper plan ./config\n  keeper plan ./config --out plan.keeper && keeper apply plan.keeper --wait\n  keeper plan ./config --source config --check    # fails unless the files are live\n  keeper plan ./config --source config --site all\n  keeper plan ./config --rendered    # a load balancer’s file with its servers\n  keeper plan ./config --output json | jq .configs[].name\n  keeper plan ./config --output markdown > comment.md    # a comment for a pull request',
    )
    .action(
      withContext<Options, [string]>(
        async (context, [dir], options) => {
          refuseWaveOptions(options)
          const tree = await readDirectory(dir, context.output)
          const { plan, header } = await planAt(context, { dir, tree, origin: await readOrigin(dir, context) }, options)
          if (options.output === 'markdown') showComment(context, plan, dir)
          else show(context, plan, dir)
          if (options.out !== undefined && plan.summary.ok && plan.summary.refusals.length === 0)
            await savePlan(context, options.out, dir, header, tree, plan, options.output)
          return checkedExitCode(context, plan, options)
        },
        { atSites: planAtSites },
      ),
    )
}

interface Directory {
  readonly dir: string
  readonly tree: SourceTree
  readonly origin: FilesOrigin & { readonly author: string }
}

const readOrigin = async (dir: string, { notify }: Pick<Context, 'notify'>): Promise<Directory['origin']> => ({
  author: await authorOf(dir),
  ...(await originOf(dir, notify)),
})

async function planAt(
  context: Context,
  directory: Directory,
  options: Options,
): Promise<{ plan: PrintedPlan; header: ApplyHeader }> {
  const { dir, tree } = directory
  const reportDrift = !context.output.json || options.check === true
  const { reply, header } = await sendAnswering(
    { dir, header: await headerOf(directory, options, context), notify: context.notify },
    (one) => fetchPlan(context, { ...one, reportDrift }, tree),
    ({ summary }) => summary.unseen,
  )
  return { plan: await withPlannedLists(context, reply, directory, options.rendered === true), header }
}

async function planAtSites(chosen: Several, [dir]: [string], given: Options): Promise<number> {
  if (given.out !== undefined) throw oneSiteError('--out')
  const options = { ...given, source: sourceNameOf(dir, given) }
  const { strayOverlays, wavePlanOf } = await import('../sites/wave-plan.js')
  const { taken, skipped } = wavePlanOf(chosen.choice, options)
  const several = chosen.among(taken)
  const secrets = options.check
    ? (await import('../../client/sites/old-secrets.js')).readOldSecrets(several)
    : undefined
  const directory = { dir, tree: await readDirectory(dir, several.output), origin: await readOrigin(dir, several) }
  several.output.error(strayOverlays(directory.tree, several.choice.file))
  const plans = new Map<string, PrintedPlan>()
  const planOne = async (context: SiteContext): Promise<number> => {
    const { plan } = await planAt(context, directory, options)
    plans.set(context.site.name, plan)
    const { output, site } = context
    const oldSecrets = (await secrets)?.get(site)
    if (oldSecrets instanceof KeeperError) throw oldSecrets
    if (output.json) show(context, plan, dir, { oldSecrets })
    else if (options.output === 'text') printDiagnostics(output, plan.summary.diagnostics, dir)
    for (const name of oldSecrets ?? [])
      output.error(`--check · the secret ${name} is behind another site: \`keeper sites\` prints the command`)
    return checkedExitCode(context, plan, options) || (oldSecrets?.length ? ExitCode.failed : ExitCode.done)
  }
  if (several.output.json) return several.runAtEach(planOne, { heading: 'PLAN' })
  const { printPlans } = await import('../sites/plan.js')
  return printPlans(several, planOne, { dir, plans, skipped, isComment: options.output === 'markdown' })
}

function checkedExitCode({ output }: Context, { summary, configs }: PrintedPlan, { check }: Options): number {
  const [refusal] = summary.refusals
  if (!summary.ok) return ExitCode.invalidConfig
  if (refusal) return isErrorCode(refusal.code) ? errorKinds[refusal.code].exit : ExitCode.failed
  // A hold would block a part of the apply.
  if (summary.holds.length > 0) return ExitCode.conflict
  const names = [...configs.map(({ name }) => name), ...summary.differing]
  if (!check || (names.length === 0 && !hasDiffering(summary))) return ExitCode.done
  output.error(`--check · the files differ from what is live${names.length > 0 ? `: ${briefList(names)}` : ''}`)
  return ExitCode.failed
}

/** Adds the lists of instances in the changed configs, or with `areShown` in all. */
async function withPlannedLists(
  context: Context,
  plan: PrintedPlan,
  directory: Directory,
  areShown: boolean,
): Promise<PrintedPlan> {
  if (!plan.summary.ok || (!areShown && plan.configs.length === 0)) return plan
  const changed = new Set(plan.configs.map(({ name }) => plainName(name)))
  const texts = await plannedTexts(context, directory, (name) => areShown || changed.has(name))
  if (areShown && texts.length === 0) context.output.error('--rendered · no config lists instances')
  return texts.length > 0 ? { ...plan, lists: { texts, areShown } } : plan
}

const headerOf = async ({ dir, origin }: Directory, options: Options, context: Context): Promise<ApplyHeader> =>
  exact<ApplyHeader>()({
    ...(await sourceHeader(context, dir, options)),
    namespace: context.namespace,
    takeover: options.takeover ?? false,
    releaseCorrected: true,
    now: options.now ?? false,
    ...(options.maxAffected !== undefined && { maxAffected: parseShare('--max-affected', options.maxAffected) }),
    ...origin,
  })

/**
 * Compares a folder with the live configs, regardless of what its source last published. Only the config
 * `wholeDiffOf` gets a diff, with the largest limit.
 */
export async function planAgainstLive(context: Context, dir: string, wholeDiffOf: string): Promise<PrintedPlan> {
  const tree = await readDirectory(dir, context.output)
  const header = { source: `dir:${resolve(dir)}`, namespace: context.namespace, againstLive: true, wholeDiffOf }
  return fetchPlan(context, header, tree)
}

function show({ output }: Context, plan: PrintedPlan, dir: string, more: object = {}): void {
  const { summary, configs, lists } = plan
  const { diagnostics, ...rest } = summary
  printDiagnostics(output, diagnostics, dir)
  if (output.json)
    output.value({ ...(plain({ ...rest, configs }) as object), ...(lists && { rendered: lists.texts }), ...more })
  else if (summary.ok) printPlan(output, describePlan(output, plan, dir), dir)
}

function showComment({ output }: Context, plan: PrintedPlan, dir: string): void {
  // A comment has no colours, also on a terminal.
  const description = describePlan({ ...output, terminal: false }, plan, dir)
  output.line(planComment(description, plan.summary.diagnostics, dir))
}

async function savePlan(
  { output }: Context,
  out: string,
  dir: string,
  header: ApplyHeader,
  tree: SourceTree,
  { summary, configs }: PrintedPlan,
  format: Options['output'],
): Promise<void> {
  const planned = configs.map(({ name, fromRevision, digest }) => ({ name, fromRevision, digest }))
  const full = exact<ApplyHeader>()({ ...header, asPlanned: true, planned, clusterId: summary.clusterId })
  await writePlanFile(out, { header: full, tree, directory: resolve(dir), madeAt: new Date().toISOString() })
  const kept = `kept in ${out}: keeper apply ${out}`
  if (format === 'text') output.line(kept)
  // Standard output has only the comment.
  if (format === 'markdown') output.error(kept)
}
