import type { ProblemFacts, ProblemKind } from '../records/problem.js'

/** One thing that is wrong with a process. If it lasts, it opens the problem of the same kind. */
export interface Fault {
  readonly kind: ProblemKind
  /** What the process or its agent said; may be empty. */
  readonly reason: string
  /** The whole fault as a phrase for people. Default: `reason`. */
  readonly text?: string
  /** The config that it is about. Default: the role. */
  readonly subject?: string
  /** When the fault began, if that is known. */
  readonly sinceMs?: number
  /** When the sample was taken that shows it. */
  readonly seenMs?: number
  readonly facts?: ProblemFacts
  /** The client whose token or permission it is about. */
  readonly principal?: string
  /** Set if the process still counts as fine: the fault is a `warning`, or so `brief` that it is normal. */
  readonly weight?: 'warning' | 'brief'
  /** How many processes it stands for. Default: 1. */
  readonly count?: number
}
