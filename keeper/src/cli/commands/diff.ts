import type { ConfigView__Output, PlannedConfig__Output } from '@keeper/proto'
import { parseExact, plainJson } from '@keeper/proto/wire'
import { Command } from 'commander'
import { ExitCode, invalidArgument } from '../../base/errors.js'
import { storedName } from '../../client/stored-name.js'
import { diffValues } from '../../compiler/diff/diff.js'
import { emitParts } from '../../compiler/diff/parts.js'
import { maskedPart } from '../../features/config/review/config-diff.js'
import type { DiffPart } from '../../model/difference.js'
import { type Context, withContext } from '../context.js'
import { parseAs, parseRevision } from '../input/arguments.js'
import { NO_LARGER_DIFF, partsLines, plainLines } from '../output/diff-view.js'
import { paint } from '../output/output.js'
import { plain } from '../output/plain.js'
import { configLines } from '../output/plan-view.js'
import { printDiagnostics } from '../output/published.js'
import { planAgainstLive } from './plan.js'

interface Options {
  live?: string
  as?: string
}

export function diffCommand(): Command {
  return new Command('diff')
    .description('Compare two revisions of a config, or the live config with a directory, line by line')
    .argument('<name>', 'a config, such as push/room')
    .argument('[from]', 'a revision (7) or steps back (~1); default: ~1')
    .argument('[to]', 'a revision or steps back; default: the live revision')
    .option('--live <dir>', 'compare the live config with this directory')
    .option(
      '--as <who>',
      'compare only the value for an instance (room-7) or for labels (cluster=push,role=room,zone=bj)',
    )
    .addHelpText(
      'after',
      '\nExamples:\n  keeper diff push/room\n  keeper diff push/room 8 12\n  keeper diff push/room ~3 --as room-7\n  keeper diff push/room --live ./config',
    )
    .action(
      withContext<Options, [string, string | undefined, string | undefined]>(
        async (context, [given, from, to], options) => {
          const name = await storedName(context, given)
          if (options.live !== undefined) {
            if (from !== undefined || options.as !== undefined) throw invalidArgument('--live takes a name alone')
            return diffLive(context, name, options.live)
          }
          if (options.as !== undefined) return diffAs(context, name, from ?? '~1', to, options.as)
          return diffRevisions(context, name, from ?? '~1', to)
        },
      ),
    )
}

async function diffRevisions(context: Context, name: string, from: string, to?: string): Promise<number> {
  const [before, after] = [parseRevision(from), parseRevision(to)]
  const found = await context.client.call('changes', 'Diff', {
    namespace: context.namespace,
    name,
    fromRevision: before.revision ?? 0,
    fromStepsBack: before.stepsBack ?? 0,
    toRevision: after.revision ?? 0,
    toStepsBack: after.stepsBack ?? 0,
    wholeDiff: true,
  })
  return show(context, found, `r${found.fromRevision} → r${found.toRevision}`)
}

async function diffLive(context: Context, name: string, dir: string): Promise<number> {
  const { summary, configs } = await planAgainstLive(context, dir, name)
  if (!summary.ok) {
    printDiagnostics(context.output, summary.diagnostics, dir)
    return ExitCode.invalidConfig
  }
  const found = configs.find((config) => config.name === name)
  if (found) return show(context, found, `live r${found.fromRevision} → ${dir}`, true)
  const { output } = context
  if (output.json) output.value({ name, kind: 'same', outcomes: [] })
  else output.line(`${name} is live as ${dir} has it, or is not there`)
  return ExitCode.done
}

function show({ output }: Context, found: PlannedConfig__Output, what: string, withAudience = false): number {
  if (output.json) output.value(plain(found))
  else if (found.kind === 'same') output.line(`${found.name} ${what}: no difference`)
  else {
    output.line(`${paint(output, 'bold', found.name)} ${what}${found.kind === 'changed' ? '' : `: ${found.kind}`}`)
    output.line(plainLines(configLines(output, found, NO_LARGER_DIFF, withAudience), 2))
  }
  return ExitCode.done
}

async function diffAs(
  context: Context,
  name: string,
  from: string,
  to: string | undefined,
  as: string,
): Promise<number> {
  const { client, namespace, output } = context
  const get = (revision: string | undefined) =>
    client.call('configs', 'Get', { name, namespace, ...parseAs(as), ...parseRevision(revision) })
  const [before, after] = await Promise.all([get(from), get(to)])
  const value = (view: ConfigView__Output) => (view.removed ? undefined : parseExact(view.valueJson))
  const old = value(before)
  const fresh = value(after)
  const changes = diffValues(old, fresh)
  const parts: DiffPart[] = []
  emitParts(old, fresh, (part) => parts.push(maskedPart(name, part)))
  const diff = { parts, omitted: 0, skipped: false }
  const json = (one: unknown) => (one === undefined ? '' : plainJson(one))
  const paths = changes.map((one) => ({
    pointer: one.pointer,
    beforeJson: json(one.before),
    afterJson: json(one.after),
  }))
  if (output.json) output.value({ name, from: Number(before.revision), to: Number(after.revision), paths, diff })
  else {
    output.line(
      `${name} as ${as} r${before.revision} → r${after.revision}${paths.length === 0 ? ': no difference' : ''}`,
    )
    output.line(plainLines(partsLines(output, parts), 4))
  }
  return ExitCode.done
}
