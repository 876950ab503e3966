/** The thread of a CompileWorker. It keeps the files and the compiler's caches from one request to the next. */

import { parentPort, workerData } from 'node:worker_threads'
import { limits } from '../../../../base/limits.js'
import { IncrementalCompiler } from '../config/compiler.js'
import type { ConfigWithBlobs } from '../config/result.js'
import type { SourceFile } from '../types.js'
import { readCache, writeCache } from './cache-file.js'
import { type CompileRequest, type CompileResponse, changesBetween, type ThreadData, withChanges } from './messages.js'

const { labels, progress, cacheFile } = workerData as ThreadData
/** Shared with the main thread. [0] is the index of the current file, or -1. [1] counts the files begun. */
const progressCounters = new Int32Array(progress)
let files: ReadonlyMap<string, SourceFile> = new Map()
let indexOf: ReadonlyMap<string, number> = new Map()
/** The configs that the main thread has, as of the last successful response. */
let sent: ReadonlyMap<string, ConfigWithBlobs> = new Map()

const compiler = new IncrementalCompiler(
  {
    ...(labels && { labels }),
    onProgress: (path) => {
      Atomics.store(progressCounters, 0, indexOf.get(path) ?? -1)
      Atomics.add(progressCounters, 1, 1)
    },
  },
  cacheFile === undefined ? undefined : readCache(cacheFile),
)

/** The number of files begun when the cache was written. */
let savedSteps = Atomics.load(progressCounters, 1)

/** Writes the cache file, but only after many files were compiled, because each write serializes every config. */
function saveIfManyCompiled(): void {
  const steps = Atomics.load(progressCounters, 1)
  if (
    cacheFile === undefined ||
    files.size <= limits.compileHeavyFilesMax ||
    steps - savedSteps < limits.compileSaveSteps
  )
    return
  savedSteps = steps
  writeCache(cacheFile, compiler.save())
}

function compile(request: CompileRequest): CompileResponse {
  files = withChanges(files, request.files)
  indexOf = new Map(Array.from(files.keys(), (path, index) => [path, index]))
  const { configs, diagnostics, ok } = compiler.compile({
    files: [...files.values()],
    problems: request.problems,
  })
  saveIfManyCompiled()
  if (!ok) return { ok, diagnostics }
  const before = sent
  sent = new Map(configs.map((one) => [one.config.name, one]))
  return { ok, diagnostics, configs: changesBetween(before, sent) }
}

parentPort?.on('message', (request: CompileRequest) => {
  let response: CompileResponse
  try {
    response = compile(request)
  } catch (thrown) {
    response = { failure: thrown instanceof Error ? (thrown.stack ?? thrown.message) : String(thrown) }
  }
  Atomics.store(progressCounters, 0, -1)
  parentPort?.postMessage(response)
})

// The first message says that the compiler is loaded.
parentPort?.postMessage('started')
