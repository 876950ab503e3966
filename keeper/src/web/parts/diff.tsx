/** A change for a reviewer: values whole, texts by lines, lists by items. */

import type { VNode } from 'preact'
import { shownValue } from '../../base/safe-text.js'
import { type Difference, type DiffPart, Mark, rowsOf, unmistakable } from '../../model/difference.js'
import { type Phrase, t } from '../words.js'
import { keeperCommand } from './commands.js'

const rowClasses: Readonly<Record<string, string>> = { [Mark.removed]: 'removed', [Mark.added]: 'added' }

const titles: Readonly<Record<string, Phrase>> = {
  repeat: '{0} changes as above',
  comments: 'Comments, order or spelling of {0}',
  file: 'File {0}',
  schema: 'Schema {0}',
  overlay: 'Overlay {0}',
  audience: 'Audience {0}',
}

/** The path of a part with its old and new value, or else what the part is about. */
export function partTitle({ kind, pointer, before, after }: DiffPart): string {
  const path = unmistakable(pointer || '/')
  const sides = [before, after].map((side) => unmistakable(shownValue(pointer, side)) || '–').join(' → ')
  if (kind === 'value') return `${path} ${sides}`
  const title = titles[kind]
  return title ? t(title, before === after ? unmistakable(after) || path : sides) : path
}

const hunks = (part: DiffPart): VNode => (
  <div class="lines">
    {rowsOf(part).map((rows) => (
      <div class="hunk">
        {rows.map(({ mark, number, text, lacksBreak }) => (
          <div class={rowClasses[mark] ?? 'dim'}>
            <span class="number">{number}</span>
            <span>
              {mark} {text}
              {lacksBreak && <i class="dim"> {t('(no line break at the end)')}</i>}
            </span>
          </div>
        ))}
      </div>
    ))}
  </div>
)

/** Shows a diff. `rest` has the arguments of the command that shows the part which the keeper left out. */
export const diffView = ({ parts, omitted, skipped }: Difference, rest?: readonly string[]): VNode => (
  <div class="diff">
    {parts.map((part, at) => (
      <>
        {part.overlays.length > 0 && part.overlays.join() !== parts[at - 1]?.overlays.join() && (
          <p class="dim">{t('with {0}', part.overlays.join(', '))}</p>
        )}
        <p class="m">{partTitle(part)}</p>
        {part.hunks.length > 0 && hunks(part)}
      </>
    ))}
    {(omitted > 0 || skipped) && (
      <>
        <p class="change">
          {skipped ? t('A part of this diff is not shown.') : t('{0} more changed lines are not shown.', omitted)}
        </p>
        {rest && keeperCommand(...rest)}
      </>
    )}
  </div>
)
