/** Runs before each test file. Vitest compares buffers property by property, which takes seconds for a megabyte. */

import { expect } from 'vitest'

/** Undefined leaves the answer to vitest. */
function hasEqualBytes(a: unknown, b: unknown): boolean | undefined {
  if (!(a instanceof Uint8Array && b instanceof Uint8Array) || a.constructor !== b.constructor) return undefined
  return Buffer.compare(a, b) === 0
}

// Files that share a worker share its testers.
const isAdded = Symbol.for('keeper.byte-equality')
if (!(isAdded in globalThis)) expect.addEqualityTesters([hasEqualBytes])
Object.assign(globalThis, { [isAdded]: true })
