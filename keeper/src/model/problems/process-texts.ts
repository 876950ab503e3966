import type { Problem } from '../records/problem.js'
import { instance, type PhrasePart, type ProblemText, type ProblemTexts, type Sentence, verbatim } from './sentence.js'

const first = ({ processes }: Problem): string => processes[0] ?? ''
const named = ({ processes, count }: Problem): PhrasePart => ({ processes, count })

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
  withoutAgent
    ? []
    : [
        [
          '{0} restarts it. With {1} in the role file, its agent does that by itself.',
          { name: 'keeper restart NAME' },
          { name: 'deploy.restartAfter' },
        ],
      ]
/** Only an agent keeps the output of a process. */
const readOutput = (problem: Problem): Pick<ProblemText, 'command'> =>
  problem.withoutAgent ? {} : { command: ['keeper', 'logs', first(problem)] }
const afterGoodRun: Sentence = [
  'This ends with the next good run, which {0} begins at once.',
  { name: 'keeper restart' },
]

/** The subject is the role for a client that may not read the list's config. */
const placeOfList = ({ subject, role }: Problem): Sentence[] =>
  subject === role ? [] : [['The list is in {0}.', { config: subject }]]

const isOfRoleFile = ({ subject }: Problem): boolean => subject.startsWith('_keeper/')

function runsOn(problem: Problem): Sentence {
  const { config, count } = problem
  if (isOfRoleFile(problem)) return ['The earlier keys of the role file stay in use.']
  return config?.runs
    ? ['It runs on with {1}.|They run on with {1}.', count, `r${config.runs}`]
    : ['There is no earlier value to run on.']
}

export const processTexts = {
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
      ['It may be paused, swapping, cut off or in an endless loop. This shows where it hangs:'],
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
  unlisted: (problem) => ({
    title: roleSentence('A rendered list leaves out {1}|Rendered lists leave out {0} processes of {2}', {
      ...problem,
      subject: problem.role,
    }),
    detail: [withReason(problem, '{0}: {1}.'), ...placeOfList(problem)],
    advice: [['Give the process what the list needs, or correct the list. These are the addresses of its role:']],
    command: ['keeper', 'discover', problem.role],
  }),
  'no-metric': (problem) => ({
    title: roleSentence(
      '{1} lacks a metric that its role expects|{0} processes of {2} lack a metric that their role expects',
      problem,
    ),
    detail: [withReason(problem)],
    advice: [
      ['Compare {0} and {1} in the role file with the metrics of the program:', { name: 'errors' }, { name: 'expect' }],
    ],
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
      ['If the cause was outside the config and has ended, restart the process.'],
      [
        problem.withoutAgent
          ? 'A process with the SDK may use the new value in part. Rendered files go back to those that last ran. Check the value of {0}, and read the process’s log.'
          : 'A process with the SDK may use the new value in part. Rendered files go back to those that last ran. Check the value of {0}, and read the last output:',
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
    detail: [
      ['{0} fell silent and did not come back.', named(problem)],
      [
        'If that is most of the role, callers keep those that held no slot as unknown, because they may only be cut off.',
      ],
    ],
    advice: [
      ['Find out on its host whether it has ended or cannot reach the keepers.'],
      ['If it is gone for good, {0} takes it from the callers. They pick these:', { name: 'keeper stop NAME' }],
    ],
    command: ['keeper', 'discover', problem.subject],
  }),
  away: (problem) => ({
    title: roleSentence('{1} lost its connection|{0} processes of {2} lost their connection', problem),
    detail: [['{0} may still run, but no change arrives there.', named(problem)]],
    advice: [['A running process reconnects by itself. If this lasts, check its host and the network.']],
  }),
  unknown: (problem) => ({
    title: roleSentence('Nobody can tell how {1} is|Nobody can tell how {0} processes of {2} are', problem),
    detail: [withReason(problem)],
    advice: [
      ['If it hangs on a host that runs, {0} replaces it.', { name: 'keeper restart NAME' }],
      ['See whether its host and its agent run:'],
    ],
    command: ['keeper', 'host', 'list'],
  }),
  behind: (problem) => ({
    ...(problem.config?.needsRestart
      ? {
          title: configSentence(
            '{0} of {1} processes needs a restart for {2}|{0} of {1} processes need a restart for {2}',
            problem,
          ),
          detail: [withReason(problem)],
          advice: [['Nothing restarts them by itself. Restart those that the ledger lists, one after the other:']],
        }
      : {
          title: configSentence('{0} of {1} processes did not apply {2}', problem),
          detail: [['{0} neither confirmed nor refused it.', named(problem)]],
          advice: [['Look for a callback that does not return, or a program that sends no ack:']],
        }),
    command: ['keeper', 'ledger', problem.subject],
  }),
} satisfies Partial<ProblemTexts>
