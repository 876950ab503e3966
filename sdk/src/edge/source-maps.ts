/** Finds the names and places that functions have in the sources of a bundled or compiled program. */

import { once } from 'node:events'
import { readFile, stat } from 'node:fs/promises'
import { findSourceMap, SourceMap } from 'node:module'
import { isAbsolute } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import { limits } from '../limits.js'
import { mappingsAt } from './mappings.js'
import { nameHelperStub } from './stack-thread.js'

/** A function as V8 names it. Lines and columns count from 0. */
export interface CallFrame {
  readonly functionName: string
  readonly url: string
  readonly lineNumber: number
  readonly columnNumber: number
}

type Place = Pick<CallFrame, 'lineNumber' | 'columnNumber'>

/** Runs work that blocks the thread. */
type During = <T>(work: () => T) => T | Promise<T>

interface Tools {
  readonly readFile: typeof readFile
  readonly SourceMap: typeof SourceMap
  readonly during: During
  readonly mappingsAt: typeof mappingsAt
}

interface Script {
  readonly href: string
  readonly frames: readonly CallFrame[]
}

/** Returns the frame that each given one has in the sources. Without a source map it stays as it is. */
export async function inSources(all: readonly CallFrame[], during: During): Promise<Map<CallFrame, CallFrame>> {
  const byUrl = new Map<string, CallFrame[]>()
  for (const frame of all) byUrl.get(frame.url)?.push(frame) ?? byUrl.set(frame.url, [frame])
  const [small, large]: [Script[], Script[]] = [[], []]
  for (const [url, frames] of byUrl) {
    if (!url.startsWith('file:') && !isAbsolute(url)) continue
    const file = isAbsolute(url) ? pathToFileURL(url) : new URL(url)
    const { size } = await stat(file).catch(() => ({ size: 0 }))
    const scripts = size > limits.mappedScriptBytesMax ? large : small
    scripts.push({ href: file.href, frames })
  }
  const found = new Map<CallFrame, CallFrame>()
  const note = ({ frames }: Script, sources: readonly CallFrame[] = []): void => {
    for (const [at, frame] of frames.entries()) found.set(frame, sources[at] ?? frame)
  }
  const ofThread = large.length > 0 ? await inThread(large).catch(() => undefined) : []
  for (const [at, script] of large.entries()) note(script, ofThread?.[at])
  // A loader such as tsx compiles in memory and gives its maps to Node.
  const compiled = large.filter(({ href }) => /\.[cm]?tsx?$/.test(href))
  for (const script of [...small, ...compiled]) {
    const read = async (): Promise<CallFrame[] | undefined> =>
      await lookUp({ readFile, SourceMap, during, mappingsAt }, script, await during(() => findSourceMap(script.href)))
    note(script, await read().catch(() => undefined))
  }
  return found
}

/** Parsing the map of a large bundle takes a second, so another thread does it. */
async function inThread(scripts: readonly Script[]): Promise<(CallFrame[] | undefined)[]> {
  const source = `${nameHelperStub()}
    const { parentPort, workerData } = require('node:worker_threads')
    const tools = { ...require('node:fs/promises'), SourceMap: require('node:module').SourceMap, during: (work) => work() }
    tools.mappingsAt = ${mappingsAt}
    ;(async () => {
      const found = []
      for (const script of workerData) found.push(await (${lookUp})(tools, script).catch(() => undefined))
      parentPort.postMessage(found)
    })()`
  const resourceLimits = { maxOldGenerationSizeMb: limits.sourceMapHeapMegabytes }
  // The program's preloads and loaders must not run in this thread.
  const worker = new Worker(source, { eval: true, workerData: scripts, execArgv: [], env: {}, resourceLimits })
  try {
    const [found] = await once(worker, 'message', { signal: AbortSignal.timeout(limits.sourceMapMs) })
    return found
  } finally {
    void worker.on('error', () => {}).terminate()
  }
}

/**
 * Translates the frames of one script; undefined if it has no source map. It also runs from its text in a thread, so it
 * may use only its parameters and globals.
 */
async function lookUp(tools: Tools, script: Script, known?: SourceMap): Promise<CallFrame[] | undefined> {
  let [map, base] = [known, new URL(script.href)]
  const text = await tools.readFile(base, 'utf8').catch(() => '')
  const lines = text.split('\n')
  /** Where the identifier `word` may stand in the declaration that ends at a function's parameters, nearest first. */
  const placesOf = (word: string, { lineNumber, columnNumber }: CallFrame): Place[] => {
    const line = lines[lineNumber] ?? ''
    const isConstructor = /constructor\s*$/.test(line.slice(Math.max(0, columnNumber - 20), columnNumber))
    const from = Math.max(0, columnNumber - (isConstructor ? 10_000 : 200))
    const token = `(?<![\\w$])${word.replaceAll('$', '\\$')}(?![\\w$])`
    const declaration = isConstructor
      ? `(?<=class\\s+)${token}|${token}(?=\\s*=\\s*class\\b)`
      : `${token}(?=(?:\\.[\\w$]+)*\\s*(?:[=:]\\s*(?:async\\s*)?(?:function\\s*\\*?\\s*)?)?$)`
    const found = line.slice(from, columnNumber).matchAll(new RegExp(declaration, 'g'))
    return Array.from(found, ({ index }) => ({ lineNumber, columnNumber: from + index }))
      .reverse()
      .slice(0, 2)
  }
  const words = /[\w$]+/g
  if (!map) {
    const name = /^\/\/# sourceMappingURL=(\S+)\s*$/.exec(text.slice(text.lastIndexOf('//# sourceMappingURL=')))?.[1]
    if (!name) return undefined
    const inline = /^data:application\/json[^,]*;base64,(.*)$/.exec(name)?.[1]
    if (!inline) base = new URL(name, base)
    const json = inline ? Buffer.from(inline, 'base64') : await tools.readFile(base)
    map = await tools.during(() => {
      const payload = JSON.parse(json.toString())
      // Node's SourceMap ignores `sourceRoot`.
      if (payload.sourceRoot) base = new URL(payload.sourceRoot.replace(/\/?$/, '/'), base)
      if (payload.sections) return new tools.SourceMap(payload)
      const names = script.frames.flatMap((frame) =>
        (frame.functionName.match(words) ?? []).flatMap((word) => placesOf(word, frame)),
      )
      const mappings = tools.mappingsAt(payload.mappings, [...script.frames, ...names])
      return new tools.SourceMap({ ...payload, sourcesContent: [], mappings })
    })
  }
  const originalOf = (word: string, frame: CallFrame): string => {
    for (const { lineNumber, columnNumber } of placesOf(word, frame)) {
      const entry = map.findEntry(lineNumber, columnNumber) as { generatedColumn?: number; name?: string }
      if (entry.generatedColumn === columnNumber && entry.name) return entry.name
    }
    return word
  }
  return script.frames.map((frame) => {
    const entry = map.findEntry(frame.lineNumber, frame.columnNumber)
    if (!('originalSource' in entry) || !URL.canParse(entry.originalSource, base.href)) return frame
    return {
      functionName: frame.functionName.replace(words, (word) => originalOf(word, frame)),
      url: new URL(entry.originalSource, base).href,
      lineNumber: entry.originalLine,
      columnNumber: entry.originalColumn,
    }
  })
}
