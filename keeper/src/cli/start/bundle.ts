/** Loads a bundle that `scripts/build-bundles.mjs` makes of the program, with the code that V8 compiled in an earlier run. */

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { cachedDataVersionTag } from 'node:v8'
import { Script } from 'node:vm'
import { bundleFolder } from '../../base/bundle-folder.js'
import type * as program from '../program.js'
import { CodeCache } from './code-cache.js'
import { largeCommands } from './command-name.js'

export interface LoadedProgram {
  readonly run: typeof program.run
  /** Stores the code of all functions that have run so far, unless the cache has the code of this command. */
  saveCode(): void
}

/** Each command has its own cache, because V8 loads all of a cache, and a keeper's is several times that of `get`. */
export function loadProgram(command: string): LoadedProgram {
  const filename = join(bundleFolder, largeCommands.has(command) ? 'program.cjs' : 'client.cjs')
  // The bundle is ASCII, and Latin-1 is the cheapest way to decode that.
  const source = readFileSync(filename, 'latin1')
  // The first line is a comment with the hash of the rest. The tag stands for V8's version, its flags and the CPU.
  const build = source.slice('// '.length, source.indexOf('\n'))
  const name = [command, build, process.version, process.arch, cachedDataVersionTag()].join('-')
  const cache = new CodeCache(bundleFolder, process.env)
  const cachedData = cache.read(name)
  const script = new Script(source, { filename, cachedData })
  const module = { exports: {} as typeof program }
  script.runInThisContext()(module, createRequire(filename), filename, bundleFolder)
  let isCached = cachedData !== undefined && !script.cachedDataRejected
  return {
    run: module.exports.run,
    saveCode() {
      if (!isCached) cache.write(name, () => script.createCachedData())
      isCached = true
    },
  }
}
