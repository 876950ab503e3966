import type { ProcessCause } from '@keeper/agent'
import { type ProblemView__Output, toPlain } from '@keeper/proto'
import type { Problem, ProblemKind, ProblemProfile } from '../records/problem.js'

/** Converts a wire problem. Drops its English text, and the facts that are not set. */
export function problemOfView(view: ProblemView__Output): Problem {
  const { subject, role, reason, processes, count, config, keeper, wanted, lagMs, stallMs, errors, undo } = view
  const facts = {
    keeper,
    wanted,
    rollout: Number(view.rollout),
    lagMs,
    stallMs,
    errors,
    undo,
    reasonOf: view.reasonOf,
    withoutAgent: view.withoutAgent,
  }
  return {
    kind: view.kind as ProblemKind,
    subject,
    role,
    sinceMs: Number(view.sinceMs),
    reason,
    processes,
    count,
    suspects: view.suspects.map((one) => ({
      ...one,
      revision: Number(one.revision),
      wallMs: Number(one.wallMs),
      reachedMs: Number(one.reachedMs),
    })),
    ...(config && { config: { wanted: Number(config.wanted), runs: Number(config.runs), of: config.of } }),
    ...(view.cause && { cause: toPlain('ProcessCause', view.cause) as ProcessCause }),
    ...(view.profile && {
      profile: { ...view.profile, beforeRevision: Number(view.profile.beforeRevision) } as ProblemProfile,
    }),
    ...Object.fromEntries(Object.entries(facts).filter(([, value]) => value)),
  }
}
