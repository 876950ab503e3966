import type { JoinOptions } from '@keeper/sdk'
import type { PprofReader } from '../options.js'

/** Adapts a Go program's pprof address to the SDK's profile hook. Agents and `keeper exec` share it. */
export function goCapture(
  { profile, countGoroutines }: PprofReader,
  address: () => Promise<URL>,
): NonNullable<NonNullable<JoinOptions['program']>['profile']> {
  return Object.assign(
    async (seconds: number, signal: AbortSignal, heap?: object) => profile(await address(), seconds, signal, heap),
    {
      goroutines: async (signal: AbortSignal, isUnasked?: boolean) =>
        profile(await address(), 0, signal, 'goroutine', isUnasked),
      countGoroutines: () =>
        address()
          .then(countGoroutines)
          .catch(() => 0),
    },
  )
}
