/** One program with two files, its agent and its keepers, on fake timers. The agent's files and the SDK's feed are real. */

import { setTimeout as sleep } from 'node:timers/promises'
import { ConfigFiles } from '../../../agent/src/files/config-files.js'
import { ListUpdates } from '../../../agent/src/lists/list-updates.js'
import { NotUp } from '../../../agent/src/proxy/probe.js'
import { Applier } from '../../../sdk/src/core/applier.js'
import { ConfigSet } from '../../../sdk/src/core/config-set.js'
import { hashOf } from '../../../sdk/src/core/values.js'
import { silentLogger } from '../../../sdk/src/logger.js'

/**
 * Only `good` can start. A reload also takes `warm`, keeps the old files with `declined`, and dies of `deadly`. The
 * check refuses `rejected`.
 */
export const kinds = ['good', 'warm', 'declined', 'deadly', 'rejected'] as const
/** An instance whose line makes a file `declined`. */
export const BAD_INSTANCE = 'unresolved'
const FILES = ['main', 'included']
const NAME = 'shop/edge'
const READ_MS = 40
const BACKOFF_MS = 1_000
const never = new Promise(() => {})

/** The value of a text, without its list. */
const valueIn = (text) => text.split(' ').slice(0, 2).join(' ')
const kindOf = (text) => (text?.includes(BAD_INSTANCE) ? 'declined' : (text?.split(' ')[0] ?? 'deadly'))

class Program {
  /** The text of both files. Undefined until it is up. */
  runs: string | undefined
  hasEnded = false
  isStopping = false
  /** As `Started.files`. */
  files
  reload = Promise.resolve(true)
  readonly #world: World

  constructor(world: World) {
    this.#world = world
    world.starts.push(world.disk.get('main'))
    void this.#read().then(async (text) => {
      await sleep(300)
      if (kindOf(text) !== 'good' || world.isUnusable(text)) this.die()
      else this.#take(text)
    })
  }

  get isUp() {
    return this.runs !== undefined && !this.hasEnded
  }

  die() {
    this.hasEnded = true
  }

  signal() {
    this.#world.reloads.push(this.#world.disk.get('main'))
    this.reload = this.#read().then((text) => {
      if (kindOf(text) === 'deadly') this.die()
      const isBlocked = this.#world.isPortTaken && !this.#world.ran.has(valueIn(text))
      const isTaken = ['good', 'warm'].includes(kindOf(text)) && !isBlocked
      if (isTaken) this.#take(text)
      else if (!this.hasEnded) this.#world.refused.add(valueIn(text))
      return isTaken
    })
  }

  #take(text: string) {
    if (this.hasEnded) return
    this.runs = text
    this.#world.ran.add(valueIn(text))
  }

  async #read() {
    const first = this.#world.disk.get('main')
    await sleep(READ_MS)
    const second = this.#world.disk.get('included')
    if (first !== second && !this.hasEnded) this.#world.faults.push(`read two sets: "${first}" and "${second}"`)
    return first
  }
}

/** The loop of `Supervisor`, with the session of `ProxySession`. */
class Agent {
  isDead = false
  applier: Applier | undefined
  configs: ConfigSet | undefined
  updates: ListUpdates | undefined
  readonly #world: World

  constructor(world: World) {
    this.#world = world
    void this.#run().catch((error) => world.faults.push(String(error.stack)))
  }

