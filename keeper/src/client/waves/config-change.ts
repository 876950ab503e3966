import type { ApplyHeader, PublishResult__Output } from '@keeper/proto'
import { isErrorCode, KeeperError } from '../../base/errors.js'
import type { SourceTree } from '../../compiler/types.js'
import { applyAnswering, hasReverted } from '../applying.js'
import { sourceSubject } from '../sites/history.js'
import { sourceHeader } from '../stored-name.js'
import { keyOf, type WaveChange } from './change.js'
import type { Revertible } from './revert.js'

/** `common` is the header without the source and the holds to release, whose names differ between sites. */
export function directoryChange(
  dir: string,
  tree: SourceTree,
  common: ApplyHeader,
  options: { readonly source: string; readonly release: readonly string[] },
): Revertible {
  const { source } = options
  const files = tree.files.toSorted((a, b) => (a.path < b.path ? -1 : 1))
  const check: WaveChange['check'] = async (context, needsUndo, leftOut) => {
    const around = { leavesOut: true, leftOut }
    const header = { ...common, ...(await sourceHeader(context, dir, options)) }
    const tried = await applyAnswering(context, { ...header, dryRun: true, wave: { needsUndo, ...around } }, tree, dir)
    context.notify({ kind: 'compiled', dir, diagnostics: tried.reply.diagnostics })
    const { revision, deltas, parked, waiting, differing } = accepted(tried.reply)
    return {
      leftOut: tried.reply.leftOut,
      differing,
      waiting,
      revision: Number(revision),
      isLive: deltas.length === 0,
      names: deltas.map(({ name }) => name),
      guards: parked?.guards ?? [],
      publish: async (wave) =>
        void accepted(
          (await applyAnswering(context, { ...tried.header, dryRun: false, wave: { ...wave, ...around } }, tree, dir))
            .reply,
        ),
    }
  }
  const revert: Revertible['revert'] = async (context, revertedWave) => {
    const header = { ...common, ...(await sourceHeader(context, dir, options)), onlyRevert: true, revertedWave }
    const result = accepted((await applyAnswering(context, header, tree, dir)).reply)
    return result.deltas.length > 0 || hasReverted(result)
  }
  const key = keyOf([source, ...files.flatMap(({ path, bytes }) => [path, bytes])])
  return { subject: sourceSubject(source), key, author: common.author ?? '', check, revert }
}

/** Throws the refusal of a result. */
function accepted(result: PublishResult__Output): PublishResult__Output {
  if (result.ok) return result
  const { code = '', message = 'the files do not compile' } = result.status ?? {}
  throw new KeeperError(isErrorCode(code) ? code : 'E_INVALID_CONFIG', message)
}
