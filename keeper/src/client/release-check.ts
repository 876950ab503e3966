/** Refuses keepers before 0.14.0. They ignore fields in silence, so they would publish or show the wrong thing. */

import type { IdentifyResponse__Output, StatusResponse__Output } from '@keeper/proto'
import { previousRelease } from '../base/cluster-versions.js'
import { type ErrorCode, KeeperError } from '../base/errors.js'

/** The releases before 0.14.0, by the version in their status. 0.2.0 and 0.13.0 report the number of their predecessor. */
const olderReleases: readonly (readonly [reported: RegExp, release: string])[] = [
  [/^0\.12\.0\+/, '0.13.0'],
  [/^0\.12\.0$/, '0.12.0'],
  [/^0\.1\.0$/, '0.1.0 or 0.2.0'],
]

/** The calls by which a keeper shows its release. None needs a quorum. */
export interface ReleaseQuestions {
  identity(): Promise<IdentifyResponse__Output>
  status(): Promise<StatusResponse__Output>
  /** Sends an invalid request to a method that came with 0.14.0. */
  newMethod(): Promise<unknown>
}

/** The error for a keeper that is too old. `what` follows the keeper's address, as in `runs 0.13.0`. */
export const oldKeeperError = (endpoint: string, what: string): KeeperError =>
  new KeeperError(
    'E_UNSUPPORTED',
    `the keeper at ${endpoint} ${what}, and this command line needs ${previousRelease.number} or later. Upgrade the cluster to ${previousRelease.number} first, with the command line of that release; or stop all keepers and upgrade them together (docs/operating/upgrading.md)`,
    { endpoint },
  )

export const unknownOptionError = (endpoint: string, option: string): KeeperError =>
  new KeeperError(
    'E_UNSUPPORTED',
    `the keeper at ${endpoint} runs ${previousRelease.number}, which does not know ${option}`,
    { endpoint },
  )

/** Rejects with E_UNSUPPORTED, or as the calls do. One call is enough for a keeper from 0.15.0 on. */
export async function requireRelease(endpoint: string, ask: ReleaseQuestions): Promise<void> {
  const identity = await unless('E_UNSUPPORTED', ask.identity())
  if (identity?.release) return
  const status = await unless('E_PERMISSION', ask.status())
  if (!status) {
    // A keeper that knows the method refuses the invalid request. An older keeper answers E_UNSUPPORTED.
    const refused = unless('E_INVALID_ARGUMENT', ask.newMethod()).then(() => true)
    if (await unless('E_UNSUPPORTED', refused)) return
    throw oldKeeperError(endpoint, `runs ${identity ? '0.13.0' : '0.12.0 or older'}`)
  }
  const [, release] = olderReleases.find(([reported]) => reported.test(status.version)) ?? []
  if (release) throw oldKeeperError(endpoint, `runs ${release}`)
  // A new cluster has no version until its first election.
  if (status.clusterVersion > 0 && status.clusterVersion < previousRelease.clusterVersion)
    throw oldKeeperError(endpoint, 'is in a cluster with an older member')
}

/** Resolves with undefined in place of an error with this code. */
const unless = <Answer>(code: ErrorCode, call: Promise<Answer>): Promise<Answer | undefined> =>
  call.catch((error: KeeperError) => (error.code === code ? undefined : Promise.reject(error)))
