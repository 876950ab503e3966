/** The steps of a change from the page: the live text, the plan, the edit, and its progress. */

import type { LiveFile__Output, PublishResult__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { pathOf } from '../../model/process.js'
import { roleFileName } from '../../model/role.js'
import { headline, NO_PROCESS } from '../../model/wait-summary.js'
import { changeOf } from './changes.js'
import type { ReportedProcess } from './processes.js'
import { oneOf, required, wholeNumber } from './query.js'
import type { RequestContext } from './question.js'
import type { ActionRequest, Arrival, LiveFile, Plan } from './types.js'

/** The author of all changes from the page. The keeper adds the caller's authenticated principal to it. */
export const author = 'console'

async function readFiles(client: RequestContext['client'], name: string): Promise<LiveFile__Output[]> {
  const pieces = groupBy(await client.all('changes', 'Files', { names: [name] }), (piece) => piece.path)
  return [...pieces.values()].map((some) => ({ ...some[0], bytes: Buffer.concat(some.map(({ bytes }) => bytes)) }))
}

/** Reads one source file of a live config. Without `path` it reads the base file, not an overlay. */
async function readFile(
  { client, editing }: RequestContext,
  name: string,
  path?: string,
): Promise<LiveFile__Output & { paths: string[] }> {
  const files = await readFiles(client, name)
  const paths = files.map((one) => one.path)
  const file = path === undefined ? editing.baseOf(name, files) : files.find((one) => one.path === path)
  if (!file) throw new KeeperError('E_NOT_FOUND', `${name} has no file ${path}; it has ${paths.join(', ')}`)
  return { ...file, paths }
}

export async function liveFile(context: RequestContext<'file'>): Promise<LiveFile> {
  const name = required(context.query, 'name')
  const file = await readFile(context, name, context.query.path)
  const { path, paths, bytes } = file
  if (bytes.length > limits.consoleEditBytesMax)
    throw new KeeperError(
      'E_TOO_LARGE',
      `${path} has more than ${limits.consoleEditBytesMax} bytes: use \`keeper edit ${name}\``,
    )
  return { path, paths, revision: Number(file.revision), text: context.editing.editableText(file) }
}

export const edit = (
  { client }: RequestContext,
  { target, revision, reason, path = '', text = '' }: ActionRequest,
  dryRun: boolean,
): Promise<PublishResult__Output> =>
  // Changes.Edit requires a reason even for a dry run.
  client.edit({ name: target, baseRevision: revision, author, reason: dryRun ? 'plan' : reason, dryRun }, path, text)

export async function scale(
  context: RequestContext,
  { target: role, count = 0, reason }: ActionRequest,
  dryRun: boolean,
): Promise<PublishResult__Output> {
  const { client, editing } = context
  const target = roleFileName(role)
  const [files, { labels }] = await Promise.all([readFiles(client, target), client.call('cluster', 'Status', {})])
  // An unchanged text is sent too, so that a repeated request gets its first answer.
  const { path, after: text } = editing.withCount(files, { role, count }, labels, labels.site)
  return edit(context, { target, revision: Number(files[0]?.revision), path, text, reason }, dryRun)
}

export const planOf = ({ deltas, status, diagnostics, parked, touches, secret }: PublishResult__Output): Plan => ({
  ...(secret && { secret: secret.name }),
  refusal: status?.message ?? '',
  diagnostics,
  total: deltas.length,
  deltas: deltas.slice(0, limits.consoleListedMax),
  // This keeper has made the plan, so it knows each kind.
  touches: (touches?.groups ?? []) as NonNullable<Plan['touches']>,
  guards: parked?.guards ?? [],
})

export async function preview(context: RequestContext<'preview'>): Promise<Plan> {
  const { client, query, revision, overview } = context
  const target = required(query, 'target')
  const action = oneOf(query, 'action', ['undo', 'approve', 'rollback', 'scale']) ?? 'undo'
  const planned = async (dryRun: Promise<PublishResult__Output>): Promise<Plan> => ({
    ...planOf(await dryRun),
    revision,
  })
  if (action === 'rollback')
    return planned(client.call('changes', 'PlanRollback', { name: target, toRevision: wholeNumber(query, 'revision') }))
  if (action === 'scale')
    return planned(scale(context, { target, reason: '', count: wholeNumber(query, 'count') }, true))
  if (action === 'undo') {
    const plan = await planned(client.call('changes', 'PlanUndo', { changeSet: target }))
    const hung = (await overview()).facts.problems
      .filter(({ kind, suspects }) => kind === 'blocked' && suspects.some((one) => `r${one.revision}` === target))
      .flatMap(({ processes }) => processes)
    return { ...plan, hung }
  }
  const plan = await planned(client.call('control', 'PlanApproval', { id: target }))
  const { rollouts: promoted } = await client.call('rollouts', 'List', { target })
  // The rollout has the counts of processes, and its past deltas have none.
  return promoted[0] ? { ...plan, promoted, deltas: plan.deltas.map(({ reaches: _, ...delta }) => delta) } : plan
}

/** The arrival of a secret that no config names. */
const noArrivals = {
  summary: NO_PROCESS,
  processes: 0,
  applied: 0,
  failed: 0,
  unconfirmed: 0,
  skipped: 0,
  problems: [],
  missing: [],
  done: true,
}

/** Reports how many processes have applied the change set with the requested revision, and which have not. */
export async function arrival({ client, query, overview }: RequestContext<'arrival'>): Promise<Arrival> {
  const revision = wholeNumber(query, 'revision')
  const { set, secretUsers } = await client.call('changes', 'FindChangeSet', { changeSet: `r${revision}` })
  const names = set && !set.secret ? [...set.names, ...set.removed] : secretUsers
  if (names.length === 0) return { ...noArrivals, action: set?.action ?? '' }
  const following = { names, revision, share: 1, settled: true, timeoutMs: limits.consoleArrivalMs }
  const view = (await client.all('changes', 'Follow', following)).at(-1)
  if (!view) throw new KeeperError('E_UNAVAILABLE', `the keeper stopped following r${revision}`)
  // Follow also counts a later value as applied, such as the one that a failed rollout goes back to.
  const { sets } = await client.call('control', 'ChangeSets', { limit: limits.consoleRecentChanges })
  const own = new Set(names)
  const replaces = (one: (typeof sets)[number]): boolean =>
    set?.secret
      ? one.secret?.name === set.secret.name
      : !one.secret && [...one.names, ...one.removed].some((name) => own.has(name))
  const later = sets.findLast((one) => Number(one.revision) > revision && replaces(one))
  const { processes, applied, settling } = view
  const { facts, ...all } = await overview()
  const getsIt = ({ row, ledger }: ReportedProcess): boolean =>
    own.has(roleFileName(row.role)) || ledger.some(({ name }) => own.has(name))
  const roles = new Set(all.processes.filter(getsIt).map(({ row }) => row.role))
  // Missing heartbeats reveal a hung process before its session expires.
  const blocked = all.processes.filter(({ row }) => row.condition === 'blocked')
  // Entries with a reason sort first, because only the first entry of each process is shown.
  const missing = [
    ...blocked.filter(getsIt).map(({ row }) => ({ path: row.path, state: row.condition, reason: row.reason })),
    ...view.missing.map((row) => ({ path: pathOf(row), state: row.standing, reason: row.reason })),
    ...(settling?.unsettled ?? []).map(({ role, instance, state, reason }) => ({
      path: `${role}/${instance}`,
      state,
      reason,
    })),
  ].sort((a, b) => Number(!a.reason) - Number(!b.reason))
  const hung = new Set(blocked.flatMap(({ row }) => (row.deployed ? row.path : [])))
  return {
    action: set?.action ?? '',
    summary: headline(view),
    processes,
    applied,
    unchanged: view.unchanged,
    failed: view.rejected + view.failed + (settling?.unhealthy ?? 0),
    unconfirmed: view.written + view.signalled,
    skipped: settling?.skippedCount ?? 0,
    problems: facts.problems
      .filter(({ role, suspects }) => roles.has(role) || suspects[0]?.revision === revision)
      .slice(0, limits.consoleListedMax),
    done: view.enough && !later,
    verdict: view.verdict,
    missing: [...groupBy(missing, ({ path }) => path).values()]
      .slice(0, limits.consoleListedMax)
      .map(([one]) => ({ ...one, hangs: hung.has(one.path) })),
    ...(later && { replacedBy: changeOf(later) }),
  }
}
