import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { invalidArgument } from '../arguments.js'
import type { Labels } from '../control/types.js'
import { limits } from '../limits.js'

/** What a config directory holds for one process. */
export interface DirectoryConfigs {
  readonly values: readonly (readonly [name: string, value: unknown])[]
  /** Configs for other audiences. */
  readonly refused: readonly string[]
  /** Keeper's own configs, whatever their audience: role files and access rules. An older compiler leaves them out. */
  readonly own?: readonly (readonly [name: string, value: unknown])[]
}

/**
 * Compiles a directory with the keeper's own compiler. It runs in another process, because test runners replace timers and
 * module loaders. Rejects with E_INVALID_ARGUMENT with the file and line of each error.
 */
export function readConfigs(directory: string, labels: Labels): Promise<DirectoryConfigs> {
  return new Promise((done, fail) => {
    const args = [compilerPath(directory), directory, JSON.stringify(labels)]
    execFile(process.execPath, args, { maxBuffer: limits.lastGoodFileBytesMax }, (error, stdout, stderr) =>
      error ? fail(invalidArgument(`${directory}: ${stderr || error.message}`)) : done(JSON.parse(stdout)),
    )
  })
}

/**
 * The compiler's module names. Under pnpm and Yarn 4 only the second resolves, because a project does not depend on
 * @keeper/server directly.
 */
const compilers = ['@keeper/server/configs-for-test', 'keeper/keeper/dist/cli/run/configs-for-test.js']

function compilerPath(directory: string): string {
  const paths = [resolve(), resolve(directory)]
  for (const compiler of compilers) {
    try {
      return createRequire(resolve('package.json')).resolve(compiler, { paths })
    } catch {
      // The next name may be installed.
    }
  }
  throw invalidArgument('`directory` needs the compiler in the package keeper: add that package to the devDependencies')
}
