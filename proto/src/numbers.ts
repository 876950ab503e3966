/** Converts a 64-bit field to a number. Throws RangeError unless it is an integer from 0 to 2^53 − 1. */
export function toSafe(value: string | number | bigint | { toString(): string } | null | undefined): number {
  const number = Number(value ?? 0)
  if (!Number.isSafeInteger(number) || number < 0) throw new RangeError(`not a safe unsigned integer: ${String(value)}`)
  return number
}

/** Converts a 64-bit field to a bigint, without loss. */
export const toBigInt = (value: string | number | bigint | { toString(): string } | null | undefined): bigint =>
  BigInt((value ?? 0).toString())
