/** V8's flags for tests, mostly to save CPU time. None of them changes what a program computes. */

/** It spares a program that allocates all the time most of its collections. */
export const largeYoungGeneration: readonly string[] = ['--min-semi-space-size=64', '--max-semi-space-size=64']

/**
 * The optimizing compiler takes only very hot functions. A process that ends after some seconds never earns back the
 * work on the others. Later versions of Node do not have this flag.
 */
const lateOptimizer = process.version.startsWith('v20.') ? ['--interrupt-budget=1000000'] : []

/** For the workers of long tests, and for simulations. */
export const thriftyFlags: readonly string[] = [...largeYoungGeneration, ...lateOptimizer]

/** For a keeper or an agent. Under vitest it keeps its shipped heap; benchmarks and tools run it without any of these. */
export const flagsUnderTest: readonly string[] = process.env.VITEST ? lateOptimizer : []

/** V8 counts inlined functions, and code that it compiled before the capture, for their callers. */
export const exactFrames: readonly string[] = ['--no-turbo-inlining', '--no-maglev', '--no-sparkplug', '--no-use-osr']
