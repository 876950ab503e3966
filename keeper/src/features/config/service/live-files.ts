/** Changes.Files, Diff and Edit: source files of live configs, differences between revisions, and edits. */

import type {
  DiffRequest__Output,
  EditRequest__Output,
  FilesRequest__Output,
  PlannedConfig,
  LiveFile as WireFile,
  PublishResult as WireResult,
} from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { storedFormatOf } from '../../../compiler/formats/parse.js'
import type { CompileOutput, SourceFile } from '../../../compiler/types.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { escapedSource, plainName, qualifierOf } from '../../../model/sources.js'
import { type Caller, type Sink, uint } from '../../../session/grpc/calls.js'
import { wireStatus } from '../../../session/grpc/wire-status.js'
import type { ConfigContext } from '../context.js'
import { comparisonOf, RecordSides } from '../plan/deltas.js'
import { byPath, filesOf } from '../plan/edit.js'
import { sourceFinder } from '../records/owners.js'
import { viewOf } from '../records/view.js'
import type { EditRequest } from '../requests.js'
import { reviewConfig } from '../review/review-config.js'
import type { PublishView } from '../types.js'
import { refusals, wireDiagnostics, wireResult } from './apply.js'
import { recordAt } from './effective.js'
import { wireConfig } from './plan.js'
import { affectedLimit, requesterOf, spreadOf } from './publish-request.js'
import { gather } from './tree-gatherer.js'
import { differFor } from './wire-difference.js'

/** Rejects with E_NOT_FOUND if a config is not live, or if the source has no config that the client may read. */
export async function sendFiles(
  { member }: ConfigContext,
  { namespace, names, source }: FilesRequest__Output,
  sink: Sink<WireFile>,
  { signal, rights }: Caller,
): Promise<void> {
  await member.linearizableRead({ signal })
  const view = viewOf(member.store, namespace || DEFAULT_NAMESPACE)
  for (const name of names) {
    const live = view.config(name)
    if (!live) throw new KeeperError('E_NOT_FOUND', `no config ${name}`, { name })
    if (live.record.removed)
      throw new KeeperError('E_NOT_FOUND', `${name} was removed at r${live.modRevision}`, { name })
  }
  const asked = new Set(names)
  const files = liveFiles(
    view,
    (config, itsSource) =>
      // An empty list of names means all configs, and an empty `source` means all sources.
      (asked.size === 0 || asked.has(config)) && (source === '' || source === itsSource) && rights.may('read', config),
  )
  if (source !== '' && files.length === 0) {
    const message = `no source ${source} has a config that you may read: \`keeper status\` lists the sources`
    throw new KeeperError('E_NOT_FOUND', message)
  }
  for (const file of files) {
    // An empty file is sent too, as one empty piece.
    for (let at = 0; at === 0 || at < file.bytes.length; at += limits.blobChunkBytes) {
      const bytes = Buffer.from(file.bytes.subarray(at, at + limits.blobChunkBytes))
      const last = at + limits.blobChunkBytes >= file.bytes.length
      if (!sink.send({ ...file, bytes, last })) await sink.writable()
    }
  }
}

interface LiveFile extends SourceFile {
  readonly config: string
  readonly revision: number
  readonly source: string
  readonly format: string
}

/**
 * Returns the files of live configs, by path. If several sources have settings or `_shared/` files with the same path,
 * those stored under a source-qualified name go below `_sources/SOURCE/`, which the compiler ignores. Throws
 * E_NOT_FOUND for a deleted file.
 */
function liveFiles(view: PublishView, isWanted: (config: string, source: string) => boolean): LiveFile[] {
  const sourceOf = sourceFinder(view)
  const configs = view
    .configs()
    .filter(({ record }) => !record.removed && isWanted(record.name, sourceOf(record.name) ?? ''))
  // `plainName` is the config name without its source qualifier.
  const byPlainName = groupBy(configs, ({ record }) => plainName(record.name))
  const files = configs.flatMap(({ record, modRevision }) => {
    const source = sourceOf(record.name) ?? ''
    const clashes = qualifierOf(record.name) !== undefined && byPlainName.get(plainName(record.name))?.length !== 1
    const folder = clashes ? `_sources/${escapedSource(source)}/` : ''
    const about = { config: record.name, revision: modRevision, source }
    const formats = record.files.map(storedFormatOf)
    return filesOf(view, record).map(({ path, bytes }, at) => ({
      path: `${folder}${path}`,
      bytes,
      format: formats[at] ?? '',
      ...about,
    }))
  })
  return files.sort(byPath)
}

/** Compares two revisions, in the form of a plan. Throws E_NOT_FOUND. */
export async function diff(
  { member }: ConfigContext,
  request: DiffRequest__Output,
  { rights, signal }: Caller,
): Promise<PlannedConfig> {
  const { store } = member
  const which = { namespace: request.namespace || DEFAULT_NAMESPACE, name: request.name }
  const from = { revision: uint('from_revision', request.fromRevision), stepsBack: request.fromStepsBack }
  const to = { revision: uint('to_revision', request.toRevision), stepsBack: request.toStepsBack }
  const before = recordAt(store, { ...which, ...from })
  const after = recordAt(store, { ...which, ...to })
  const draft = { record: after.record, before: { record: before.record, modRevision: before.revision } }
  const values = { fresh: new Map(), stored: store }
  const reviewed = reviewConfig(draft, comparisonOf(values), undefined, request.wholeDiff)
  const differ = differFor(rights, { size: request.wholeDiff ? 'whole' : 'response', signal })
  const diffs = await differ.ofReviewed(reviewed, new RecordSides(before.record, after.record, values))
  return { ...wireConfig(reviewed, diffs), toRevision: after.revision }
}

export async function edit(
  context: ConfigContext,
  requests: AsyncIterable<EditRequest__Output>,
  sink: Sink<WireResult>,
  caller: Caller,
): Promise<void> {
  const { header, tree } = await gather(requests)
  const { files } = tree
  if (header.reason.trim() === '') throw invalidArgument('an edit needs a reason')
  if (files.length === 0) throw invalidArgument('an edit without a file')
  let output: CompileOutput | undefined
  const request: EditRequest = {
    namespace: header.namespace,
    name: header.name,
    baseRevision: uint('base_revision', header.baseRevision),
    author: header.author || caller.principal,
    reason: header.reason,
    dryRun: header.dryRun,
    spreadMs: spreadOf(header.spreadMs),
    affected: affectedLimit(header.maxAffected),
    ...requesterOf(caller),
    files,
    compile: (tree) => context.compiler.compile(tree, { isUrgent: true }),
    onCompiled(compiled) {
      output = compiled
    },
  }
  try {
    sink.send(await wireResult(await context.publisher.edit(request), caller.rights))
  } catch (error) {
    if (!(error instanceof KeeperError) || !refusals.has(error.code)) throw error
    const diagnostics = wireDiagnostics(output?.diagnostics ?? [])
    sink.send({ ok: false, changed: false, diagnostics, status: wireStatus(error) })
  }
}
