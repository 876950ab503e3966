/** The SDKs under test. */

import { join } from 'node:path'
import { build } from 'esbuild'
import { go, hasGo } from '../harness/go.js'

export interface Sdk {
  readonly name: string
  /** False where its tools are missing. Its cases are then skipped. */
  readonly isThere: boolean
  /** Builds the driver, and gives its command line. It may write to `folder`. */
  build(folder: string): Promise<readonly string[]>
}

const here = (path: string): string => join(import.meta.dirname, path)

/** A bundle starts in two thirds of the time, and the cases start hundreds of drivers. */
async function bundle(entry: string, outfile: string): Promise<readonly string[]> {
  await build({ entryPoints: [entry], outfile, bundle: true, platform: 'node', format: 'esm' })
  return [process.execPath, outfile]
}

export const sdks: readonly Sdk[] = [
  { name: 'node', isThere: true, build: (folder) => bundle(here('node/driver.mjs'), join(folder, 'node.mjs')) },
  { name: 'go', isThere: hasGo, build: async () => [await go(['tool', '-n', 'driver'], here('go'))] },
]
