/** Prints the watches of changes without steps. */

import type { PublishResult__Output, WatchView__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { verdictText, verdictWord, watchText } from '../../client/verdict-text.js'
import { ago, type Output, paint } from './output.js'
import { plain } from './plain.js'
import { errorLines } from './rollout-view.js'

/** For a command that does not wait: says what the keepers do with its change. */
export function printWatch(
  output: Output,
  { watch, revision }: Pick<PublishResult__Output, 'watch' | 'revision'>,
): void {
  if (watch && !output.json) output.error(watchText(watch, `r${revision}`))
}

/** True while the keepers watch it, or while it stays with a verdict that is not good. */
export const isOpenWatch = ({ verdict }: WatchView__Output): boolean =>
  verdict?.state !== 'good' && verdict?.fate !== 'went-back'

export function printWatches(output: Output, watches: readonly WatchView__Output[]): void {
  for (const view of watches)
    if (output.json) output.value({ watch: plain(view) })
    else output.line(watchLines(output, view))
}

function watchLines(output: Output, view: WatchView__Output): string[] {
  const { revision, names, author, wallMs, verdict } = view
  if (!verdict) return []
  const head = `${paint(output, 'bold', briefList(names))}  r${revision}  ${verdictWord(verdict)}`
  const said = verdictText({ ...verdict, revision }, output.siteOption)
  const accept = isOpenWatch(view) && verdict.state !== 'pending'
  return [
    `${head} · published ${ago(Number(wallMs), Date.now())} by ${author}`,
    ...(said
      ? [`  ${said}${accept ? ` · accept it: keeper rollout resume r${revision}${output.siteOption}` : ''}`]
      : []),
    ...errorLines(verdict),
  ]
}
