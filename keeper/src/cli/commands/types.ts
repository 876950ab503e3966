import { mkdir, writeFile } from 'node:fs/promises'
import { basename, dirname, resolve } from 'node:path'
import { Command, Option } from 'commander'
import { cannot, ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readIfThere } from '../../base/read-input.js'
import { goOf } from '../../compiler/typegen/go.js'
import { goSdkModule } from '../../compiler/typegen/go-handles.js'
import { type GeneratedTypes, staleIn } from '../../compiler/typegen/typed-configs.js'
import { typesOf } from '../../compiler/typegen/typescript.js'
import { withContext } from '../context.js'
import { compileDirectory, printCompilerDiagnostics } from '../files/compiled.js'
import { counted } from '../output/counted.js'

interface Options {
  out: string
  lang: 'ts' | 'go'
  package?: string
  sdk?: boolean
  sdkModule: string
  check?: boolean
}

export function typesCommand(): Command {
  return new Command('types')
    .description('Generate TypeScript types for keeper.config(…), or Go structs, from a config directory')
    .argument('<dir>', 'the config directory')
    .requiredOption('-o, --out <file>', 'the module to write, e.g. src/keeper-configs.d.ts')
    .addOption(new Option('--lang <language>', 'ts, or go').choices(['ts', 'go']).default('ts'))
    .option('--package <name>', 'the package of the Go file (default: the name of its folder)')
    .option('--sdk', 'with --lang go: also write a typed handle of the Go SDK for each config')
    .addOption(
      new Option('--sdk-module <path>', 'the module path of the Go SDK; implies --sdk')
        .default(goSdkModule)
        .implies({ sdk: true }),
    )
    .option('--check', 'write nothing; exit with 1 and list the differences if the file is stale')
    .addHelpText(
      'after',
      `
Examples:
  keeper types ./config --out src/keeper-configs.d.ts
  keeper types ./config --out src/keeper-configs.d.ts --check    # in CI
  keeper types ./config --out configs/configs.go --lang go          # structs for encoding/json
  keeper types ./config --out configs/configs.go --lang go --sdk    # and handles for the Go SDK

The handle of push/room is: var Room = keeper.Config[PushRoom]("push/room")
If a type or another config has the same name, the handle is PushRoomConfig.
Without a schema, Go types are drafted from the values: 1.0 is a float64, "5s" a time.Duration, and a table of
regions or hosts a map. A field that --out already has keeps its type while the values fit it.
Missing folders of --out are created.`,
    )
    .action(
      withContext<Options, [string]>(async ({ output, signal }, [dir], options) => {
        if (options.sdk && options.lang !== 'go')
          throw invalidArgument(
            '--sdk writes handles for the Go SDK: add --lang go, or leave it out. The types for TypeScript fit the Node SDK without it',
          )
        const { tree, compiled } = await compileDirectory(dir, undefined, { output, signal })
        if (!compiled.ok) {
          printCompilerDiagnostics(output, compiled.diagnostics, dir)
          return ExitCode.invalidConfig
        }
        const { out } = options
        const existing = (await readIfThere(out, limits.treeBytesMax))?.toString()
        const types =
          options.lang === 'go'
            ? goOf(compiled, tree, packageFor(options), options.sdk ? options.sdkModule : undefined, existing)
            : typesOf(compiled, tree, existing)
        if (options.check) refuseStale(out, existing, types)
        else {
          await writeModule(out, types)
          for (const note of types.notes) output.error(`note · ${out}: ${note}`)
        }
        if (output.json) output.value({ out, configs: compiled.configs.length })
        else output.line(`${out}: ${counted(compiled.configs.length, 'config')}`)
        return ExitCode.done
      }),
    )
}

/** Throws E_STALE, with the differences, unless the file is up to date. */
function refuseStale(out: string, existing: string | undefined, types: GeneratedTypes): void {
  if (existing === undefined) throw new KeeperError('E_STALE', `${out} does not exist`)
  const stale = staleIn(existing, types)
  if (stale.length > 0) throw new KeeperError('E_STALE', `${out} is stale: ${stale.join('; ')}`, { out, stale })
}

async function writeModule(out: string, { text }: GeneratedTypes): Promise<void> {
  try {
    await mkdir(dirname(out), { recursive: true })
    await writeFile(out, text)
  } catch (cause) {
    throw cannot(`write ${out}`, cause, { out })
  }
}

const goKeywords =
  /^(?:break|case|chan|const|continue|default|defer|else|fallthrough|for|func|go|goto|if|import|interface|map|package|range|return|select|struct|switch|type|var)$/

/** The value of `--package`, or else the name of the folder, as is usual in Go. */
function packageFor({ out, package: given }: Options): string {
  const name =
    given ??
    basename(dirname(resolve(out)))
      .toLowerCase()
      .replace(/[^a-z0-9_]/g, '')
  if (/^[A-Za-z_]\w*$/.test(name) && !goKeywords.test(name)) return name
  throw invalidArgument(`"${name}" is not a valid Go package name: name one with --package`)
}
