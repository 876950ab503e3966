import type { RangeRequest } from './gen/keeper/v1/RangeRequest.js'
import type { RangeResponse__Output } from './gen/keeper/v1/RangeResponse.js'

const noEnd = Buffer.alloc(0)
/** A key with this zero byte appended is the smallest key after it. */
const afterKey = Buffer.alloc(1)

/**
 * Reads a whole range at one revision, page by page. A keeper limits each page by bytes and keys and sets `more`. The
 * next page begins after the last key. The last page has `more` if `limit` cut the range short. Only the first page
 * has `count`.
 */
export async function* rangePages(
  request: RangeRequest,
  ask: (request: RangeRequest) => Promise<RangeResponse__Output>,
): AsyncGenerator<RangeResponse__Output> {
  const limit = request.limit || Number.POSITIVE_INFINITY
  let next = request
  let { revision = 0 } = request
  for (let given = 0; ;) {
    const page = await ask(next)
    yield page
    // Revision 0 means the latest. Later pages use the revision of the first page.
    if (Number(revision) === 0) revision = page.revision
    given += page.kvs.length
    const last = page.kvs.at(-1)
    const isSingleKey = (request.rangeEnd ?? noEnd).length === 0
    if (!page.more || !last || given >= limit || isSingleKey) return
    next = {
      ...request,
      withoutCount: true,
      key: Buffer.concat([last.key, afterKey]),
      limit: limit === Number.POSITIVE_INFINITY ? 0 : limit - given,
      revision,
    }
  }
}
