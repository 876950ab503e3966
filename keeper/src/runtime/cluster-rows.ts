/**
 * Gathers rows about processes from all members, because each member knows only the reports of its own connections.
 * Long lists are fetched in pages, in key order.
 */

import { encodeText } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import type { Topic } from '../node/member/topics.js'
import type { Member } from '../node/types.js'
import { MemberCall } from './member-call.js'

type MemberId = number

export interface Gathered<T> {
  readonly rows: readonly T[]
  /** Members that hold some of the rows but did not answer. */
  readonly unreachable: readonly MemberId[]
  /** A lower bound on the processes that wait to join, and so have no rows yet. Absent if there are none. */
  readonly joining?: number
}

export interface MemberRow {
  /** The member with the process's newest stream. */
  readonly member: MemberId
  readonly connected: boolean
  /** For a row derived from the log alone: the revision at which the process connected to `member`. */
  readonly since?: number
  /** Set if the process reads by HTTP and has no stream. */
  readonly reader?: true
  readonly atUnixMs?: number
}

/** Whether a row from the log alone is needed. It is not once the member of its process has answered. */
export type Needed = (member: MemberId, since: number) => boolean

/** A list of which each member holds a part. */
export interface RowSource<T extends MemberRow, Query extends object = object> {
  /** The topic of the requests between members. */
  readonly topic: Topic
  /** The rows that this member knows, including those of other members' processes. Queries and rows are JSON. */
  rows(query: Query, needed: Needed): readonly T[]
  /** Delays the answer to a query. */
  hold?(query: Query): Promise<void>
  /** Identifies a row across members. */
  keyOf(row: T): string
  /** The processes that wait to join at this member. */
  joining?(): number
}

export interface ClusterRowsOptions {
  readonly member: Pick<Member, 'ask' | 'linearizableRead' | 'memberList' | 'onAsk' | 'status' | 'store'>
  readonly limits: { readonly ledgerAskMs: number; readonly ledgerPageBytes: number }
}

/** Serves this member's rows from `source` until closed, and gathers the rows of the others. */
export class ClusterRows<T extends MemberRow, Query extends object = object> {
  readonly #options: ClusterRowsOptions
  readonly #source: RowSource<T, Query>
  readonly #call: MemberCall<Query & { readonly after: string }, Page<T> | Uint8Array>

  constructor(options: ClusterRowsOptions, source: RowSource<T, Query>) {
    this.#options = options
    this.#source = source
    this.#call = new MemberCall(options.member, source.topic, (question) => this.#answer(question))
  }

  close(): void {
    this.#call.close()
  }

