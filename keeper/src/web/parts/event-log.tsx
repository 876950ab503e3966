import type { ComponentChildren, VNode } from 'preact'
import { shownValue } from '../../base/safe-text.js'
import type { HealthClass, PathChange, TimelineEvent } from '../../features/console/types.js'
import { useDetail } from '../api.js'
import { excerpts } from '../repair/draft.js'
import { sentence, t } from '../words.js'
import { partTitle } from './diff.js'
import { configLink, mark, processLink, revisionLink, shortList } from './inline.js'
import { ago, clock } from './time.js'

const changeKinds = ['published', 'secret', 'stopped', 'started', 'takeover']
const processKinds = [
  'left',
  'lost',
  'joined',
  'active',
  'draining',
  'slot',
  'slow',
  'process-rejected',
  'process-failed',
]
const configKinds = ['published', 'held', 'released', 'process-rejected', 'process-failed']

/** Only this many lines show their changed values, because each needs a request. */
const linesWithPaths = 10

const healthOf = ({ kind, bad }: TimelineEvent): HealthClass =>
  bad ? 'wrong' : changeKinds.includes(kind) ? 'change' : 'fine'

/** Shows the first few of `total` changed values, each with its old and new value. */
export function pathList(paths: readonly PathChange[], total?: number): VNode {
  const texts = paths.map(
    ({ pointer, beforeJson, afterJson }) =>
      `${pointer} ${excerpts(shownValue(pointer, beforeJson), shownValue(pointer, afterJson)).join(' → ')}`,
  )
  return briefTexts(texts, total)
}

function briefTexts(texts: readonly string[], total?: number): VNode {
  const show = (text: string): VNode => <span>{text}</span>
  return <span class="m paths">{shortList(texts, show, total)}</span>
}

/** What a revision changed in a config. */
export function ChangedPaths({ name, revision }: { readonly name: string; readonly revision: number }): VNode {
  const { outcomes: [outcome] = [], diff } = useDetail('diff', { name, to: revision }).data ?? {}
  const parts = diff?.parts ?? []
  if (outcome?.paths.length) return pathList(outcome.paths, outcome.pathsTotal)
  return briefTexts(parts.filter(({ kind }) => kind !== 'value').map(partTitle))
}

/** Shows the text of an event, with links for the configs and processes in it. */
function linkedText({ kind, text, names }: TimelineEvent): ComponentChildren {
  // Extract the role, because a link to a process that is gone needs its full path.
  const role = / of ([^\s,:/]+\/[^\s,:/]+)/.exec(kind.startsWith('process-') ? '' : text)?.[1]
  return text.split(/([\s,:]+)/).map((word) => {
    // A name with a slash is a config, a role or a path. A name without one may be an instance.
    if (!names.includes(word)) return word
    if (word.includes('/')) return configKinds.includes(kind) ? configLink(word) : word
    return processKinds.includes(kind) ? processLink(role ? `${role}/${word}` : word) : word
  })
}

function line(event: TimelineEvent, withPaths: boolean): VNode {
  const { kind, names, text, reason, revision, loop } = event
  const [name, other] = names
  return (
    <>
      <span>
        {linkedText(event)}
        {loop && [' ', sentence('since {0}', clock(loop.firstWallMs))]}
      </span>{' '}
      {kind === 'published' && withPaths && name && !other && <ChangedPaths name={name} revision={revision} />}{' '}
      {(kind === 'published' || !text.includes(reason)) && <span class="dim">{reason}</span>}
    </>
  )
}

/** Shows events of the timeline as a table. It highlights those of the revision `chosen`. */
export function EventLog({
  events,
  chosen,
}: {
  readonly events: readonly TimelineEvent[]
  readonly chosen?: number
}): VNode {
  if (events.length === 0) return <p class="dim">{t('No lines to show.')}</p>
  return (
    <table class="log" aria-label={t('Timeline')}>
      <tbody>
        {events.map((event, at) => (
          <tr key={`${event.revision} ${event.text}`} aria-selected={event.revision === chosen || undefined}>
            <td>{clock(event.wallMs)}</td>
            <td class="narrow-off">{ago(event.wallMs)}</td>
            <td class="narrow-off">{revisionLink(event.revision)}</td>
            <td>
              {mark(healthOf(event))}
              <span class="kind">{event.kind}</span>
            </td>
            <td class="wide gaps">{line(event, at < linesWithPaths || event.revision === chosen)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
