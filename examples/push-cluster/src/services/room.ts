/** Holds the connections of phones, registers them, and delivers their messages. */

import { readFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Instance, Task } from '@keeper/sdk'
import { Channel } from '../shared/channel.js'
import { type FromPhone, isName, type Message, type Session, type ToPhone } from '../shared/protocol.js'
import { keeper, listen, rpc, self, warn } from '../shared/service.js'

type Line = Channel<FromPhone, ToPhone>

interface Phone {
  readonly session: Session
  readonly line: Line
  /** Of the register that has this session; 0 until one has. */
  epoch: number
}

const BUFFER_MAX = 2 ** 20
const BROADCASTS_MAX = 16
const USERS_PER_CALL = 500
const SPARE_FILES = 100

const openFilesMax = Number(/Max open files +(\d+)/.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1])

const config = await keeper.config('push/room', {
  // No schema can know the limits of this process.
  validate({ maxConnections }) {
    if (maxConnections + SPARE_FILES > openFilesMax)
      throw new Error(`maxConnections is ${maxConnections}, but this process may open ${openFilesMax} files`)
  },
})
const registers = await keeper.discover('push/register')
const savers = await keeper.discover('push/saver')
const coordinators = await keeper.discover('push/coordinator')

const phones = new Map<string, Phone>()
let isOpen = false
let broadcasts = 0
/** The share of upstream data that failed, as a moving average over about 20 requests. */
let errorRate = 0

function accept(socket: Socket): void {
  let phone: Phone | undefined
  let heardMs = performance.now()
  const line: Line = new Channel(socket, BUFFER_MAX, (frame) => {
    heardMs = performance.now()
    if (phone) receive(phone, frame)
    else phone = admit(line, frame)
  })
  const idle = setInterval(() => performance.now() - heardMs > config.value.idleMs && socket.destroy(), 5_000)
  socket.on('close', () => {
    clearInterval(idle)
    if (phone) forget(phone)
  })
}

function dismiss(line: Line, reason: string): undefined {
  line.send({ type: 'bye', reason })
  line.socket.destroySoon()
}

/** A login waits for no other service: `repair` makes up for the calls that fail here. */
function admit(line: Line, hello: FromPhone): Phone | undefined {
  if (hello.type !== 'hello' || !isName(hello.user) || !Number.isSafeInteger(hello.login))
    return dismiss(line, 'expected hello with user and login')
  const { user, login } = hello
  const { maxConnections, whitelist } = config.value
  const before = phones.get(user)
  if (!isOpen) return dismiss(line, 'draining')
  if (!before && phones.size >= maxConnections && !whitelist.includes(user)) return dismiss(line, 'full')
  if (before && before.session.login > login) return dismiss(line, 'replaced')
  if (before) dismiss(before.line, 'replaced')
  const phone = { session: { user, room: self.name, login }, line, epoch: 0 }
  phones.set(user, phone)
  line.send({ type: 'welcome' })
  void repair([phone])
  return phone
}

function forget(phone: Phone): void {
  const { session } = phone
  if (phones.get(session.user) !== phone) return
  phones.delete(session.user)
  const { holder } = registers.slot(session.user)
  if (holder?.slot) rpc.call(holder, 'register.drop', { epoch: holder.slot.epoch, session }).catch(warn)
}

function receive(phone: Phone, frame: FromPhone): void {
  const { user } = phone.session
  if (frame.type === 'ping') phone.line.send({ type: 'pong' })
  else if (frame.type === 'ack' && isName(frame.id))
    rpc.any(savers, user, 'saver.ack', { user, id: frame.id }).catch(warn)
  else if (frame.type === 'upstream' && isName(frame.topic) && typeof frame.data === 'string')
    void forward(phone, frame.topic, frame.data)
  else dismiss(phone.line, 'expected ping, ack or upstream')
}

async function forward({ session: { user }, line }: Phone, topic: string, data: string): Promise<void> {
  const { upstreamBytesMax } = config.value
  try {
    if (Buffer.byteLength(data) > upstreamBytesMax) throw new Error(`data has more than ${upstreamBytesMax} bytes`)
    await rpc.any(coordinators, user, 'coordinator.upstream', { user, topic, data })
    errorRate *= 0.95
  } catch (error) {
    errorRate = errorRate * 0.95 + 0.05
    line.send({ type: 'error', reason: (error as Error).message })
  }
}

function* batches<T>(all: readonly T[], size: number): Generator<T[]> {
  for (let at = 0; at < all.length; at += size) yield all.slice(at, at + size)
}

