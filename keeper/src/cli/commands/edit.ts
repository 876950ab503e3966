import type { Diagnostic__Output, EditHeader, PublishResult__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { sendEdit } from '../../client/applying.js'
import { exact } from '../../client/exact.js'
import { authorOf } from '../../client/git/author.js'
import { fetchFiles, type LiveText } from '../../client/live-files.js'
import { storedName } from '../../client/stored-name.js'
import type { SourceFile } from '../../compiler/types.js'
import { baseOf, type EditedFile, editableText } from '../../features/config/editing.js'
import { type SiteEdit, siteEditOf } from '../../features/config/site-edit.js'
import { BRIDGE_CONFIG } from '../../model/bridge.js'
import { plainName, SETTINGS_CONFIG } from '../../model/sources.js'
import { type Context, withContext } from '../context.js'
import { commitAdvice, editedSite } from '../files/editing-at-site.js'
import { EditorFile } from '../files/editor.js'
import { type GuardOptions, guardOption, maxAffectedOf } from '../input/guarded.js'
import { parseSpread, parseWait, type WaitOptions, waitAndSpreadOptions } from '../input/waiting.js'
import { printPublished } from '../output/published.js'
import { printWatch } from '../output/watch-view.js'
import { waitForPublished } from '../waiting/change.js'

interface Options extends WaitOptions, GuardOptions {
  reason: string
  file?: string
  site?: string
}

export function editCommand(): Command {
  const command = new Command('edit')
    .description(
      'Edit a live config in $VISUAL or $EDITOR. Saving validates and publishes it, and holds it against its source',
    )
    .argument('<name>', 'a config, such as push/room')
    .requiredOption('--reason <text>', 'the reason, shown in `keeper history`')
    .option(
      '--file <path>',
      'the file to edit, such as push/room@zone=bj.yaml (default: the base file; with --site, the change goes into that site’s overlay)',
    )
  return guardOption(waitAndSpreadOptions(command))
    .addHelpText(
      'after',
      '\nThe config is compiled with the settings and _shared/ of its own source.\n\nExamples:\n  keeper edit _shared/redis --reason "new address"    # also changes the configs that refer to it\n  keeper edit push/room --reason "fewer connections until the disk is replaced"\n  keeper edit push/room --site bj --reason "only in bj"\n  EDITOR="code --wait" keeper edit push/room --file push/room@zone=bj.yaml --reason "one zone" --wait\n  keeper pull push/room --out config/push/room.yaml && keeper release push/room    # copy it to the source, then end the hold',
    )
    .action(
      withContext<Options, [string]>(async (context, [given], options) => {
        const wait = parseWait(options, context.output)
        const maxAffected = maxAffectedOf(options)
        const name = await storedName(context, given)
        const files = await fetchFiles(context, [name])
        const file = fileOf(name, options.file, files)
        const hasOverlays = options.file === undefined && options.site !== undefined && takesOverlays(name)
        const site = hasOverlays ? (await editedSite(context, options.site)).site : undefined
        const atSite = site === undefined ? undefined : siteEditOf(file, files, site)
        // A diff without revisions ends at the live revision.
        const { toRevision } = await context.client.call('changes', 'Diff', { namespace: context.namespace, name })
        const header = exact<EditHeader>()({
          namespace: context.namespace,
          name,
          baseRevision: toRevision,
          author: await authorOf(),
          reason: options.reason,
          spreadMs: parseSpread(options),
          ...(maxAffected !== undefined && { maxAffected }),
        })
        const edited = await editUntilAccepted(context, header, file, atSite)
        // A number is the exit code of an edit that was abandoned.
        if (typeof edited === 'number') return edited
        const { result, sent } = edited
        const code = printPublished(context.output, result)
        if (result.changed && !context.output.json)
          context.output.line([
            `held: ${name}; its source cannot change it`,
            ...commitAdvice(context, name, sent, options.site),
          ])
        if (!wait) printWatch(context.output, result)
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
  live: LiveText,
  atSite: SiteEdit | undefined,
): Promise<{ readonly result: PublishResult__Output; readonly sent: EditedFile } | number> {
  const file = atSite?.shown ?? live
  const draft = await EditorFile.open(file.path)
  const original = editableText(file)
  const note = intro(header, file, atSite)
  let text = original
  let problems: string[] = []
  for (let round = 1; ; round++) {
    const before = text
    text = await draft.edit([...note, ...problems], before).catch(async (error) => {
      // Discard the draft only if it holds no edit. After E_INVALID_ARGUMENT it holds text that is not UTF-8.
      if (text === original && error.code !== 'E_INVALID_ARGUMENT') await draft.discard()
      throw error
    })
    if (text === original || text.trim() === '') return nothingDone(context, draft, text)
    // Saving a refused text unchanged means that the user gives up.
    if (problems.length > 0 && (text === before || round > limits.editRoundsMax)) return givenUp(context, draft, text)
    const sent = fileToSend(live, text, atSite)
    // The base must not get the site's own values, so such a text is sent only as a dry run, to get its errors.
    const dryRun = sent.path === live.path && atSite?.hasOwnValues === true
    const result = await sendEdit(
      context,
      { ...header, dryRun },
      { path: sent.path, bytes: Buffer.from(sent.after) },
    ).catch(async (error) => {
      throw await withDraftPath(error, draft, text)
    })
    if (result.ok && dryRun) {
      const message = `an overlay cannot hold this edit, and nothing was changed: edit one file with --file ${live.path}`
      throw await withDraftPath(invalidArgument(message), draft, text)
    }
    if (result.ok) {
      await draft.discard()
      return { result, sent }
    }
    if (result.status?.code !== 'E_INVALID_CONFIG') {
      context.output.error(`your text is kept in ${await draft.keep(text)}`)
      return { result, sent }
    }
    problems = errorLines(result.diagnostics, file.path, note.length)
    if (!context.output.json) context.output.error(`not taken: ${result.status.message}`)
  }
}

/** A text that no overlay can hold, such as one with a syntax error, is sent as the base file. */
function fileToSend(live: LiveText, text: string, atSite: SiteEdit | undefined): EditedFile {
  const after = atSite?.overlayOf(text)
  return atSite && after !== undefined
    ? { path: atSite.overlay.path, before: editableText(atSite.overlay), after }
    : { path: live.path, before: editableText(live), after: text }
}

const takesOverlays = (name: string): boolean => ![SETTINGS_CONFIG, BRIDGE_CONFIG].includes(plainName(name))

const intro = ({ name, baseRevision }: EditHeader, { path }: SourceFile, atSite: SiteEdit | undefined): string[] => [
  `${path}, of ${name} as it is live, r${baseRevision}. These lines are not part of it.`,
  ...(atSite ? [`It has this site's values. What you change goes into ${atSite.overlay.path}.`] : []),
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

async function nothingDone({ output }: Context, draft: EditorFile, text: string): Promise<number> {
  await draft.discard()
  if (output.json) output.value({ changed: false })
  else output.line(text.trim() === '' ? 'empty: nothing was changed' : 'unchanged: nothing was done')
  return ExitCode.done
}

async function givenUp({ output }: Context, draft: EditorFile, text: string): Promise<number> {
  output.error(`still not valid: nothing was changed; your text is kept in ${await draft.keep(text)}`)
  return ExitCode.invalidConfig
}

/** Keeps the user's text in a file after an error, and adds the file's path to the message. */
async function withDraftPath(error: unknown, draft: EditorFile, text: string): Promise<unknown> {
  const place = await draft.keep(text)
  if (!(error instanceof KeeperError)) return error
  return new KeeperError(error.code, `${error.message}; your text is kept in ${place}`, { ...error.details })
}
