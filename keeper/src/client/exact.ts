import type { Exact, Sendable } from '@keeper/proto'

/**
 * Type-checks a message that is built apart from its call: `exact<ApplyHeader>()({ ...common, dryRun })`. A type
 * annotation would miss a misspelled field in a spread or a variable. It takes two calls, because TypeScript infers
 * either all type arguments or none.
 */
export const exact =
  <Message>() =>
  <Given extends Sendable<Message>>(message: Exact<Given, Message>): Given =>
    message
