/** For each kind of problem: what is wrong, and what to do. No sentence calls a change the cause, or an undo right. */

import type { ComponentChildren, VNode } from 'preact'
import type { Problem, ProblemKind } from '../features/console/types.js'
import { hrefOf } from './address.js'
import { Command, keeperCommand } from './parts/commands.js'
import { configLink, instanceOf, mono, processLink, some } from './parts/inline.js'
import { milliseconds, type Phrase, quoted, sentence, t } from './words.js'

export interface Wording {
  readonly title: string
  readonly detail: ComponentChildren
  readonly advice: ComponentChildren
}

const say = (phrase: Phrase, ...values: ComponentChildren[]): VNode => <p>{sentence(phrase, ...values)}</p>
const first = ({ processes }: Problem): string => processes[0] ?? ''
const named = ({ processes, count }: Problem): ComponentChildren => some(processes, processLink, count)

/** {0} is the number of processes, {1} the first of them, {2} their role. */
const ofRole = (phrase: Phrase, problem: Problem): string =>
  t(phrase, problem.count, instanceOf(first(problem)), problem.subject)

/** {0} of {1} processes; {2} is the config with its revision. */
const ofConfig = (phrase: Phrase, { count, config, subject }: Problem): string =>
  t(phrase, count, config?.of ?? 0, `${subject} r${config?.wanted}`)

const withReason = (problem: Problem): ComponentChildren => sentence('{0}: {1}', named(problem), quoted(problem.reason))

function keepersLeft(spare: number): string {
  if (spare < 0) return ''
  return spare === 0
    ? t('The other keepers go on. If one more fails, nothing can be published.')
    : t('The other keepers go on.')
}

