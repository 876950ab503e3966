import { setFlagsFromString } from 'node:v8'

/** Major collections run less often, because V8 counts buffers against the heap limit. */
const forBuffers = '--heap-growing-percent=200'
const smallYoungGeneration = '--semi-space-growth-factor=1'
/** V8 would keep the code of each schema for minutes: 70 KB for one of 25 values. */
const forSchemas = '--no-compilation-cache'

/** Other commands get no flag, because Node cannot use the cached code of its own modules after a flag has changed. */
const flags: ReadonlyMap<string, readonly string[]> = new Map([
  ['agent', [smallYoungGeneration]],
  ['serve', [forBuffers, forSchemas]],
  ['dev', [forBuffers, forSchemas]],
  ['snapshot', [forBuffers]],
  ['import', [forBuffers]],
  ['export', [forBuffers]],
])

const nameOf = (flag: string): string => flag.replaceAll('_', '-').replace(/^--(?:no-)?|=.*/g, '')

/** Sets V8's heap flags for a command, except those with which Node was started. */
export function tuneHeap(command: string): void {
  const given = process.execArgv.map(nameOf)
  for (const flag of flags.get(command) ?? []) if (!given.includes(nameOf(flag))) setFlagsFromString(flag)
}
