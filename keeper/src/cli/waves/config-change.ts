/** `keeper apply` with several sites. */

import type { PublishResult__Output } from '@keeper/proto'
import { isErrorCode, KeeperError } from '../../base/errors.js'
import { type ApplyOptions, applyAnswering, directoryHeader, runHeader } from '../client/applying.js'
import { oneSiteError } from '../client/context.js'
import { sourceHeader, sourceNameOf } from '../client/stored-name.js'
import { waitForUnchanged } from '../client/waiting-for-unchanged.js'
import { isPlanFile } from '../files/plan-file.js'
import { readDirectory } from '../files/read-directory.js'
import type { WaveOptions } from '../input/waves.js'
import { hasReverted } from '../output/files-state.js'
import { printDiagnostics } from '../output/published.js'
import { sourceSubject } from '../sites/history.js'
import type { Several } from '../sites/several.js'
import { strayOverlays } from '../sites/stray-overlays.js'
import { type Change, keyOf } from './change.js'
import type { Revertible } from './revert.js'
import { runWaves } from './run.js'

export async function applyInWaves(
  several: Several,
  dir: string,
  options: ApplyOptions & WaveOptions,
): Promise<number> {
  if (await isPlanFile(dir)) throw oneSiteError('a saved plan')
  const tree = await readDirectory(dir, several.output)
  several.output.error(strayOverlays(tree, several.choice.file))
  const source = sourceNameOf(dir, options)
  const common = { ...runHeader(several.namespace, options), ...(await directoryHeader(dir, options, several.output)) }
  const files = tree.files.toSorted((a, b) => (a.path < b.path ? -1 : 1))
  const check: Change['check'] = async (context, needsUndo, leftOut) => {
    const around = { leavesOut: true, leftOut }
    const header = { ...common, ...(await sourceHeader(context, dir, options)) }
    const tried = await applyAnswering(context, { ...header, dryRun: true, wave: { needsUndo, ...around } }, tree, dir)
    printDiagnostics(context.output, tried.reply.diagnostics, dir)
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
      waitForUnchanged: (at, wait, waiter, names) =>
        waitForUnchanged(at, tree, wait, waiter, (name) => names.has(name) && !waiting.includes(name)),
    }
  }
  const revert: Revertible['revert'] = async (context, revertedWave) => {
    const header = { ...common, ...(await sourceHeader(context, dir, options)), onlyRevert: true, revertedWave }
    const result = accepted((await applyAnswering(context, header, tree, dir)).reply)
    return result.deltas.length > 0 || hasReverted(result)
  }
  const key = keyOf([source, ...files.flatMap(({ path, bytes }) => [path, bytes])])
  return runWaves(several, { subject: sourceSubject(source), key, author: common.author ?? '', check, revert }, options)
}

/** Throws the refusal of a result. */
function accepted(result: PublishResult__Output): PublishResult__Output {
  if (result.ok) return result
  const { code = '', message = 'the files do not compile' } = result.status ?? {}
  throw new KeeperError(isErrorCode(code) ? code : 'E_INVALID_CONFIG', message)
}
