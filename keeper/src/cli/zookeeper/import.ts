/** `keeper import zookeeper --tree`: copies a subtree into Keeper, as a rehearsal or as the final move. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { TreeMove__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { asKeeperError, ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { closureText } from '../../model/records/tree-move.js'
import { isInSubtree } from '../../store/tree/tree.js'
import { ZXIDS_PER_EPOCH } from '../../store/tree/types.js'
import type { Context } from '../context.js'
import { parseSourceAddress } from '../import/source-address.js'
import { counted } from '../output/counted.js'
import { findingsOf, type ImportFinding, printAll, printWarnings, refusalOf } from './findings.js'
import { type Setup, setUp, type TreeImportOptions } from './import-setup.js'
import { type ImportPlan, planImport } from './plan.js'
import { Prefix } from './prefix.js'
import { ZooKeeperReader } from './reader.js'
import type { Copy, ZnodeSource } from './source.js'
import { requestBytesOf } from './source-limits.js'
import { abortMove } from './target.js'

interface Outcome {
  readonly copy: Copy
  readonly plan: ImportPlan
  readonly zxid: string
}

/**
 * Keeper's zxid starts this many epochs above the source's zxid. The source may hold more elections before its clients
 * move, and a server refuses a client that has seen a higher zxid than its own.
 */
const EPOCHS_AHEAD = 100
const POLL_MS = 500

export async function importTree(context: Context, from: string, options: TreeImportOptions): Promise<number> {
  const place = parseSourceAddress(from, 2181)
  const prefix = new Prefix(options.prefix)
  const root = prefix.onKeeper(`/${place.path.join('/')}`)
  if (prefix.isReserved(root)) throw invalidArgument('/zookeeper belongs to the server and cannot move')
  if (options.abort) return abortMove(context, root, place.hosts.join(','))
  const reader = new ZooKeeperReader(place.hosts, options.auth)
  try {
    const setup = await setUp({ context, options, place, prefix }, root, reader)
    return await (options.dryRun ? dryRun(setup) : run(setup))
  } finally {
    reader.close()
  }
}

/** True if the path belongs to a finished move, and has not gone back to ZooKeeper since. */
function isLive(moves: readonly TreeMove__Output[], path: string): boolean {
  const isExported = moves.some((move) => move.closedFor === 'export' && isInSubtree(path, move))
  const covers = ({ hasMoved, partial, root, leftOut }: TreeMove__Output): boolean =>
    hasMoved && !partial && isInSubtree(path, { root, excluded: leftOut })
  return !isExported && moves.some(covers)
}

async function planOf(setup: Setup, copy: Copy): Promise<ImportPlan> {
  const { subtree, options, inspected, before, source, target } = setup
  const { replace = false, force = false } = options
  return planImport(copy, await target.list(), {
    subtree,
    force,
    exclude: setup.exclude,
    hasMoved: isLive(inspected.moves, subtree.root),
    isMove: replace,
    replaces: replace || force || Boolean(before?.closedFor),
    nodeBytesMax: requestBytesOf(inspected) ?? inspected.nodeBytesMax,
    freeBytes: Number(inspected.freeBytes),
    isAhead: Number(inspected.zxid) > source.zxid,
  })
}

async function checkedPlanOf(setup: Setup, copy: Copy): Promise<ImportPlan> {
  const plan = await planOf(setup, copy)
  const refusal = refusalOf([...setup.findings, ...plan.findings])
  if (refusal) throw refusal
  return plan
}

/**
 * Collects the findings, including late writes to subtrees that moved earlier. This may run after a finished move, so
 * it must not fail the command.
 */
async function allFindings(
  { context, source, moved, findings, limitFindings }: Setup,
  plan: ImportPlan,
  changed: string[],
): Promise<ImportFinding[]> {
  const late: string[][] = []
  try {
    for (const { root, sourceZxid } of moved) late.push(await source.writtenAfter(root, Number(sourceZxid)))
  } catch (thrown) {
    context.output.error(`warning: cannot look for late writes in the source: ${asKeeperError(thrown).message}`)
  }
  const known = Object.fromEntries([...findings, ...plan.findings].map(({ kind, paths }) => [kind, paths]))
  return [...findingsOf({ ...known, changed, 'late-write': late.flat() }), ...limitFindings]
}

async function dryRun(setup: Setup): Promise<number> {
  const { context, source, place, subtree } = setup
  const { output } = context
  const copy = await source.read()
  const plan = await planOf(setup, copy)
  await sleep(limits.zkQuietMs)
  const findings = await allFindings(setup, plan, await source.changedSince(copy))
  const [nodes, refusal] = [plan.writes.length, refusalOf(findings)]
  if (output.json)
    output.value({ root: subtree.root, dryRun: true, nodes, ephemerals: copy.ephemerals.length, findings })
  else {
    printAll(output, findings)
    const summary = refusal ? `it would be refused (${refusal.code})` : `${counted(nodes, 'node')} would be copied`
    output.line(`zookeeper ${place.text} · dry run · ${summary}`)
  }
  return refusal?.kind.exit ?? ExitCode.done
}

