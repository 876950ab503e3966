import { existsSync } from 'node:fs'
import { realpath, rename, rm, stat, writeFile } from 'node:fs/promises'
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { Command } from 'commander'
import { cannot, invalidArgument, KeeperError } from '../../base/errors.js'
import { makeFolder } from '../../base/make-folder.js'
import { readInput } from '../../base/read-input.js'
import { fetchFiles, type LiveText } from '../../client/live-files.js'
import { storedName } from '../../client/stored-name.js'
import { readTree } from '../../compiler/source/read-tree.js'
import { baseOf } from '../../features/config/editing.js'
import { type Context, withContext } from '../context.js'
import { type Pulled, requirePublished } from '../files/unpublished.js'
import { requireOut } from '../input/arguments.js'
import { typedError } from '../input/as-process.js'
import { counted } from '../output/counted.js'
import { NO_LARGER_DIFF, plainLines } from '../output/diff-view.js'
import { configLines } from '../output/plan-view.js'
import { planAgainstLive } from './plan.js'

interface Options {
  out?: string
  all?: string | true
  source?: string
  site?: string
  force?: boolean
}

export function pullCommand(): Command {
  return new Command('pull')
    .description(
      'Write the live source of one config or all back to files, such as after a rollback, an undo or an edit',
    )
    .argument('[name]', 'a config, such as push/room')
    .option(
      '-o, --out <path>',
      'the file for the config’s base or the overlay of that name, or a folder for all its files (default: stdout)',
    )
    .option('--all [dir]', 'write every live file into the directory of --out, or into this one')
    .option('--source <name>', 'only the files of this source')
    .option('--force', 'also overwrite edits that were never published')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper pull push/room\n  keeper pull push/room --out config/push/room.yaml\n  keeper pull --all --out ./config && git diff\n  keeper pull --all --out ./billing --source billing',
    )
    .action(
      withContext<Options, [string | undefined]>(async (context, [given], options) => {
        // Exactly one of a name and `--all` is required. `all` is true if it was given without a folder.
        if ((given === undefined) === (options.all === undefined))
          throw invalidArgument('give a config, or --all --out DIR')
        const dir = options.all === true ? requireOut(options.out, 'DIR') : options.all
        const name = given && (await storedName(context, given, options.source))
        const files = await fetchFiles(context, name === undefined ? [] : [name], options.source)
        if (dir !== undefined) return pullAll(context, dir, files, options)
        await pullOne(context, name ?? '', files, options)
        return 0
      }),
    )
}

async function pullOne(context: Context, name: string, files: readonly LiveText[], options: Options): Promise<void> {
  const { out: to, site } = options
  const { output } = context
  const base = baseOf(name, files)
  if (!base) throw new KeeperError('E_NOT_FOUND', `${name} has no text`)
  const named = files.find(({ path }) => to !== undefined && basename(path) === basename(to)) ?? base
  // An edit with `--site` has changed the site's overlay, so the base alone would lack it.
  const beside = files.filter(
    ({ path }) => to !== undefined && named === base && path.replace(/\.[^./]*$/, '').endsWith(`@site=${site}`),
  )
  const others = named === base ? files.filter((file) => file !== base && !beside.includes(file)) : []
  if (to === undefined) {
    await output.raw(base.bytes)
  } else if ((await stat(to).catch(() => undefined))?.isDirectory()) {
    // Compare with the live values only if the folder already has the config, because that sends it to a keeper.
    const isSource = existsSync(join(to, base.path))
    const changed = await writeAll(context, to, files, options)
    const warnings = isSource ? await differences(context, name, to, files) : []
    if (output.json || changed.length > 0 || warnings.length === 0) printWritten(context, to, changed, files)
    output.error(warnings)
    return
  } else {
    const overlays = beside.map((file) => ({ file, place: join(dirname(to), basename(file.path)) }))
    if (!options.force) await requirePublished(context, [{ file: named, place: to }, ...overlays])
    const changed = await replace(to, named.bytes)
    for (const { file, place } of overlays)
      if (await replace(place, file.bytes)) output.error(`wrote ${basename(place)} beside it`)
    if (output.json) output.value({ name, revision: Number(base.revision), file: to, changed })
    else output.line(`${to} ${changed ? 'is' : 'was already'} ${name} r${base.revision}`)
  }
  if (others.length > 0 && !output.json)
    output.error(
      `${name} has ${others.map(({ path }) => path).join(', ')} besides: give --out an existing folder to get all`,
    )
}

/**
 * Warns if the folder still compiles to other values than the live ones, because it has an extra overlay or a
 * referenced file differs.
 */
