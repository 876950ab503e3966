/** Time after which the loop yields to the event loop. */
const SLICE_MS = 8

/** Returns a function for a long loop to await. It yields to the event loop once `sliceMs` have passed. */
export function timeSlices(sliceMs = SLICE_MS): () => Promise<void> | undefined {
  let since = performance.now()
  return () => {
    if (performance.now() - since < sliceMs) return undefined
    return new Promise((resolve) => setImmediate(resolve)).then(() => {
      since = performance.now()
    })
  }
}

/**
 * Like `all.map(make)`, but yields to the event loop every `sliceMs`. One item may take 100 ms, and a history may
 * have a thousand. If `signal` aborts, it returns the results so far.
 */
export async function mapYielding<From, To>(
  all: readonly From[],
  make: (one: From) => To,
  signal?: AbortSignal,
  sliceMs = SLICE_MS,
): Promise<To[]> {
  const made: To[] = []
  const pause = timeSlices(sliceMs)
  for (const one of all) {
    if (signal?.aborted) break
    made.push(make(one))
    const paused = pause()
    if (paused) await paused
  }
  return made
}
