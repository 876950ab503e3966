/**
 * The thread that offers the stack of a blocked main thread to the keepers. It runs from the text of these functions,
 * because a bundled program has no file of the SDK. So each function may use only its parameters and globals.
 */

import type { Debugger } from 'node:inspector'
import type { ConnectionOptions } from 'node:tls'
import type { Plain, TlsFiles, TokenSource } from '@keeper/proto/wire'
import type { limits } from '../limits.js'

interface Modules {
  fs: typeof import('node:fs')
  http2: typeof import('node:http2')
  inspector: typeof import('node:inspector')
  tls: typeof import('node:tls')
  url: typeof import('node:url')
  worker_threads: typeof import('node:worker_threads')
}

type Load = <Name extends keyof Modules>(name: Name) => Modules[Name]

export interface Route {
  readonly endpoint: string
  readonly sendsToken: boolean
  /** With `tls.serverName`: the keeper's certificate must have one of these host names. */
  readonly names: readonly string[]
  readonly servername: string | undefined
}

export interface ThreadData {
  /** A counter that the main thread increments while its event loop runs. */
  readonly beats: Int32Array
  readonly routes: readonly Route[]
  readonly tls: TlsFiles | undefined
  readonly token: TokenSource
  readonly process: readonly [namespace: string, instance: string, host: string, pid: number]
  readonly limits: typeof limits.stacks
}

interface Captured {
  readonly frames?: readonly Plain.StackFrame[]
  readonly error?: string
}

interface Offer extends Captured {
  readonly blockedMs: number
  readonly id?: string
}

/** Pauses the main thread briefly to read its stack. The debugger is attached only for that, and opens no port. */
function capture(load: Load, { beats, limits }: ThreadData, beat: number): Promise<Captured> {
  const cut = (text: string): string => (text.length > limits.nameChars ? `${text.slice(0, limits.nameChars)}…` : text)
  const fileOf = (url: string): string => {
    try {
      return load('url').fileURLToPath(url)
    } catch {
      return url.startsWith('data:') ? 'data:' : url
    }
  }
  const inNativeCall = (): Captured => {
    const read = (file: string): string => load('fs').readFileSync(`/proc/${file}`, 'utf8').trim()
    const error =
      'it is blocked in a native call, such as execSync, readFileSync or pbkdf2Sync, and Node gives no stack until that returns'
    try {
      const pids = read(`self/task/${process.pid}/children`).split(' ').slice(-3)
      return {
        error: `${error}; its child processes: ${pids.map((pid) => `pid ${pid} (${read(`${pid}/comm`)})`).join(', ')}`,
      }
    } catch {
      // It has no child, or the system has no /proc.
      return { error }
    }
  }
  return new Promise((resolve) => {
    const wentOn = { error: 'it was blocked, but went on before the capture: a CPU profile shows short stalls' }
    const session = new (load('inspector').Session)()
    const urls = new Map<string, string>()
    const frameOf = ({ functionName, location }: Debugger.CallFrame): Plain.StackFrame => ({
      name: cut(functionName || '(anonymous)'),
      file: cut(fileOf(urls.get(location.scriptId) ?? '')),
      line: Math.max(0, location.lineNumber + 1),
    })
    let frames: Plain.StackFrame[] | undefined
    let isOver = false
    const end = (): void => {
      isOver = true
      const isStillBlocked = Atomics.load(beats, 0) === beat
      clearTimeout(timer)
      // Disconnecting resumes the main thread. It is deferred, because Node forbids it inside the session's callbacks.
      setImmediate(() => {
        session.disconnect()
        resolve(isStillBlocked ? (frames ? { frames } : inNativeCall()) : wentOn)
      })
    }
    session.connectToMainThread()
    const timer = setTimeout(end, limits.captureMs)
    session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url))
    let tries = 0
    session.on('Debugger.paused', ({ params }) => {
      if (isOver) return
      frames = params.callFrames.slice(0, limits.framesMax).map(frameOf)
      // Between two microtasks the stack has only Node's own frames.
      if (++tries < limits.triesMax && frames.every(({ file }) => file.startsWith('node:')))
        session.post('Debugger.stepInto')
      else end()
    })
    session.post('Debugger.enable', (error) => error || isOver || session.post('Debugger.pause'))
  })
}

/** Encodes an `OfferStackRequest` of stacks.proto, with gRPC's prefix. */
function encodeOffer(process: ThreadData['process'], { blockedMs, id = '', frames = [], error = '' }: Offer): Buffer {
  const varint = (value: number): number[] =>
    value < 128 ? [value] : [(value % 128) + 128, ...varint(Math.floor(value / 128))]
  const field = (number: number, value: string | number | Buffer): Buffer =>
    typeof value === 'number'
      ? Buffer.from([number * 8, ...varint(value)])
      : Buffer.concat([Buffer.from([number * 8 + 2, ...varint(Buffer.byteLength(value))]), Buffer.from(value)])
  const fromFirstField = (values: readonly (string | number)[]): Buffer =>
    Buffer.concat(values.map((value, at) => field(at + 1, value)))
  const bytes = Buffer.concat([
    Buffer.alloc(5),
    fromFirstField([...process, blockedMs, id]),
    ...frames.map(({ name, file, line }) => field(7, fromFirstField([name, file, line]))),
    field(8, error),
  ])
  bytes.writeUInt32BE(bytes.length - 5, 1)
  return bytes
}

