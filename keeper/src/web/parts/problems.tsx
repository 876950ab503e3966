/**
 * The console's table of problems. `t` translates a text, and `sentence` translates one that contains elements.
 * CSS classes: `asks` is the table, `ask` is a row, and `q` is a cell's label, which only narrow screens show.
 */

import type { ComponentChildren, VNode } from 'preact'
import type { Change, ShownProblem } from '../../features/console/types.js'
import { hrefOf } from '../address.js'
import { shownProblem } from '../problem-texts.js'
import { Action, EditButton } from '../repair/actions.js'
import { duration, person, sentence, t } from '../words.js'
import { ChangedPaths } from './event-log.js'
import { configLink, mark, mono, revisionLink, roleLink, shortList } from './inline.js'
import { when } from './time.js'

/** Links to a change set and its config, as in `r214 push/room`. `others` counts the other configs that it changed. */
export const changeLink = ({ revision, name, others, action }: Change): VNode => (
  <>
    {revisionLink(revision)}{' '}
    {action === 'secret' ? sentence('secret {0}', mono(name)) : shortList([name], configLink, others + 1)}
  </>
)

const isFailure = ({ action }: Change): boolean => action === 'failure'

const suspectLink = (suspect: Change): ComponentChildren =>
  isFailure(suspect) ? sentence('{0} failed', roleLink(suspect.name)) : changeLink(suspect)

/**
 * Shows a problem's suspects: the changes that may have caused it, likeliest first. `isRepeated` means that a row above
 * has the same first suspect. `isIncomplete` means that some keepers' data is missing.
 */
function suspectCell(
  { suspects: [suspect, ...olderSuspects], sinceMs, config, kind }: ShownProblem,
  isRepeated: boolean,
  isIncomplete: boolean,
): VNode {
  if (kind === 'source-refused') return <p>{t('The edit itself. It was not published.')}</p>
  if (!suspect)
    return <p>{t(isIncomplete ? 'Not known: a part of the data is missing.' : 'Nothing that Keeper knows of.')}</p>
  // `reachedMs` is when the change reached the processes. `sinceMs` is when the problem began, or 0 if that is unknown.
  // Only a problem about an unapplied revision has `config`. If that revision is the suspect, show "r12 itself".
  const { revision, name, reachedMs, author, reason, action } = suspect
  const olderLinks = olderSuspects.map((one, at) => [at > 0 && t(', '), suspectLink(one)])
  return (
    <>
      <p>
        {suspectLink(suspect)}
        {config?.wanted === revision
          ? t(' itself')
          : sinceMs >= reachedMs && t(', {0} earlier', duration(sinceMs - reachedMs))}
      </p>
      {!isRepeated && action !== 'secret' && !isFailure(suspect) && (
        <p>
          <ChangedPaths key={revision} name={name} revision={revision} />
        </p>
      )}
      <p class="dim" hidden={isRepeated}>
        {[person(author), reason].filter(Boolean).join(': ')}
      </p>
      {olderSuspects.length > 0 && !isRepeated && <p class="dim">{sentence('Earlier: {0}', olderLinks)}</p>}
    </>
  )
}

/**
 * Explains that the suspect cannot be undone, because its config has changed again in `change`. `hung` lists the
 * processes that hang. If there are any, it adds that they need a restart to apply a change.
 */
const changedSince = (change: Change, hung: readonly string[] = []): VNode => (
  <p>
    {sentence(
      '{0} has changed since, in {1}. To go further back, use {2}.',
      configLink(change.name),
      revisionLink(change.revision),
      <a href={hrefOf('config', change.name)}>{t('its history')}</a>,
    )}{' '}
    {hung.length > 0 && t('A hung process takes it only by a restart.')}
  </p>
)

/** One row for each problem: what, since when, what changed before, what to do. */
export function Problems({ problems }: { readonly problems: readonly ShownProblem[] }): VNode | null {
  if (problems.length === 0) return null
  // An `unread` problem means that a part of the cluster's state could not be read.
  const isIncomplete = problems.some(({ kind }) => kind === 'unread' || kind === 'no-leader')
  return (
    <div class="asks">
      <div class="ask head">
        <div>{t('What is wrong')}</div>
        <div>{t('Since')}</div>
        <div>{t('What changed just before')}</div>
        <div>{t('What to do')}</div>
      </div>
      {problems.map((problem, at) => {
        const rowsAbove = problems.slice(0, at)
        const [first] = problem.suspects
        const isRepeated = rowsAbove.some(
          ({ suspects: [other] }) => other?.revision === first?.revision && other?.name === first?.name,
        )
        // The revision that an undo would revert, such as `r12`. Undefined if the first suspect cannot be undone.
        const target = problem.undo
        const { title, detail, advice } = shownProblem(problem)
        return (
          <article class="ask" key={`${problem.kind} ${problem.role} ${problem.subject}`}>
            <div>
              <h3>
                {mark('wrong')}
                {title}
              </h3>
              <p>{detail}</p>
            </div>
            <div>
              <span class="q">{t('Since')}</span>
              <div>{when(problem.sinceMs)}</div>
            </div>
            <div>
              <span class="q">{t('Before')}</span>
              <div>{suspectCell(problem, isRepeated, isIncomplete)}</div>
            </div>
            <div>
              <span class="q">{t('To do')}</span>
              <div>
                {advice}
                {/* Offer each undo only once, in the first row that has it. */}
                {target && !rowsAbove.some(({ undo }) => undo === target) && (
                  <>
                    <p>{t('If you decide to take {0} back:', target)}</p>
                    <Action name="undo" target={target} reason={title} />
                  </>
                )}
                {problem.changedSince && !target && !isRepeated && changedSince(problem.changedSince, problem.hung)}{' '}
                {problem.before && problem.before.action !== 'secret' && !isRepeated && (
                  <EditButton name={problem.before.name} />
                )}
              </div>
            </div>
          </article>
        )
      })}
    </div>
  )
}
