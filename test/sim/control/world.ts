import { createHash } from 'node:crypto'
import { encodeText } from '../../../keeper/src/base/codec.js'
import { silentLogger } from '../../../keeper/src/base/logger.js'
import { controlFeature } from '../../../keeper/src/features/control/feature.js'
import type { Platform } from '../../../keeper/src/features/feature.js'
import { readRecords } from '../../../keeper/src/model/read.js'
import { encodeRecord, recordKey, recordPath } from '../../../keeper/src/model/records.js'
import type { Member } from '../../../keeper/src/node/types.js'
import type { AppliedEntry, Command, Operation } from '../../../keeper/src/store/types.js'
import { Keepers } from '../keepers.js'
import type { SimProcess } from '../process.js'
import { putOf } from '../put-of.js'
import { Supervisor } from '../supervisor.js'
import { PushCluster } from './push-cluster.js'

export interface ControlVerdict {
  readonly failure: Error | undefined
  readonly tail: readonly string[]
  readonly leadersKilled: number
  readonly holds: number
  readonly commands: number
}

const CHAOS_MS = 20_000
const HEAL_MS = 60_000

/** Kinds of records that the controllers write, or act on. */
const controlled = new Set(['slot', 'command', 'answer', 'task', 'serves', 'life', 'instance'])

/** Three keepers with the control feature. The leader dies right after a write of a controller, or during the next one. */
export class ControlWorld {
  readonly #keepers: Keepers
  readonly #users: PushCluster
  readonly #withControl = new WeakSet<Member>()
  #killShare = 0
  #leadersKilled = 0
  #slots = 2

