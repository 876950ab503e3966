import type { ProblemList__Output, StatusResponse__Output } from '@keeper/proto'
import { asKeeperError } from '../base/errors.js'
import { problemsOfKeeper } from '../model/problems/keeper.js'
import { problemOf } from '../model/problems/list.js'
import type { PlainProblemText } from '../model/problems/texts.js'
import { plainWords } from '../model/problems/texts.js'
import { problemOfView } from '../model/problems/wire.js'
import type { Problem } from '../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../model/records.js'
import type { Asking } from './types.js'

export type DescribedProblem = Problem & PlainProblemText

export interface ProblemReading {
  readonly problems: readonly DescribedProblem[]
  /** Absent if the keeper has given no list. */
  readonly notes?: Omit<ProblemList__Output, 'problems'>
}

/** Only a keeper with a leader and without trouble knows the state of the cluster. */
export const isSound = ({ leader, trouble }: StatusResponse__Output): boolean => leader !== '' && trouble === ''

/** Asks the keepers in turn until one has a leader and no trouble. If none has, it returns the last keeper's status. */
export async function readStatus({ client, namespace }: Asking): Promise<StatusResponse__Output> {
  for (;;) {
    const status = await client.call('cluster', 'Status', { namespace })
    if (isSound(status) || !(await client.passOver())) return status
  }
}

/**
 * Lists the problems. If that call fails, it returns the problems in the keeper's own status. It then adds one problem
 * that reports the failed call. `withNamespace` adds the namespace to each advised command.
 */
export async function readProblems(
  { client, namespace }: Asking,
  status: StatusResponse__Output,
  withNamespace = true,
): Promise<ProblemReading> {
  try {
    const { problems: views, ...notes } = await client.call('problems', 'List', { namespace })
    const problems = views.map((view) => {
      const { title, detail, advice, command } = view
      const where =
        command[0] === 'keeper' && namespace !== DEFAULT_NAMESPACE && withNamespace ? ['--namespace', namespace] : []
      return { ...problemOfView(view), title, detail, advice, command: [...command, ...where] }
    })
    return { problems, notes }
  } catch (thrown) {
    const unread = problemOf('unread', status.memberName, { reason: asKeeperError(thrown).message })
    const problems = [...problemsOfKeeper({ ...status, certificates: [] }), unread]
    return { problems: problems.map((problem) => ({ ...problem, ...plainWords(problem) })) }
  }
}