async function differences(context: Context, name: string, dir: string, files: readonly LiveText[]): Promise<string[]> {
  const plan = await planAgainstLive(context, dir, name).catch(typedError)
  if (plan instanceof KeeperError || !plan.summary.ok)
    return [`note · ${dir} was not compared with live: \`keeper diff ${name} --live ${dir}\` says why`]
  const found = plan.configs.find((config) => config.name === name)
  if (!found?.outcomes.some(({ changed }) => changed)) return []
  // The overlays that the folder has and the live config lacks.
  const extra = [...new Set(found.outcomes.flatMap(({ overlays }) => overlays))].filter(
    (one) => !files.some(({ path }) => one.startsWith(path)),
  )
  return [
    `warning · ${dir} still gives other values for ${name} than live, and a later apply publishes them:`,
    ...plainLines(configLines(context.output, found, NO_LARGER_DIFF, false), 2),
    extra.length > 0
      ? `delete what is not live: ${extra.join(', ')}`
      : 'change the files that it refers to, or write these values into it',
  ]
}

async function pullAll(context: Context, dir: string, files: readonly LiveText[], options: Options): Promise<number> {
  await makeFolder(dir)
  const changed = await writeAll(context, dir, files, options)
  printWritten(context, dir, changed, files)
  if (files.some(({ path }) => path.startsWith('_sources/')))
    context.output.error(
      `note · sources have files of the same name, so some are in ${join(dir, '_sources')}: --source NAME gives one source`,
    )
  const live = new Set(files.map(({ path }) => path))
  const extra = (await readTree(dir)).files.map(({ path }) => path).filter((path) => !live.has(path))
  const { output } = context
  for (const path of extra.slice(0, 50)) {
    if (output.json) output.value({ file: path, live: false })
    else output.error(`not live: ${join(dir, path)} was left alone`)
  }
  return 0
}

function printWritten({ output }: Context, dir: string, changed: readonly string[], files: readonly LiveText[]): void {
  if (output.json) {
    output.value({ dir, files: files.length, changed })
    return
  }
  for (const path of changed) output.line(`wrote ${join(dir, path)}`)
  if (changed.length === 0) output.line(`${dir} matches live: ${counted(files.length, 'file')}`)
}

/** Writes the files and returns the changed paths. Writes nothing when one path is refused. */
async function writeAll(
  context: Context,
  dir: string,
  files: readonly LiveText[],
  { force }: Options,
): Promise<string[]> {
  const places: Pulled[] = []
  for (const file of files) places.push({ file, place: await safeDestination(dir, file.path) })
  if (!force) await requirePublished(context, places)
  const changed: string[] = []
  for (const { file, place } of places) {
    await makeFolder(dirname(place))
    if (await replace(place, file.bytes)) changed.push(file.path)
  }
  return changed
}

/**
 * The destination of a stored path. It must be inside `dir`, even after resolving symlinks. Throws E_INVALID_ARGUMENT.
 */
async function safeDestination(dir: string, path: string): Promise<string> {
  const steps = path.split('/')
  const isPlain = steps.every((step) => step !== '' && step !== '.' && step !== '..' && !/[\\\0]/.test(step))
  const root = await realpath(dir)
  const place = resolve(root, ...steps)
  if (!isPlain || !isBelow(root, place) || !isBelow(root, await realParent(place)))
    throw new KeeperError('E_INVALID_ARGUMENT', `${path} would be written outside ${dir}`, { path })
  return place
}

const isBelow = (root: string, place: string): boolean => {
  const relativePath = relative(root, place)
  return (
    relativePath === '' || (!isAbsolute(relativePath) && relativePath !== '..' && !relativePath.startsWith(`..${sep}`))
  )
}

/** The nearest existing ancestor folder, with symlinks resolved. */
async function realParent(place: string): Promise<string> {
  for (let folder = dirname(place); ; folder = dirname(folder)) {
    const found = await realpath(folder).catch(() => undefined)
    if (found !== undefined) return found
  }
}

/** Replaces a file atomically when its text differs, so that a watcher never reads half of it. */
async function replace(path: string, bytes: Uint8Array): Promise<boolean> {
  const before = await readInput(path, bytes.length).catch(() => undefined)
  if (before && Buffer.compare(before, bytes) === 0) return false
  const temporary = join(dirname(path), `.keeper-pull-${process.pid}.tmp`)
  try {
    await writeFile(temporary, bytes, { flag: 'wx' })
    await rename(temporary, path)
  } catch (cause) {
    await rm(temporary, { force: true })
    throw cannot(`write ${path}`, cause, { path })
  }
  return true
}
