import { writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { Command } from 'commander'
import { cannot, ExitCode, KeeperError } from '../../base/errors.js'
import { makeFolder } from '../../base/make-folder.js'
import {
  type DraftFile,
  draftFile,
  draftProblem,
  provisionalSchemas,
  withDrafts,
} from '../../compiler/typegen/draft-files.js'
import { typedConfigs } from '../../compiler/typegen/typed-configs.js'
import type { CompileOutput, SourceTree } from '../../compiler/types.js'
import { type Context, withContext } from '../context.js'
import { compileDirectory, compileTree, printCompilerDiagnostics } from '../files/compiled.js'
import { exportSchemas } from '../files/editor-files.js'
import { readDirectory } from '../files/read-directory.js'
import { counted } from '../output/counted.js'

export function schemaCommand(): Command {
  return new Command('schema')
    .description('Generate schemas from the current values, or for editors')
    .addHelpText('after', '\nExamples:\n  keeper schema init ./config push/room\n  keeper schema export ./config')
    .addCommand(initCommand())
    .addCommand(exportCommand())
}

function initCommand(): Command {
  return new Command('init')
    .description(
      'Write NAME.schema.json from the current values of a config, for review; without NAME, for every config that has none',
    )
    .argument('<dir>', 'the config directory')
    .argument('[name]', 'a config, such as push/room')
    .addHelpText(
      'after',
      `
Examples:
  keeper schema init ./config push/room
  keeper schema init ./config

A draft changes no value. It checks types and durations such as "5s". It refuses unknown keys, except in
tables of data such as regions, and requires the keys that all values have. Edit it with the config.`,
    )
    .action(
      withContext<object, [string, string | undefined]>(async (context, [dir, name]) => {
        const { tree, compiled, provisional } = await compileForDrafts(dir)
        if (!compiled.ok) {
          printCompilerDiagnostics(context.output, compiled.diagnostics, dir)
          return ExitCode.invalidConfig
        }
        const configs = typedConfigs(compiled, tree)
        if (name !== undefined && !configs.some((config) => config.name === name))
          throw new KeeperError('E_NOT_FOUND', `${dir} has no config ${name}`)
        const wanted = configs.filter((config) => (name === undefined ? !config.schema : config.name === name))
        const drafts = wanted.map(draftFile)
        await refuseChanges(tree, compiled, [...provisional, ...drafts])
        for (const draft of drafts) await writeDraft(context, dir, draft)
        if (wanted.length === 0) context.output.line('every config has a schema')
        return ExitCode.done
      }),
    )
}

/** Compiles the directory. A config with integers beyond 2^53 gets a provisional schema, and so does one that refers to them. */
async function compileForDrafts(
  dir: string,
): Promise<{ tree: SourceTree; compiled: CompileOutput; provisional: DraftFile[] }> {
  let { tree, compiled } = await compileDirectory(dir)
  const provisional: DraftFile[] = []
  for (;;) {
    const more = provisionalSchemas(withDrafts(tree, provisional), compiled)
    if (more.length === 0) return { tree, compiled, provisional }
    provisional.push(...more)
    compiled = await compileTree(withDrafts(tree, provisional))
  }
}

/** Compiles the directory with the drafts, and throws unless every value stays as it is. */
async function refuseChanges(tree: SourceTree, before: CompileOutput, drafts: readonly DraftFile[]): Promise<void> {
  if (drafts.length === 0) return
  const problem = draftProblem(before, await compileTree(withDrafts(tree, drafts)))
  if (problem)
    throw new KeeperError(
      'E_INVALID_CONFIG',
      `no schema is written, because ${problem}; name the other configs one by one, and write this schema by hand`,
    )
}

async function writeDraft({ output }: Context, dir: string, { name, path, bytes }: DraftFile): Promise<void> {
  const file = join(dir, path)
  try {
    await writeFile(file, bytes, { flag: 'wx' })
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST')
      throw new KeeperError('E_DATA_EXISTS', `${file} exists`, { file }, { cause })
    throw cannot(`write ${file}`, cause)
  }
  if (output.json) output.value({ name, file })
  else output.line(`${file}: to review`)
}

interface ExportOptions {
  workspace?: string
}

function exportCommand(): Command {
  return new Command('export')
    .description(
      'Write schemas and .vscode/settings.json, so that editors complete and validate configs, role files, the access file and the settings',
    )
    .argument('<dir>', 'the config directory')
    .option(
      '--workspace <folder>',
      'the folder that the editor opens (default: the nearest with .git or .vscode, or the current one)',
    )
    .addHelpText(
      'after',
      `
Examples:
  keeper schema export ./config
  keeper schema export ./config --workspace .

Other settings in .vscode/settings.json are kept, with their comments. YAML files need the YAML extension (redhat.vscode-yaml).`,
    )
    .action(
      withContext<ExportOptions, [string]>(async ({ output }, [dir], { workspace }) => {
        const written = await exportSchemas(await readDirectory(dir), dir, workspace)
        for (const [path, text] of written.files) {
          await makeFolder(dirname(path))
          await writeFile(path, text)
        }
        for (const file of written.invalid)
          output.error(`warning · ${file}: no JSON Schema, left out; \`keeper check\` says what is wrong with it`)
        if (output.json) output.value({ workspace: written.workspace, schemas: written.schemas })
        else
          output.line(
            `${join(written.workspace, '.vscode/settings.json')}: schemas of ${counted(written.schemas, 'config')}, and of the files in _keeper/`,
          )
      }),
    )
}
