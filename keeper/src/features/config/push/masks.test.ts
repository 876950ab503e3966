import { expect, test } from 'vitest'
import { systemRandom } from '../../../base/random.js'
import { newSealingKey, readSealingKeys } from '../../../base/sealing.js'
import { readRecord } from '../../../model/read.js'
import { bySystem, transact } from '../../../runtime/transact.js'
import type { Publication } from '../../../session/testing/shared-log.js'
import { settled, TestClient } from '../../../session/testing/test-client.js'
import { makeHub, makeHubAndLog } from '../../../session/testing/test-hub.js'
import { maskFreeText } from '../../../session/wire/free-text.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import { Secrets } from '../../secrets/secrets.js'

const key = newSealingKey(systemRandom)
const sealingKeys = readSealingKeys(key, systemRandom)
const by = { namespace: 'default', principal: 'ops', author: 'ops', reason: '' }
const subscriptions = ['push/room', 'push/common']
const labels = { cluster: 'push', role: 'room', instance: 'room-1' }

function open(clusterVersion = 10) {
  const { hub, log, member, clock } = makeHubAndLog({ sealingKeys }, ['n1', 'n2'])
  for (const { store } of log.members) store.clusterVersion = () => clusterVersion
  const secrets = new Secrets({ member, clock, random: systemRandom, keys: sealingKeys })
  const put = async (name: string, text: string) => {
    await clock.advance(10)
    await secrets.put(name, Buffer.from(text), by)
  }
  const publish = async (configs: Record<string, Publication>) => {
    await clock.advance(10)
    const revision = log.publish(configs)
    await transact({ member, clock }, bySystem, (tx) => {
      for (const name of Object.keys(configs))
        tx.set('history', `${name}/${revisionSuffix(revision)}`, {
          v: 1,
          config: tx.get('config', name),
          wallMs: tx.wallMs,
        })
    })
  }
  /** A keeper that has just started, and has sent nothing. */
  const fresh = (options: object = { sealingKeys }) => makeHub(log.members[1], clock, options)
  const masked = (reason: string, own: Record<string, string> = labels, at = fresh()) => {
    const message = { reason }
    maskFreeText(message, () => at.configs.maskOf('default', own))
    return message.reason
  }
  return { hub, member, clock, secrets, put, publish, fresh, masked }
}

test('acks, hellos, leaves, frames and calls of a process have none of the secrets of any of its configs', async () => {
  const { hub, member, put, publish, fresh } = open()
  await put('pw', 'hunter2"')
  await publish({ 'push/room': { value: { pw: '${secret:pw}' } }, 'push/common': { value: 1 } })
  const seen = []
  hub.add({
    frames: {
      life: (_session, { life }) => seen.push(life.reason, life.probeFault),
      commandAcks: (_session, { commandAcks }) => seen.push(commandAcks.acks[0].result.toString()),
    },
    calls: { 'handlers.done': (_session, body) => void seen.push(body.reason) },
  })
  const client = await TestClient.join(hub, 'room-1', { subscriptions })
  const reason = 'bad password hunter2" in {"pw":"hunter2\\""}'
  const shown = 'bad password *** in {"pw":"***"}'
  client.ack(client.pushes.at(-1), { state: 'ACK_STATE_REJECTED', reason })
  expect(hub.configs.ledger()).toMatchObject([{ reason: shown }, { reason: shown }])

  const result = Buffer.from('{"hunter2\\"": [12345678901234567890, "a hunter2\\u0022"]}')
  client.say({ life: { reason, probeFault: reason } })
  client.say({ commandAcks: { acks: [{ id: '1', result }] } })
  client.say({ calls: { calls: [{ id: 2, handlersDone: { reason } }] } })
  expect(seen).toEqual([shown, shown, '{"***": [12345678901234567890, "a ***"]}', shown])

  const { hash } = client.pushes[0].changes.find(({ name }) => name === 'push/common')
  client.disconnect()
  const other = fresh()
  const held = [{ name: 'push/common', hash, state: 'ACK_STATE_REJECTED', reason: `${'x'.repeat(4_091)} hunter2"` }]
  const back = await TestClient.join(other, 'room-1', { subscriptions: ['push/common'], held })
  expect(other.configs.ledger({ name: 'push/common' })[0].reason.slice(4_090)).toBe('x ***')
  back.say({ leave: { reason } })
  await settled()
  expect(readRecord(member.store, 'default', 'lastword', 'push/room/room-1').record.reason).toBe(shown)
})

