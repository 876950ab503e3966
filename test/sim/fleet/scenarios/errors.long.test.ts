import { describe, expect, test } from 'vitest'
import { version } from '../room.js'
import { openScene, restartKeepers } from './scene.js'

const ERRORS = `errors:\n  failed: requests_total{status=~"5.."}\n  all: requests_total\n`
const STEPS = `${ERRORS}rollout: { steps: [1], watch: 40s }`

/** Rooms that serve `rate` requests a second each. `shareOf` says how many of them fail now. */
async function open(roleFile, shareOf, { count = 3, rate = 20 } = {}) {
  const fleet = await openScene(version(1, roleFile))
  const { time } = fleet.keepers
  const rooms = fleet.add(count)
  const world = { textOf: (text) => text, rate }
  for (const room of rooms) room.usage = () => ({ cores: 0.1, rssBytes: 1e8, lagMs: 1 })
  for (const room of rooms)
    room.onJoin = (keeper) => {
      const totals = { at: time.now, failed: 0, all: 0 }
      keeper.metricsText(() => {
        const more = (world.rate * (time.now - totals.at)) / 1_000
        Object.assign(totals, { at: time.now, all: totals.all + more })
        totals.failed += more * shareOf(room.value?.own, room.name, time.now)
        const [failed, well] = [Math.floor(totals.failed), Math.floor(totals.all - totals.failed)]
        const text = `# TYPE requests_total counter\nrequests_total{status="500"} ${failed}\nrequests_total{status="200"} ${well}\n`
        return world.textOf(text, room)
      })
    }
  await fleet.join(rooms)
  await fleet.pass(60_000)
  const verdictOn = async (revision) => {
    const request = { names: ['push/room'], revision, share: 1, settled: true, timeoutMs: 1 }
    return (await fleet.ask('changes', 'Follow', request)).at(-1).verdict
  }
  const change = async (n, ms) => {
    const { revision } = await fleet.apply(version(n, roleFile))
    await fleet.pass(ms)
    return revision
  }
  const problems = async () => (await fleet.ask('problems', 'List', {}))[0].problems
  return { fleet, time, world, change, verdictOn, problems, judge: async (n, ms) => verdictOn(await change(n, ms)) }
}

const wentBack = { state: 'bad', cause: 'errors', fate: 'went-back' }

