import { describe, expect, test } from 'vitest'
import { version } from '../room.js'
import { open } from './deployed.js'
import { backUp, openScene } from './scene.js'

const STEPS = 'rollout: { steps: [1], watch: 10m }'
const deployed = (program: string, count = 3) => `${STEPS}\ndeploy: { count: ${count}, command: [room, ${program}] }`

/** Version 2 is on its canary. */
async function onCanary(more = {}) {
  const fleet = await openScene({ ...version(1, STEPS), ...more })
  const rooms = await fleet.join(fleet.add(3))
  const bad = await fleet.apply({ ...version(2, STEPS), ...more })
  const state = () => rooms.map(({ value }) => value?.own).join(' ')
  const reach = (wanted: string) => fleet.until(wanted, () => state() === wanted, 3_000)
  await reach('2 1 1')
  return { fleet, rooms, bad, state, reach }
}

describe('files that revert a running rollout', () => {
  test('take it back at once and without a hold; their own revert goes by steps', async () => {
    const { fleet, reach } = await onCanary()
    expect(await fleet.apply(version(1, STEPS), { dryRun: true })).toMatchObject({ parked: null, rollouts: [] })
    expect(await fleet.apply(version(1, STEPS), { maxAffected: 0.01 })).toMatchObject({ changed: true, rollouts: [] })
    await reach('1 1 1')
    expect([await fleet.rolloutsEnded(), fleet.record('hold', 'push/room')]).toEqual([
      'reverted its files were reverted',
      undefined,
    ])
    expect((await fleet.apply(version(2, STEPS))).rollouts).toHaveLength(1)
    await reach('2 1 1')
  })

  test('take it back once for two operators, and drop the change that waited with the bad value', async () => {
    const { fleet, state } = await onCanary()
    await fleet.apply({ ...version(2, STEPS), 'push/common.json': '{"n":3}' })
    const both = await fleet.awaited(Promise.all([1, 2].map(() => fleet.operator.apply(version(1, STEPS)))))
    expect(both.map(({ ok, changed }) => [ok, changed]).sort()).toEqual([
      [true, false],
      [true, true],
    ])
    await fleet.pass(5_000)
    expect(state()).toBe('1 1 1')
  })

  test('leave other files to a change set of their own, whose undo does not bring the bad value', async () => {
    const { fleet, reach, state } = await onCanary()
    const { deltas, diagnostics, changeSet } = await fleet.apply({ ...version(1, STEPS), 'shop/cart.json': '{"a":1}' })
    expect(deltas).toMatchObject([{ name: 'shop/cart' }])
    expect(diagnostics).toMatchObject([{ message: expect.stringContaining('ends at once') }])
    await reach('1 1 1')
    await fleet.ask('changes', 'Undo', { changeSet })
    await fleet.pass(2_000)
    expect(state()).toBe('1 1 1')
  })

  test('do not wait for the approval of other files', async () => {
    const { fleet, reach } = await onCanary({ 'shop/cart.json': '{"a":1}' })
    const { parked } = await fleet.apply({ ...version(1, STEPS), 'shop/cart.json': '{}' })
    await reach('1 1 1')
    expect(await fleet.ask('control', 'Approve', { id: parked.id })).toMatchObject([
      { deltas: [{ name: 'shop/cart' }] },
    ])
  })

  test('take it back at once if they also revert the change before it, which then goes by steps', async () => {
    const fleet = await openScene(version(1, STEPS))
    await fleet.apply(version(2, STEPS))
    const rooms = await fleet.join(fleet.add(3))
    const reach = (wanted) =>
      fleet.until(wanted, () => rooms.map(({ value }) => value?.own).join(' ') === wanted, 3_000)
    const { changeSet } = await fleet.apply(version(3, STEPS))
    await reach('3 2 2')
    expect(await fleet.apply(version(1, STEPS))).toMatchObject({ parked: null, rollouts: [{ role: 'push/room' }] })
    expect(fleet.record('rollout', changeSet).ended.as).toBe('reverted')
    await reach('1 2 2')
  })

  test('wait and name the undo, if they revert only a part', async () => {
    const { fleet, bad } = await onCanary()
    const part = { ...version(1, STEPS), 'push/common.json': '{"n":2}' }
    expect(await fleet.apply(part, { onlyRevert: true })).toMatchObject({ changed: false, parked: null })
    expect((await fleet.apply(part)).parked.guards).toEqual([expect.stringContaining(`keeper undo r${bad.revision}`)])
  })

  test('bring the old program and count back', async () => {
    const { fleet, reach, room } = await open(deployed('v1'))
    await fleet.apply(version(2, deployed('v2')))
    await fleet.apply(version(2, deployed('v2', 4)))
    await reach('v2:2 v1:1 v1:1')
    await fleet.until('a fourth room', () => room(3))
    expect(await fleet.apply(version(1, deployed('v1')))).toMatchObject({ changed: true, rollouts: [] })
    await reach('v1:1 v1:1 v1:1')
    await fleet.until('three rooms', () => !room(3))
  })

  test('say so if their restarts wait for the end of a pause', async () => {
    const { fleet, reach } = await open(deployed('v1'))
    await fleet.apply(version(2, deployed('v2')))
    await reach('v2:2 v1:1 v1:1')
    await fleet.ask('operations', 'SetPaused', { paused: true })
    const { diagnostics } = await fleet.apply(version(1, deployed('v1')))
    expect(diagnostics.map(({ rule }) => rule)).toContain('control/paused')
  })
})

