/** Converts the calls of a session between plain values (see plain.ts) and the messages `Call` and `Result`. */

import type { Call, Call__Output, Result, Result__Output } from './gen/messages.js'
import { methods, type Requests, type Responses } from './gen/plain.js'
import { fromPlain, toPlain } from './plain.js'

/** The name of a call, such as `lock.acquire`. Its field in `Call` and `Result` is then `lock_acquire`. */
export type Method = keyof Requests

/** The encoding of calls in frames. Each function throws for a value that does not fit its message. */
export const typedCalls = {
  writeCall<M extends Method>(method: M, request: Requests[M]): Call {
    const [field, type] = methods[method]
    return { [field]: fromPlain(type, request) }
  },
  readCall<M extends Method>(method: M, call: Call__Output): Requests[M] {
    const [field, type] = methods[method]
    return toPlain(type, call[field]) as Requests[M]
  },
  /** With an undefined response, the result only ends the call. */
  writeResult<M extends Method>(method: M, response: Responses[M] | undefined): Result {
    const [field, , type] = methods[method]
    // The response type is '' for a method that returns nothing.
    return type === '' || response === undefined ? {} : { [field]: fromPlain(type, response) }
  },
  readResult<M extends Method>(method: M, result: Result__Output): Responses[M] | undefined {
    const [field, , type] = methods[method]
    const { response } = result
    // `response` is the name of the oneof field that is set.
    return response === field ? (toPlain(type, result[response]) as Responses[M]) : undefined
  },
}

const allMethods = Object.keys(methods) as Method[]

/** Returns the name of a call; undefined if this version does not know it. */
export const methodOf = ({ request }: Call__Output): Method | undefined =>
  allMethods.find((one) => methods[one][0] === request)