test('every keeper masks the values that a process may still hold: rotated, no longer named, removed, resealed', async () => {
  const { member, clock, secrets, put, publish, masked, fresh } = open()
  await put('pw', 'first-value')
  await put('ci', 'artefact-login')
  await publish({ 'push/room': { value: '${secret:pw}' }, '_keeper/roles/push/room': { value: '${secret:ci}' } })
  await put('pw', 'second-value')
  await publish({ 'push/room': { value: 'plain' } })
  await secrets.remove('pw', by)
  const text = 'first-value second-value artefact-login'
  expect(masked(text)).toBe('*** *** ***')
  expect(JSON.stringify(readRecord(member.store, 'default', 'retired', 'pw').record)).not.toContain('-value')

  const newer = newSealingKey(systemRandom)
  const keys = readSealingKeys(`${newer}\n${key}`, systemRandom)
  await new Secrets({ member, clock, random: systemRandom, keys }).reseal(by)
  expect(masked(text, labels, fresh({ sealingKeys: readSealingKeys(newer, systemRandom) }))).toBe('*** *** ***')
})

test('a value that is rotated after the time has stepped back stays masked', async () => {
  const { clock, put, publish, masked } = open()
  await put('pw', 'first-value')
  await publish({ 'push/room': { value: '${secret:pw}' } })
  const steppedBackMs = clock.wall() - 3_600_000
  clock.wall = () => steppedBackMs
  await put('pw', 'second-value')
  await publish({ 'push/room': { value: 'plain' } })
  expect(masked('first-value second-value')).toBe('*** ***')
})

test('an agent gets the former values since a time, and no older one', async () => {
  const { hub, clock, put, publish } = open()
  await put('pw', 'first-value')
  await publish({ 'push/room': { value: '${secret:pw}' } })
  await put('pw', 'second-value')
  await clock.advance(10)
  const sinceWallMs = clock.wall()
  await put('pw', 'third-value')
  expect(hub.configs.masks.present('default', labels, sinceWallMs)).toEqual(['second-value', 'third-value'])
  expect(hub.configs.masks.present('default', labels)).toEqual(['third-value'])
})

test('a process cannot test a guess at a value that it could never get', async () => {
  const { hub, put, publish, masked } = open()
  for (const name of ['moved', 'billing', 'overlay']) await put(name, `${name}-before`)
  const overlays = [{ file: 'common@role=gate.yaml', when: { role: 'gate' } }]
  await publish({
    'push/room': { value: '${secret:moved}' },
    'billing/api': { value: '${secret:billing}' },
    'push/common': { overlays, variants: [{ value: 1 }, { overlays: [0], value: '${secret:overlay}' }] },
  })
  await publish({ 'push/room': { value: 'plain' } })
  await put('moved', 'moved-after')
  await publish({ 'billing/api': { value: '${secret:moved}' } })
  const guesses = 'moved-before moved-after billing-before overlay-before'
  expect(masked(guesses)).toBe('*** moved-after billing-before overlay-before')
  expect(masked(guesses, { cluster: 'billing', role: 'api' })).toBe('moved-before *** *** overlay-before')
  expect(masked(guesses, { ...labels, role: 'gate' })).toBe('moved-before moved-after billing-before ***')
  expect(hub.configs.maskOf('default', { cluster: 'shop', role: 'web' })).toBeUndefined()
  expect(hub.configs.masks.present('default', labels)).toEqual([])
  expect(hub.configs.masks.present('default', { cluster: 'billing', role: 'api' })).toEqual(['moved-after'])
})

test.each([
  ['an SDK', 4_096],
  ['an agent', 500],
])('no byte of a secret shows where %s has cut it', async (_who, limit) => {
  const { hub, put, publish, masked } = open()
  const secret = 'SECRET-0123456789-PASSWORD'
  await put('pw', secret)
  await publish({ 'push/room': { value: '${secret:pw}' } })
  for (let left = 1; left <= secret.length; left++)
    expect(masked('x'.repeat(limit - left) + secret.slice(0, left), labels, hub)).toMatch(/^x+\*\*\*$/)
})

test('a keeper that cannot open a secret of a process hides its text', async () => {
  const { put, publish, masked, fresh } = open()
  await put('pw', 'hunter2')
  await publish({ 'push/room': { value: '${secret:pw}' } })
  expect(masked('hunter2', labels, fresh({}))).toBe(
    'hidden, because it may hold a secret: this keeper has no key to open the secret pw',
  )
})
