import { setFlagsFromString } from 'node:v8'

type Flag = readonly [name: string, value: number]

/** Major collections run less often, because V8 counts buffers against the heap limit. */
const forBuffers: Flag = ['--heap-growing-percent', 200]
const smallYoungGeneration: Flag = ['--semi-space-growth-factor', 1]

/** Other commands get no flag, because Node cannot use the cached code of its own modules after a flag has changed. */
const flags: ReadonlyMap<string, Flag> = new Map([
  ['agent', smallYoungGeneration],
  ['serve', forBuffers],
  ['dev', forBuffers],
  ['snapshot', forBuffers],
  ['import', forBuffers],
  ['export', forBuffers],
])

/** Sets V8's heap flag for a command, unless Node was started with the same flag. */
export function tuneHeap(command: string): void {
  const flag = flags.get(command)
  if (!flag) return
  const [name, value] = flag
  const isGiven = process.execArgv.some((given) => given.replaceAll('_', '-').startsWith(name))
  if (!isGiven) setFlagsFromString(`${name}=${value}`)
}
