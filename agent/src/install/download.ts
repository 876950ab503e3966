/** One attempt to download an artefact. It avoids `fetch`, which decodes the body and supports no proxy. */

import { createReadStream, openSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { unescape as percentDecoded } from 'node:querystring'
import type { Transform } from 'node:stream'
import { checkServerIdentity } from 'node:tls'
import { createBrotliDecompress, createUnzip } from 'node:zlib'
import { fileNameOf } from '../artefacts/wanted.js'
import { codeOf, reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { type Copied, type InstallJob, TransientError } from './job.js'
import { proxyFor } from './proxies.js'
import type { UnpackFolder } from './tree.js'

const redirects: readonly number[] = [301, 302, 303, 307, 308]
const isTransient = (status: number): boolean => status === 408 || status === 429 || (status >= 500 && status !== 501)

const decoders: ReadonlyMap<string, () => Transform> = new Map([
  ['gzip', createUnzip],
  ['x-gzip', createUnzip],
  ['deflate', createUnzip],
  ['br', createBrotliDecompress],
])

/** Downloads into `to`. Errors name only a URL's host, because URLs may hold credentials. May reject TransientError. */
export async function download(job: InstallJob, to: UnpackFolder, onProgress: (text: string) => void): Promise<Copied> {
  const { from, sha256 } = job.artefact
  if (!from.startsWith('https://') || sha256 === undefined) throw new Error('a URL needs https and a sha256')
  const url = URL.parse(from)
  if (!url) throw new Error('its URL is not valid')
  const authorization = authorizationOf(job.login, url)
  const [name, stall] = [fileNameOf(job.artefact), new AbortController()]
  // `of` is the Content-Length, or NaN if it is unknown.
  const seen = { bytes: 0, of: Number.NaN }
  const bytesText = (): string => `${seen.bytes}${seen.of >= 0 ? ` of ${seen.of}` : ''} bytes`
  const stalled = (): void =>
    stall.abort(new TransientError(`the download stalls: no data for ${job.stallMs / 1_000} s, after ${bytesText()}`))
  const watchdog = setTimeout(stalled, job.stallMs)
  let reportedBytes = 0
  const progress = setInterval(() => {
    onProgress(seen.bytes === reportedBytes ? `the download stalls after ${bytesText()}` : `has ${bytesText()}`)
    reportedBytes = seen.bytes
  }, limits.progressMs)
  async function* bodyOf(answer: IncomingMessage): AsyncGenerator<Buffer> {
    try {
      for await (const chunk of answer) {
        watchdog.refresh()
        seen.bytes += chunk.length
        yield chunk
      }
    } catch {
      stall.signal.throwIfAborted()
      throw new TransientError(`the server cut the download after ${bytesText()}`)
    } finally {
      clearInterval(progress)
    }
  }
  try {
    const answer = await follow(url, authorization, stall.signal)
    seen.of = Number(answer.headers['content-length'])
    to.budget.expect(seen.of || 0, 1)
    const stored = await to.save(name, { mode: 0o755 }, bodyOf(answer))
    const encoding = answer.headers['content-encoding']?.toLowerCase() ?? ''
    const isRight = (sum: string | undefined): boolean => sum === sha256.toLowerCase()
    const decoded = isRight(stored) ? undefined : await decode(to, name, encoding)
    // Without Content-Length or chunked encoding, only the checksum reveals a truncated download.
    if (!isRight(stored) && !isRight(decoded) && Number.isNaN(seen.of) && !answer.headers['transfer-encoding'])
      throw new TransientError(
        `its sha256 is ${stored}, not ${sha256}: the server may have cut it after ${bytesText()}`,
      )
    const sum = decoded !== undefined && isRight(decoded) ? decoded : stored
    // A query string may hold a credential, as in a signed URL.
    return { sum, isFolder: false, isPublic: authorization === undefined && url.search === '' }
  } finally {
    clearTimeout(watchdog)
    clearInterval(progress)
    stall.abort()
  }
}

/** Undoes a Content-Encoding that the server applied unasked. Resolves with the checksum of the decoded file. */
async function decode(tree: UnpackFolder, name: string, encoding: string): Promise<string | undefined> {
  const decoder = decoders.get(encoding)?.()
  if (!decoder) return undefined
  // The file is opened first, because `save` replaces it under the same name.
  const encoded = createReadStream('', { fd: openSync(join(tree.root, name), 'r') })
  return tree.save(name, { mode: 0o755 }, encoded.pipe(decoder)).catch((error: unknown) => {
    // A decoder's error means that the file was not encoded as the header claims.
    if (/^(?:Z_|ERR_)/.test(codeOf(error))) return undefined
    throw error
  })
}

/** Builds the Authorization header: Basic for `user:password`, else Bearer. A login with either scheme is kept. */
function authorizationOf(given: string | undefined, { username, password }: URL): string | undefined {
  const basic = (pair: string): string => `Basic ${Buffer.from(pair).toString('base64')}`
  const login = given?.replace(/^\uFEFF|[\r\n]+$/g, '')
  if (login === undefined) return username || password ? basic(percentDecoded(`${username}:${password}`)) : undefined
  const hasScheme = /^(?:Basic|Bearer) /i.test(login)
  if (!hasScheme && login.includes(':')) return basic(login)
  if (/[^ -~]/.test(login)) throw new Error('its login is neither user:password nor a token of one line in ASCII')
  return hasScheme ? login : `Bearer ${login}`
}

/** Follows redirects, and resolves with a 2xx response. Only the origin of `first` gets the login. */
async function follow(first: URL, authorization: string | undefined, signal: AbortSignal): Promise<IncomingMessage> {
  for (let url = first, left: number = limits.redirectsMax; ; left--) {
    const login = url.origin === first.origin ? authorization : undefined
    const answer = await get(url, login, signal)
    const { statusCode: status = 0, headers } = answer
    if (status >= 200 && status < 300) return answer
    answer.destroy()
    const server = url.origin === first.origin ? 'the server' : `the server ${url.host}`
    if (!redirects.includes(status) || headers.location === undefined) {
      // No advice if there is a login that was withheld because a redirect led to another origin.
      const advice = login ? ': it refuses the login' : authorization ? '' : ': give a login in artefact.login'
      throw refusal(`${server} answers ${status}${status === 401 || status === 403 ? advice : ''}`, answer)
    }
    if (left === 0) throw new Error(`${server} redirects more than ${limits.redirectsMax} times`)
    const next = URL.parse(headers.location, url.href)
    if (!next || !/^https?:$/.test(next.protocol)) throw new Error(`${server} redirects to no valid URL`)
    url = next
  }
}

function refusal(reason: string, { statusCode = 0, headers }: Pick<IncomingMessage, 'statusCode' | 'headers'>): Error {
  const after = headers['retry-after'] ?? ''
  const afterMs = /^\d+$/.test(after) ? Number(after) * 1_000 : Date.parse(after) - Date.now()
  return isTransient(statusCode) ? new TransientError(reason, afterMs || 0) : new Error(reason)
}

async function get(url: URL, authorization: string | undefined, signal: AbortSignal): Promise<IncomingMessage> {
  const proxy = proxyFor(url, process.env)
  const bare = Object.assign(new URL(url), { username: '', password: '' })
  const headers = { accept: '*/*', 'accept-encoding': 'identity', 'user-agent': 'keeper-agent' }
  // An `import` of node:http, also that of the proxy's library, loads all of `fetch`. That takes 0.1 s.
  const client = process.getBuiltinModule(url.protocol === 'https:' ? 'node:https' : 'node:http')
  const agent = proxy ? new (await import('./tunnel-agent.js')).TunnelAgent(proxy, { signal }) : false
  return new Promise((resolve, reject) => {
    const request = client.request(bare, {
      headers: { ...headers, ...(authorization && { authorization }) },
      agent,
      // With the proxy agent, Node would check the certificate of an IP address against `localhost`.
      checkServerIdentity: (_host, certificate) =>
        checkServerIdentity(url.hostname.replace(/^\[|\]$/g, ''), certificate),
      signal,
    })
    signal.addEventListener('abort', () => reject(signal.reason))
    request.on('proxyConnect', (answer: IncomingMessage) => {
      if (answer.statusCode !== 200) reject(refusal(`the proxy ${proxy?.host} answers ${answer.statusCode}`, answer))
    })
    request.on('response', resolve).on('error', (error) => {
      const where = `${url.host}${proxy ? ` through the proxy ${proxy.host}` : ''}`
      const hint = /SELF_SIGNED|UNABLE_TO/.test(codeOf(error))
        ? '; NODE_EXTRA_CA_CERTS of the agent adds an authority'
        : ''
      const reason = `cannot reach ${where}: ${reasonOf(error) || codeOf(error)}`
      if (signal.aborted) reject(signal.reason)
      else if (/CERT|SIGNATURE/.test(codeOf(error))) reject(new Error(`${reason}${hint}`))
      else reject(new TransientError(reason))
    })
    request.end()
  })
}
