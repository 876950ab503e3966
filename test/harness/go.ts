/** The Go tools and the public test data that `test/go/go.mod` pins. Go downloads and builds them at their first use. */

import { execFile, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'

export const goModule: string = join(import.meta.dirname, '../go')

export const hasGo: boolean = spawnSync('go', ['version']).status === 0

/** Whether the Go on the PATH is new enough for that module. */
export const hasGoTools: boolean = spawnSync('go', ['list', '-m'], { cwd: goModule }).status === 0

/** Runs Go and gives its output. */
export async function go(
  args: readonly string[],
  cwd: string = goModule,
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  return (await promisify(execFile)('go', args, { cwd, env: { ...process.env, ...env } })).stdout.trim()
}

/** The path of a tool's program. */
export const goTool = (name: string): Promise<string> => go(['tool', '-n', name])

/** The folder with the files of a module. */
export async function goModuleFolder(module: string): Promise<string> {
  return JSON.parse(await go(['mod', 'download', '-json', module])).Dir
}
