/** Judges whether the cluster can spare one keeper for a restart. It does no I/O. */

import type { MemberStatus__Output } from '@keeper/proto'

export type QuorumMember = Pick<MemberStatus__Output, 'name' | 'role' | 'active' | 'match'>

export type RestartSafety =
  | { readonly kind: 'safe'; readonly staying: readonly string[] }
  /** Even with all others up, the cluster has no quorum without this keeper. */
  | { readonly kind: 'too-few'; readonly voters: number }
  | { readonly kind: 'at-risk'; readonly missing: readonly string[] }

/**
 * `index` is an entry that was written for this check. A voter counts only if it has stored that entry, because the
 * leader calls a dead member active for a while.
 */
export function judgeRestart(members: readonly QuorumMember[], own: string, index: number): RestartSafety {
  const voters = members.filter(({ role }) => role === 'leader' || role === 'follower')
  const others = voters.filter(({ name }) => name !== own)
  const quorum = Math.floor(voters.length / 2) + 1
  if (others.length < quorum) return { kind: 'too-few', voters: voters.length }
  const staying = others.filter(({ role, active, match }) => role === 'leader' || (active && Number(match) >= index))
  const namesOf = (some: readonly QuorumMember[]): string[] => some.map(({ name }) => name)
  return staying.length >= quorum
    ? { kind: 'safe', staying: namesOf(staying) }
    : { kind: 'at-risk', missing: namesOf(others.filter((one) => !staying.includes(one))) }
}
