/**
 * The wording of each kind of problem: what is wrong, and what to do. The console, `keeper status` and the timeline all
 * use it. No sentence claims that a change is the cause, or that an undo is right. The browser imports this file.
 */

import type { Problem, ProblemKind } from '../records/problem.js'

/** An argument of a phrase. The console links configs and processes. */
export type Part =
  | string
  | number
  | { readonly name: string }
  | { readonly config: string }
  | { readonly processes: readonly string[]; readonly count: number }

/** A phrase with placeholders `{0}`, `{1}`. In "singular|plural", the first argument selects the form. */
export type Sentence = readonly [phrase: string, ...parts: Part[]]

export interface ProblemText {
  readonly title: Sentence
  readonly detail: readonly Sentence[]
  readonly advice: readonly Sentence[]
  /** The first command to run, as its arguments. */
  readonly command?: readonly string[]
}

/** Picks the singular or plural form of a phrase, and returns its pieces with `parts` in place of `{0}`, `{1}`. */
export function filled<Shown>(phrase: string, isOne: boolean, parts: readonly Shown[]): (string | Shown)[] {
  const [one = '', many = one] = phrase.split('|')
  return (isOne ? one : many).split(/\{(\d)\}/).map((piece, at) => (at % 2 ? (parts[Number(piece)] as Shown) : piece))
}

const instance = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
const first = ({ processes }: Problem): string => processes[0] ?? ''
const named = ({ processes, count }: Problem): Part => ({ processes, count })
const verbatim = (text: string): Sentence => ['{0}', text]

/** Names the processes with their reason, or with that of one process if their reasons differ. */
function withReason(problem: Problem, phrase: '{0}: {1}' | '{0}: {1}.' = '{0}: {1}'): Sentence {
  const { reason, reasonOf } = problem
  return reasonOf
    ? ['{0}. For {2}: {1}', named(problem), `“${reason}”`, instance(reasonOf)]
    : [phrase, named(problem), `“${reason}”`]
}

/** Builds a sentence about a role: {0} is the number of processes, {1} the first of them, {2} the role. */
const roleSentence = (phrase: string, problem: Problem): Sentence => [
  phrase,
  problem.count,
  instance(first(problem)),
  problem.subject,
]

/** Builds a sentence about a config: {0} of {1} processes are affected; {2} is the config with its revision. */
const configSentence = (phrase: string, { count, config, subject }: Problem): Sentence => [
  phrase,
  count,
  config?.of ?? 0,
  `${subject} r${config?.wanted}`,
]

const restartAfter = ({ withoutAgent }: Problem): Sentence[] =>
  withoutAgent ? [] : [['With {0} in the role file, an agent restarts it.', { name: 'deploy.restartAfter' }]]
/** Only an agent keeps the output of a process. */
const readOutput = (problem: Problem): Pick<ProblemText, 'command'> =>
  problem.withoutAgent ? {} : { command: ['keeper', 'logs', first(problem)] }
const afterGoodRun: Sentence = [
  'This ends with the next good run, which {0} begins at once.',
  { name: 'keeper restart' },
]
const resume = ['keeper', 'control', 'resume']
// A brake is an automatic pause of deployments, after many hosts fell silent or after a restore.
const liftBrakes = ['keeper', 'control', 'lift-brakes']

const isOfRoleFile = ({ subject }: Problem): boolean => subject.startsWith('_keeper/')

function runsOn(problem: Problem): Sentence {
  const { config, count } = problem
  if (isOfRoleFile(problem)) return ['The earlier keys of the role file stay in use.']
  return config?.runs
    ? ['It runs on with {1}.|They run on with {1}.', count, `r${config.runs}`]
    : ['There is no earlier value to run on.']
}

/** Says how many more keepers may fail. `spare` is negative if the quorum is lost already. */
function keepersLeft(spare: number): Sentence[] {
  if (spare < 0) return []
  return [
    [
      spare === 0
        ? 'The other keepers go on. If one more fails, nothing can be published.'
        : 'The other keepers go on.',
    ],
  ]
}