async function register(some: readonly Phone[], holder: Pick<Instance, 'addresses'>, epoch: number): Promise<void> {
  for (const batch of batches(some, USERS_PER_CALL)) {
    await rpc.call(holder, 'register.put', { epoch, sessions: batch.map(({ session }) => session) })
    for (const phone of batch) phone.epoch = epoch
  }
}

async function registerMissing(some: readonly Phone[]): Promise<void> {
  const missing = new Map<Instance, Phone[]>()
  for (const phone of some) {
    const { holder } = registers.slot(phone.session.user)
    if (!holder || holder.slot?.epoch === phone.epoch) continue
    if (!missing.has(holder)) missing.set(holder, [])
    missing.get(holder)?.push(phone)
  }
  await Promise.all([...missing].map(([holder, list]) => register(list, holder, holder.slot?.epoch ?? 0)))
}

async function sendUnread(some: readonly Phone[]): Promise<void> {
  for (const batch of batches(some, USERS_PER_CALL)) {
    const users = batch.map(({ session }) => session.user)
    for (const { user, messages, isCutOff } of await rpc.any(savers, self.name, 'saver.load', { users })) {
      const line = phones.get(user)?.line
      if (line && isCutOff) dismiss(line, 'never acknowledges')
      for (const message of messages) line?.send({ type: 'unicast', message })
    }
  }
}

/** Registers the phones that the holder of their slot lacks, and sends all that they have not acknowledged. */
async function repair(some: readonly Phone[]): Promise<void> {
  await Promise.all([registerMissing(some).catch(warn), sendUnread(some).catch(warn)])
}

/** Sends a frame to every phone, at a pace that spares the services which the phones turn to next. */
async function tellAll(frame: ToPhone, perSecond: number, afterBatch?: () => void): Promise<void> {
  const size = Math.ceil(perSecond / 10)
  for (const batch of batches([...phones.values()], size)) {
    for (const { line } of batch) line.send(frame)
    await sleep((1_000 * size) / perSecond)
    afterBatch?.()
  }
}

function broadcast({ message }: { message: Message }): number {
  if (broadcasts >= BROADCASTS_MAX) throw new Error(`${broadcasts} broadcasts are running`)
  broadcasts++
  void tellAll({ type: 'broadcast', message }, config.value.broadcastsPerSecond).then(() => broadcasts--)
  return phones.size
}

/** Each phone connects to another room before it leaves this one. The drain may last as long as phones keep leaving. */
async function drain({ progress, signal }: Task): Promise<void> {
  isOpen = false
  const count = phones.size
  while (phones.size > 0)
    await tellAll({ type: 'move' }, config.value.movesPerSecond, () => {
      signal.throwIfAborted()
      progress(1 - phones.size / count)
    })
  console.log(`drained: ${count} phones moved`)
}

function phoneOf({ user, login }: Session): Phone | undefined {
  const phone = phones.get(user)
  return phone?.session.login === login ? phone : undefined
}

const server = rpc.server({
  'room.push': ({ user, message }) => phones.get(user)?.line.send({ type: 'unicast', message }),
  'room.broadcast': broadcast,
  'room.holds': (session) => phoneOf(session) !== undefined,
  'room.count': () => phones.size,
  'room.kick'({ session, reason }) {
    const phone = phoneOf(session)
    if (phone) dismiss(phone.line, reason)
    return phone !== undefined
  },
})

// The sessions go straight to the register, because the answer to a command has at most 64 KiB.
keeper.onCommand<{ slot: number; epoch: number; address: string }>(
  'reflush',
  async ({ slot, epoch, address }) => {
    const some = [...phones.values()].filter(({ session }) => registers.slot(session.user).number === slot)
    await register(some, { addresses: { rpc: address } }, epoch)
    return some.length
  },
  {
    description: 'sends the sessions of a slot to its new holder',
    schema: { type: 'object', required: ['slot', 'epoch', 'address'] },
  },
)
keeper.onCommand('rebalance', () => tellAll({ type: 'move' }, config.value.movesPerSecond), {
  description: 'lets each phone move to the room that a dispatcher names first',
})

keeper.load(() => Math.min(1, phones.size / Math.max(1, config.value.maxConnections)))
keeper.metric('phones', () => phones.size)
keeper.errors(() => errorRate)
// The errors of one revision must not count against the next.
config.onUpdate(() => {
  errorRate = 0
})

await listen('rpc', server)
for (const network of ['telecom', 'unicom']) await listen(network, createServer(accept))
keeper.run({
  start() {
    isOpen = true
  },
  drain,
  stop() {
    isOpen = false
    for (const { line } of phones.values()) dismiss(line, 'stopped')
  },
})

for (;;) {
  await sleep(config.value.resendMs)
  await repair([...phones.values()])
}
