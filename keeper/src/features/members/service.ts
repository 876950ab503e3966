import type { MembersHandlers } from '@keeper/proto'
import { parseHostPort } from '../../base/address.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Platform } from '../feature.js'
import type { Members } from './members.js'
import type { MembersAnswer, MemberView } from './types.js'

export function membersService({ member, quorum, clock }: Platform, members: Members, calls: Calls): MembersHandlers {
  const response = (answer: MembersAnswer) => ({
    memberId: answer.id,
    members: answer.members.map((view) => statusOf(view, clock.wall())),
    clusterId: member.status().identity.clusterId,
  })
  return {
    List: calls.unary(async ({ orOld }) => {
      // `orOld` accepts this member's own, possibly stale, view. `lostSince` is 0 while there is a quorum.
      const oldSinceMs = orOld ? quorum.lostSince : 0
      if (oldSinceMs > 0) return { ...response({ id: 0, members: members.known() }), oldSinceMs }
      return response({ id: 0, members: await members.list(limits.membersListTimeoutMs) })
    }),
    Add: calls.unary(async ({ name, peer, learner }, { request }) => {
      checkName(name)
      checkPeer(peer)
      return response(await members.add({ name, peer, learner }, request))
    }),
    Promote: calls.unary(async ({ name }) => response(await members.promote(name))),
    Remove: calls.unary(async ({ name, force }, { request }) => response(await members.remove(name, force, request))),
    TransferLeadership: calls.unary(async ({ to }) => response(await members.transfer(to))),
  }
}

const statusOf = (view: MemberView, nowMs: number) => ({
  id: view.id,
  name: view.name,
  role: view.leads ? 'leader' : view.voter ? 'follower' : view.takesPart ? 'learner' : 'none',
  peer: view.peer,
  clients: [...view.clients],
  version: view.version,
  joined: view.joined,
  active: view.active,
  silentSinceMs: view.silentMs === undefined ? 0 : Math.round(nowMs - view.silentMs),
  wanted: view.wanted,
  match: view.match ?? 0,
  lag: view.lag ?? 0,
  replication: view.state ?? '',
})

function checkName(name: string): void {
  if (name === '' || /[/\p{Cc}\p{Cs}=,\s]/u.test(name) || Buffer.byteLength(name) > limits.segmentBytesMax)
    throw new KeeperError(
      'E_BAD_NAME',
      `member name "${name}": expected 1 to ${limits.segmentBytesMax} bytes without slash, space, comma, equals sign`,
    )
}

function checkPeer(peer: string): void {
  if (parseHostPort(peer).port === 0)
    throw invalidArgument(`peer address ${peer}: expected the port that the member will listen on`)
}