test.each(['an undo', 'a revert'])(
  '%s of a rollout stops the role that it started, until it comes again',
  async (how) => {
    const { fleet, all } = await open(deployed('v1'))
    const files = {
      ...version(2, deployed('v1')),
      '_keeper/roles/push/mailer.yaml': 'deploy: { command: [mailer, m1-sleeps] }',
    }
    const isRunning = () => all.some(({ name, service }) => name === 'mailer-0' && service.isAlive)
    const { changeSet, deltas } = await fleet.apply(files)
    await fleet.until('the new role', isRunning)
    const [{ touches }] =
      how === 'an undo'
        ? await fleet.ask('changes', 'Undo', { changeSet })
        : [await fleet.apply(version(1, deployed('v1')))]
    expect(touches.groups[0]).toMatchObject({ how: 'stop', processes: ['push/mailer/mailer-0'] })
    await fleet.until('its end', () => !isRunning() && !fleet.record('placement', 'push/mailer/mailer-0'), 5_000)
    await fleet.apply(files, { release: deltas.map(({ name }) => name) })
    await fleet.until('the role again', isRunning)
  },
)

describe.each(['an undo', 'a revert'])('%s leaves running what ran without `deploy` before a change', (how) => {
  const DEPLOY = 'deploy: { command: [mailer, m1-sleeps] }'
  const files = (n: number, mailer: string) => ({
    ...version(n, deployed('v1')),
    '_keeper/roles/push/mailer.yaml': mailer,
  })

  test.each([
    ['adds it again', DEPLOY],
    ['sets another key of the role', STEPS],
  ])('that %s', async (_what, mailer) => {
    const { fleet, all, reach } = await open(deployed('v1'))
    await fleet.apply(files(1, DEPLOY))
    const mailers = () => all.filter(({ name }) => name === 'mailer-0').map(({ service }) => service.isAlive)
    await fleet.until('the mailer', () => mailers()[0])
    await fleet.ask('control', 'Approve', { id: (await fleet.apply(files(1, '{}'))).parked.id })
    const { changeSet } = await fleet.apply(files(2, mailer))
    await reach('v1:2 v1:1 v1:1')
    const [{ touches }] =
      how === 'an undo' ? await fleet.ask('changes', 'Undo', { changeSet }) : [await fleet.apply(files(1, '{}'))]
    await reach('v1:1 v1:1 v1:1')
    await fleet.pass(10_000)
    expect(mailers()).toEqual([true])
    expect(touches.groups.map(({ how }) => how)).not.toContain('stop')
  })
})

describe('a rollout out of a snapshot', () => {
  test('gives way to newer files, which bring its other values by steps too', async () => {
    const { fleet, rooms, reach } = await onCanary()
    await (await backUp(fleet))()
    const result = await fleet.apply({ ...version(3, STEPS), 'push/common.json': '{"n":2}' })
    expect(result).toMatchObject({ changed: true, parked: null, held: [] })
    await reach('3 1 1')
    expect(rooms.map(({ value }) => value.common)).toEqual([2, 1, 1])
    expect((await fleet.apply(version(4, STEPS))).parked).not.toBeNull()
  })

  test('sets no hold if it goes back by itself', async () => {
    const fleet = await openScene(version(1, STEPS))
    await fleet.join(fleet.add(3))
    await fleet.ask('operations', 'SetPaused', { paused: true })
    await fleet.apply(version(2, STEPS, { refusedBy: ['all'] }))
    await (await backUp(fleet))()
    await fleet.ask('operations', 'SetPaused', { paused: false })
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted/)
    expect(await fleet.apply(version(3, STEPS))).toMatchObject({ changed: true, held: [] })
  })
})

describe.each(['a secret', 'another source'])('files that wait for the restored rollout of %s', (what) => {
  const files = (n: number) => version(n, 'rollout: { steps: [1], watch: 5s }', { password: `\${secret:db}` })
  const secret = (value: string) => ({ name: 'db', value: Buffer.from(value) })
  const other = (n: number) => ({
    'shop/cart.json': JSON.stringify({ n }),
    '_keeper/settings.yaml': 'audiences: { shop/cart: { cluster: push } }',
  })

  test.each(['its end', 'its undo'])('name the commands, and follow %s', async (how) => {
    const fleet = await openScene(version(1, ''))
    await fleet.ask('secrets', 'Put', secret('old'))
    await fleet.apply(files(1))
    await fleet.apply(other(1), { source: 'shop' })
    const rooms = await fleet.join(fleet.add(3))
    if (what === 'a secret') await fleet.ask('secrets', 'RollOut', secret('new'))
    else await fleet.apply(other(2), { source: 'shop' })
    await fleet.pass(1_000)
    await fleet.ask('operations', 'SetPaused', { paused: true })
    await (await backUp(fleet))()
    const [advice] = (await fleet.apply(files(2))).parked.guards
    if (how === 'its undo') await fleet.ask('changes', 'Undo', { changeSet: /`keeper undo (\w+)`/.exec(advice)[1] })
    await fleet.ask('operations', 'SetPaused', { paused: false })
    await fleet.until('the newer files', () => rooms.every(({ value }) => value.own === 2))
    const password = what === 'a secret' && how === 'its end' ? 'new' : 'old'
    expect(rooms).toMatchObject(rooms.map(() => ({ password })))
    expect(advice).toContain('`keeper control resume`')
  })
})
