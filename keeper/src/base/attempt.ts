import type { ErrorCode } from './errors.js'

type ExpectedCode = ErrorCode | 'ENOENT'

/** For a promise's `catch`: gives undefined for an error with one of these codes, and throws any other. */
export const ignoring =
  (...codes: ExpectedCode[]) =>
  (thrown: unknown): undefined => {
    if (!codes.includes((thrown as { code: ExpectedCode } | undefined)?.code as ExpectedCode)) throw thrown
  }

/** The result of `work`, or undefined if it throws one of these codes. Without codes, any error gives undefined. */
export function attempt<Result>(work: () => Result, ...codes: ExpectedCode[]): Result | undefined {
  try {
    return work()
  } catch (thrown) {
    return codes.length > 0 ? ignoring(...codes)(thrown) : undefined
  }
}
