import type { JoinOptions, Profile } from '@keeper/sdk'

/** Fetches a profile. Without `kind` it is a CPU profile; an object selects the heap. */
type Fetch = (seconds: number, signal: AbortSignal, kind?: object | 'goroutine') => Promise<Profile>

/** Adapts a fetcher of a Go program's pprof to the SDK's profile hook. Agents and `keeper exec` share it. */
export const goCapture = (fetch: Fetch): NonNullable<NonNullable<JoinOptions['program']>['profile']> =>
  Object.assign(fetch, { goroutines: (signal: AbortSignal) => fetch(0, signal, 'goroutine') })
