/** The result of `work`, or undefined if it throws. Use it only where the reason for a failure does not matter. */
export function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
