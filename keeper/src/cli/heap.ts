import { setFlagsFromString } from 'node:v8'

/**
 * Sets V8's heap flags for a command, unless Node was started with the same flag. An agent keeps its young generation
 * small. Other commands run major collections less often, because V8 counts their buffers against the heap limit.
 */
export function tuneHeap(command: string | undefined): void {
  const [flag, value] = command === 'agent' ? ['--semi-space-growth-factor', 1] : ['--heap-growing-percent', 200]
  const isGiven = process.execArgv.some((given) => given.replaceAll('_', '-').startsWith(flag))
  if (!isGiven) setFlagsFromString(`${flag}=${value}`)
}
