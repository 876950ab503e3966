import type { Profile } from '@keeper/sdk'
import { download } from '../../base/download.js'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readPprof } from '../../base/profile/pprof.js'
import { decodePprof } from '../../base/profile/pprof-file.js'
import { folded } from '../../base/profile/pprof-sum.js'
import { safeLine } from '../../base/safe-text.js'
import { cutReason } from '../../session/wire/names.js'

/** `--pprof`: where a Go program serves its profiles. Throws E_INVALID_ARGUMENT. */
export function parsePprof(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url && /^https?:$/.test(url.protocol)) return url
  throw invalidArgument(`--pprof: expected a URL such as http://127.0.0.1:6060, got "${text}"`)
}

/**
 * Fetches a profile from a Go program: CPU without `kind`, goroutines for 'goroutine', and the heap for any object.
 * Rejects if the program returns no readable profile.
 */
export async function goProfile(
  base: URL,
  seconds: number,
  signal: AbortSignal,
  kind?: object | 'goroutine',
  isUnasked = false,
): Promise<Profile> {
  if (kind === 'goroutine' && isUnasked) await refuseLongPause(base)
  // Without `gc`, a heap profile lacks what was allocated since the last collection but one.
  const url = pageOf(base, kind === 'goroutine' ? kind : kind ? 'heap?gc=1' : `profile?seconds=${seconds}`)
  const [timeoutMs, bytesMax] = [seconds * 1_000 + limits.profileGraceMs / 2, limits.labelledProfileBytesMax]
  const { response, bytes } = await download(url, { timeoutMs, bytesMax, signal }).catch((cause: unknown) => {
    throw new Error(`${url} does not answer: does the program listen there?`, { cause })
  })
  if (!response.ok) throw new Error(`${url} answers ${response.status}: ${refusalOf(response, bytes)}`)
  if (!bytes) throw new Error(`${url} gives more than ${bytesMax} bytes`)
  try {
    // Gzip ends with the unpacked size. Go writes a sample for each goroutine that has a label of its own.
    const isLarge = bytes.readUInt32LE(bytes.length - 4) > limits.profileBytesMax
    const pprof = isLarge ? folded(decodePprof(bytes, bytesMax)) : bytes
    return { ...readPprof(pprof), pprof }
  } catch (cause) {
    throw new Error(`${url} gives no profile that can be read in ${bytesMax} bytes`, { cause })
  }
}

const pageOf = (base: URL, page: string): URL =>
  new URL(`${base.pathname.replace(/\/+$/, '')}/debug/pprof/${page}`, base)

/** Reads the index of net/http/pprof, which costs the program next to nothing. The count is 0 if it does not say. */
async function readIndex(base: URL): Promise<{ goroutines: number; mayStopTheWorld: boolean }> {
  const options = { timeoutMs: limits.goroutineCountMs, bytesMax: limits.sampleBytesMax }
  const page = await download(pageOf(base, ''), options).then(
    ({ bytes = '' }) => bytes.toString(),
    () => '',
  )
  const count = /(\d{1,9})\s*(?:<\/td>)?\s*<td><a href=["']?goroutine\?/.exec(page)?.[1]
  // Up to Go 1.18, a profile stops all goroutines. The page has no version, but from 1.20 on it has this paragraph.
  return { goroutines: Number(count ?? 0), mayStopTheWorld: !/<p>[^<]*debug=1/.test(page) }
}

/** The goroutines of a Go program; 0 if it does not say. */
export const countGoroutines = async (base: URL): Promise<number> => (await readIndex(base)).goroutines

async function refuseLongPause(base: URL): Promise<void> {
  const { goroutines, mayStopTheWorld } = await readIndex(base)
  if (goroutines === 0) throw new Error(`${pageOf(base, '')} does not count the goroutines, so the pause is unknown`)
  if (goroutines > (mayStopTheWorld ? limits.stoppedGoroutinesMax : limits.unaskedGoroutinesMax))
    throw new Error(`with ${goroutines} goroutines, it gives this profile only when you ask for it`)
}

/** Why a page gave no profile. net/http/pprof marks its own errors, such as that of a busy profiler, with a header. */
function refusalOf({ headers }: Response, body: Buffer | undefined): string {
  const said = headers.has('x-go-pprof') ? body?.toString().trim() : undefined
  return said ? safeLine(cutReason(said, limits.reasonBytesMax)) : 'does the program import net/http/pprof?'
}
