/** A drained host is `draining` until it runs nothing. The browser imports this file. */
export const drainState = (host: { processes: number; stopped?: number }): 'draining' | 'drained' =>
  host.processes > (host.stopped ?? 0) ? 'draining' : 'drained'
