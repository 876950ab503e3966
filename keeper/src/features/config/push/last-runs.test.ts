import { describe, expect, onTestFinished, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { silentLogger } from '../../../base/logger.js'
import { systemRandom } from '../../../base/random.js'
import { newSealingKey, readSealingKeys } from '../../../base/sealing.js'
import { historyKey, historyRevisions } from '../../../model/history.js'
import { readRecord, readRecords } from '../../../model/read.js'
import { labelsOf } from '../../../model/records/process.js'
import { isStillPublished } from '../../../model/refused.js'
import { Controllers } from '../../../runtime/controller.js'
import { bySystem, transact } from '../../../runtime/transact.js'
import { TAKES_LAST_RUN } from '../../../session/hub/hello.js'
import { holding, room, settled, TestClient } from '../../../session/testing/test-client.js'
import { makeHub, makeHubAndLog } from '../../../session/testing/test-hub.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import { Secrets } from '../../secrets/secrets.js'
import { LastRuns } from './last-runs.js'
import { SecretValues } from './secret-values.js'

const sealingKeys = readSealingKeys(newSealingKey(systemRandom), systemRandom)
const by = { namespace: 'default', principal: 'ops', author: 'ops', reason: '' }
const features = Number(TAKES_LAST_RUN)
const one = (value, more = {}) => ({ 'push/room': { value, ...more } })
const secret = '${secret:pw}'

/** `room-0` has applied the configs `good`. */
async function running(good, labels = {}) {
  const { hub, log, member, clock } = makeHubAndLog({ sealingKeys }, ['n1', 'n2'])
  onTestFinished(new Controllers({ member, clock, logger: silentLogger }).run(hub.configs.refusals))
  const settle = () =>
    settled()
      .then(() => clock.advance(100))
      .then(settled)
  const write = async (plan) => {
    await transact({ member, clock }, bySystem, plan)
    await settle()
  }
  const secrets = new Secrets({ member, clock, random: systemRandom, keys: sealingKeys })
  const put = (text) => secrets.put('pw', Buffer.from(text), by)
  const publish = (configs, action = 'apply') => {
    const suffix = revisionSuffix(log.publish(configs))
    return write((tx) => {
      for (const name of Object.keys(configs))
        tx.set('history', `${name}/${suffix}`, { v: 1, config: tx.get('config', name), action, wallMs: tx.wallMs })
    })
  }
  const join = async (instance, hello = {}, at = hub) => {
    const client = await TestClient.join(at, instance, { subscriptions: Object.keys(good), features, ...hello })
    await settle()
    return client
  }
  await put('first-password')
  await publish(good)
  const first = await join('room-0', { identity: room('room-0', labels) })
  await settle()
  first.ack(first.pushes[0])
  const reject = () => {
    first.ack(first.pushes.at(-1), { state: 'ACK_STATE_REJECTED' })
    return settle()
  }
  const other = makeHub(log.members[1], clock, { sealingKeys })
  /** The earlier values that a new process gets from another keeper. */
  const handed = async (hello = {}) =>
    (await join('room-9', hello, other)).pushes
      .flatMap(({ changes }) => changes.flatMap(({ lastRun }) => lastRun ?? []))
      .map(({ value }) => JSON.parse(value.toString()))
  const records = () => readRecords(member.store, 'default', 'refused').map(({ record }) => record)
  const lastRuns = new LastRuns(member.store, new SecretValues(member.store, sealingKeys))
  return { lastRuns, member, first, put, publish, reject, join, write, handed, records, clock }
}

/** `room-0` has then rejected the change `bad`. */
async function refusing(good, bad) {
  const scene = await running(good)
  await scene.publish(bad)
  await scene.reject()
  return scene
}

describe('a new process', () => {
  test.each([
    ['a small value', 'good', 'good'],
    ['a value of several chunks', 'x'.repeat(3 * limits.pushChunkBytes), 'x'.repeat(3 * limits.pushChunkBytes)],
    ['a secret', secret, 'first-password'],
  ])('gets what its role last ran: %s', async (_, value, sent) => {
    const { handed } = await refusing(one(value), one(`bad ${secret}`))
    expect(await handed()).toEqual([sent])
  })

  test('gets its other configs in an earlier push', async () => {
    const { join } = await refusing({ ...one(1), 'push/room/spare': { value: 3 } }, one(2))
    expect((await join('room-1')).values).toEqual([['push/room/spare=3'], ['push/room=2']])
  })

  test.each([
    ['it lacks the feature bit', { features: 0 }],
    ['it holds a value', { held: [holding('push/room', 1, 'a'.repeat(64))] }],
    ['it has another role', { identity: room('gate-1', {}, 'gate') }],
    ['it has another version', { identity: { ...room('room-1'), version: '2' } }],
  ])('gets no earlier value if %s', async (_, hello) => {
    const { handed } = await refusing(one(1), one(2))
    expect(await handed(hello)).toEqual([])
  })

  const overlaid = {
    overlays: [{ file: 'room@instance=room-9.json', when: { instance: 'room-9' } }],
    variants: [
      { overlays: [], value: 1 },
      { overlays: [0], value: 9 },
    ],
  }
  test.each([
    ['it was outside its audience', one(1, { audience: { labels: { instance: 'room-0' } } }), one(2)],
    ['it had another overlay', { 'push/room': overlaid }, one(2)],
    ['it has another overlay', one(0), { 'push/room': overlaid }],
    ['its secret was taken out of the config', one(secret), one(2)],
    [
      'a part of the set cannot be sent',
      { ...one(1), 'push/room/key': { value: secret } },
      { ...one(2), 'push/room/key': { value: 2 } },
    ],
  ])('gets no earlier value if %s', async (_, good, bad) => {
    const { handed, records } = await refusing(good, bad)
    expect(records()).not.toEqual([])
    expect(await handed()).toEqual([])
  })

  test.each([
    ['the same command', 'one', [1]],
    ['no other command', 'two', []],
  ])('under an agent gets the earlier value of %s', async (_, command, values) => {
    const { member, first, publish, join, handed } = await refusing(one(1), one(2))
    const file = '_keeper/roles/push/room'
    const identityWith = async (instance, deploy) => {
      await publish({ [file]: { value: { deploy } } })
      return room(instance, { deployed: String(readRecord(member.store, 'default', 'config', file).modRevision) })
    }
    const [ran, bad] = first.pushes.map(({ changes }) => changes[0])
    const failed = { state: 'ACK_STATE_FAILED', runningRevision: ran.revision, runningHash: ran.hash }
    const held = [holding(bad.name, bad.revision, bad.hash, failed)]
    await join('room-1', { identity: await identityWith('room-1', { command: ['one'] }), held })
    expect(await handed({ identity: await identityWith('room-9', { command: [command], count: 9 }) })).toEqual(values)
  })

  test('gets a former secret only while its role refuses the new one', async () => {
    const { put, reject, handed, lastRuns } = await running(one(secret))
    const seen = async () => [
      await handed(),
      lastRuns.formerSecretsOf('push/room/room-9', { role: 'room', cluster: 'push' }),
    ]
    await put('wrong')
    expect(await seen()).toEqual([[], []])
    await reject()
    expect(await seen()).toEqual([['first-password'], ['first-password']])
    await put('third')
    expect(await seen()).toEqual([[], []])
  })
})

describe('an instance that has moved', () => {
  const path = 'push/room/room-9'
  /** The earlier values of its first process, if the last one came up with `good`. */
  async function handedAfter(good, since) {
    const scene = await running(good)
    const lastUpAtMs = scene.clock.wall()
    await scene.write((tx) => tx.set('placement', path, { v: 1, host: 'h2', lastUpAtMs }))
    await since(scene)
    return scene.handed({ identity: room('room-9', { deployed: '1' }) })
  }

  test('gets the value of its last start, with its secret', async () => {
    const since = async ({ publish }) => {
      for (const n of [2, 3]) await publish(one(`${n} ${secret}`))
    }
    expect(await handedAfter(one(secret), since)).toEqual(['first-password'])
  })

  test('gets it with the secret of today', async () => {
    const since = ({ publish, put }) => put('second-password').then(() => publish(one(`2 ${secret}`)))
    expect(await handedAfter(one(secret), since)).toEqual(['second-password'])
  })

  test('gets the value that it started with, and not the one that its role refused then', async () => {
    const { publish, write, handed, clock } = await refusing(one('good'), one('refused'))
    const lastUpAtMs = clock.wall()
    await write((tx) => tx.set('placement', path, { v: 1, host: 'h2', lastUpAtMs }))
    await publish(one('untried'))
    expect(await handed({ identity: room('room-9', { deployed: '1' }) })).toEqual(['good'])
  })

  test('gets it after an undo, as it would on its last host', async () => {
    expect(await handedAfter(one('started'), ({ publish }) => publish(one('undone to'), 'undo'))).toEqual(['started'])
  })

  test('gets it beside a config that is newer than its last start', async () => {
    const { publish, write, handed, clock } = await running(one(1))
    const lastUpAtMs = clock.wall()
    await write((tx) => tx.set('placement', path, { v: 1, host: 'h2', lastUpAtMs }))
    await publish({ ...one(2), 'push/room/new': { value: 3 } })
    const subscriptions = ['push/room', 'push/room/new']
    expect(await handed({ identity: room('room-9', { deployed: '1' }), subscriptions })).toEqual([1])
  })

  test.each([
    ['nothing has changed', async () => {}],
    ['its secret was taken out', ({ publish }) => publish(one(2))],
    [
      'it has been up on this host',
      ({ publish, write }) =>
        publish(one(`2 ${secret}`)).then(() => write((tx) => tx.set('run', path, { v: 1, lastUpAtMs: 1 }))),
    ],
  ])('gets no earlier value if %s', async (_, since) => {
    expect(await handedAfter(one(secret), since)).toEqual([])
  })
})

describe('the values that only a start where it is can try', () => {
  const trim = ({ member, write }) => {
    const [oldest] = historyRevisions(member.store, 'default', 'push/room')
    return write((tx) => tx.delete(historyKey('default', 'push/room', oldest)))
  }
  const other = { 'push/room/other': { value: 1 } }

  test.each([
    ['nothing has changed', async () => {}, []],
    ['the history has the last start', ({ publish }) => publish(one(`2 ${secret}`)), []],
    ['a config is new', ({ publish }) => publish({ 'push/room/new': { value: secret } }), []],
    ['a secret is replaced', ({ put }) => put('second-password'), ['push/room']],
    ['a secret is taken out', ({ publish }) => publish(one(2)), ['push/room']],
    ['the history is trimmed', (all) => all.publish(one(`2 ${secret}`)).then(() => trim(all)), ['push/room']],
    [
      'one value of two is lost',
      ({ publish }) => publish({ ...one(2), 'push/room/other': { value: 2 } }),
      ['push/room', 'push/room/other'],
    ],
    [
      'a refusal hands over only its own config',
      async ({ publish, reject }) => {
        await publish({ 'push/room/other': { value: 2 } })
        await publish(one(`bad ${secret}`))
        await reject()
      },
      ['push/room', 'push/room/other'],
    ],
  ])('if %s', async (_, since, configs) => {
    const scene = await running({ ...one(secret), ...other })
    const lastUpAtMs = scene.clock.wall()
    await scene.write(() => {})
    await since(scene)
    const untried = scene.lastRuns.untriedValuesOf(room('room-0'), lastUpAtMs)
    expect(untried.map(({ config }) => config)).toEqual(configs)
    for (const { sinceWallMs } of untried) expect(sinceWallMs).toBeGreaterThan(lastUpAtMs)
  })
})

describe('after a start that has refused a value', () => {
  const second = one(`2 ${secret}`)
  const path = 'push/room/room-9'
  const deployed = { deployed: '1' }
  const wrong = ({ put }) => put('wrong')

  async function started(change, good = one(secret)) {
    const scene = await running(good, deployed)
    await change(scene)
    await scene.reject()
    const lastUpAtMs = scene.clock.wall()
    await scene.write((tx) => tx.set('placement', path, { v: 1, host: 'h2', lastUpAtMs }))
    const untried = () => scene.lastRuns.untriedValuesOf(room('room-9', deployed), lastUpAtMs)
    return { ...scene, untried, moved: () => scene.handed({ identity: room('room-9', deployed) }) }
  }

  test.each([
    ['a push', wrong, second],
    ['an undo of the value beside it', (all) => all.publish(second).then(() => wrong(all)), one(`3 ${secret}`)],
  ])('the instance keeps its former secret through %s, and no other process gets it', async (_, change, next) => {
    const { publish, untried, moved, handed, lastRuns } = await started(change)
    await publish(next)
    expect([untried(), await moved(), await handed({ identity: room('room-8', deployed) })]).toEqual([
      [],
      ['first-password'],
      [],
    ])
    const masked = ['room-9', 'room-8'].map((name) =>
      lastRuns.formerSecretsOf(`push/room/${name}`, labelsOf(room(name))),
    )
    expect(masked).toEqual([['first-password'], []])
  })

  test('it keeps that secret in all configs, if only one of them has changed', async () => {
    const { publish, moved } = await started(wrong, { ...one(secret), 'push/room/other': { value: `other ${secret}` } })
    await publish(second)
    expect((await moved()).sort()).toEqual(['first-password', 'other first-password'])
  })

  test('it keeps that secret if a push has come before it was up', async () => {
    const { publish, write, clock, moved } = await started(wrong)
    await publish(second)
    await write((tx) => tx.set('placement', path, { v: 1, host: 'h2', lastUpAtMs: clock.wall() }))
    expect(await moved()).toEqual(['first-password'])
    await write((tx) => tx.set('placement', path, { v: 1, host: 'h2', lastUpAtMs: clock.wall() + limits.startLeadMs }))
    expect(await moved()).toEqual([])
  })

  test('another secret needs a test start', async () => {
    const { put, untried, moved } = await started(wrong)
    await put('third')
    expect([untried(), await moved()]).toMatchObject([[{ isLost: true, isLostFallback: false }], []])
  })

  test('a withdrawn secret stays on its host', async () => {
    const { publish, untried, moved } = await started((all) => all.publish(one(2)))
    await publish(one(3))
    expect([untried(), await moved()]).toMatchObject([[{ isLost: true, isLostFallback: true }], []])
  })

  test('a start with a later value ends that', async () => {
    const { publish, write, clock, lastRuns } = await started((all) => all.publish(one(2)))
    await publish(one(3))
    const lastUpAtMs = clock.wall()
    await write(() => {})
    await publish(one(4))
    expect(lastRuns.untriedValuesOf(room('room-9', deployed), lastUpAtMs)).toEqual([])
  })
})

describe('a start during a rollout', () => {
  /** Gives the values that only a start can try, for a process that has come up before the rollout reached it. */
  async function untriedAfter(change, part) {
    const scene = await running(one(secret))
    const { write, clock, lastRuns } = scene
    const id = await change(scene)
    const lastUpAtMs = clock.wall()
    await write(() => {})
    const roles = [{ role: 'push/room', names: [], turns: [], step: 0, ...part }]
    await write((tx) => tx.set('rollout', id, { v: 1, id, names: [], roles, ended: { wallMs: tx.wallMs } }))
    return lastRuns.untriedValuesOf(room('room-0'), lastUpAtMs).map(({ config }) => config)
  }
  async function stageSecret({ member, put }) {
    await put('second-password')
    return readRecord(member.store, 'default', 'secret', 'pw').record.changeSet
  }
  async function stageValue({ member, publish, write }) {
    const stagedFrom = readRecord(member.store, 'default', 'config', 'push/room').modRevision
    await publish(one(2))
    const path = `push/room/${revisionSuffix(historyRevisions(member.store, 'default', 'push/room').at(-1))}`
    await write((tx) => {
      const entry = tx.get('history', path)
      tx.set('history', path, { ...entry, config: { ...entry.config, stagedFrom, changeSet: 'staged' } })
    })
    return 'staged'
  }
  const changes = [
    ['secret', stageSecret],
    ['value', stageValue],
  ]

  test.each(changes)('may have had the former %s', async (_, change) => {
    expect(await untriedAfter(change, {})).toEqual(['push/room'])
  })

  test.each(changes)('has had the new %s if the rollout restarts each process', async (_, change) => {
    expect(await untriedAfter(change, { hasStartOnly: true })).toEqual([])
  })
})

describe('the record of a refused value', () => {
  test('hands nothing over after the next value', async () => {
    const { member, publish, handed, records } = await refusing(one(1), one(2))
    expect(isStillPublished(member.store, records()[0])).toBe(true)
    await publish(one(3))
    expect([isStillPublished(member.store, records()[0]), await handed()]).toEqual([false, []])
  })

  test.each([
    ['an active process', 'active', '', ['push/room/room-1']],
    ['no standby', 'standby', '', []],
    ['no process whose file is only written', 'active', 'written', []],
  ])('counts as evidence %s', async (_, state, taken, appliedBy) => {
    const { first, join, write, records } = await refusing(one(1), one(2))
    const [{ name, revision, hash }] = first.pushes.at(-1).changes
    await join('room-1', { held: [holding(name, revision, hash, { taken })] })
    const path = 'push/room/room-1'
    await write((tx) => {
      tx.set('run', path, { v: 1, state: 'running' })
      tx.set('life', path, { v: 1, state, session: tx.get('instance', path).session })
    })
    expect(records()).toMatchObject([{ appliedBy }])
  })
})
