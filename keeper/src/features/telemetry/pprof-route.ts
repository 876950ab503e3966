import { pprofOf } from '@keeper/proto/wire'
import { asKeeperError, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { parseTimeRange } from '../../base/times.js'
import { type Answer, errorAnswer } from '../../http/answer.js'
import { checkParameters, decodePath, invalid } from '../../http/query.js'
import type { Asked, Route } from '../../http/route.js'
import type { Platform } from '../feature.js'
import type { LookingBack, MergeRequest } from './looking-back.js'
import { type ProfileKind, profileKinds } from './types.js'

const PREFIX = '/v1/profiles/'

type Selection = Pick<MergeRequest, 'target' | 'kind' | 'range'>

/** `GET /v1/profiles/ROLE/KIND`: the kept profiles of a time as one pprof file. */
export class PprofRoute implements Route {
  readonly paths = [`${PREFIX}TARGET`]
  /** `go tool pprof` sends no header, but it sends the password of its URL. */
  readonly takesBasic = true
  readonly errorAnswer = textOf
  readonly #platform: Pick<Platform, 'clock'>
  readonly #past: LookingBack

  constructor(platform: Pick<Platform, 'clock'>, past: LookingBack) {
    this.#platform = platform
    this.#past = past
  }

  async answer({ path, query, rights, signal }: Asked): Promise<Answer> {
    const request = readRequest(path, query, this.#platform.clock.wall())
    rights.require('read', request.target)
    const { pprof } = await this.#past
      .merged({ ...request, withProfile: false, withPprof: true }, rights, signal)
      .catch((thrown) => {
        // For a scraper, an interval without a profile is not an error, if the role has profiles of this kind.
        if (!query.has('seconds') || !asKeeperError(thrown).details?.nearestId) throw thrown
        return { pprof: emptyPprof(request.kind, request.range.sinceMs) }
      })
    return {
      status: 200,
      headers: {
        'content-type': 'application/octet-stream',
        'content-disposition': `attachment; filename="${request.kind}.pb.gz"`,
        'cache-control': 'no-store',
        'x-content-type-options': 'nosniff',
      },
      body: Buffer.from(pprof ?? ''),
    }
  }
}

function emptyPprof(kind: ProfileKind, beganMs: number): Buffer {
  const mark = kind === 'cpu' ? {} : kind === 'heap' ? ({ heap: true } as const) : { kind }
  return pprofOf({ frames: [], stacks: [], samples: 0, beganMs, durationMs: 0, pauseMs: 0, ...mark })
}

function readRequest(path: string, query: URLSearchParams, nowMs: number): Selection {
  const form = `a path such as ${PREFIX}push/room/cpu, which ends with one of ${profileKinds.join(', ')}`
  const [, target, last] =
    /^([^/=]+\/[^/=]+(?:\/[^/=]+)?)\/(\w+)$/.exec(decodePath(path.slice(PREFIX.length), form)) ?? []
  const kind = profileKinds.find((one) => one === last)
  if (!target || !kind) throw invalid(`expected ${form}`)
  checkParameters(query, ['since', 'until', 'seconds'])
  const { since, until, seconds } = Object.fromEntries(query)
  // Scrapers and `go tool pprof -seconds` add `seconds`.
  if (seconds !== undefined && (since !== undefined || !/^\d{1,9}$/.test(seconds)))
    throw invalid('seconds: expected a whole number, in place of `since`')
  const { sinceMs, untilMs } = parseTimeRange({ since: seconds ? `${seconds}s` : since, until }, nowMs)
  const endMs = Math.min(untilMs, nowMs)
  return { target, kind, range: { sinceMs: sinceMs || endMs - limits.seriesMs, untilMs: endMs } }
}

/** `go tool pprof` shows the text of an error only in this form. */
function textOf(error: KeeperError): Answer {
  const { status, headers } = errorAnswer(error)
  return {
    status,
    headers: { ...headers, 'content-type': 'text/plain; charset=utf-8', 'x-go-pprof': '1' },
    body: Buffer.from(`${error.message} (${error.code})\n`),
  }
}