async function run(setup: Setup): Promise<number> {
  const { context, options, source, place } = setup
  const [{ output }, { root }] = [context, setup.subtree]
  // Read and check everything first, so that a refused import closes nothing.
  const first = await source.read()
  const firstPlan = await checkedPlanOf(setup, first)
  // Clients may use the path on Keeper already, so a repeated move must not close it again.
  const isDone = firstPlan.isRepeated && setup.before?.hasMoved && !setup.before.closedFor && !options.force
  // A rehearsal only warns about changes in the source. A move checks for them later, and fails on any.
  const changed = options.replace ? [] : await sleep(POLL_MS).then(() => source.changedSince(first))
  const { copy, plan, ...written } = isDone
    ? { copy: first, plan: firstPlan, zxid: setup.inspected.zxid }
    : await copyClosed(setup, first)
  const findings = await allFindings(setup, plan, changed)
  const [nodes, ephemerals, zxid] = [
    plan.writes.length,
    copy.ephemerals.length,
    `0x${BigInt(written.zxid).toString(16)}`,
  ]
  const chroot = setup.prefix.isSet ? `, with the chroot ${setup.prefix.path} (HOST:2181${setup.prefix.path})` : ''
  printWarnings(output, findings)
  if (output.json) output.value({ root, nodes, ephemerals, zxid, moved: options.replace ?? false, findings })
  else {
    output.line(
      `zookeeper ${place.text} · ${nodes} nodes ${isDone ? 'were copied before' : 'copied'} · ${ephemerals} ephemeral left out · zxid ${zxid}`,
    )
    output.error(
      options.replace
        ? `${root} has moved: point its clients at the keepers${chroot}, and keep them away from the source. Each lock and election starts anew.`
        : `This is a rehearsal, for test instances only${chroot}: both sides would give the same lock. Move with --replace.`,
    )
  }
  return ExitCode.done
}

/** Closes the subtree to Keeper's clients, writes the copy, and reopens the subtree. */
async function copyClosed(setup: Setup, first: Copy): Promise<Outcome> {
  const { context, options, target, before, subtree } = setup
  const closure = {
    purpose: options.replace ? 'move' : 'rehearsal',
    source: setup.place.hosts.join(','),
    excluded: subtree.excluded,
  } as const
  const { partial } = await target.close(closure.purpose, closure.source, setup.inspected.movesDigest)
  try {
    const copy = options.replace ? await readUnused(setup, first) : first
    // Clients of Keeper could write until the subtree was closed.
    const plan = await checkedPlanOf(setup, copy)
    await target.write(plan, zxidAbove(setup.source))
    if (options.replace) await expectUnchanged(setup, copy)
    const discarded = plan.findings.find(({ kind }) => kind === 'discarded')?.paths.length ?? 0
    const prefix = setup.prefix.isSet ? setup.prefix.path : ''
    const { zxid } = await target.open({ nodes: plan.writes.length, discarded, sourceZxid: setup.source.zxid, prefix })
    return { copy, plan, zxid }
  } catch (thrown) {
    // After a failure, reopen the subtree only if Keeper's clients use it, it was open before, and no import has
    // partly written it. Any other subtree stays closed, because its locks may be held in the source.
    const { code } = asKeeperError(thrown)
    const isUsedHere = before?.hasMoved || ['E_TREE_WRITTEN', 'E_TREE_EXISTS', 'E_TREE_MOVED'].includes(code)
    const reopens = isUsedHere && !before?.closedFor && !partial && !target.hasWritten
    const isOpen = reopens && (await target.open({ aborted: true }).then(Boolean, () => false))
    // E_CONFLICT may mean that another command took over the subtree, so this command's closure is not reported.
    if (!isOpen && code !== 'E_CONFLICT') context.output.error(closureText(subtree.root, closure))
    throw thrown
  }
}

const zxidAbove = ({ zxid }: ZnodeSource): number =>
  (Math.floor(zxid / ZXIDS_PER_EPOCH) + EPOCHS_AHEAD) * ZXIDS_PER_EPOCH

/**
 * Waits until the source has no ephemeral nodes and stays unchanged for `limits.zkQuietMs`, then returns a copy.
 * Rejects with E_TREE_IN_USE.
 */
async function readUnused(setup: Setup, first: Copy): Promise<Copy> {
  const { context, source, timeoutMs } = setup
  const deadline = performance.now() + timeoutMs
  let copy = first
  if (copy.ephemerals.length > 0)
    context.output.error(`waiting up to ${timeoutMs / 1000} s: ${sessionsText(copy.ephemerals)}`)
  // Wait until the known ephemeral nodes are gone, then read again, because new ones may have appeared.
  for (; copy.ephemerals.length > 0; copy = await source.read())
    for (let live = copy.ephemerals; live.length > 0; live = await source.existing(live)) {
      if (performance.now() >= deadline) throw new KeeperError('E_TREE_IN_USE', sessionsText(live))
      await sleep(POLL_MS)
    }
  await sleep(limits.zkQuietMs)
  await expectUnchanged(setup, copy)
  return copy
}

function sessionsText(live: Copy['ephemerals']): string {
  const sessions = [...new Set(live.map(({ session }) => `0x${BigInt.asUintN(64, session).toString(16)}`))]
  const paths = briefList(live.map(({ path }) => path))
  return `the source has ephemeral nodes of ${counted(sessions.length, 'live session')} (${briefList(sessions)}): ${paths}`
}

async function expectUnchanged({ source }: Setup, copy: Copy): Promise<void> {
  const changed = await source.changedSince(copy)
  if (changed.length > 0)
    throw new KeeperError('E_TREE_IN_USE', `the source changed during the move: ${briefList(changed)}`)
}