  /** Passes time, and never returns to an agent that is dead. */
  async #pass(ms: number) {
    await sleep(ms)
    if (this.isDead) await never
  }

  async #run() {
    for (await this.#pass(500); ; await this.#pass(BACKOFF_MS)) await this.#attempt()
  }

  async #attempt() {
    const world = this.#world
    let program = world.program?.hasEnded ? undefined : world.program
    let isReady = false
    let wantsRestart = false
    const files = new ConfigFiles({
      running: program?.files,
      mayStandBy: () => world.isStandby,
      memory: {
        load: async () => world.memory,
        save: async (content) => {
          await this.#pass(5)
          if (world.isDiskFull) throw new Error('the disk is full')
          world.memory = content
        },
      },
      workers: () => ({ watch: () => this.#watch(program) }),
      isAlive: () => program !== undefined && !program.hasEnded && !program.isStopping,
      tell() {},
      ready: () => (isReady = true),
      remember: (told) => {
        if (program && !this.isDead) program.files = told
      },
      restartFor: (reason) => (wantsRestart = reason !== undefined),
    })
    const attempt = { firstRevision: world.values.length - 1, hadKeepers: world.areKeepersUp }
    const close = this.#open(files, () => program)
    for (let waited = 0; !isReady && !program && waited < 100; waited++) await this.#pass(100)
    world.hasStoodBy ||= world.isStandby
    while (world.isStandby && !program) await this.#pass(100)
    const started = !program && isReady && (await files.starting().catch(() => undefined))
    await this.#pass(1)
    if (started) world.judgeStart(attempt)
    if (started) program = world.program = Object.assign(new Program(world), { files: started })
    for (let isUp = false; program && !program.hasEnded; await this.#pass(50)) {
      if (program.isUp && !isUp) for (const told of [files, this.updates]) told.up()
      isUp = program.isUp
      world.judgeLedger()
      if (wantsRestart && world.areKeepersUp) world.restart()
    }
    close()
    await files.idle()
  }

  #watch(program: Program) {
    const sentAt = performance.now()
    const outcome = async (signal, untilMs = Number.POSITIVE_INFINITY) => {
      await this.#pass(READ_MS)
      if (await program.reload) return { state: 'seen' }
      while (!signal.aborted && performance.now() - sentAt < untilMs) {
        if (program.hasEnded) return { state: 'ended', why: 'it ended' }
        if (performance.now() - sentAt > 20_000) return { state: 'refused', why: 'no new worker' }
        await this.#pass(100)
      }
    }
    return { expectsWorkers: true, outcome }
  }

  #open(files: ConfigFiles, program: () => Program | undefined) {
    const world = this.#world
    const runtime = {
      wallMs: Date.now,
      monotonicMs: Date.now,
      defer: (run) => setTimeout(run, 0),
      setTimer: (ms, run) => {
        const timer = setTimeout(() => this.isDead || run(), ms)
        return () => clearTimeout(timer)
      },
    }
    const goodChanged = () =>
      setTimeout(() => {
        if (!this.isDead && !world.isDiskFull) world.lastGood = new Map(configs.goodValues().map((one) => [NAME, one]))
      }, 100)
    const shared = { runtime, log: silentLogger, goodChanged }
    const configs = new ConfigSet({ ...shared, good: world.lastGood, isOwn: () => true, subscriptionsChanged() {} })
    const applier = new Applier({ ...shared, configs, ack() {} })
    Object.assign(this, { applier, configs })
    const all = () => world.instances.map((name) => ({ name, state: 'active', addresses: {} }))
    const role = { all, pickable: all, isReceived: () => true, onChange: (call) => (world.onList = call), use() {} }
    const link = { follow: async () => role, fared: (...outcome) => applier.feed.fared(...outcome) }
    const updates = new ListUpdates({ link, tell() {}, isRunning: () => program()?.hasEnded === false })
    this.updates = updates
    const recovery = async (signal) => {
      while (world.isAiling()) await sleep(500, undefined, { signal })
    }
    const reader = files.readerFor({
      settings: '',
      place: '',
      onChange: world.onChange,
      render: (fed, purpose) =>
        updates.lists.render(purpose, async (lists) => {
          const text = `${fed[NAME].value} ${(await lists.of('shop/api')).map(({ name }) => name)}`
          return FILES.map((file) => ({ file, text, config: NAME }))
        }),
      withDraft: (_, use) => (world.isDiskFull ? Promise.reject(new Error('the disk is full')) : use('')),
      read: async (file) => world.disk.get(file),
      write: async (changed) => {
        for (const { file, text } of changed) {
          await this.#pass(5)
          if (world.isDiskFull) throw new Error('the disk is full')
          world.disk.set(file, text)
          world.afterWrite?.()
        }
      },
      reloader: () =>
        program()?.isUp && !program().isStopping && !this.isDead
          ? { name: 'SIGHUP', send: () => program().signal() }
          : undefined,
      confirm: async (_, signal) => {
        await sleep(1_000, undefined, { signal })
        if (program().hasEnded) throw new Error('the program ended after SIGHUP')
        if (world.isAiling()) throw Object.assign(new NotUp('not up after SIGHUP'), { recovery })
      },
    })
    // The real check is a process, so this one stands in for it.
    const check = async (fed) => {
      await this.#pass(20)
      if (!world.isRejected(fed[NAME].value)) return
      world.refused.add(fed[NAME].value)
      throw new Error('the check fails')
    }
    applier.feed.follow([NAME], updates.around({ ...reader, check }))
    if (world.areKeepersUp) world.push()
    else configs.disconnected()
    return () => {
      updates.close()
      applier.close()
    }
  }
}

