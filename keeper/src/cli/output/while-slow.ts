import type { Output } from './output.js'

export type ProgressOutput = Pick<Output, 'progress'>

const SLOW_MS = 500
const REFRESH_MS = 250

/**
 * Runs `work`. If that takes long, a terminal shows `textOf` until it ends. Work that blocks the event loop must call
 * `refresh` itself.
 */
export async function whileSlow<Result>(
  output: ProgressOutput | undefined,
  textOf: (seconds: number) => string,
  work: (refresh: () => void) => Promise<Result>,
): Promise<Result> {
  const beganMs = performance.now()
  let isShown = false
  const refresh = (): void => {
    const tookMs = performance.now() - beganMs
    isShown ||= tookMs >= SLOW_MS
    if (isShown) output?.progress(textOf(Math.round(tookMs / 1_000)))
  }
  const timer = setInterval(refresh, REFRESH_MS)
  try {
    return await work(refresh)
  } finally {
    clearInterval(timer)
    if (isShown) output?.progress('')
  }
}
