import type { Socket } from 'node:net'
import { expect, test, vi } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { tokenHash } from '../../model/records/access.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { AccessGate } from './gate.js'
import { Tokens } from './tokens.js'

async function open(closed: boolean) {
  const [member] = new SharedLog(systemClock, ['n1']).members
  if (!member) throw new Error('no member')
  const gate = new AccessGate({ member, clock: systemClock, closed })
  const tokens = new Tokens({ member, clock: systemClock })
  const create = (name: string) => tokens.create({ name, hash: tokenHash(name), ttlMs: 60_000, author: 'ops' })
  await create('good')
  const identify = (token?: string, socket: object = { remoteAddress: '::1' }) =>
    gate.identify({ socket: socket as Socket, mutual: false, token })
  return { member, gate, tokens, create, identify }
}

test('a token from beyond loopback counts only over TLS', async () => {
  const { identify } = await open(true)
  await expect(identify('good', { remoteAddress: '192.0.2.1' })).rejects.toThrow('only over TLS')
  expect((await identify('good', { remoteAddress: '192.0.2.1', encrypted: true })).principal).toBe('token:good')
})

test('1,000 wrong tokens cost twenty reads, and a valid one from the same address passes', async () => {
  const { identify, member } = await open(true)
  const reads = vi.spyOn(member, 'linearizableRead')
  const codes = await Promise.all(
    Array.from({ length: 1_000 }, (_, at) => identify(`x${at}`).catch(({ code }) => code)),
  )
  expect(codes.filter((code) => code === 'E_TOO_MANY')).toHaveLength(980)
  expect((await identify('good')).principal).toBe('token:good')
  expect(reads).toHaveBeenCalledTimes(20)
})

test('an open cluster ignores a foreign token, and lets no author look proven', async () => {
  const rights = await (await open(false)).identify('of-a-proxy')
  expect(rights.may('all', '')).toBe(true)
  expect([rights.sign('li'), rights.sign('li (token:admin)')]).toEqual(['li', 'li (token:admin) (anonymous)'])
})

test('a member without state and quorum does not take its cluster for open', async () => {
  const { identify, member } = await open(false)
  vi.spyOn(member.store, 'clusterVersion').mockReturnValue(0)
  vi.spyOn(member, 'linearizableRead').mockRejectedValue(new Error('no leader'))
  await expect(identify()).rejects.toMatchObject({ code: 'E_UNAVAILABLE' })
})

test('a repeated create and a repeated revoke give their first answers', async () => {
  const { tokens, create } = await open(true)
  expect(await create('ci')).toEqual(await create('ci'))
  const revoke = () => tokens.revoke(['ci'], 'ops', { id: 'request-1', method: 'revoke' })
  expect(await revoke()).toEqual(await revoke())
  expect(tokens.valid().map(({ name }) => name)).toEqual(['good'])
})

test('several tokens are revoked together, or none is', async () => {
  const { tokens, create } = await open(true)
  await create('ci')
  await expect(tokens.revoke(['ci', 'absent'], 'ops', undefined)).rejects.toThrow('no valid token absent')
  expect(tokens.valid()).toHaveLength(2)
  await tokens.revoke(['ci', 'good'], 'ops', undefined)
  expect(tokens.valid()).toEqual([])
})
