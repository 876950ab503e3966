import { join } from 'node:path'

const bin = join(import.meta.dirname, '../../keeper/bin/keeper.js')

/** The variables of examples/production/systemd/keeper.service that tune glibc. */
const malloc = { MALLOC_MMAP_THRESHOLD_: '262144', MALLOC_TRIM_THRESHOLD_: '4194304', MALLOC_ARENA_MAX: '1' }

/**
 * How to start a keeper with the settings of the shipped systemd unit. The flags, also those of KEEPER_NODE_FLAGS, go
 * straight to Node, so that the started process is the keeper itself.
 */
export function asShipped(nodeFlags: readonly string[] = []): { argv: string[]; env: Record<string, string> } {
  const flags = ['--max-semi-space-size=32', ...(process.env.KEEPER_NODE_FLAGS?.match(/\S+/g) ?? []), ...nodeFlags]
  return { argv: [process.execPath, ...flags, bin], env: { ...malloc, KEEPER_NODE_FLAGS: '' } }
}
