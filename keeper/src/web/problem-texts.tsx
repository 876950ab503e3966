/** Shows the sentences of a problem in the user's language, with links. */

import type { ComponentChildren, VNode } from 'preact'
import type { ShownProblem } from '../features/console/types.js'
import type { PhrasePart, Sentence } from '../model/problems/sentence.js'
import { partText, problemTextOf } from '../model/problems/texts.js'
import { hrefOf } from './address.js'
import { Command, keeperCommand } from './parts/commands.js'
import { configLink, mono, processLink, shortList } from './parts/inline.js'
import { Action } from './repair/actions.js'
import { type Phrase, sentence, t } from './words.js'

export interface Shown {
  readonly title: string
  readonly detail: ComponentChildren
  readonly advice: ComponentChildren
}

function shownPart(part: PhrasePart): ComponentChildren {
  if (typeof part !== 'object') return part
  if (!('processes' in part)) return 'name' in part ? mono(part.name) : configLink(part.config)
  return shortList(part.processes, processLink, part.count)
}

/** Returns a link and its text for the view that shows what the problem's suggested command would print. */
function viewOf(
  { kind, processes: [first = ''], count, profile, subject }: ShownProblem,
  [, verb]: readonly string[],
): [href: string, Phrase] | undefined {
  if (kind === 'keeper-silent' && count > 0)
    return [hrefOf('processes', '', { health: 'unknown' }), 'which processes are unknown']
  if (kind === 'drain-stuck') return [hrefOf('processes', '', { host: subject }), 'its processes']
  if (kind === 'blocked') return [hrefOf('process', first), 'where it hangs']
  if (verb === 'profile' && !profile?.id) return [hrefOf('profiles', first), 'where its time goes']
  if (verb === 'logs') return [hrefOf('process', first), 'its log and exits']
  if (verb === 'host') return [hrefOf('hosts'), 'the hosts']
  if (verb === 'ps') return [hrefOf('roles', '', { q: subject }), 'the role']
  return verb === 'rollout' ? [hrefOf('rollouts'), 'the rollout'] : undefined
}

const see = (href: string, text: string): VNode => <p>{sentence('See {0}.', <a href={href}>{text}</a>)}</p>

const otherProfiles: Readonly<Record<string, Phrase>> = {
  heap: 'where its memory goes',
  goroutine: 'where its goroutines wait',
  mutex: 'which mutexes it waits for',
}

/** Links to the profile that the keepers take automatically. */
function profileOf({ profile, before: suspect }: ShownProblem): ComponentChildren {
  if (!profile) return undefined
  const { state, kind, id, beforeRevision: before, reason, others = [] } = profile
  if (state !== 'taken')
    return <p class="dim">{state === 'pending' ? t('Keeper is taking a profile.') : t('No profile: {0}', reason)}</p>
  const what = t(kind === 'heap' ? 'where its memory goes' : 'where its time goes')
  return [
    see(
      hrefOf('profile', id, { before, suspect: suspect?.revision }),
      before ? t('{0}, compared with before {1}', what, `r${before}`) : what,
    ),
    others.map((one) => see(hrefOf('profile', one.id), t(otherProfiles[one.kind] ?? 'the profiles'))),
  ]
}

function commandOf(argv: readonly string[]): ComponentChildren {
  const [program, verb, mode] = argv
  if (program !== 'keeper') return program && <Command words={argv} />
  if (verb === 'control') return <Action name={mode === 'pause' ? 'control-pause' : 'control-resume'} target="" />
  return keeperCommand(...argv.slice(1))
}

export function shownProblem(problem: ShownProblem): Shown {
  const { title, detail, advice, command = [] } = problemTextOf(problem)
  // `web.test.ts` checks that each phrase has a translation.
  const translate = ([phrase, ...parts]: Sentence): ComponentChildren[] =>
    sentence(phrase as Phrase, ...parts.map(shownPart))
  const view = viewOf(problem, command)
  return {
    title: t(title[0] as Phrase, ...(title.slice(1) as PhrasePart[]).map(partText)),
    detail: detail.map((one, at) => [at > 0 && ' ', translate(one)]),
    advice: [
      advice.map((one) => <p>{translate(one)}</p>),
      commandOf(command),
      // A blocked process's profile is shown only if one was actually taken.
      (problem.kind !== 'blocked' || problem.profile?.id) && profileOf(problem),
      view && view[0] !== location.hash && see(view[0], t(view[1])),
    ],
  }
}
