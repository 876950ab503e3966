// The driver of the Node SDK. ../README.md specifies it.
import { AsyncResource } from 'node:async_hooks'
import { createInterface } from 'node:readline'
import { setImmediate } from 'node:timers/promises'
import { Keeper } from '@keeper/sdk'

const say = (line) => new Promise((resolve) => process.stdout.write(`${JSON.stringify(line)}\n`, resolve))
const errorOf = (error) => ({ code: typeof error?.code === 'string' ? error.code : '', message: error?.message })

const keeper = await Keeper.join({ handleSignals: true }).catch(async (error) => {
  await say({ event: 'refused', error: errorOf(error) })
  process.exit(1)
})
say({ event: 'joined', self: keeper.self })

const callbacks = []
const requests = new Map()
const configs = new Map()

/** Hands a callback to the test. `task` has its signal, and what `progress` and `check` need. */
function callBack(callback, fields, task = {}) {
  return new Promise((resolve, reject) => {
    const n = callbacks.push({ task, resolve, reject, inside: AsyncResource.bind((run) => run()) })
    say({ callback, n, ...fields })
    task.signal?.addEventListener('abort', () => say({ event: 'cancelled', n, error: errorOf(task.signal.reason) }))
  })
}

let tolerated = ''

function validate({ n = 0, refuse }) {
  if (typeof n !== 'number') throw new Error('n: expected a number')
  if (refuse && refuse !== tolerated) throw new Error(refuse)
}

function byCarrier(instances, { key }) {
  if (key === 'panic') throw new Error('panic')
  return key === 'stranger' ? [{ name: 'stranger' }] : instances.filter(({ labels }) => labels.carrier === key)
}

async function followKeys(changes) {
  try {
    for await (const { type, key, revision, entry } of changes)
      say({ event: 'change', type, key: Buffer.from(key).toString(), value: entry?.text, revision })
  } catch (error) {
    say({ event: 'watchEnded', error: errorOf(error) })
  }
}

function burnSlice() {
  for (const end = Date.now() + 20; Date.now() < end;);
}

const operations = {
  abort: ({ request }) => requests.get(request)?.abort(),
  status: () => keeper.status.state,
  leave: () => keeper.leave(),
  return({ n, result, error, panic }) {
    const { resolve, reject } = callbacks[n - 1]
    if (error || panic) reject(panic ?? new Error(error))
    else resolve(result)
  },
  progress: ({ n, share, text }) => callbacks[n - 1].task.progress(share, text),
  check: ({ n, epoch }) => callbacks[n - 1].task.slot.check(epoch),

  async watch({ name, timeoutMs, onValue }) {
    const config = await keeper.config(name, { validate, timeoutMs })
    configs.set(name, config)
    config.onUpdate((value, previous, task) => {
      const all = Object.fromEntries([...configs].map(([name, { value }]) => [name, value]))
      return callBack('update', { name, value, previous, all }, task)
    })
    if (onValue) operations.onValue({ name })
    return operations.read({ name })
  },
  onValue({ name }) {
    const callback = (value, _previous, task) =>
      value.text === 'deadly' ? process.exit(1) : callBack('value', { name, value }, task)
    configs.get(name).onUpdate(callback, { initial: true })
  },
  tolerate({ text }) {
    tolerated = text
  },
  settled: () => keeper.ready(),
  read: ({ name }) => ({ value: configs.get(name).value, secret: false, ...configs.get(name).status }),

  run: ({ needsSlot }) =>
    keeper.run({
      needsSlot,
      start(task) {
        const { number, of, epoch } = task.slot ?? {}
        return callBack('start', { slot: task.slot && { number, of, epoch } }, task)
      },
      drain: (task) => callBack('drain', {}, task),
      stop: (task) => callBack('stop', {}, task),
    }),
  health: () => void keeper.health((task) => callBack('health', {}, task)),
  async lock({ name }, signal) {
    const lock = await keeper.lock(name, { signal })
    await callBack('lock', { epoch: lock.epoch }, { signal: lock.signal, slot: lock }).finally(lock.release)
  },

  serve({ name, description, schema }) {
    keeper.onCommand(name, (args, task) => callBack('command', { name, args }, task), { description, schema })
  },
  send({ to, name, args, command: id, atOnce, timeoutMs, n }, signal) {
    const send = () => keeper.command(to, name, args, { id, atOnce, timeoutMs, signal })
    return n ? callbacks[n - 1].inside(send) : send()
  },
  onEvent: ({ kind, role }) => void keeper.onEvent({ kind, role }, (event) => callBack('event', { event })),
  onSchedule({ cron, timeZone }) {
    keeper.onSchedule(cron, { timeZone }, ({ id, at }) => callBack('firing', { firing: { id, atMs: at.getTime() } }))
  },
  strategy: ({ name }) => void keeper.strategy(name, byCarrier),

  setMetadata: ({ metadata }) => keeper.setMetadata(metadata),
  setWeight: ({ weight }) => keeper.setWeight(weight),
  list: async ({ role }) => (await keeper.discover(role)).all,
  async pick({ role, keys }) {
    const peers = await keeper.discover(role)
    return keys.map((key) => peers.pick(key ?? undefined)?.name)
  },
  async pickMany({ role, count, key, near, except, strategy }) {
    const peers = await keeper.discover(role, { strategy })
    return (await peers.pickMany(count, { key, near, except })).map(({ name }) => name)
  },
  async slotOf({ role, keys }) {
    const peers = await keeper.discover(role)
    return keys.map((key) => peers.slot(key).number)
  },

  get: ({ key, timeoutMs }) => keeper.kv.get(key, { timeoutMs }),
  range: async ({ prefix, timeoutMs }) => (await keeper.kv.range({ prefix }, { timeoutMs })).entries,
  put: async ({ key, value, lease, timeoutMs }) =>
    (await keeper.kv.put(key, value, { lease: lease && BigInt(lease), timeoutMs })).revision,
  delete: async ({ prefix, timeoutMs }) => (await keeper.kv.delete({ prefix }, { timeoutMs })).deleted,
  async swap({ key, version, value, timeoutMs }) {
    const txn = { compare: [{ key, is: '=', version }], success: [{ put: key, value }] }
    return (await keeper.kv.txn(txn, { timeoutMs })).succeeded
  },
  grant: async ({ seconds, timeoutMs }) => String((await keeper.kv.grantLease(seconds, { timeoutMs })).id),
  renew: ({ lease, timeoutMs }) => keeper.kv.renewLease(BigInt(lease), { timeoutMs }),
  revoke: ({ lease, timeoutMs }) => keeper.kv.revokeLease(BigInt(lease), { timeoutMs }),
  async watchKeys({ prefix, fromRevision }) {
    followKeys(keeper.kv.watch({ prefix }, { fromRevision }))
    // The SDK sends this read when the watch is open.
    await keeper.kv.get(prefix)
  },

  shares({ load, errors }) {
    keeper.load(() => load)
    keeper.errors(() => errors)
  },
  gauge({ name, value }) {
    keeper.metric(name, () => {
      if (value === undefined) throw new Error('panic')
      return value
    })
  },
  async burn({ ms }) {
    for (const end = Date.now() + ms; Date.now() < end; await setImmediate()) burnSlice()
  },
}

async function answer({ id, op, ...fields }) {
  requests.set(id, new AbortController())
  try {
    say({ id, result: await operations[op](fields, requests.get(id).signal) })
  } catch (error) {
    say({ id, error: errorOf(error) })
  }
  requests.delete(id)
}

for await (const line of createInterface({ input: process.stdin })) answer(JSON.parse(line))
process.exit()
