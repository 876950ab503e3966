import { limits } from '../limits.js'
import type { HighMemory } from '../protocol.js'

/**
 * Returns what to report about a process that may be close to its memory limit. It returns `reported` itself after a
 * small change, because each report costs the keepers a write.
 */
export function highMemoryOf(
  reported: HighMemory | undefined,
  usedBytes: number,
  limitBytes: number | undefined,
): HighMemory | undefined {
  const fromShare = reported ? limits.highMemoryEndShare : limits.highMemoryShare
  if (limitBytes === undefined || usedBytes < fromShare * limitBytes) return undefined
  const isSame = reported && Math.abs(usedBytes - reported.usedBytes) < limits.highMemoryStepShare * limitBytes
  return isSame ? reported : { usedBytes: Math.round(usedBytes), limitBytes }
}