export class World {
  readonly onChange: 'signal' | 'restart' | undefined
  readonly disk = new Map<string, string>()
  readonly faults: string[] = []
  /** The main file at each start. */
  readonly starts: string[] = []
  /** The main file at each reload signal. */
  readonly reloads: string[] = []
  /** The values with which a program was up, or that it has reloaded. */
  readonly ran = new Set<string>()
  /** The values that the check or a reload has refused. */
  readonly refused = new Set<string>()
  /** The values by revision. */
  readonly values = ['']
  memory
  lastGood = new Map()
  instances = ['a']
  isDiskFull = false
  /** While it is set, a reload refuses each value that has not run before. */
  isPortTaken = false
  areKeepersUp = true
  /** While it is set, no process starts. */
  isStandby = false
  hasStoodBy = false
  /** True if a start fails with a good text, as in an outage of a database or after its password was revoked. */
  isUnusable = (_text: string) => false
  /** True while the program fails its probe after a reload. */
  isAiling = () => false
  isRejected = (value: string) => kindOf(value) === 'rejected'
  afterWrite: (() => void) | undefined
  onList = () => {}
  program: Program | undefined
  agent: Agent | undefined

  constructor(onChange: World['onChange']) {
    this.onChange = onChange
    this.startAgent()
  }

  /** The value that serves, without its list. */
  get serves() {
    return this.program?.isUp ? valueIn(this.program.runs) : undefined
  }

  /** What the ledger shows. */
  get row() {
    const { state, reason, revision, runningRevision, taken } = this.agent.configs.entry(NAME).asHeld()
    return {
      state: taken === 'unread' ? taken : state.slice('ACK_STATE_'.length).toLowerCase(),
      reason,
      runs: this.values[runningRevision ?? revision],
    }
  }

  /** A program starts with a live value, or in the two exceptions with one that it has run. */
  judgeStart({ firstRevision, hadKeepers }) {
    const value = valueIn(this.disk.get('main'))
    const live = this.values.slice(firstRevision)
    const isException = !hadKeepers || this.isDiskFull || live.some((one) => this.refused.has(one))
    if (!live.includes(value) && !(isException && this.ran.has(value)))
      this.faults.push(`started with "${value}" while "${live.at(-1)}" is live`)
  }

  /** No value is `applied` before a program has run it. */
  judgeLedger() {
    const { state, runs } = this.row
    if (state === 'applied' && !this.ran.has(runs) && !this.hasStoodBy)
      this.faults.push(`"${runs}" is applied, and has never run`)
  }

  publish(kind: (typeof kinds)[number], value = `${kind} ${this.values.length}`) {
    this.values.push(value)
    this.push()
    return value
  }

  push() {
    const revision = this.values.length - 1
    if (!this.areKeepersUp || revision === 0) return
    const value = Buffer.from(JSON.stringify(this.values[revision]))
    const change = { name: NAME, revision, value, hash: hashOf(value), delta: [], startOnly: [], shortSecrets: [] }
    this.agent?.applier?.receive({ storeEpoch: 1, revision, changes: [change] }, 'cluster')
  }

  list(instances: string[]) {
    if (!this.areKeepersUp) return
    this.instances = instances
    if (this.agent) this.onList()
  }

  restart() {
    if (!this.program) return
    this.program.isStopping = true
    this.program.die()
  }

  killProgram() {
    this.program?.die()
  }

  killAgent() {
    if (this.agent) this.agent.isDead = true
    this.agent = undefined
  }

  startAgent() {
    this.agent ??= new Agent(this)
  }
}
