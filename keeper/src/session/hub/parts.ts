import { limits as defaultLimits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { Pace } from '../liveness/pace.js'
import { SessionLog } from '../stream/session-records.js'
import type { SessionHubOptions, SessionLimits } from '../wire/options.js'
import { AddressBook } from './endpoints.js'
import { SessionFeatures } from './features.js'
import { RemoteSessions } from './remote-sessions.js'

export interface HubComponents extends Required<Omit<SessionHubOptions, 'limits'>> {
  readonly limits: SessionLimits
  readonly features: SessionFeatures
  readonly remote: RemoteSessions
  readonly log: SessionLog
  readonly book: AddressBook
  readonly pace: Pace
}

/** `streams` returns the current number of attached streams. */
export function makeComponents(options: SessionHubOptions, streams: () => number): HubComponents {
  const { member, clock, random } = options
  const limits = { ...defaultLimits, ...options.limits }
  return {
    namespaces: (namespace) => namespace === DEFAULT_NAMESPACE,
    ...options,
    limits,
    features: new SessionFeatures(),
    remote: new RemoteSessions(member.store),
    log: new SessionLog(member, clock, random),
    book: new AddressBook(member.store, member.status().identity.memberId),
    pace: new Pace(limits, streams),
  }
}
