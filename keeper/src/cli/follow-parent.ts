const parentCheckMs = 250

/** Calls `onEnd` once, after the parent process `pid` has ended. Returns a function that stops the checks. */
export function followParent(pid: number, onEnd: () => void): () => void {
  const timer = setInterval(() => {
    // An orphan is adopted by another process, so its parent pid changes.
    if (process.ppid === pid) return
    clearInterval(timer)
    onEnd()
  }, parentCheckMs).unref()
  return () => clearInterval(timer)
}

/**
 * Under `npx`, calls `stop` when the parent shell ends. `npx` kills only that shell, so `keeper serve` would run on.
 */
export function followShell(stop: () => void): () => void {
  return process.env.npm_lifecycle_event === 'npx' ? followParent(process.ppid, stop) : () => {}
}
