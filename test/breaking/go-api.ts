/** Finds breaking changes in the public packages of the Go module, with `apidiff`. */

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { go, goTool } from '../harness/go.js'
import { withFolder } from '../harness/keeper-process.js'

export async function goBreaks(released: string, changed: string): Promise<string[]> {
  const program = await goTool('apidiff')
  const apidiff = async (cwd: string, ...args: string[]): Promise<string> =>
    (await promisify(execFile)(program, ['-m', ...args], { cwd })).stdout
  const before = join(released, 'sdk/go')
  const after = join(changed, 'sdk/go')
  // A module with another path is a break too, so both trees are asked for the released path.
  const module = await go(['list', '-m'], before)
  return withFolder(async (folder) => {
    const releasedApi = join(folder, 'released.api')
    await apidiff(before, '-w', releasedApi, module)
    // apidiff leaves out internal packages, and exits with 0 whatever it finds.
    const report = await apidiff(after, '-incompatible', releasedApi, module)
    return report
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => line.replace(/^- /, ''))
  })
}
