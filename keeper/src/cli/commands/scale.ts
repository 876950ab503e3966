import { Command } from 'commander'
import { ignoring } from '../../base/attempt.js'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { sendEdit } from '../../client/applying.js'
import { authorOf } from '../../client/git/author.js'
import { fetchFiles, type LiveText } from '../../client/live-files.js'
import { withCount } from '../../features/config/editing.js'
import { roleFileName } from '../../model/role.js'
import { type Context, withContext } from '../context.js'
import { commitAdvice, editedSite } from '../files/editing-at-site.js'
import { parseWhole } from '../input/arguments.js'
import { parseSpread, parseWait, type WaitOptions, waitAndSpreadOptions } from '../input/waiting.js'
import { printPublished } from '../output/published.js'
import { waitForChange, waitForPublished } from '../waiting/change.js'

interface Options extends WaitOptions {
  reason?: string
  site?: string
}

export function scaleCommand(): Command {
  const command = new Command('scale')
    .description('Set deploy.count of a role, even during a rollout. Like `keeper edit`, it holds the role file')
    .argument('<role>', 'a role, such as push/room')
    .argument('<count>', 'the number of processes; a decrease waits for `keeper approve`')
    .option('--reason <text>', 'the reason, shown in `keeper history`')
  return waitAndSpreadOptions(command)
    .addHelpText(
      'after',
      '\nExamples:\n  keeper scale push/room 40 --reason "the final starts at eight"\n  keeper scale push/room 40 --site bj    # in the overlay room@site=bj.yaml\n  keeper apply ./config    # ends the hold, once the files have the new count',
    )
    .action(withContext<Options, [string, string]>(scale))
}

async function scale(context: Context, [role, given]: [string, string], options: Options): Promise<number> {
  const { output, namespace } = context
  const count = parseWhole('count', given, 0, limits.deployCountMax)
  const wait = parseWait(options, output)
  const name = roleFileName(role)
  const files = await fetchRoleFiles(context, role)
  const { labels, site } = await editedSite(context, options.site)
  const file = withCount(files, { role, count }, labels, site)
  if (file.after === file.before) {
    if (output.json) output.value({ changed: false })
    else output.line(`the count of ${role} is ${count} already: nothing was done`)
    return wait ? waitForChange(context, { names: [name], revision: 0, isResultPrinted: true }, wait) : ExitCode.done
  }
  const reason = options.reason ?? `scale to ${count}`
  const header = { namespace, name, baseRevision: files[0].revision, author: await authorOf(), reason }
  const result = await sendEdit(
    context,
    { ...header, spreadMs: parseSpread(options) },
    { path: file.path, bytes: Buffer.from(file.after) },
  )
  const code = printPublished(output, result)
  if (!result.changed && !result.parked) return code
  if (!result.deltas.some(({ paths }) => paths.length > 0))
    throw invalidArgument(
      `an overlay decides the count here, so ${file.path} has no effect: change it with \`keeper edit ${name} --file FILE\``,
    )
  const print = output.json ? output.error : output.line
  const held = `${name} ${result.changed ? 'is' : 'will be'} held: \`keeper apply\` leaves the file as it is, also a new version in it`
  print([held, ...commitAdvice(context, name, file, options.site)])
  return code === ExitCode.done && wait && result.changed ? waitForPublished(context, result, wait) : code
}

async function fetchRoleFiles(context: Context, role: string): Promise<[LiveText, ...LiveText[]]> {
  if (!/^[^/]+\/[^/]+$/.test(role))
    throw invalidArgument(`role: expected cluster/role, such as push/room, got "${role}"`)
  const [file, ...others] = (await fetchFiles(context, [roleFileName(role)]).catch(ignoring('E_NOT_FOUND'))) ?? []
  if (!file) throw new KeeperError('E_NOT_FOUND', `${role} has no role file: \`keeper ps\` lists the roles`)
  return [file, ...others]
}
