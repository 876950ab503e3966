import type { AccessHandlers, AccessVerdict, CheckAccessRequest__Output, TokenView } from '@keeper/proto'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Grants, needed } from '../../model/grants.js'
import { AT_PORT, isPortPrincipal } from '../../model/port-principals.js'
import { kindOf, permissions, type TokenRecord } from '../../model/records/access.js'
import type { Member } from '../../node/types.js'
import { type Calls, uint } from '../../session/grpc/calls.js'
import type { AccessGate } from './gate.js'
import { lineForHost } from './hosts.js'
import { isOfSource } from './sources.js'
import type { Tokens } from './tokens.js'

export function accessService(member: Member, gate: AccessGate, tokens: Tokens, calls: Calls): AccessHandlers {
  const viewOf = (record: TokenRecord): TokenView => ({
    name: record.name,
    state: tokens.stateOf(record),
    author: record.author,
    createdMs: record.wallMs,
    endsMs: record.revokedMs ?? record.endsMs,
  })
  return {
    CreateToken: calls.unary(async ({ name, hash, ttlMs, author }) =>
      viewOf(await tokens.create({ name, hash, author, ttlMs: uint('ttl_ms', ttlMs) || limits.tokenTtlMs })),
    ),
    ListTokens: calls.unary(async (_request, { signal }) => {
      await member.linearizableRead({ signal })
      const records = tokens.all().map(({ record }) => record)
      return { tokens: records.sort((a, b) => a.name.localeCompare(b.name) || a.wallMs - b.wallMs).map(viewOf) }
    }),
    RevokeToken: calls.unary(async ({ name, names: [first = name, ...others], author }, { request }) =>
      viewOf(await tokens.revoke([first, ...others], author, request)),
    ),
    Check: calls.unary(async (request, { signal }) => {
      await member.linearizableRead({ signal })
      return accessAnswer(gate, tokens, request)
    }),
  }
}

function accessAnswer(
  gate: AccessGate,
  tokens: Tokens,
  { who, action, name }: CheckAccessRequest__Output,
): AccessVerdict {
  const permission = permissions.find((one) => one === action)
  if (!permission) throw invalidArgument(`action: expected one of ${permissions.join(', ')}`)
  if (!/^(?:token|cert|role):./.test(who) && !isPortPrincipal(who))
    throw invalidArgument(
      'who: expected token:NAME, cert:NAME, role:CLUSTER/ROLE, digest:USER:HASH, sasl:USER, ip:ADDRESS or anonymous',
    )
  if (!gate.isEnforced) return { allowed: true, reason: 'there is no access file: every client may do everything' }
  if (tokens.valid().some((token) => token.init && `token:${token.name}` === who))
    return { allowed: true, reason: 'the token of `keeper access init` may do all' }
  const { lines = [] } = gate
  // Every client of the ZooKeeper port also has an `ip:` principal, which makes the lines for `anonymous` match.
  const grants = new Grants(lines, kindOf(name) === 'zk' ? [who, AT_PORT] : [who])
  // `shutOutBy` is a deny line. Without one, a source or its own file may be allowed through the source's configs.
  if (isOfSource(name) && !grants.shutOutBy) {
    if (!gate.rightsOf([who]).may(permission, name))
      return { allowed: false, reason: `no line gives ${who} ${permission} on ${name}, by name or by its source` }
    // `may` has allowed the name, and no line names it, so the permission comes from its source.
    if (!grants.lineFor(permission, name))
      return { allowed: true, reason: 'by the permission on its source, or on all configs of that source' }
  }
  // For `agent`, the name is a host or a role. Only a role has a slash in its name.
  const isAboutRole = permission === 'agent' && name.includes('/')
  // `found` is the deciding line: the deny line if there is one, otherwise the line that grants the permission.
  const found = grants.shutOutBy ?? (isAboutRole ? lineForHost(lines, who, name) : grants.lineFor(permission, name))
  if (found) {
    const line = lines.indexOf(found) + 1
    const text = JSON.stringify(found, ['who', 'may', 'on', 'as'])
    return {
      allowed: !grants.shutOutBy,
      line,
      reason: `${grants.shutOutBy ? 'shut out ' : ''}by line ${line} of the list: ${text}`,
    }
  }
  // A process that an agent starts gets a credential for its role, so it joins without a line.
  if (permission === 'join' && who === `role:${name}`)
    return { allowed: true, reason: 'by the credential of its agent' }
  const [missing, on] = needed(permission, name)
  return { allowed: false, reason: `no line gives ${who} ${missing} on ${on || 'all names'}` }
}
