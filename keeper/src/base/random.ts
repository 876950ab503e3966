import { randomBytes, randomInt } from 'node:crypto'

/** The source of randomness. The simulator injects a seeded one. */
export interface Random {
  /** A number in [0, 1). */
  unit(): number
  /** An integer in [0, below). */
  below(below: number): number
  bytes(count: number): Uint8Array
}

/** The machine's randomness; `bytes` is fit for secrets. */
export const systemRandom: Random = {
  unit: () => Math.random(),
  below: (below) => randomInt(below),
  bytes: (count) => randomBytes(count),
}
