import type { JoinOptions, Profile } from '@keeper/sdk'

type Fetch = (seconds: number, signal: AbortSignal, kind?: object | 'goroutine') => Promise<Profile>

/** How the SDK profiles a Go program that serves pprof. Agents and `keeper exec` share it. */
export const goCapture = (fetch: Fetch): NonNullable<NonNullable<JoinOptions['program']>['profile']> =>
  Object.assign(fetch, { goroutines: (signal: AbortSignal) => fetch(0, signal, 'goroutine') })
