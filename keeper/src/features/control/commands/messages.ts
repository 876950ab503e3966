import { limits } from '../../../base/limits.js'
import { batchesBySize } from '../../../base/lists.js'
import type { AnswerEntry, CommandRecord } from '../../../model/records/control.js'

/** A command that the leader sends to the member to which the target processes are connected. */
export interface DeliveredCommand
  extends Pick<CommandRecord, 'id' | 'attempt' | 'name' | 'args' | 'timeoutMs' | 'targets'> {
  readonly cancel?: boolean
  /** Set only with `cancel`. True if the command has timed out, so the leader expects no answer. */
  readonly expired?: boolean
}

export interface ProcessProgress {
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
  readonly progress: readonly ProcessProgress[]
}

/** Splits answers so that each batch fits one message, and one entry of the log. */
export const inBatches = (answers: readonly AnswerEntry[]): AnswerEntry[][] =>
  batchesBySize(answers, limits.entryBytesMax / 2, (answer) => Buffer.byteLength(JSON.stringify(answer)))
