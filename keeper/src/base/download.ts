import { Readable } from 'node:stream'

export interface Download {
  readonly response: Response
  /** Undefined if the body has more than `bytesMax`. */
  readonly bytes: Buffer | undefined
}

export interface DownloadOptions extends Pick<RequestInit, 'method' | 'headers' | 'body'> {
  /** The timeout for the whole response, including its body. */
  readonly timeoutMs: number
  readonly bytesMax: number
  readonly signal?: AbortSignal
}

/** Makes one HTTP request and reads its body. Rejects as `fetch` does, and also on a redirect or a timeout. */
export async function download(url: string | URL, options: DownloadOptions): Promise<Download> {
  const { timeoutMs, bytesMax, signal: given, ...request } = options
  const late = new AbortController()
  const timer = setTimeout(() => late.abort(new Error('no answer in time')), timeoutMs)
  const signal = AbortSignal.any(given ? [late.signal, given] : [late.signal])
  try {
    const response = await fetch(url, { ...request, signal, redirect: 'error' })
    const chunks: Buffer[] = []
    let size = 0
    // Pass the signal to the body's stream too. `fetch` can miss an abort after the headers, and a read then hangs.
    for await (const chunk of response.body ? Readable.fromWeb(response.body, { signal }) : []) {
      size += chunk.length
      if (size > bytesMax) return { response, bytes: undefined }
      chunks.push(chunk)
    }
    return { response, bytes: Buffer.concat(chunks) }
  } catch (thrown) {
    throw signal.aborted ? signal.reason : thrown
  } finally {
    clearTimeout(timer)
  }
}
