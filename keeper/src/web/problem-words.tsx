/** Shows the sentences of a problem in the reader's language, with links. */

import type { ComponentChildren } from 'preact'
import type { Problem } from '../features/console/types.js'
import { type Part, type Sentence, wordingOf } from '../model/problems/words.js'
import { hrefOf } from './address.js'
import { Command, keeperCommand } from './parts/commands.js'
import { configLink, instanceOf, mono, processLink, some } from './parts/inline.js'
import { type Phrase, sentence, t } from './words.js'

export interface Shown {
  readonly title: string
  readonly detail: ComponentChildren
  readonly advice: ComponentChildren
}

/** A process that is gone has no page. */
function shownPart(part: Part, { kind }: Problem): ComponentChildren {
  if (typeof part !== 'object') return part
  if (!('processes' in part)) return 'name' in part ? mono(part.name) : configLink(part.config)
  return some(part.processes, kind === 'lost' ? (path) => mono(instanceOf(path)) : processLink, part.count)
}

/** The view that has the proof. */
function linkOf({ kind, processes, count }: Problem): ComponentChildren {
  if (kind === 'slow') return <a href={hrefOf('profiles', processes[0])}>{t('where its time goes')}</a>
  if (kind === 'keeper-silent' && count > 0)
    return <a href={hrefOf('processes', '', { health: 'unknown' })}>{t('which processes are unknown')}</a>
  return undefined
}

export function shownProblem(problem: Problem): Shown {
  const { title, detail, advice, command } = wordingOf(problem)
  // `web.test.ts` checks that each phrase has a translation.
  const say = ([phrase, ...parts]: Sentence): ComponentChildren[] =>
    sentence(phrase as Phrase, ...parts.map((part) => shownPart(part, problem)))
  const link = linkOf(problem)
  return {
    title: say(title).join(''),
    detail: detail.map((one, at) => [at > 0 && ' ', say(one)]),
    advice: [
      advice.map((one) => <p>{say(one)}</p>),
      command && (command[0] === 'keeper' ? keeperCommand(...command.slice(1)) : <Command words={command} />),
      link && <p>{sentence('See {0}.', link)}</p>,
    ],
  }
}
