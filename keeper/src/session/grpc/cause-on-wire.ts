import type { Explained } from '@keeper/agent'
import { fromPlain, type ProcessCause } from '@keeper/proto'
import { storedCauseOf } from '../../model/old-records.js'
import { causeOf } from '../../model/sentences.js'

/** The cause of a report, exit or record, as a gRPC response has it. */
export const causeOnWire = (explained: Partial<Explained>): ProcessCause =>
  fromPlain('ProcessCause', causeOf({ cause: storedCauseOf(explained) })) as ProcessCause
