/** A thread of a CompileWorker. It keeps the files and the results of its last tree. */

import { hash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { IncrementalCompiler } from '../config/compiler.js'
import { type ConfigWithBlobs, withoutFiles } from '../config/result.js'
import type { SourceFile } from '../types.js'
import {
  type CacheQuestion,
  type CompileRequest,
  type CompileResponse,
  changesBetween,
  mapChanges,
  type ThreadData,
  threadScript,
  withChanges,
} from './messages.js'
import { SealedUnits } from './sealed-units.js'

const port = parentPort as MessagePort
const { labels, progress } = workerData as ThreadData
/** Shared with the main thread. [0] is the index of the current file, or -1. [1] counts the files begun. */
const progressCounters = new Int32Array(progress)
/** The bundle has the compiler, its libraries and the limits. It is read at load, because an upgrade may replace it. */
const salt = JSON.stringify([hash('sha256', readFileSync(threadScript)), process.version, labels])
let files: ReadonlyMap<string, SourceFile> = new Map()
let indexOf: ReadonlyMap<string, number> = new Map()
/** The configs that the main thread has, as of the last response that had any. */
let sent: ReadonlyMap<string, ConfigWithBlobs> = new Map()

const compiler = new IncrementalCompiler({
  ...(labels && { labels }),
  onProgress: (path) => {
    Atomics.store(progressCounters, 0, indexOf.get(path) ?? -1)
    Atomics.add(progressCounters, 1, 1)
  },
})

/** Sends a message, and resolves with the next one. */
async function exchange<Next>(message: 'started' | CacheQuestion | CompileResponse): Promise<Next> {
  port.postMessage(message)
  return (await once(port, 'message'))[0]
}

async function compile(request: CompileRequest): Promise<CompileResponse> {
  files = withChanges(files, request.files)
  indexOf = new Map(Array.from(files.keys(), (path, index) => [path, index]))
  const tree = { ...request, files: [...files.values()] }
  const units = new SealedUnits(salt)
  const slots = units.slotsOf(compiler.unknownIn(tree))
  if (slots.length > 0) units.found = await exchange({ slots })
  const { configs, diagnostics, ok } = compiler.compile(tree, units)
  if (!ok) return { diagnostics, entries: units.made }
  const before = sent
  sent = new Map(configs.map((one) => [one.config.name, one]))
  const changes = mapChanges(changesBetween(before, sent), (one) => ({ config: one.config, blobs: withoutFiles(one) }))
  return { diagnostics, entries: units.made, configs: changes }
}

const failureOf = (thrown: unknown): CompileResponse => ({
  failure: thrown instanceof Error ? (thrown.stack ?? thrown.message) : String(thrown),
})

async function serve(): Promise<never> {
  let request = await exchange<CompileRequest>('started')
  for (;;) {
    const response = await compile(request).catch(failureOf)
    Atomics.store(progressCounters, 0, -1)
    request = await exchange(response)
  }
}

void serve()
