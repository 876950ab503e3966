import type { Exact, Sendable } from '@keeper/proto'

/**
 * Checks a message that is built away from its call: `exact<ApplyHeader>()({ ...common, dryRun })`. A type annotation
 * would hide a misspelled field of a spread or a variable from the call. Two calls, because TypeScript infers all type
 * arguments or none.
 */
export const exact =
  <Message>() =>
  <Given extends Sendable<Message>>(message: Exact<Given, Message>): Given =>
    message
