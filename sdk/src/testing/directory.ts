import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { parseExact } from '@keeper/proto/wire'
import { invalidArgument } from '../arguments.js'
import type { Labels } from '../control/types.js'
import { limits } from '../limits.js'

export interface DirectoryConfigs {
  /** The configs that the process gets. */
  readonly values: readonly (readonly [name: string, value: unknown])[]
  /** The names of the configs that the process may not read, because it is not in their audience. */
  readonly refused: readonly string[]
  /** Keeper's own configs (role files, access file), whatever their audience. Absent if the compiler is too old. */
  readonly own?: readonly (readonly [name: string, value: unknown])[]
}

/**
 * Compiles a directory for a process with these labels. The keeper's own compiler runs in a child process, because test
 * runners replace timers and module loaders. Rejects with E_INVALID_ARGUMENT with the file and line of each error.
 */
export function readConfigs(directory: string, labels: Labels): Promise<DirectoryConfigs> {
  return new Promise((done, fail) => {
    const args = [compilerPath(directory), directory, JSON.stringify(labels)]
    // The output holds all values of a process, as the file of last good values does, so it has the same size limit.
    execFile(process.execPath, args, { maxBuffer: limits.lastGoodFileBytesMax }, (error, stdout, stderr) =>
      error ? fail(invalidArgument(`${directory}: ${stderr || error.message}`)) : done(parseExact(stdout)),
    )
  })
}

/**
 * The compiler's module, by two routes: through the package `@keeper/server`, and through the package `keeper`. Under
 * pnpm and Yarn 4 only the second resolves, because a project does not depend on `@keeper/server` directly.
 */
const compilers = ['@keeper/server/configs-for-test', 'keeper/keeper/dist/cli/run/configs-for-test.js']

function compilerPath(directory: string): string {
  // Search from the working directory, then from the config directory.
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
