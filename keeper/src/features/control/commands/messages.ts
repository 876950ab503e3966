/** Messages between members about running commands. */

import { limits } from '../../../base/limits.js'
import type { AnswerEntry, CommandTarget } from '../../../model/records/control.js'

/** A command that the leader sends to the member to which the target processes are connected. */
export interface Delivery {
  readonly id: string
  readonly attempt: number
  readonly name: string
  readonly args: string
  readonly timeoutMs: number
  readonly targets: readonly CommandTarget[]
  readonly cancel?: boolean
  /** Set only with `cancel`. True if the command has timed out, so the leader expects no answer. */
  readonly expired?: boolean
}

export interface Progress {
  readonly path: string
  /** In thousandths. */
  readonly progress: number
  readonly text: string
}

/** The answers and progress of processes, which a member forwards to the leader. */
export interface Answers {
  readonly id: string
  readonly attempt: number
  readonly answers: readonly AnswerEntry[]
  readonly progress: readonly Progress[]
}

/** Splits answers so that each batch fits one message, and one entry of the log. */
export function inBatches(answers: readonly AnswerEntry[]): AnswerEntry[][] {
  const batches: AnswerEntry[][] = []
  let room = 0
  for (const answer of answers) {
    const bytes = Buffer.byteLength(JSON.stringify(answer))
    if (bytes > room) {
      batches.push([])
      room = limits.entryBytesMax / 2
    }
    batches.at(-1)?.push(answer)
    room -= bytes
  }
  return batches
}
