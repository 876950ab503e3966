import type { ProblemsHandlers, ProblemView } from '@keeper/proto'
import { services } from '@keeper/proto'
import { groupBy } from '../../base/lists.js'
import type { LabelledReading } from '../../http/metrics.js'
import { problemOf } from '../../model/problems/list.js'
import { plainWords } from '../../model/problems/texts.js'
import { readMemberName } from '../../model/read.js'
import { FAILURE, type Problem, type ProblemProfile, type Suspect } from '../../model/records/problem.js'
import { SECRET_ACTION } from '../../model/records/secret.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRole } from '../../model/role.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Calls } from '../../session/grpc/calls.js'
import { causeOnWire } from '../../session/grpc/cause-on-wire.js'
import { ALL_NAMES } from '../../session/rights.js'
import type { Feature, Platform } from '../feature.js'
import type { BackupSources } from './backup-symptoms.js'
import type { ClockSources } from './clock-symptoms.js'
import { problemsController } from './controller.js'
import { type MemberReport, MemberReports, type ReportRequest } from './member-reports.js'
import { Notices } from './notices.js'
import { shownProblems, shownTo } from './shown.js'
import type { ProblemSources, UndoRights, UndoState } from './types.js'

/** Maintains the cluster's list of open problems, and serves it by gRPC and as metrics. */
export function problemsFeature(
  platform: Platform,
  sources: ProblemSources & ClockSources & BackupSources & UndoRights,
): Feature {
  const here = new MemberReports(platform, sources)
  const notices = new Notices(platform, () => here.hasSymptoms())
  const reports = new MemberCall<ReportRequest, MemberReport>(platform.member, 'problems.report', (asked) => {
    notices.asked()
    return here.report(asked)
  })
  return {
    controllers: [problemsController({ platform, sources, reports, notices }), notices],
    services: [{ definition: services.problems, handlers: (calls) => problemsService(platform, sources, here, calls) }],
    metrics: problemMetrics(() => shownProblems(platform, here.own(), DEFAULT_NAMESPACE)),
    close() {
      reports.close()
      notices.close()
    },
  }
}

const problemsService = (
  platform: Platform,
  sources: Pick<ProblemSources, 'undoState'> & UndoRights,
  here: MemberReports,
  calls: Calls,
): ProblemsHandlers => ({
  List: calls.unary(async (request, { rights, signal }) => {
    const { member, quorum, controllers } = platform
    const namespace = request.namespace || DEFAULT_NAMESPACE
    const [lostSince, failing] = await Promise.all([quorum.read({ orOld: true, signal }), controllers.warnings()])
    const problems = shownProblems(platform, here.own(lostSince), namespace)
    // Add failing controllers directly, because the controller that maintains the list may be one of them.
    const unlisted = failing.filter((line) => !problems.some(({ reason }) => reason.includes(line)))
    const leader = readMemberName(member.store, member.status().leader)
    const undoState = (suspect: Suspect): UndoState =>
      suspect.action === FAILURE ? 'useless' : sources.undoState(namespace, suspect.revision)
    const mayUndo = ({ action, name }: Suspect): boolean =>
      action === SECRET_ACTION ? sources.mayUndoSecret(rights, namespace, name) : rights.may('undo', name)
    const withUndo = (problem: Problem): Problem => {
      const [first] = problem.suspects
      const canUndo = first && canUndoReach(problem) && undoState(first) === 'possible'
      return canUndo ? { ...problem, undo: `r${first.revision}` } : problem
    }
    const withAgent = (problem: Problem): Problem =>
      problem.role && !readRole(member.store, problem.role).deploy ? { ...problem, withoutAgent: true } : problem
    const shown = [
      ...problems.map(withUndo).map(withAgent),
      ...unlisted.map((reason) => problemOf('warning', leader, { reason })),
    ].flatMap((problem) => shownTo(rights, member.store, problem))
    const firstSuspects = (test: (one: Suspect) => boolean): number[] =>
      shown.flatMap(({ suspects: [first] }) => (first && test(first) ? first.revision : []))
    return {
      problems: shown.map(viewOf),
      readsAll: rights.may('read', ALL_NAMES),
      undone: firstSuspects((one) => undoState(one) === 'done'),
      undoDenied: firstSuspects((one) => undoState(one) === 'possible' && !mayUndo(one)),
    }
  }),
})

/** Whether an undo could fix the problem. It cannot reach a process that is disconnected. */
const canUndoReach = ({ kind }: Problem): boolean => kind !== 'lost' && kind !== 'away' && kind !== 'unknown'

type ProfileOnWire = NonNullable<ProblemView['profile']>

const profileView = ({ dueSinceMs: _, others = [], ...shown }: ProblemProfile): ProfileOnWire => ({
  ...shown,
  others: [...others],
})

const viewOf = (problem: Problem): ProblemView => ({
  ...problem,
  ...plainWords(problem),
  processes: [...problem.processes],
  suspects: [...problem.suspects],
  undo: problem.undo ?? '',
  reasonOf: problem.reasonOf ?? '',
  withoutAgent: problem.withoutAgent ?? false,
  profile: problem.profile ? profileView(problem.profile) : null,
  cause: problem.cause ? causeOnWire(problem) : null,
})

function problemMetrics(read: () => Problem[]): LabelledReading[] {
  const byLabels = (figure: (problems: readonly Problem[]) => number) => () =>
    Array.from(groupBy(read(), ({ kind, role }) => `${kind} ${role}`).values(), (some) => ({
      labels: { kind: some[0].kind, role: some[0].role },
      value: figure(some),
    }))
  return [
    {
      name: 'keeper_problems',
      help: 'Open problems, by kind and role. Each keeper reports those of the whole cluster.',
      labels: ['kind', 'role'],
      readAll: byLabels((some) => some.length),
    },
    {
      name: 'keeper_problem_since_seconds',
      help: 'Unix time at which the oldest open problem of a kind and role began; 0 if it is not recorded.',
      labels: ['kind', 'role'],
      readAll: byLabels((some) => Math.min(...some.map(({ sinceMs }) => sinceMs)) / 1_000),
    },
  ]
}