const problemTexts: Readonly<Record<ProblemKind, (problem: Problem) => ProblemText>> = {
  'no-leader': ({ subject }) => ({
    title: ['The keepers have no leader'],
    detail: [
      ['Nothing can be changed. Processes keep their values. What is shown may be old.'],
      ['Slot holders stop, unless their role file says {0}.', { name: 'whenCutOff: keep' }],
    ],
    advice: [
      ['More than half of the keepers must run and reach each other. Look at these: {0}.', { name: subject || '–' }],
    ],
    command: ['keeper', 'member', 'list'],
  }),
  quota: () => ({
    title: ['The store is full'],
    detail: [['Writes that need room are refused.']],
    advice: [['Delete keys that you do not need. Their room returns with the next compaction.']],
    command: ['keeper', 'kv', '--help'],
  }),
  'disk-low': ({ subject }) => ({
    title: subject
      ? ['The disk of keeper {0} is almost full', subject]
      : ['The disks of other keepers are almost full'],
    detail: [['Writes that need room are refused.']],
    advice: [['Make room on the file system of the data folder. No restart is needed.']],
    command: ['df', '-h'],
  }),
  brake: ({ reason }) => ({
    title: ['Many hosts fell silent at once'],
    detail: [['Keeper replaces no process and begins no rollout step.'], verbatim(reason)],
    advice: [['Check the network first. If the hosts are really gone, let Keeper replace their processes:']],
    command: liftBrakes,
  }),
  restored: ({ reason }) => ({
    title: ['Deployments wait after a restore'],
    detail: [verbatim(reason)],
    advice: [['Publish what the snapshot lacks. Then let Keeper bring the processes to their role files:']],
    command: liftBrakes,
  }),
  paused: ({ reason }) => ({
    title: ['Control is paused'],
    detail: [['Slots, events and schedules are paused.'], verbatim(reason)],
    advice: [['When the reason is gone, let them go on:']],
    command: resume,
  }),
  refused: (problem) => ({
    title: problem.role
      ? roleSentence('The keepers refuse {1}|The keepers refuse {0} processes of {2}', problem)
      : ['The keepers refuse a client with {0}', problem.subject],
    detail: [
      problem.role ? withReason(problem) : verbatim(problem.reason),
      ['A refused process keeps its last values, and gets no change.'],
    ],
    advice: [['Give it a valid token or certificate, or its permission in the access file. These are the tokens:']],
    command: ['keeper', 'token', 'list'],
  }),
  crashing: (problem) => ({
    title:
      problem.cause?.kind === 'memory-limit'
        ? roleSentence('{1} was killed for its memory|{0} processes of {2} were killed for their memory', problem)
        : roleSentence('{1} keeps exiting|{0} processes of {2} keep exiting', problem),
    detail: [withReason(problem)],
    advice: [['The agent keeps starting it. Read its last output:']],
    command: ['keeper', 'logs', first(problem)],
  }),
  'start-failed': (problem) => ({
    title: roleSentence('{1} cannot begin its work|{0} processes of {2} cannot begin their work', problem),
    detail: [withReason(problem)],
    advice: [['Its start callback failed and is tried again. Repair what the reason names.'], ...restartAfter(problem)],
  }),
  blocked: (problem) => ({
    title: roleSentence('{1} does not answer|{0} processes of {2} do not answer', problem),
    detail: [problem.reason ? withReason(problem) : ['{0}: connected, but no heartbeat comes.', named(problem)]],
    advice: [
      ...restartAfter(problem),
      ['It may be paused, swapping or in an endless loop. This shows where it hangs:'],
    ],
    command: ['keeper', 'profile', first(problem), '--stack'],
  }),
  unhealthy: (problem) => ({
    title: roleSentence('{1} is unhealthy|{0} processes of {2} are unhealthy', problem),
    detail: [withReason(problem)],
    advice: problem.withoutAgent
      ? [['Check what it depends on, or restart it. If it hangs, this shows where:']]
      : [...restartAfter(problem), ['Check what it depends on, and read its last output:']],
    command: ['keeper', 'profile', first(problem), '--stack'],
    ...readOutput(problem),
  }),
  'slot-vacant': ({ subject, count, wanted = 0 }) => ({
    title: ['{0} of {1} slots of {2} is vacant|{0} of {1} slots of {2} are vacant', count, wanted, subject],
    detail: [['Nobody does the work of a vacant slot.']],
    advice: [['Start another process of the role, or see why no standby takes over:']],
    command: ['keeper', 'ps', subject],
  }),
  errors: (problem) => ({
    title: roleSentence('{1} reports many errors|{0} processes of {2} report many errors', problem),
    detail: [['The error rate of {0} is up to {1}.', named(problem), `${Math.round((problem.errors ?? 0) * 100)} %`]],
    advice: [
      [
        problem.withoutAgent
          ? 'Check what it depends on, and read its log.'
          : 'Check what it depends on, and read its last output:',
      ],
    ],
    ...readOutput(problem),
  }),
  unmet: (problem) => ({
    title: roleSentence('{1} misses what its role expects|{0} processes of {2} miss what their role expects', problem),
    detail: [withReason(problem)],
    advice: [['Check what it depends on. These are its metrics:']],
    command: ['keeper', 'ps', problem.subject],
  }),
  'no-metric': (problem) => ({
    title: roleSentence(
      '{1} lacks a metric that its role expects|{0} processes of {2} lack a metric that their role expects',
      problem,
    ),
    detail: [withReason(problem)],
    advice: [['Compare {0} in the role file with the metrics that the program gives to the SDK:', { name: 'expect' }]],
    command: ['keeper', 'ps', problem.subject],
  }),
  memory: (problem) => ({
    title: roleSentence(
      '{1} is close to its memory limit|{0} processes of {2} are close to their memory limit',
      problem,
    ),
    detail: [withReason(problem), ['Its agent kills it at the limit.']],
    advice: [['Raise {0}, or find the leak:', { name: 'deploy.limits.memory' }]],
    command: ['keeper', 'profile', first(problem), '--heap'],
  }),
  token: (problem) => ({
    title: problem.role
      ? roleSentence('The token of {1} ends soon|The token of {0} processes of {2} ends soon', problem)
      : ['A client uses {0}, which ends soon', problem.subject],
    detail: [problem.role ? withReason(problem) : verbatim(problem.reason)],
    advice: [['Create a new token, and restart the client with it. These are the tokens:']],
    command: ['keeper', 'token', 'list'],
  }),
  slow: (problem) => ({
    title: roleSentence('{1} is slow|{0} processes of {2} are slow', problem),
    detail: [
      [
        'The event loop of {0} lags by up to {1}.',
        named(problem),
        `${Math.round(Math.max(problem.lagMs ?? 0, problem.stallMs ?? 0))} ms`,
      ],
    ],
    advice: [['A profile shows where its time goes:']],
    command: ['keeper', 'profile', first(problem)],
  }),
  failed: (problem) => ({
    title: configSentence('{0} of {1} processes failed on {2}', problem),
    detail: [withReason(problem)],
    advice: [
      [
        problem.withoutAgent
          ? 'The new value may be in use only in part, and a restart begins with it. Check the value of {0}, and read the process’s log.'
          : 'The new value may be in use only in part, and a restart begins with it. Check the value of {0}, and read the last output:',
        { config: problem.subject },
      ],
    ],
    ...readOutput(problem),
  }),
  rejected: (problem) => ({
    title: configSentence('{0} of {1} processes refuses {2}|{0} of {1} processes refuse {2}', problem),
    detail: [withReason(problem, '{0}: {1}.'), runsOn(problem)],
    advice: [
      [
        isOfRoleFile(problem) ? 'Correct {0}.' : 'Correct the value of {0}, or give these processes an overlay.',
        { config: problem.subject },
      ],
    ],
  }),
  'job-failed': (problem) => ({
    title: roleSentence('The job {1} has failed|{0} jobs of {2} have failed', problem),
    detail: [withReason(problem)],
    advice: [
      afterGoodRun,
      ['Read its output with {0}. These are its runs:', { name: `keeper logs ${first(problem)}` }],
    ],
    command: ['keeper', 'runs', problem.subject],
  }),
  'job-overdue': (problem) => ({
    title: roleSentence('The job {1} is overdue|{0} jobs of {2} are overdue', problem),
    detail: [withReason(problem)],
    advice: [afterGoodRun, ['With {0} in the role file, an agent ends a run that hangs.', { name: 'deploy.timeout' }]],
    command: ['keeper', 'runs', problem.subject],
  }),
  reverted: ({ subject, reason }) => ({
    title: ['The rollout of {0} went back', subject],
    detail: [verbatim(reason)],
    advice: [['Its configs are held, and the status lists them. Correct the change in its source, then release them.']],
    command: ['keeper', 'rollout', subject],
  }),
  'rollout-stuck': ({ subject, reason }) => ({
    title: ['The rollout of {0} is stuck', subject],
    detail: [verbatim(reason)],
    advice: [
      ['It goes on by itself when it has what it waits for. {0} skips the wait.', { name: 'keeper rollout promote' }],
      ['These are its processes:'],
    ],
    command: ['keeper', 'ps', subject],
  }),
  'keeper-silent': ({ subject, count, keeper }) => ({
    title: ['Keeper {0} does not answer', subject],
    detail: [
      ...(count > 0
        ? [['{0} process at {1} is unknown.|{0} processes at {1} are unknown.', count, subject] as const]
        : []),
      ...keepersLeft(keeper?.spare ?? 0),
    ],
    advice: [['On its host, {0}, see whether it runs:', { name: keeper?.peer.replace(/:\d+$/, '') ?? '' }]],
    command: ['systemctl', 'status', 'keeper'],
  }),
  'host-silent': ({ subject }) => ({
    title: ['The agent of {0} does not answer', subject],
    detail: [['No process is started or stopped on {0}.', subject]],
    advice: [['See whether the host and its agent run. The processes of a lost host move by themselves.']],
    command: ['keeper', 'host', 'list'],
  }),
  'not-running': (problem) => ({
    title: roleSentence('{1} does not run|{0} processes of {2} do not run', problem),
    detail: [
      withReason(problem, '{0}: {1}.'),
      ['{0} is below its count of {1}.', problem.subject, problem.wanted ?? 0],
    ],
    advice: [['Compare the role file with the hosts: labels, ports, user and artefact.']],
    command: ['keeper', 'host', 'list'],
  }),
  lost: (problem) => ({
    title: roleSentence('{1} is gone|{0} processes of {2} are gone', problem),
    detail: [['{0} fell silent and did not come back.', named(problem)]],
    advice: [['Find out on its host why it ended, and start it. These are left:']],
    command: ['keeper', 'ps', problem.subject],
  }),
  away: (problem) => ({
    title: roleSentence('{1} lost its connection|{0} processes of {2} lost their connection', problem),
    detail: [['{0} may still run, but no change arrives there.', named(problem)]],
    advice: [['A running process reconnects by itself. If this lasts, check its host and the network.']],
  }),
  unknown: (problem) => ({
    title: roleSentence('Nobody can tell how {1} is|Nobody can tell how {0} processes of {2} are', problem),
    detail: [withReason(problem)],
    advice: [['See whether its host and its agent run:']],
    command: ['keeper', 'host', 'list'],
  }),
  behind: (problem) => ({
    title: configSentence('{0} of {1} processes did not apply {2}', problem),
    detail: [['{0} neither confirmed nor refused it.', named(problem)]],
    advice: [['Look for a callback that does not return, or a program that sends no ack:']],
    command: ['keeper', 'ledger', problem.subject],
  }),
  'tree-closed': ({ subject, reason }) => ({
    title: ['The import of the ZooKeeper path {0} has not finished', subject.replace(/^zk:/, '')],
    detail: [verbatim(reason)],
    advice: [['Its clients are not served until the path opens.']],
  }),
  bridge: ({ subject, reason, count }) => ({
    title: [
      'The ZooKeeper bridge has a fault at {1}|The ZooKeeper bridge has {0} faults at {1}',
      count,
      subject.replace(/^zk:/, ''),
    ],
    detail: [verbatim(reason)],
    advice: [['Take the step named above. The bridge then catches up by itself. Its other lines are not affected.']],
  }),
  handler: ({ subject, reason, count }) => ({
    title: ['A handler of {1} does not finish {0} event|Handlers of {1} do not finish {0} events', count, subject],
    detail: [verbatim(reason)],
    advice: [
      ['Keeper tries again. Read the log of the handler. If it does harm, pause all slots, events and schedules:'],
    ],
    command: ['keeper', 'control', 'pause'],
  }),
  'source-refused': ({ subject, reason }) => ({
    title: ['An edit was refused'],
    detail: [['{0}', { name: reason }], ['Processes keep the last good values.']],
    advice: [['Correct the file and save it. Until then, {0} publishes nothing.', { name: subject }]],
  }),
  recovering: ({ subject, reason }) => ({
    title: ['Keeper {0} is not ready', subject],
    detail: [['Its condition is {0}.', `“${reason}”`]],
    advice: [['Keep the other keepers running, and read the log of this one.']],
  }),
  disagreement: ({ reason }) => ({
    title: ['The keepers were started with different options'],
    detail: [verbatim(reason)],
    advice: [['Restart the keepers that differ with the same options, one at a time.']],
  }),
  certificate: ({ reason }) => ({
    title: ['A certificate needs renewal'],
    detail: [verbatim(reason)],
    advice: [['Replace the files of the certificate. A keeper reads them without a restart.']],
  }),
  warning: ({ subject, reason }) => ({
    title:
      subject === '_keeper/access'
        ? ['A part of the access file has no effect']
        : ['Keeper {0} has a warning', subject],
    detail: [verbatim(reason)],
    advice: [['Take the step that the warning names.']],
  }),
  unread: ({ reason }) => ({
    title: ['This list is incomplete'],
    detail: [verbatim(reason)],
    advice: [['If this lasts, ask another keeper.']],
  }),
}

/** Returns a problem's wording. An unknown kind, which a console may get during an upgrade, is worded as `unread`. */
export const problemTextOf = (problem: Problem): ProblemText =>
  (problemTexts[problem.kind] ?? problemTexts.unread)(problem)

function textOf(part: Part): string {
  if (typeof part !== 'object') return String(part)
  if (!('processes' in part)) return 'name' in part ? part.name : part.config
  const shown = part.processes.slice(0, 3).map(instance)
  return shown.join(', ') + (part.count > shown.length ? ` and ${part.count - shown.length} more` : '')
}

const inEnglish = (sentences: readonly Sentence[]): string =>
  sentences.map(([phrase, ...parts]) => filled(phrase, parts[0] === 1, parts.map(textOf)).join('')).join(' ')

export interface PlainProblemText {
  readonly title: string
  readonly detail: string
  readonly advice: string
  readonly command: string[]
}

export function plainWords(problem: Problem): PlainProblemText {
  const { title, detail, advice, command = [] } = problemTextOf(problem)
  return { title: inEnglish([title]), detail: inEnglish(detail), advice: inEnglish(advice), command: [...command] }
}