describe.each([
  ['without steps', ERRORS],
  ['with steps', STEPS],
])('a change %s', (_, roleFile) => {
  test('goes back if a tenth fails, and so does the next with the same mistake', async () => {
    const { judge } = await open(roleFile, (own) => (own > 1 ? 0.1 : 0))
    expect(await judge(2, 22_000)).toMatchObject(wentBack)
    expect(await judge(3, 22_000)).toMatchObject(wentBack)
  })

  test('goes back though the leader dies before the first counts', async () => {
    const { fleet, change, verdictOn } = await open(roleFile, (own) => (own > 1 ? 0.1 : 0))
    const revision = await change(2, 3_000)
    fleet.leader.crash('kill')
    await fleet.pass(40_000)
    expect(await verdictOn(revision)).toMatchObject(wentBack)
  })

  test('stays if as many failed before, and says the counts', async () => {
    const { judge } = await open(roleFile, () => 0.2)
    const errors = expect.stringMatching(
      /^errors are [\d.]+ % \(\d+ of \d+\) with the change, [\d.]+ % \(\d+ of \d+\) without it$/,
    )
    expect(await judge(2, 120_000)).toMatchObject({ state: 'good', errors })
  })

  test.each([0, 10_000, 30_000])('that fails a tenth is never good %i ms after an outage', async (afterMs) => {
    let isDown = false
    const { fleet, judge } = await open(roleFile, (own) => (isDown ? 1 : own > 1 ? 0.1 : 0))
    isDown = true
    await fleet.pass(40_000)
    isDown = false
    await fleet.pass(afterMs)
    // Without steps, only the time before the change can show that the outage is over.
    const isProvable = roleFile === STEPS || afterMs > 20_000
    expect(await judge(2, 90_000)).toMatchObject(isProvable ? wentBack : { state: 'inconclusive' })
  })

  test.each([
    [20_000, 10_000],
    [100_000, 10_000],
    [300_000, 0],
  ])('that fails a twenty-fifth is not good after an outage of %i ms and %i more', async (downMs, afterMs) => {
    let isDown = false
    const { fleet, judge } = await open(roleFile, (own) => (isDown ? 1 : own > 1 ? 0.04 : 0), { rate: 50 })
    isDown = true
    await fleet.pass(downMs)
    isDown = false
    await fleet.pass(afterMs)
    expect(await judge(2, 90_000)).toMatchObject(roleFile === STEPS ? wentBack : { state: 'inconclusive' })
  })

  test.each([6_000, 8_000, 13_000])('is not blamed for an outage that began %i ms before', async (beforeMs) => {
    let isDown = false
    const { fleet, judge } = await open(roleFile, () => Number(isDown))
    isDown = true
    await fleet.pass(beforeMs)
    expect(await judge(2, 90_000)).toMatchObject({ state: 'inconclusive' })
  })

  test.each([0, 0.1])('is not good if an outage leaves it %d requests a second', async (rate) => {
    let isDown = false
    const { fleet, world, judge } = await open(roleFile, () => Number(isDown))
    isDown = true
    await fleet.pass(40_000)
    world.rate = rate
    expect(await judge(2, 300_000)).toMatchObject({ state: 'inconclusive' })
  })

  test('is good right after an outage if nothing fails', async () => {
    let isDown = false
    const { fleet, judge } = await open(roleFile, () => Number(isDown))
    isDown = true
    await fleet.pass(40_000)
    isDown = false
    expect(await judge(2, 120_000)).toMatchObject({ state: 'good' })
  })

  test('that ends a long outage is good with the errors that were usual before', async () => {
    let isDown = false
    const { fleet, judge } = await open(roleFile, (own) => (isDown && own === 1 ? 0.4 : 0.02), { rate: 50 })
    isDown = true
    await fleet.pass(300_000)
    expect(await judge(2, 150_000)).toMatchObject({ state: 'good' })
  })

  test('stays after a burst in all processes', async () => {
    let burstAt = Infinity
    const { fleet, time, change, verdictOn } = await open(roleFile, (_own, _name, now) =>
      Number(now > burstAt && now <= burstAt + 5_000),
    )
    const revision = await change(2, 20_000)
    burstAt = time.now
    await fleet.pass(150_000)
    expect(await verdictOn(revision)).toMatchObject({ state: 'good' })
  })

  test('with too few requests stays, and says so', async () => {
    const { judge } = await open(roleFile, (own) => Number(own > 1), { count: 2, rate: 0.01 })
    expect(await judge(2, 120_000)).toMatchObject({
      state: 'good',
      errors: expect.stringContaining('too few requests'),
    })
  })

  test.each([
    ['that hang', () => new Promise(() => {}), 'the metrics did not come within 4 s'],
    ['of another kind', () => '<html>', 'the program has no metric requests_total'],
    ['that go down', (text) => text.replace(/(\d+)\n$/, (_, well) => `${1e6 - well}\n`), 'a counter went down'],
  ])('with metrics %s is neither good nor bad', async (_, spoil, why) => {
    const { world, judge, problems } = await open(roleFile, () => 0)
    world.textOf = (text, room) => (room.value?.own > 1 ? spoil(text) : text)
    const reason = expect.stringContaining(why)
    expect(await judge(2, 120_000)).toMatchObject({ state: 'inconclusive', cause: 'no-evidence', reason })
    expect(await problems()).toContainEqual(expect.objectContaining({ kind: 'no-metric', reason }))
  })
})

