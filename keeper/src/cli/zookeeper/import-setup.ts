/** What an import knows before it reads the tree: its subtree, the earlier moves, and the limits of both sides. */

import type { InspectTreeResponse__Output as Inspected, TreeMove__Output } from '@keeper/proto'
import { invalidArgument } from '../../base/errors.js'
import { Op } from '../../features/zookeeper/wire.js'
import { isValidPath } from '../../model/zookeeper-paths.js'
import { isWithin } from '../../store/tree/tree.js'
import type { Subtree } from '../../store/tree/types.js'
import type { Context } from '../context.js'
import type { SourceAddress } from '../import/source-address.js'
import { parseDuration } from '../input/arguments.js'
import { findingsOf, type ImportFinding } from './findings.js'
import { isSameNode } from './plan.js'
import type { Prefix } from './prefix.js'
import { NodeError, type ZooKeeperReader } from './reader.js'
import { ZnodeSource } from './source.js'
import { limitFindings, measureSource } from './source-limits.js'
import { ZnodeTarget } from './target.js'

export interface TreeImportOptions {
  /** `user:password` for the source. */
  readonly auth?: string | undefined
  /** The node on Keeper that stands for the source's root. */
  readonly prefix?: string
  /** True for the final move, false for a rehearsal. */
  readonly replace?: boolean
  readonly force?: boolean
  readonly dryRun?: boolean
  readonly abort?: boolean
  readonly exclude?: readonly string[]
  readonly wait?: boolean
  readonly timeout?: string
}

export interface Setup {
  readonly context: Context
  readonly options: TreeImportOptions
  readonly place: SourceAddress
  readonly prefix: Prefix
  /** All paths in this object are Keeper's, so they include the prefix. */
  readonly subtree: Subtree
  readonly exclude: readonly string[]
  /** The subtrees that are left out because they have moved from this source. */
  readonly moved: readonly TreeMove__Output[]
  readonly timeoutMs: number
  readonly inspected: Inspected
  /** The record of an earlier import of this root, as it was before this command. */
  readonly before: TreeMove__Output | undefined
  /** The findings that do not depend on reading the source. */
  readonly findings: readonly ImportFinding[]
  /** The findings about the limits of both sides. They are only warnings. */
  readonly limitFindings: readonly ImportFinding[]
  readonly source: ZnodeSource
  readonly target: ZnodeTarget
}

type Given = Pick<Setup, 'context' | 'options' | 'place' | 'prefix'>

export async function setUp(given: Given, root: string, reader: ZooKeeperReader): Promise<Setup> {
  const { context, options, place, prefix } = given
  const timeoutMs = options.wait === false ? 0 : parseDuration('--timeout', options.timeout ?? '60s')
  const exclude = options.exclude?.map((path) => excludedPath(path, root)) ?? []
  const inspected = await inspect(context, root, reader)
  const before = inspected.moves.find((move) => move.root === root && move.closedFor !== 'export')
  const below = inspected.moves.filter((move) => move.root !== root && isWithin(move.root, root))
  const finished = below.filter(({ hasMoved }) => hasMoved)
  const finishedPaths = finished.map((move) => move.root)
  const exported = below.filter(({ closedFor }) => closedFor === 'export').map((move) => move.root)
  const subtree = { root, excluded: [...new Set([...exclude, ...finishedPaths, ...exported])] }
  const source = new ZnodeSource(reader, prefix, subtree, context)
  const foreign = await movedFromElsewhere(context, source, finishedPaths)
  const isOtherSource = before?.source && !before.source.split(',').some((host) => place.hosts.includes(host))
  const findings = findingsOf({
    'has-moved': before?.hasMoved && !options.replace ? [root] : [],
    'other-ensemble': foreign.filter((path) => !exclude.some((other) => isWithin(path, other))),
    'no-prefix': options.prefix === undefined ? [...new Set(inspected.moves.flatMap((move) => move.prefix || []))] : [],
    'other-source': isOtherSource && !options.force ? [root] : [],
    moved: finishedPaths,
    'left-behind': [
      ...exported,
      ...finished.flatMap(({ leftOut }) => leftOut).filter((path) => !subtree.excluded.includes(path)),
    ],
  })
  const measured = await measureSource(reader.server, inspected)
  return {
    ...given,
    subtree,
    exclude,
    timeoutMs,
    inspected,
    before,
    moved: finished.filter((move) => !foreign.includes(move.root)),
    findings,
    limitFindings: limitFindings(root, measured, inspected),
    source,
    target: new ZnodeTarget(context, subtree),
  }
}

async function inspect({ client }: Context, root: string, reader: ZooKeeperReader): Promise<Inspected> {
  // This opens the session. A ZooKeeper error is ignored here, because reading the tree reports it later.
  await reader.ask(Op.sync, '/').catch((thrown: unknown) => {
    if (!(thrown instanceof NodeError)) throw thrown
  })
  return client.call('zookeeper', 'Inspect', { root, sourceSession: String(reader.session), withPorts: true })
}

/** The moved paths at which the source has another node than the one that Keeper has imported. */
async function movedFromElsewhere(
  { client }: Context,
  source: ZnodeSource,
  paths: readonly string[],
): Promise<string[]> {
  const foreign: string[] = []
  for (const path of paths) {
    const stat = await source.stat(path)
    if (!stat) continue
    const [own] = (await client.call('zookeeper', 'ListNodes', { root: path })).nodes
    // A node that a client has made anew on Keeper says nothing about its ensemble.
    if (own && own.origin !== 'client' && !isSameNode(own, stat)) foreign.push(path)
  }
  return foreign
}

function excludedPath(given: string, root: string): string {
  const path = given.replace(/(?<=.)\/$/, '')
  if (isValidPath(path) && path !== root && isWithin(path, root)) return path
  throw invalidArgument(`--exclude: expected a full path below ${root}, got ${given}`)
}
