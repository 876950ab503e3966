/** V8's flags for tests, mostly to save CPU time. None of them changes what a program computes. */

/** It spares a program that allocates all the time most of its collections. */
export const largeYoungGeneration: readonly string[] = ['--min-semi-space-size=64', '--max-semi-space-size=64']

/** V8 counts inlined functions, and code that it compiled before the capture, for their callers. */
export const exactFrames: readonly string[] = ['--no-turbo-inlining', '--no-maglev', '--no-sparkplug']