test('an outage of all processes halts a rollout, which ends when the outage does', async () => {
  let isDown = false
  const { fleet, change, verdictOn } = await open(STEPS, () => Number(isDown))
  const revision = await change(2, 20_000)
  isDown = true
  await fleet.pass(90_000)
  expect(await verdictOn(revision)).toMatchObject({ state: 'inconclusive', fate: 'may-go-back' })
  isDown = false
  expect(await fleet.rolloutsEnded(200_000)).toBe('done')
})

test.each([ERRORS, STEPS])('a pause of the traffic ends no doubt, and good requests do: %#', async (roleFile) => {
  let isDown = false
  const { fleet, world, change, verdictOn } = await open(roleFile, () => Number(isDown))
  isDown = true
  await fleet.pass(30_000)
  const revision = await change(2, 90_000)
  world.rate = 0
  await fleet.pass(300_000)
  expect(await verdictOn(revision)).toMatchObject({ state: 'inconclusive' })
  isDown = false
  world.rate = 20
  await fleet.pass(200_000)
  expect(await verdictOn(revision)).toMatchObject({ state: 'good' })
})

describe.each([
  ['an election', (fleet) => fleet.leader.crash('kill')],
  ['a restart of all keepers', restartKeepers],
])('%s', (_, upset) => {
  test.each([
    [ERRORS, 0],
    [ERRORS, 25_000],
    [ERRORS, 90_000],
    [STEPS, 0],
    [STEPS, 25_000],
    [STEPS, 90_000],
  ])('in a pause of the traffic ends no doubt: %#', async (roleFile, ms) => {
    let isDown = false
    const { fleet, world, change, verdictOn } = await open(roleFile, () => Number(isDown))
    isDown = true
    await fleet.pass(30_000)
    const revision = await change(2, ms)
    world.rate = 0
    await fleet.pass(10_000)
    await upset(fleet)
    await fleet.pass(300_000)
    expect(await verdictOn(revision)).toMatchObject({ state: 'inconclusive' })
    isDown = false
    world.rate = 20
    await fleet.pass(200_000)
    expect(await verdictOn(revision)).toMatchObject({ state: 'good' })
  })

  test('ends no doubt about a small rise, though the time before the change is forgotten', async () => {
    let isDown = false
    const { fleet, change, verdictOn } = await open(ERRORS, (own) => (isDown ? 1 : own > 1 ? 0.04 : 0), { rate: 50 })
    isDown = true
    await fleet.pass(100_000)
    isDown = false
    const revision = await change(2, 300_000)
    await upset(fleet)
    await fleet.pass(300_000)
    expect(await verdictOn(revision)).toMatchObject({ state: 'inconclusive' })
  })
})

test.each([
  [3, 20_000, { state: 'good' }],
  [2, 5_000, wentBack],
])('a canary that fails from version %i on leaves the change before to the others', async (from, ms, first) => {
  const { fleet, change, verdictOn } = await open(ERRORS, (own) => (own >= from ? 0.1 : 0))
  const before = await change(2, ms)
  const { revision } = await fleet.apply(version(3, STEPS))
  await fleet.pass(120_000)
  expect(await verdictOn(before)).toMatchObject(first)
  const reason = expect.stringMatching(from === 2 ? `^it builds on r${before}, which fails: errors` : /^errors/)
  expect(await verdictOn(revision)).toMatchObject({ ...wentBack, reason })
})

test('a canary that always failed more than the others is compared with itself', async () => {
  const { judge } = await open(STEPS, (_own, name) => (name === 'room-0' ? 0.04 : 0), { rate: 200 })
  expect(await judge(2, 120_000)).toMatchObject({ state: 'good' })
})

test('one failing process among many is a doubt, and no reason to go back', async () => {
  const { judge } = await open(ERRORS, (own, name) => Number(own > 1 && name === 'room-3'), { count: 8 })
  expect(await judge(2, 90_000)).toMatchObject({ state: 'inconclusive', cause: 'lone-failure', doubted: ['room-3'] })
})

test.each([0, 2_500])('a change that corrects its selector is not compared with the old counts, %i', async (ms) => {
  const { fleet, verdictOn } = await open(ERRORS.replace('5..', '503'), () => 0.2)
  await fleet.pass(ms)
  const { revision } = await fleet.apply(version(2, ERRORS))
  await fleet.pass(90_000)
  expect(await verdictOn(revision)).toMatchObject({ state: 'inconclusive' })
})

