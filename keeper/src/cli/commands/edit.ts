import type { Diagnostic__Output, EditHeader, PublishResult__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { baseOf, editableText } from '../../features/config/editing.js'
import { type Context, withContext } from '../client/context.js'
import { exact } from '../client/exact.js'
import { fetchFiles, type LiveText } from '../client/live-files.js'
import { sendEdit } from '../client/send-edit.js'
import { storedName } from '../client/stored-name.js'
import { parseSpread, parseWait, type WaitOptions, waitAndSpreadOptions } from '../client/waiting.js'
import { waitForPublished } from '../client/waiting-for-rollout.js'
import { Draft } from '../files/editor.js'
import { authorOf } from '../input/author.js'
import { type GuardOptions, guardOption, maxAffectedOf } from '../input/guarded.js'
import { printPublished } from '../output/published.js'

interface Options extends WaitOptions, GuardOptions {
  reason: string
  file?: string
}

/** `keeper edit`: opens a live config in an editor, then validates, publishes and holds it. */
export function editCommand(): Command {
  const command = new Command('edit')
    .description(
      'Edit a live config in $VISUAL or $EDITOR. Saving validates and publishes it, and holds it against its source',
    )
    .argument('<name>', 'a config, such as push/room')
    .requiredOption('--reason <text>', 'the reason, shown in `keeper history`')
    .option('--file <path>', 'the file to edit, such as push/room@zone=bj.yaml (default: the base file)')
  return guardOption(waitAndSpreadOptions(command))
    .addHelpText(
      'after',
      '\nThe config is compiled with the settings and _shared/ of its own source.\n\nExamples:\n  keeper edit _shared/redis --reason "new address"    # also changes the configs that refer to it\n  keeper edit push/room --reason "fewer connections until the disk is replaced"\n  EDITOR="code --wait" keeper edit push/room --file push/room@zone=bj.yaml --reason "only in bj" --wait\n  keeper pull push/room --out config/push/room.yaml && keeper release push/room    # copy it to the source, then end the hold',
    )
    .action(
      withContext<Options, [string]>(async (context, [given], options) => {
        const wait = parseWait(options, context.output)
        const maxAffected = maxAffectedOf(options)
        const name = await storedName(context, given)
        const file = fileOf(name, options.file, await fetchFiles(context, [name]))
        const { live } = await fetchLive(context, name)
        const header = exact<EditHeader>()({
          namespace: context.namespace,
          name,
          baseRevision: live,
          author: await authorOf(),
          reason: options.reason,
          spreadMs: parseSpread(options),
          ...(maxAffected !== undefined && { maxAffected }),
        })
        const result = await editUntilAccepted(context, header, file)
        // A number is the exit code of an edit that was abandoned.
        if (typeof result === 'number') return result
        const code = printPublished(context.output, result)
        if (result.changed && !context.output.json)
          context.output.line(
            `held: ${name}; \`keeper pull ${name} -o FILE\` takes it into the source, whose next apply ends the hold`,
          )
        if (code !== ExitCode.done || !wait || !result.changed) return code
        return waitForPublished(context, result, wait)
      }),
    )
}

function fileOf(name: string, path: string | undefined, files: readonly LiveText[]): LiveText {
  const found = path === undefined ? baseOf(name, files) : files.find((file) => file.path === path)
  if (found) return found
  throw new KeeperError(
    'E_NOT_FOUND',
    `${name} has no file ${path}; it has ${files.map((file) => file.path).join(', ')}`,
  )
}

/** Reopens the editor, with the errors at the top, until a keeper accepts the text or the user gives up. */
async function editUntilAccepted(
  context: Context,
  header: EditHeader,
  file: LiveText,
): Promise<PublishResult__Output | number> {
  const draft = await Draft.open(file.path)
  const original = editableText(file)
  let text = original
  let problems: string[] = []
  for (;;) {
    const before = text
    text = await draft.edit([...intro(header, file), ...problems], before).catch(async (error) => {
      // Discard the draft only if it holds no edit. After E_INVALID_ARGUMENT it holds text that is not UTF-8.
      if (text === original && error.code !== 'E_INVALID_ARGUMENT') await draft.discard()
      throw error
    })
    if (text === original || text.trim() === '') return nothingDone(context, draft, text)
    // Saving a refused text unchanged means that the user gives up.
    if (problems.length > 0 && text === before) return givenUp(context, draft, text)
    const result = await sendEdit(context, header, { path: file.path, bytes: Buffer.from(text) }).catch(
      async (error) => {
        throw await withDraftPath(error, draft, text)
      },
    )
    if (result.ok) {
      await draft.discard()
      return result
    }
    if (result.status?.code !== 'E_INVALID_CONFIG') {
      context.output.error(`your text is kept in ${await draft.keep(text)}`)
      return result
    }
    problems = errorLines(result.diagnostics, file.path, intro(header, file).length)
    if (!context.output.json) context.output.error(`not taken: ${result.status.message}`)
  }
}

const intro = ({ name, baseRevision }: EditHeader, { path }: LiveText): string[] => [
  `${path}, of ${name} as it is live, r${baseRevision}. These lines are not part of it.`,
  'Save and close: it is checked, published and held. Leave it as it is, or empty, to do nothing.',
]

/** The error lines for the editor. Line numbers include the note that will be above the text. */
function errorLines(diagnostics: readonly Diagnostic__Output[], path: string, above: number): string[] {
  const errors = diagnostics.filter(({ severity }) => severity === 'error')
  return errors.map(({ file, line, column, pointer, message }) => {
    const place =
      file !== path ? `${file}:${line}:${column}` : line > 0 ? `line ${line + above + errors.length}:${column}` : ''
    return `ERROR ${[place, pointer].filter(Boolean).join(' ')}: ${message}`.replaceAll('\n', ' ')
  })
}

async function nothingDone({ output }: Context, draft: Draft, text: string): Promise<number> {
  await draft.discard()
  if (output.json) output.value({ changed: false })
  else output.line(text.trim() === '' ? 'empty: nothing was changed' : 'unchanged: nothing was done')
  return ExitCode.done
}

async function givenUp({ output }: Context, draft: Draft, text: string): Promise<number> {
  output.error(`still not valid: nothing was changed; your text is kept in ${await draft.keep(text)}`)
  return ExitCode.invalidConfig
}

/** Keeps the user's text in a file after an error, and adds the file's path to the message. */
async function withDraftPath(error: unknown, draft: Draft, text: string): Promise<unknown> {
  const place = await draft.keep(text)
  if (!(error instanceof KeeperError)) return error
  return new KeeperError(error.code, `${error.message}; your text is kept in ${place}`, { ...error.details })
}

/** Returns the config's live revision, which is where a diff without revisions ends. */
async function fetchLive({ client, namespace }: Context, name: string): Promise<{ live: string }> {
  const planned = await client.call('changes', 'Diff', { namespace, name })
  return { live: planned.toRevision }
}