const wordings: Readonly<Record<ProblemKind, (problem: Problem) => Wording>> = {
  'no-leader': ({ subject }) => ({
    title: t('The keepers have no leader'),
    detail: t('Nothing can be changed. Processes keep their values. This page may show old data.'),
    advice: [
      say('More than half of the keepers must run and reach each other. Look at these: {0}.', mono(subject || '–')),
      keeperCommand('member', 'list'),
    ],
  }),
  quota: () => ({
    title: t('The store is full'),
    detail: t('Writes that need room are refused.'),
    advice: [
      say('Delete keys that you do not need. Their room returns with the next compaction.'),
      keeperCommand('kv', '--help'),
    ],
  }),
  'disk-low': ({ subject }) => ({
    title: subject
      ? t('The disk of keeper {0} is almost full', subject)
      : t('The disks of other keepers are almost full'),
    detail: t('Writes that need room are refused.'),
    advice: [
      say('Make room on the file system of the data folder. No restart is needed.'),
      <Command words={['df', '-h']} />,
    ],
  }),
  brake: ({ reason }) => ({
    title: t('Many hosts fell silent at once'),
    detail: [t('Keeper replaces no process and begins no rollout step.'), ' ', reason],
    advice: [
      say('Check the network first. If the hosts are really gone, let Keeper replace their processes:'),
      keeperCommand('control', 'resume'),
    ],
  }),
  crashing: (problem) => ({
    title: ofRole('{1} keeps exiting|{0} processes of {2} keep exiting', problem),
    detail: withReason(problem),
    advice: [say('The agent keeps starting it. Read its last output:'), keeperCommand('logs', first(problem))],
  }),
  'start-failed': (problem) => ({
    title: ofRole('{1} cannot begin its work|{0} processes of {2} cannot begin their work', problem),
    detail: withReason(problem),
    advice: say('Its start callback failed and is tried again. Repair what the reason names.'),
  }),
  blocked: (problem) => ({
    title: ofRole('{1} does not answer|{0} processes of {2} do not answer', problem),
    detail: sentence('{0}: connected, but no heartbeat comes.', named(problem)),
    advice: [
      say('On its host, see whether it is paused, swapping or in an endless loop. This shows host and pid:'),
      keeperCommand('ps', first(problem), '--output', 'json'),
    ],
  }),
  slow: (problem) => ({
    title: ofRole('{1} is slow|{0} processes of {2} are slow', problem),
    detail: sentence('The event loop of {0} lags by up to {1}.', named(problem), milliseconds(problem.lagMs ?? 0)),
    advice: say('See {0}.', <a href={hrefOf('profiles', first(problem))}>{t('where its time goes')}</a>),
  }),
  failed: (problem) => ({
    title: ofConfig('{0} of {1} processes failed on {2}', problem),
    detail: withReason(problem),
    advice: say(
      'A callback failed, so the new value may be in use only in part. Check the process and the value of {0}.',
      configLink(problem.subject),
    ),
  }),
  rejected: (problem) => ({
    title: ofConfig('{0} of {1} processes refuses {2}|{0} of {1} processes refuse {2}', problem),
    detail: [
      withReason(problem),
      t('. '),
      problem.config?.runs
        ? t('It runs on with {1}.|They run on with {1}.', problem.count, `r${problem.config.runs}`)
        : t('There is no earlier value to run on.'),
    ],
    advice: say('Correct the value of {0}, or give these processes an overlay.', configLink(problem.subject)),
  }),
  reverted: ({ subject, reason }) => ({
    title: t('The rollout of {0} went back', subject),
    detail: reason,
    advice: [
      say('Its names are held. Correct the change in its source, then release them.'),
      keeperCommand('rollout', subject),
    ],
  }),
  'keeper-silent': ({ subject, count, keeper }) => ({
    title: t('Keeper {0} does not answer', subject),
    detail: [
      count > 0 && [
        <a href={hrefOf('processes', '', { health: 'unknown' })}>
          {t('{0} process at {1} is unknown|{0} processes at {1} are unknown', count, subject)}
        </a>,
        t('. '),
      ],
      keepersLeft(keeper?.spare ?? 0),
    ],
    advice: [
      say('On its host, {0}, see whether it runs:', mono(keeper?.peer.replace(/:\d+$/, '') ?? '')),
      <Command words={['systemctl', 'status', 'keeper']} />,
    ],
  }),
  'host-silent': ({ subject, count }) => ({
    title: t('The agent of {1} does not answer|The agents of {0} hosts do not answer', count, subject),
    detail: t('No process is started or stopped on {0}.', subject),
    advice: [
      say('See whether the host and its agent run. The processes of a lost host move by themselves.'),
      keeperCommand('host', 'list'),
    ],
  }),
  'not-running': (problem) => ({
    title: ofRole('{1} cannot be launched|{0} processes of {2} cannot be launched', problem),
    detail: withReason(problem),
    advice: [
      say('Compare the role file with the hosts: labels, ports, user and artefact.'),
      keeperCommand('host', 'list'),
    ],
  }),
  lost: (problem) => ({
    title: ofRole('{1} is gone|{0} processes of {2} are gone', problem),
    detail: sentence(
      '{0} fell silent and did not come back.',
      some(problem.processes.map(instanceOf), mono, problem.count),
    ),
    advice: say(
      'Find out on its host why it ended, and start it. See {0}.',
      <a href={hrefOf('processes', '', { role: problem.subject })}>{t('which processes are left')}</a>,
    ),
  }),
  away: (problem) => ({
    title: ofRole('{1} lost its connection|{0} processes of {2} lost their connection', problem),
    detail: sentence('{0} may still run, but no change arrives there.', named(problem)),
    advice: say('A running process reconnects by itself. If this lasts, check its host and the network.'),
  }),
  behind: (problem) => ({
    title: ofConfig('{0} of {1} processes did not apply {2}', problem),
    detail: sentence('{0} neither confirmed nor refused it.', named(problem)),
    advice: [
      say('Look for a callback that does not return, or a program that sends no ack:'),
      keeperCommand('ledger', problem.subject),
    ],
  }),
  handler: ({ subject, reason, count }) => ({
    title: t('A handler of {1} does not finish {0} event|Handlers of {1} do not finish {0} events', count, subject),
    detail: reason,
    advice: [
      say('Keeper tries again. Read the log of the handler. If it does harm, pause all slots, events and schedules:'),
      keeperCommand('control', 'pause'),
    ],
  }),
  'source-refused': ({ subject, reason }) => ({
    title: t('An edit was refused'),
    detail: [mono(reason), <br />, t('Processes keep the last good values.')],
    advice: say('Correct the file and save it. Until then, {0} publishes nothing.', mono(subject)),
  }),
  recovering: ({ subject, reason }) => ({
    title: t('Keeper {0} is not ready', subject),
    detail: t('Its condition is {0}.', quoted(reason)),
    advice: say('Keep the other keepers running, and read the log of this one.'),
  }),
  disagreement: ({ reason }) => ({
    title: t('The keepers were started with different options'),
    detail: reason,
    advice: say('Restart the keepers that differ with the same options, one at a time.'),
  }),
  certificate: ({ reason }) => ({
    title: t('A certificate needs renewal'),
    detail: reason,
    advice: say('Replace the files of the certificate. A keeper reads them without a restart.'),
  }),
  warning: ({ subject, reason }) => ({
    title: t('Keeper {0} warns about its set-up', subject),
    detail: reason,
    advice: say('Take the step that the warning names.'),
  }),
  unread: ({ reason }) => ({
    title: t('This page is incomplete'),
    detail: reason,
    advice: [say('The page tries again. If this lasts, ask another keeper:'), keeperCommand('status')],
  }),
}

/** A page that stays open during an upgrade may get a kind that it does not know. */
export const wordingOf = (problem: Problem): Wording => (wordings[problem.kind] ?? wordings.unread)(problem)

/** A reverted change is undone already, and an undo does not reach a process without a connection. */
const kindsWithoutUndo: readonly ProblemKind[] = ['reverted', 'lost', 'away']

/** The change set that the reader may take back, as `r12`. */
export const undoTargetOf = ({ before, kind }: Problem): string | undefined =>
  before && before.action !== 'secret' && !kindsWithoutUndo.includes(kind) ? `r${before.revision}` : undefined