/**
 * One call of `Stacks.Offer`. Resolves with the id of the keeper's request for a stack, or '' if it wants none. Rejects
 * when there is no response.
 */
async function call(load: Load, { tls, token, limits }: ThreadData, route: Route, request: Buffer): Promise<string> {
  const read = (file: string | undefined): Buffer | undefined =>
    file === undefined ? undefined : load('fs').readFileSync(file)
  const secure: ConnectionOptions | undefined = tls && {
    secureContext: load('tls').createSecureContext({
      ca: read(tls.ca),
      cert: read(tls.cert),
      key: read(tls.key),
      allowPartialTrustChain: tls.ca !== undefined,
    }),
    ...(route.servername && { servername: route.servername }),
    checkServerIdentity(host, certificate) {
      const errors = (route.names.length > 0 ? route.names : [host]).map((name) =>
        load('tls').checkServerIdentity(name, certificate),
      )
      return errors.includes(undefined) ? undefined : errors[0]
    },
  }
  const file = read(token.tokenFile)
  const secret = (file?.toString(file[0] === 0xff ? 'utf16le' : 'utf8') ?? token.token)?.trim()
  const session = load('http2').connect(`${tls ? 'https' : 'http'}://${route.endpoint}`, secure)
  const giveUp = (): void => session.destroy(new Error('the keeper does not answer'))
  let timer = setTimeout(giveUp, limits.connectMs)
  // The stream gets each error, too.
  session
    .on('error', () => {})
    .once('remoteSettings', () => {
      clearTimeout(timer)
      timer = setTimeout(giveUp, limits.offerMs)
    })
  try {
    const stream = session.request({
      ':method': 'POST',
      ':path': '/keeper.v1.Stacks/Offer',
      'content-type': 'application/grpc',
      te: 'trailers',
      ...(secret && route.sendsToken && { authorization: `Bearer ${secret}` }),
    })
    stream.end(request)
    let response = Buffer.alloc(0)
    for await (const chunk of stream) response = Buffer.concat([response, chunk]).subarray(0, 256)
    if (response.length < 5) throw new Error('the keeper refuses the offer')
    // After the prefix come the tag of field 1 and its length, one byte each.
    return response[5] === 10 ? response.toString('utf8', 7, 7 + (response[6] ?? 0)) : ''
  } finally {
    clearTimeout(timer)
    session.destroy()
  }
}

/** The thread's main loop. It connects to a keeper only while the main thread is blocked. */
async function watch(load: Load, take: typeof capture, encode: typeof encodeOffer, send: typeof call): Promise<never> {
  const { workerData, parentPort } = load('worker_threads')
  const data: ThreadData = workerData
  const { beats, limits } = data
  let [routes, failures, beat, beatAtMs, misses] = [data.routes, 0, 0, performance.now(), 0]
  parentPort?.on('message', (newer: Route[]) => {
    routes = newer
    failures = 0
  })
  // It counts missed beats and not time, because time also passes while the whole process is suspended.
  setInterval(() => {
    if (Atomics.load(beats, 0) === beat) misses++
    else [beat, beatAtMs, misses] = [Atomics.load(beats, 0), performance.now(), 0]
  }, limits.beatMs)
  for (let answer: Omit<Offer, 'blockedMs'> | undefined; ;) {
    const route = routes[failures % routes.length]
    let pauseMs: number = limits.beatMs
    // Polls a keeper while the main thread is blocked. A response with an id requests a stack, which the next call
    // carries as `answer`.
    if (route && (answer || misses >= limits.missedBeats)) {
      const request = encode(data.process, { ...answer, blockedMs: Math.round(performance.now() - beatAtMs) })
      const id = await send(load, data, route, request).catch(() => undefined)
      // If the main thread runs again, it answers the request itself, over its session.
      answer =
        id && misses >= limits.missedBeats && Atomics.load(beats, 0) === beat
          ? { id, ...(await take(load, data, beat).catch((error: Error) => ({ error: error.message }))) }
          : undefined
      // Undefined means that the call failed, so the next route is tried.
      if (id === undefined) {
        failures++
        const haveAllFailed = failures % routes.length === 0
        if (haveAllFailed) pauseMs = limits.retryMs
      }
    }
    if (!answer) await new Promise((resolve) => setTimeout(resolve, pauseMs))
  }
}

/**
 * With `keepNames`, esbuild wraps inner functions in a helper that a thread would lack. Returns code that defines a
 * stub for it. The helper's name is read from the text of `sample`.
 */
function nameHelperStub(): string {
  const sample = (): unknown => {
    const inner = (): void => {}
    return inner
  }
  const helper = /([\w$]+)\((?:\(|function)/.exec(`${sample}`.replace(/\breturn\b/g, ''))?.[1]
  return helper ? `const ${helper} = (named) => named;` : ''
}

export const threadSource = (): string => `${nameHelperStub()}(${watch})(require, ${capture}, ${encodeOffer}, ${call})`
