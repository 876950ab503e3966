import { expect, onTestFinished, test } from 'vitest'
import { seededRandom } from '../../keeper/src/base/testing/seeded-random.js'
import { openKit } from './kit.js'
import { openReal } from './real.js'

/** Makes random calls of `keeper.kv` over few keys and leases, so that they meet. Some of the calls are wrong. */
function callsOf(seed) {
  const random = seededRandom(seed)
  const below = (count) => Math.floor(random.unit() * count)
  const oneOf = (...items) => items[below(items.length)]
  const some = (make) => Array.from({ length: below(4) }, make)
  const flag = () => below(3) === 0
  const key = () => (below(40) === 0 ? '' : oneOf('a', 'a/1', 'a/2', 'b', 'b/1', 'c', Buffer.of(255), Buffer.of(0)))
  const value = () => oneOf('', '1', '2')
  const lease = () => BigInt(1 + below(3))
  const span = () => oneOf(key(), key(), { prefix: key() }, { from: key(), to: key() })
  const putOptions = () => ({ previous: flag(), ...(flag() && { lease: lease() }) })
  const readOptions = (now) => ({
    limit: below(4),
    keysOnly: flag(),
    countOnly: below(6) === 0,
    ...(flag() && { revision: Math.max(0, now + 1 - below(8)) }),
  })
  const condition = (now) => ({
    key: key(),
    is: oneOf('=', '!=', '<', '>'),
    ...oneOf(
      { version: below(3) },
      { createRevision: oneOf(0, now) },
      { modRevision: oneOf(0, now) },
      { value: value() },
      { lease: oneOf(0n, lease()) },
    ),
  })
  const operation = (now) =>
    oneOf(
      { put: key(), value: value(), ...putOptions() },
      { put: key(), value: value() },
      { delete: span(), previous: flag() },
      { range: span(), ...readOptions(now) },
    )
  const txn = (now) => ({
    compare: some(() => condition(now)).slice(1),
    success: some(() => operation(now)),
    failure: some(() => operation(now)),
  })
  return (now) =>
    oneOf(
      ['put', key(), value(), putOptions()],
      ['put', key(), value(), putOptions()],
      ['get', key(), readOptions(now)],
      ['range', span(), readOptions(now)],
      ['delete', span(), { previous: flag() }],
      ['txn', txn(now)],
      ['txn', txn(now)],
      ['grantLease', 600, { id: oneOf(lease(), lease(), lease(), -1n) }],
      [oneOf('revokeLease', 'renewLease'), lease()],
    )
}

async function history(kv) {
  await kv.put('end', '')
  const changes = []
  for await (const change of kv.watch({ prefix: '' }, { fromRevision: 1, previous: true })) {
    if (String(change.key) === 'end') return changes
    changes.push(change)
  }
}

test.each([1, 2, 3])(
  'random key/value calls give the same results and history in both keepers: seed %i',
  async (seed) => {
    const subjects = [await openReal({}), await openKit({})]
    onTestFinished(() => Promise.all(subjects.map((subject) => subject.close())))
    const [real, kit] = await Promise.all(subjects.map(async ({ join }) => (await join('job', 'a')).kv))
    const nextCall = callsOf(seed)
    let now = 1
    for (let step = 0; step < 700; step++) {
      const [method, ...args] = nextCall(now)
      const outcome = (kv) => kv[method](...args).catch(({ code }) => ({ code }))
      const expected = await outcome(real)
      expect({ step, method, args, outcome: await outcome(kit) }).toEqual({ step, method, args, outcome: expected })
      now = Math.max(now, expected?.revision ?? 0)
    }
    expect(now).toBeGreaterThan(100)
    expect(await history(kit)).toEqual(await history(real))
  },
)
