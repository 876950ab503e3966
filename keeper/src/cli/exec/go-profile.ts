import type { Profile } from '@keeper/sdk'
import { download } from '../../base/download.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readPprof } from '../../base/profile/pprof.js'
import { safeLine } from '../../base/safe-text.js'
import { cutReason } from '../../session/wire/names.js'

/** `--pprof`: where a Go program serves its profiles. Throws E_INVALID_ARGUMENT. */
export function parsePprof(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url && /^https?:$/.test(url.protocol)) return url
  throw new KeeperError('E_INVALID_ARGUMENT', `--pprof: expected a URL such as http://127.0.0.1:6060, got "${text}"`)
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
): Promise<Profile> {
  const page = kind === 'goroutine' ? kind : kind ? 'heap' : `profile?seconds=${seconds}`
  const url = new URL(`${base.pathname.replace(/\/+$/, '')}/debug/pprof/${page}`, base)
  const [timeoutMs, bytesMax] = [seconds * 1_000 + limits.profileGraceMs / 2, limits.profileBytesMax]
  const { response, bytes } = await download(url, { timeoutMs, bytesMax, signal }).catch((cause: unknown) => {
    throw new Error(`${url} does not answer: does the program listen there?`, { cause })
  })
  if (!response.ok) throw new Error(`${url} answers ${response.status}: ${refusalOf(response, bytes)}`)
  if (!bytes) throw new Error(`${url} gives more than ${bytesMax} bytes`)
  try {
    return { ...readPprof(bytes), pprof: bytes }
  } catch (cause) {
    throw new Error(`${url} gives no profile that can be read`, { cause })
  }
}

/** Why a page gave no profile. net/http/pprof marks its own errors, such as that of a busy profiler, with a header. */
function refusalOf({ headers }: Response, body: Buffer | undefined): string {
  const said = headers.has('x-go-pprof') ? body?.toString().trim() : undefined
  return said ? safeLine(cutReason(said, limits.reasonBytesMax)) : 'does the program import net/http/pprof?'
}
