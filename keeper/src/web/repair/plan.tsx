import type { VNode } from 'preact'
import type { Plan, ShownDiagnostic } from '../../features/console/types.js'
import { keeperCommand } from '../parts/commands.js'
import { diffView, partTitle } from '../parts/diff.js'
import { pathList } from '../parts/event-log.js'
import { instanceOf, mark, markedLine, mono } from '../parts/inline.js'
import { type Phrase, person, quoted, sentence, stateWord, t } from '../words.js'

export const diagnosticText = ({ pointer, message }: ShownDiagnostic): string =>
  pointer ? `${pointer}: ${message}` : message

type Touched = NonNullable<Plan['touches']>[number]

const touchPhrases: Readonly<Record<Touched['how'], Phrase>> = {
  stop: 'Stops {0}: {1}',
  start: 'Starts {0}: {1}',
  move: 'Moves {0} to another host: {1}',
  restart: 'Restarts {0}: {1}',
  reslot: 'Restarts {0} for the new slot count: {1}',
  undeploy: 'Ends the deploy of {0}: {1}',
  'needs-restart': 'Needs a restart of {0}, which no agent runs: {1}',
  signal: 'Signals {0}: {1}',
  file: 'Rewrites a file of {0}: {1}',
  value: 'Sends a new value to {0}: {1}',
  removal: 'Takes a config from {0}: {1}',
  settings: 'Changes the settings of {0}: {1}',
  'shut-out': 'Shuts out {0}: {1}',
  'next-run': 'Changes the next run of {0}: {1}',
}

function touchLine({ how, count, processes, startOnly = [] }: Touched): VNode {
  const names = [...processes.map(instanceOf), ...(count > processes.length ? ['…'] : [])]
  return (
    <p>
      {t(touchPhrases[how], count, names.join(t(', ')))}{' '}
      {startOnly.length > 0 && <span class="dim">{t('Read only at the start: {0}', startOnly.join(t(', ')))}</span>}
    </p>
  )
}

/** Gives the arguments of the command that shows the whole diff of a config. */
type RestCommand = (name: string) => string[]

/** Names that begin with `_` are Keeper's own files, such as role files, and are shown without a count of processes. */
function deltaView({ name, paths, kind, reaches, diff }: Plan['deltas'][number], rest: RestCommand | undefined): VNode {
  const [first, second] = diff?.parts ?? []
  const isOneValue = kind === 'changed' && !second && first?.kind === 'value' && first.overlays.length === 0
  const isOneLine = isOneValue && diff?.omitted === 0 && !diff.skipped
  const summary = !first && paths.length > 0 ? pathList(paths) : stateWord(kind)
  return (
    <>
      <p>
        <b class="m">{name}</b> {isOneLine ? <span class="m">{partTitle(first)}</span> : summary}{' '}
        {reaches !== undefined && !name.startsWith('_') && (
          <span class="dim">{t('changes {0} process|changes {0} processes', reaches)}</span>
        )}
      </p>
      {diff && !isOneLine && diffView(diff, rest?.(name))}
    </>
  )
}

/** Shows what a change would do, which may be more than the user selected. */
export const planView = (
  { refusal, diagnostics, deltas, total, touches = [], guards, secret, promoted = [] }: Plan,
  rest?: RestCommand,
): VNode => (
  <div class="plan">
    {refusal && !diagnostics.some(({ severity }) => severity === 'error') && <p class="wrong">{refusal}</p>}
    {diagnostics.map((one) => (
      <p class={one.severity === 'error' ? 'wrong' : 'change'}>
        <span class="m">{[one.file, one.line, one.column].filter(Boolean).join(':')}</span> {diagnosticText(one)}
      </p>
    ))}
    {secret && <p>{sentence('The secret {0} gets its former value.', mono(secret))}</p>}
    {deltas.map((delta) => deltaView(delta, rest))}
    {total > deltas.length && <p>{t('{0} more are not shown.', total - deltas.length)}</p>}
    {touches.map(touchLine)}
    {promoted.map(({ role, step, steps, have, processes, stateBy, stateReason }) => (
      <p>
        {mark('change')}
        {t('{0} is at step {1} of {2}. The remaining steps are skipped.', role, step, steps)}{' '}
        {t('{0} of {1} processes are healthy with the change so far.', have, processes)}{' '}
        {stateBy && `${t('{0} paused it at step {1} of {2}.', person(stateBy), step, steps)} ${quoted(stateReason)}`}
      </p>
    ))}
    {total === 0 && !refusal && !secret && <p>{t('Nothing would change.')}</p>}
    {guards.map((guard) => markedLine('change', t('It will be parked: {0}', guard)))}
  </div>
)

/** Shows how to copy a held config back into the source files. */
export const pullInstructions = (name: string): VNode => (
  <div class="way-back">
    <p>
      {t('To bring the live text into the files, run this in their config folder and commit. Its apply ends the hold.')}
    </p>
    {keeperCommand('pull', name, '--out', '.')}
  </div>
)
