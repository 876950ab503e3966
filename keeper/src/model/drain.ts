/** A drained host is `draining` until it runs nothing. The browser imports this file. */
export const drainState = ({
  processes,
  stopped = 0,
}: {
  processes: number
  stopped?: number
}): 'draining' | 'drained' => (processes > stopped ? 'draining' : 'drained')
