/** Fetches a program's Prometheus metrics. Agents and `keeper exec` share it. */

import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { finished } from 'node:stream/promises'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { connectTo, deadlineIn, type ProbeTarget } from './probe.js'

/** Where Prometheus looks by default. */
const METRICS_PATH = '/metrics'

/** The program has answered, but not with its metrics. */
class WrongPage extends Error {}

/** Resolves with whole lines, among them all that have one of `names`. Rejects with a reason for people, which quotes nothing of the answer. */
export async function scrape(target: ProbeTarget, names: readonly string[]): Promise<string> {
  const { host, port, path = METRICS_PATH } = target
  using deadline = deadlineIn(limits.scrapeMs)
  const { signal } = deadline
  // A search for `requests` finds `requests_total` too.
  const stems = names.filter((name) => !names.some((other) => other !== name && name.includes(other)))
  let socket: Socket | undefined
  try {
    // A connection that stayed open would hold up the program's stop, and always reach the same worker.
    socket = await connectTo(target, signal)
    const request = get({ host, port, path, createConnection: () => socket }).on('error', () => {})
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    if (response.statusCode !== 200)
      throw new WrongPage(`answers ${response.statusCode}: name the right page in deploy.metrics, or by --metrics`)
    const kept: Buffer[] = []
    let size = 0
    response.on('data', (chunk: Buffer) => {
      size += chunk.length
      if (size <= limits.scrapeBytesMax) kept.push(...withoutOtherLines(chunk, stems))
      else response.destroy(new WrongPage(`has more than ${limits.scrapeBytesMax / 2 ** 20} MiB`))
    })
    await finished(response)
    // A body without a length ends with its connection, also with one that the timeout has closed.
    signal.throwIfAborted()
    return Buffer.concat(kept).toString()
  } catch (cause) {
    const why = signal.aborted ? ` within ${limits.scrapeMs / 1_000} s` : `: ${reasonOf(cause)}`
    throw new Error(`${path} on port ${port} ${cause instanceof WrongPage ? cause.message : `does not answer${why}`}`, {
      cause,
    })
  } finally {
    socket?.destroy()
  }
}

/** Drops the whole lines of a chunk without a name, because the garbage of whole pages would cost most of the time. */
function withoutOtherLines(chunk: Buffer, names: readonly string[]): Buffer[] {
  if (names.some((name) => chunk.includes(name))) return [chunk]
  return [chunk.subarray(0, chunk.indexOf('\n') + 1), chunk.subarray(chunk.lastIndexOf('\n') + 1)]
}
