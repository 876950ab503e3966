import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import type { TestReport } from '../../compiler/config/expectations.js'
import type { CompileOutput, Diagnostic, SourceFile, SourceTree } from '../../compiler/types.js'
import { roleOfFile } from '../../model/role.js'
import { SETTINGS_CONFIG } from '../../model/sources.js'
import { withContext } from '../context.js'
import { compileDirectory, printCompilerDiagnostics } from '../files/compiled.js'
import { readDirectory } from '../files/read-directory.js'
import { parseLabelOption } from '../input/arguments.js'
import { counted } from '../output/counted.js'
import { type Output, paint } from '../output/output.js'

export function checkCommand(): Command {
  return new Command('check')
    .description('Compile a config directory and run its tests, without publishing it; needs no keeper')
    .argument('<dir>', 'the config directory')
    .option('--label <labels>', 'compile as a keeper with these labels would: env=prod (default: every environment)')
    .addHelpText(
      'after',
      `
Examples:
  keeper check ./config
  keeper check ./config --label env=prod
  keeper check ./config --output json    # one diagnostic per line, for CI

Each file _keeper/tests/*.yaml is a list of tests:
  - config: push/room
    as: {cluster: push, role: room, zone: bj}
    expect: {/maxConnections: 3000}        # by pointer, or the whole value
  - config: push/room
    as: {cluster: push, role: room}
    set: {maxConnections: lots}            # overrides the value
    expectError: schema/type               # a rule or a code; or {rule: …, pointer: …}`,
    )
    .action(
      withContext<{ label?: string }, [string]>(async ({ output, signal }, [dir], { label }) => {
        const { tree, compiled } = await compileDirectory(
          dir,
          label === undefined ? undefined : parseLabelOption('--label', label),
          { output, signal },
        )
        const tests = compiled.ok ? await runTests(dir, tree, compiled) : noTests
        const found = [...compiled.diagnostics, ...(await renderWarnings(compiled)), ...tests.diagnostics]
        printCompilerDiagnostics(output, found, dir)
        const errors = found.filter((one) => one.severity === 'error').length
        const configs = compiled.configs.filter(({ name }) => name !== SETTINGS_CONFIG).length
        printSummary(output, configs, tests, errors)
        return errors === 0 ? ExitCode.done : ExitCode.invalidConfig
      }),
    )
}

async function renderWarnings(compiled: CompileOutput): Promise<Diagnostic[]> {
  if (!compiled.configs.some(({ name }) => roleOfFile(name))) return []
  const { roleNeedWarnings } = await import('../../compiler/render/role-needs.js')
  return await roleNeedWarnings(compiled)
}

const noTests: TestReport = { run: 0, failed: 0, diagnostics: [] }

async function runTests(dir: string, tree: SourceTree, compiled: CompileOutput): Promise<TestReport> {
  const files = await testFiles(dir)
  if (files.length === 0) return noTests
  const { runConfigTests } = await import('../../compiler/config/expectations.js')
  return runConfigTests(files, tree, compiled)
}

async function testFiles(dir: string): Promise<SourceFile[]> {
  const folder = join(dir, '_keeper')
  if (!(await stat(folder).catch(() => undefined))?.isDirectory()) return []
  const { files } = await readDirectory(folder)
  return files
    .filter(({ path }) => /^tests\/.*\.ya?ml$/.test(path))
    .map(({ path, bytes }) => ({ path: `_keeper/${path}`, bytes }))
}

function printSummary(output: Output, configs: number, tests: TestReport, errors: number): void {
  if (output.json) {
    output.value({ ok: errors === 0, configs, errors, tests: { run: tests.run, failed: tests.failed } })
  } else if (errors > 0) {
    output.line(`${paint(output, 'red', 'invalid')} · ${counted(errors, 'error')}`)
  } else {
    const ran = tests.run > 0 ? ` · ${counted(tests.run, 'test')}` : ''
    output.line(`${paint(output, 'green', 'ok')} · ${counted(configs, 'config')}${ran}`)
  }
}
