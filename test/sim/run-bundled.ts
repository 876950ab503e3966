/** `tsx test/sim/run-bundled.ts PROGRAM [OPTIONS]` runs a simulation as one bundle. */

import { spawnSync } from 'node:child_process'
import { basename, dirname } from 'node:path'
import { largeYoungGeneration } from '../harness/node-flags.js'
import { bundleProgram } from './bundle.js'
import { standIns } from './changes/stand-ins/plugin.js'

const [entry = '', ...options] = process.argv.slice(2)
const name = basename(dirname(entry))
const path = await bundleProgram(name, entry, { sourcemap: 'inline', plugins: name === 'changes' ? [standIns()] : [] })
const { status } = spawnSync(process.execPath, [...largeYoungGeneration, '--enable-source-maps', path, ...options], {
  stdio: 'inherit',
})
process.exitCode = status ?? 1