  constructor(seed: number, print: (line: string) => void = () => {}) {
    this.#keepers = new Keepers({
      seed,
      print,
      firstApplied: (process, _member, entry) => this.#applied(process, entry),
      streamsLost: (process) => {
        for (const service of this.#users.services) service.lost(process)
      },
    })
    this.#users = new PushCluster(this.#keepers)
  }

  async run(): Promise<ControlVerdict> {
    const keepers = this.#keepers
    const { time, random, processes, trace } = keepers
    const supervisor = new Supervisor(keepers)
    supervisor.downMsMax = 600
    // Epochs come from the leader's wall clock.
    for (const process of processes) process.clock.jumpWall(random.below(10_000))
    void supervisor.run()
    let isOver = false
    this.#live().then(
      () => {
        isOver = true
      },
      (error) => keepers.fail(error),
    )
    await time.run(Infinity, () => {
      for (const process of processes) this.#addControl(process)
      return isOver || keepers.failure !== undefined
    })
    const { holds, commands } = this.#users
    return {
      failure: keepers.failure,
      tail: trace.tail(120),
      leadersKilled: this.#leadersKilled,
      holds: holds.length,
      commands: commands.size,
    }
  }

  async #live(): Promise<void> {
    const { time, random, trace } = this.#keepers
    await Promise.all(this.#users.services.map(({ joined }) => joined))
    await this.#resize(2)
    await this.#settle()
    this.#killShare = random.unit() * 0.2
    const acts = Object.entries(this.#acts())
    for (const end = time.now + CHAOS_MS; time.now < end; await time.sleep(random.below(1_000))) {
      const [what, act] = acts[random.below(acts.length)] as (typeof acts)[number]
      const number = random.below(4)
      trace.note(`${what} (${number})`)
      await act(number)
    }
    this.#killShare = 0
    // Slots of processes that died or were cut off last are still to be given.
    await time.sleep(8_000)
    await this.#settle()
  }

  #acts(): Record<string, (number: number) => unknown> {
    const users = this.#users
    const { time, random } = this.#keepers
    return {
      'a register is killed and started again': (number) => {
        users.registers.get(`register-${number}`)?.kill()
        users.startRegister(`register-${number}`)
      },
      'a second register takes a name': async (number) => {
        await users.registers.get(`register-${number}`)?.joined
        users.startRegister(`register-${number}`)
      },
      'a register is cut off': (number) => users.registers.get(`register-${number}`)?.cutOff(random.below(6_000)),
      'a handler is killed and started again': (number) => {
        users.handlers.get(`handler-${number % 2}`)?.kill()
        users.startHandler(`handler-${number % 2}`)
      },
      'a visitor leaves': () => users.visit('leaves'),
      'a visitor dies': () => users.visit('dies'),
      'the number of slots changes': (number) => this.#resize(number + 1),
      'the registers are stopped and started': async () => {
        const key = recordKey('default', 'stopped', 'push/register')
        await this.#write(putOf(key, encodeRecord('stopped', { v: 1, author: 'ops', reason: '', wallMs: 0 })))
        await time.sleep(random.below(600))
        await this.#write({ kind: 'delete', key, prevKv: false })
      },
    }
  }

  async #settle(): Promise<void> {
    const { time } = this.#keepers
    for (const end = time.now + HEAL_MS; this.#unfinished(); await time.sleep(200))
      if (time.now > end) throw new Error(`liveness: ${this.#unfinished()}`)
  }

  #unfinished(): string | undefined {
    const store = this.#leader()?.store
    if (!store) return 'there is no leader'
    const [task] = readRecords(store, 'default', 'task')
    if (task) return `the task ${task.path} is open`
    const command = readRecords(store, 'default', 'command').find(({ record }) => record.endedWallMs === undefined)
    return command ? `the command ${command.path} runs` : this.#users.unfinished(this.#slots)
  }

  #applied(process: SimProcess, { events }: AppliedEntry): void {
    const { time, random, trace } = this.#keepers
    const written = events.filter(({ kv }) => controlled.has(recordPath(kv.key).kind))
    for (const { type, kv } of written)
      trace.note(`${type} ${Buffer.from(kv.key)} ${Buffer.from(kv.value.subarray(0, 160))}`)
    if (written.length === 0 || random.unit() >= this.#killShare) return
    this.#leadersKilled++
    time.after(random.below(2) * random.unit() * 10, () => process.crash('kill'), process.owner)
  }

  #addControl({ member, hub, owner, clock, name }: SimProcess): void {
    if (!member || !hub || !owner || this.#withControl.has(member)) return
    this.#withControl.add(member)
    const { random } = this.#keepers
    // Control uses the rest of the platform only for gRPC and HTTP.
    const platform = { member, memberName: name, clock: clock.for(owner), random, logger: silentLogger }
    const feature = controlFeature(platform as unknown as Platform)
    hub.add(feature.sessions ?? {})
    feature.start?.()
  }

  async #resize(slots: number): Promise<void> {
    const name = '_keeper/roles/push/register'
    const bytes = encodeText(JSON.stringify({ slots }))
    const hash = createHash('sha256').update(bytes).digest('hex')
    const variants = [{ overlays: [], hash, revision: 0 }]
    const record = encodeRecord('config', {
      v: 1,
      name,
      audience: { labels: {} },
      overlays: [],
      variants,
      files: [],
      changeSet: 'c',
    })
    await this.#insist({ kind: 'blobPut', hash, chunk: 0, chunks: 1, bytes })
    await this.#write(putOf(recordKey('default', 'config', name), record))
    this.#slots = slots
  }

  #write(operation: Operation): Promise<void> {
    return this.#insist({ kind: 'txn', keyspace: 'system', txn: { compares: [], success: [operation], failure: [] } })
  }

  async #insist(body: Command['body']): Promise<void> {
    const { time } = this.#keepers
    for (const end = time.now + HEAL_MS; time.now < end; await time.sleep(50)) {
      const proposed = this.#leader()
        ?.propose({ principal: 'ops', body })
        .catch(() => undefined)
      if (await Promise.race([proposed, time.sleep(1_000)])) return
    }
    throw new Error('liveness: no leader takes a write')
  }

  #leader(): Member | undefined {
    return this.#keepers.processes.find(({ member }) => member?.status().role === 'leader')?.member
  }
}
