import type { ProcessCause } from '../protocol.js'

/** The cause of all that no program needs to tell apart. */
export const OTHER: ProcessCause = { kind: 'other' }
