/** Time after which the loop yields to the event loop. */
const SLICE_MS = 8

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
  let since = performance.now()
  for (const one of all) {
    if (signal?.aborted) break
    made.push(make(one))
    if (performance.now() - since < sliceMs) continue
    await new Promise((resolve) => setImmediate(resolve))
    since = performance.now()
  }
  return made
}