test('a counter of `expect` whose series is gone with a change is no evidence', async () => {
  const { fleet, world, judge } = await open('expect:\n  requests_total{status="late"}: { below: 1 }\n', () => 0)
  const late = 'requests_total{status="late"} 1\n'
  world.textOf = (text, room) => (room.value?.own === 3 ? text : text + late)
  await fleet.pass(30_000)
  expect(await judge(2, 120_000)).toMatchObject({ state: 'good' })
  const reason = expect.stringContaining('no series of requests_total has status="late"')
  expect(await judge(3, 120_000)).toMatchObject({ state: 'inconclusive', reason })
})

test('without a calm time, what remains of an outage is a doubt', async () => {
  const { judge } = await open(ERRORS, (own) => (own > 1 ? 0.04 : 1), { rate: 50 })
  expect(await judge(2, 90_000)).toMatchObject({ state: 'inconclusive' })
})

test('the change that replaces an unjudged one does not prove it', async () => {
  const { fleet, change, verdictOn } = await open(ERRORS.replace('5..', '5xx'), (own) => (own === 2 ? 0.1 : 0))
  const revision = await change(2, 90_000)
  expect(await verdictOn(revision)).toMatchObject({ state: 'inconclusive' })
  await fleet.apply(version(3, ERRORS))
  await fleet.pass(180_000)
  expect(await verdictOn(revision)).toMatchObject({ cause: 'cleared' })
})

test('many errors without any earlier count are a doubt', async () => {
  const fleet = await openScene(version(1, '{}'))
  const rooms = fleet.add(2)
  const countOf = (share) => Math.floor((fleet.keepers.time.now / 50) * share)
  for (const room of rooms)
    room.onJoin = (keeper) =>
      keeper.metricsText(
        () => `requests_total{status="500"} ${countOf(0.3)}\nrequests_total{status="200"} ${countOf(0.7)}`,
      )
  await fleet.join(rooms)
  const { revision } = await fleet.apply(version(2, ERRORS))
  await fleet.pass(90_000)
  const request = { names: ['push/room'], revision, share: 1, settled: true, timeoutMs: 1 }
  expect((await fleet.ask('changes', 'Follow', request)).at(-1).verdict).toMatchObject({
    state: 'inconclusive',
    reason: expect.stringContaining('unknown (0 of 0) without it'),
  })
})

test('a process that gives no registry has a problem that says what it needs', async () => {
  const fleet = await openScene(version(1, ERRORS))
  await fleet.join(fleet.add(1))
  await fleet.pass(60_000)
  const [{ problems }] = await fleet.ask('problems', 'List', {})
  expect(problems).toMatchObject([{ kind: 'no-metric', reason: expect.stringContaining('registry') }])
})

test.each([
  ['without steps', '{}'],
  ['with steps', 'rollout: { steps: [1], watch: 40s }'],
])(
  '`keeper.errors` %s: one failure in a window of 10 s decides nothing, and a lasting rise does',
  async (_, roleFile) => {
    const fleet = await openScene(version(1, roleFile))
    const { time } = fleet.keepers
    const rooms = fleet.add(3)
    let failedAt = -Infinity
    for (const room of rooms)
      room.errors = () => (room.value?.own === 3 || (room === rooms[0] && time.now - failedAt < 10_000) ? 0.5 : 0)
    await fleet.join(rooms)
    await fleet.pass(30_000)
    await fleet.apply(version(2, roleFile))
    await fleet.pass(10_000)
    failedAt = time.now
    await fleet.pass(240_000)
    expect(rooms.map(({ seen }) => seen)).toEqual(Array(3).fill([1, 2]))
    await fleet.apply(version(3, roleFile))
    await fleet.pass(30_000)
    expect(rooms[0].seen).toEqual([1, 2, 3, 2])
  },
)