  /**
   * The rows of all members. For a member that does not answer, the rows come from the local store.
   * `revisions` has the system revision of each other member that answered. A member may hold its answer for `holdMs`.
   */
  async gather(query: Query, holdMs = 0): Promise<Gathered<T> & { readonly revisions: ReadonlyMap<MemberId, number> }> {
    const { member, limits } = this.#options
    const ask = async (id: MemberId): Promise<[MemberId, Answer<T>]> => [
      id,
      await readPages<T>((after) => this.#call.at(id, { ...query, after }, limits.ledgerAskMs + holdMs)),
    ]
    const [{ answers: all }] = await Promise.all([this.#call.others(ask), this.#source.hold?.(query)])
    const answers = new Map(all)
    const newest = Math.max(0, ...[...answers.values()].map(({ revision }) => revision))
    // Catch up first, or a process that moved between two members during the requests could be missed.
    if (newest > member.store.revision('system')) await member.linearizableRead().catch(() => {})
    const joining = all.reduce((sum, [, answer]) => sum + answer.joining, this.#joining)
    const needed: Needed = (id, since) => since > (answers.get(id)?.revision ?? -1)
    const own = this.#source
      .rows(query, needed)
      .filter((row) => row.since === undefined || needed(row.member, row.since))
    return {
      ...merged(this.#ownId, own, answers, this.#source.keyOf),
      ...(joining > 0 && { joining }),
      revisions: new Map(all.map(([id, { revision }]) => [id, revision])),
    }
  }

  get #joining(): number {
    return this.#source.joining?.() ?? 0
  }

  get #ownId(): MemberId {
    return this.#options.member.status().identity.memberId
  }

  /** Returns only the rows of this member's own processes. */
  async #answer(query: Query & { readonly after: string }): Promise<Uint8Array> {
    const { member, limits } = this.#options
    const { after = '' } = query
    if (after === '') await this.#source.hold?.(query)
    const { trouble } = member.status()
    // This member's processes have moved to other members, and it cannot know that.
    if (trouble?.clients === 'refused') throw new KeeperError('E_UNAVAILABLE', trouble.reason)
    const ownId = this.#ownId
    const rows = this.#source.rows(query, (id) => id === ownId).filter((row) => row.member === ownId)
    const page = { revision: member.store.revision('system'), joining: this.#joining, bytesMax: limits.ledgerPageBytes }
    return encodePage(rows, this.#source.keyOf, after, page)
  }
}

interface Page<T> {
  /** The system revision that the member had applied. */
  readonly revision: number
  readonly joining: number
  readonly items: readonly T[]
  /** Key of the last item, if more pages follow. */
  readonly next?: string
}

/** The page after key `after`, '' for the first, of about `bytesMax` bytes. Items are JSON. */
function encodePage<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
  after: string,
  { revision, joining, bytesMax }: { readonly revision: number; readonly joining: number; readonly bytesMax: number },
): Uint8Array {
  const keyed = items.map((item) => ({ key: keyOf(item), item })).filter(({ key }) => after === '' || key > after)
  keyed.sort((a, b) => (a.key < b.key ? -1 : 1))
  const parts: string[] = []
  let bytes = 0
  for (const { item } of keyed) {
    const text = JSON.stringify(item)
    bytes += Buffer.byteLength(text) + 1
    if (parts.length > 0 && bytes > bytesMax) break
    parts.push(text)
  }
  const last = keyed[parts.length - 1]
  const next = last && parts.length < keyed.length ? `,"next":${JSON.stringify(last.key)}` : ''
  return encodeText(`{"revision":${revision},"joining":${joining},"items":[${parts.join(',')}]${next}}`)
}

/** All pages from one member, as of `revision` or later. */
type Answer<T> = Omit<Page<T>, 'next'>

/** Fetches all pages. Rejects like `ask`, or with E_FRAME_GARBAGE for a malformed page. */
async function readPages<T>(ask: (after: string) => Promise<unknown>): Promise<Answer<T>> {
  const all: T[] = []
  let revision = Number.MAX_SAFE_INTEGER
  let joining = 0
  for (let after: string | undefined = ''; after !== undefined;) {
    const page: Page<T> = checkPage(await ask(after))
    all.push(...page.items)
    revision = Math.min(revision, page.revision)
    joining = Math.max(joining, page.joining)
    after = page.next
  }
  return { revision, joining, items: all }
}

function checkPage<T>(answer: unknown): Page<T> {
  const page = answer as Page<T> | undefined
  if (Array.isArray(page?.items) && Number.isSafeInteger(page.revision)) return page
  throw new KeeperError('E_FRAME_GARBAGE', 'a member answered with something other than a page')
}

/** True if `row` is a newer report of the same HTTP reader. Such a process may poll another member each time. */
const isLaterReport = (row: MemberRow, known: MemberRow): boolean =>
  row.reader === true && known.reader === true && (row.atUnixMs ?? 0) > (known.atUnixMs ?? 0)

/**
 * Merges the members' answers into the local rows. If a process that is changing members has a row at both, the
 * connected row wins.
 */
function merged<T extends MemberRow>(
  ownId: MemberId,
  own: readonly T[],
  answers: ReadonlyMap<MemberId, Answer<T>>,
  keyOf: (row: T) => string,
): Gathered<T> {
  const rows = new Map(own.map((row) => [keyOf(row), row]))
  for (const [member, { items }] of answers)
    for (const row of items) {
      const key = keyOf(row)
      const known = rows.get(key)
      // A member's own row replaces a local row about that member, a disconnected row, or an older HTTP report.
      const isNewer =
        !known || known.member === member || (row.connected && !known.connected) || isLaterReport(row, known)
      if (row.member === member && isNewer) rows.set(key, row)
    }
  const all = [...rows.values()]
  const silent = all.map(({ member }) => member).filter((member) => member !== ownId && !answers.has(member))
  return { rows: all, unreachable: [...new Set(silent)] }
}
