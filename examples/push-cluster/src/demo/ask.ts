import { Agent, type IncomingMessage, request } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

const agent = new Agent({ keepAlive: true, maxSockets: 128, timeout: 4_000 })

/** A GET, or with a body a POST. Rejects unless the answer is 200 and comes within 5 s. */
export async function ask<Answer>(address: string | undefined, path: string, body?: string): Promise<Answer> {
  if (address === undefined) throw new Error(`${path}: no process serves it`)
  const call = request(`http://${address}${path}`, { agent, method: body === undefined ? 'GET' : 'POST' })
  const timer = setTimeout(() => call.destroy(new Error(`${path}: no answer`)), 5_000)
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      call.on('response', resolve).on('error', reject).end(body),
    )
    const answer = await text(response)
    if (response.statusCode !== 200) throw new Error(`${path}: ${response.statusCode} ${answer.trim()}`)
    return JSON.parse(answer)
  } finally {
    clearTimeout(timer)
  }
}

/** Resolves with the first truthy result. A `look` that throws is tried again. Rejects after 90 s. */
export async function until<T>(
  what: string,
  look: () => T | Promise<T>,
  pauseMs = 50,
): Promise<Exclude<T, false | undefined>> {
  let failure = ''
  for (const end = performance.now() + 90_000; performance.now() < end; await sleep(pauseMs)) {
    try {
      const result = await look()
      if (result) return result as Exclude<T, false | undefined>
    } catch (error) {
      failure = `: ${(error as Error).message}`
    }
  }
  throw new Error(`gave up waiting until ${what}${failure}`)
}
