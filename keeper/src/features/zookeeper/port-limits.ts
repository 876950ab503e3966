/** The limits of the ZooKeeper port. Each member has its own options, and a client may come to any member. */

import type { MemberPort__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { readMemberName } from '../../model/read.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Platform } from '../feature.js'
import type { ZooKeeperOptions } from './types.js'

export type PortLimits = Omit<MemberPort__Output, 'member'>
export type PortsCall = MemberCall<undefined, MemberPort__Output>

const noPort: PortLimits = { requestBytesMax: 0, timeoutMsMin: 0, timeoutMsMax: 0 }

export const limitsOf = (options: Pick<ZooKeeperOptions, 'requestBytesMax' | 'timeoutMsMax'>): PortLimits => ({
  requestBytesMax: options.requestBytesMax ?? limits.zkFrameBytesMax - 1,
  timeoutMsMin: limits.zkTimeoutMsMin,
  timeoutMsMax: options.timeoutMsMax ?? limits.zkTimeoutMsMax,
})

/** The call by which members learn each other's limits. */
export const portsCall = ({ member }: Platform, options: ZooKeeperOptions | undefined): PortsCall =>
  new MemberCall(member, 'zookeeper.limits', () => ({
    member: readMemberName(member.store, member.status().identity.memberId),
    ...(options ? limitsOf(options) : noPort),
  }))
