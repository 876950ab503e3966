/**
 * Three checkouts, a pipeline and on-call act in a seeded random order, with real git and a real keeper. The model knows
 * which checkout has seen which edit, and nothing of how Keeper finds that out. `KEEPER_GIT_SEEDS=50` runs more seeds.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { seededRandom } from '../../keeper/src/base/testing/seeded-random.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { Counter } from '../harness/counter.js'
import { type Clone, Origin } from '../harness/git.js'

const SEEDS = Number(process.env.KEEPER_GIT_SEEDS ?? 4)
const newSeeds = process.env.SEED ? [Number(process.env.SEED)] : []
const STEPS = 70
const FIRST = 'the first publish'

const CONFIGS = ['push/room', 'push/gate', '_shared/db']
const KEYS = ['a', 'b', 'c']
/** A cell is one key of one config. */
const CELLS = CONFIGS.flatMap((config) => KEYS.map((key) => `${config}#${key}`))
const configOf = (cell: string) => cell.split('#')[0]
const FIXED = { 'push/room': 'password: ${secret:pw}\n', 'push/gate': 'db: ${ref:_shared/db#/a}\n', '_shared/db': '' }

type Values = Record<string, number>

/** Comments keep the keys apart, so that git merges edits of different keys. */
const textOf = (config: string, values: Values) =>
  FIXED[config] + KEYS.map((key) => `# ${key}\n# of ${config}\n${key}: ${values[`${config}#${key}`]}\n`).join('')

const valuesIn = (textOfConfig: (config: string) => string): Values =>
  Object.fromEntries(
    CONFIGS.flatMap((config) =>
      [...textOfConfig(config).matchAll(/^([a-c]): (\d+)$/gm)].map(([, key, value]) => [
        `${config}#${key}`,
        Number(value),
      ]),
    ),
  )

/** Somebody gave a cell a value, in a file. */
interface Edit {
  readonly id: number
  readonly cell: string
  readonly value: number
  /** The edit that it replaced in its checkout. */
  readonly replaces: number
}

/** What made a cell live: an edit from a file, or on-call, who took these values away. */
type Cause = { readonly edit: Edit } | { readonly takenAway: ReadonlySet<number> }

interface Checkout {
  readonly clone: Clone
  readonly seen: Set<Edit>
}

let counter: Counter
let client: KeeperClient

beforeAll(async () => {
  counter = await Counter.open()
  client = new KeeperClient([counter.keeper.endpoint])
})

afterAll(async () => {
  client.close()
  await counter.close()
})

class World {
  readonly log: string[] = []
  readonly outcomes = new Set<string>()
  readonly people: Checkout[] = []
  readonly #random
  readonly #namespace: string
  readonly #origin: Origin
  readonly #pushed = new Set<Edit>()
  readonly #published = new Map<string, Edit>()
  readonly #causes = new Map<string, Cause>()
  #isRotationNewest = false
  #ids = 0

  constructor(seed: number) {
    this.#random = seededRandom(seed)
    this.#namespace = `seed-${seed}`
    this.#origin = new Origin(join(counter.folder, this.#namespace))
  }

  pick<T>(items: readonly T[]): T {
    return items[this.#random.below(items.length)]
  }

  async begin() {
    await this.#rotate('put')
    const first = { clone: this.#origin.clone('first'), seen: new Set<Edit>() }
    this.#write(first, Object.fromEntries(CELLS.map((cell) => [cell, 0])), {})
    this.push(first)
    await this.#keeper('apply', first.clone.config, '--source', 'git', '--reason', FIRST)
    for (const edit of first.seen) {
      this.#published.set(edit.cell, edit)
      this.#causes.set(edit.cell, { edit })
    }
    for (const name of ['one', 'two', 'three']) this.people.push(this.#clone(name))
  }

  async step() {
    const who = this.pick(this.people)
    const actions = {
      edit: () => this.#edit(who),
      commit: () => this.#edit(who).clone.commit(),
      share: () => this.push(this.#edit(who)),
      pull: () => this.pull(who),
      push: () => this.push(who),
      revert: () => this.#revert(who),
      squash: () => this.#squash(who),
      apply: () => this.#apply(who),
      publish: () => this.#apply(this.#edit(who)),
      release: () => this.#apply(this.push(this.#edit(who))),
      pipeline: () => this.pipeline(),
      undo: () => this.#undo(),
      undoName: () => this.#undo(this.pick(CONFIGS)),
      editLive: () => this.#intervene(() => this.#editLive()),
      adopt: () => this.adopt(who),
      rotate: () => this.#rotate('rotate'),
    }
    const name = this.pick([...Object.keys(actions), 'pipeline', 'apply', 'pull'])
    this.log.push(`${who.clone.folder.split('/').at(-1)}: ${name}`)
    await actions[name]()
  }

  pull(who: Checkout) {
    if (who.clone.git('status', '--porcelain') !== '') who.clone.commit()
    // A checkout's own value wins a conflict. In a rebase git calls that side `theirs`.
    who.clone.pull(...this.pick([['--rebase', '-Xtheirs'], ['-Xours']]))
    for (const edit of this.#pushed) who.seen.add(edit)
    return who
  }

  push(who: Checkout) {
    if (this.#pushed.size > 0) this.pull(who)
    else who.clone.commit()
    who.clone.push()
    for (const edit of who.seen) this.#pushed.add(edit)
    return who
  }

  /** Writes the live values of the held configs into the files. */
  async adopt(who: Checkout) {
    const [held, live] = [await this.held(), await this.live()]
    this.#write(
      this.pull(who),
      Object.fromEntries(Object.entries(live).filter(([cell]) => held.includes(configOf(cell)))),
    )
    this.push(who)
  }

  pipeline() {
    return this.#apply(this.#clone(`runner-${this.#ids++}`, '--depth=1'))
  }

  async held(): Promise<string[]> {
    const { configs } = await client.call('configs', 'List', { namespace: this.#namespace })
    return configs.filter(({ held }) => held).map(({ name }) => name)
  }

  release(name: string) {
    for (const cell of CELLS) if (configOf(cell) === name) this.#causes.set(cell, { takenAway: new Set() })
    return this.#keeper('release', name)
  }

  async live(): Promise<Values> {
    const values = await Promise.all(CONFIGS.map(async (name) => [name, await this.value(name)]))
    return Object.fromEntries(values.flatMap(([name, value]) => KEYS.map((key) => [`${name}#${key}`, value[key]])))
  }

  async value(name: string) {
    return JSON.parse((await client.call('configs', 'Get', { namespace: this.#namespace, name })).valueJson)
  }

  files({ clone }: Checkout): Values {
    return valuesIn((config) => readFileSync(join(clone.config, `${config}.yaml`), 'utf8'))
  }

  check(who: Checkout) {
    return this.#keeper('plan', who.clone.config, '--source', 'git', '--check')
  }

  async #keeper(...args: string[]) {
    const { code, stdout, stderr } = await counter.run(...args, '--namespace', this.#namespace)
    this.log.push(`  ${args[0]} exits with ${code}: ${stdout}${stderr}`.trimEnd())
    return { code, text: stdout + stderr }
  }

  #clone(name: string, ...options: string[]): Checkout {
    return { clone: this.#origin.clone(name, ...options), seen: new Set(this.#pushed) }
  }

  /** The newest edit that a checkout has seen, and that gave a cell this value. */
  #editOf({ seen }: Checkout, cell: string, value: number): Edit | undefined {
    return [...seen].filter((edit) => edit.cell === cell && edit.value === value).sort((a, b) => b.id - a.id)[0]
  }

  #write(who: Checkout, changes: Values, before = this.files(who)) {
    const after = { ...before, ...changes }
    who.clone.write(Object.fromEntries(CONFIGS.map((config) => [`${config}.yaml`, textOf(config, after)])))
    for (const [cell, value] of Object.entries(changes)) {
      if (value === before[cell]) continue
      who.seen.add({ id: ++this.#ids, cell, value, replaces: this.#editOf(who, cell, before[cell])?.id ?? 0 })
      this.log.push(`  ${cell} ${before[cell]} → ${value}`)
    }
    return who
  }

  #edit(who: Checkout) {
    return this.#write(who, { [this.pick(CELLS)]: ++this.#ids })
  }

  /** Reverts the newest pushed commit that changed a config. */
  #revert(who: Checkout) {
    const { clone } = this.push(who)
    const [commit, older] = clone.git('log', '--no-merges', '--format=%H', '-2', '--', 'config').split('\n')
    if (!older) return
    const before = this.files(who)
    clone.git('revert', '--no-commit', '-Xtheirs', commit)
    this.#write(who, this.files(who), before).clone.commit({}, `Revert ${commit}`)
  }

  /** Squashes the commits that are not pushed. */
  #squash(who: Checkout) {
    const { clone } = this.pull(who)
    const pushed = valuesIn((config) => clone.git('show', `origin/main:config/${config}.yaml`))
    const files = this.files(who)
    // An edit that a squash takes back without a trace is one that the repository never sees.
    if ([...who.seen].some((edit) => !this.#pushed.has(edit) && files[edit.cell] === pushed[edit.cell])) return
    clone.git('reset', '--soft', 'origin/main')
    this.push(who)
  }

  #hasSeen(who: Checkout, edit: Edit): boolean {
    // Two people may have made the same edit.
    return who.seen.has(edit) || (this.#editOf(who, edit.cell, edit.value)?.id ?? 0) > edit.replaces
  }

  async #apply(who: Checkout, ...options: string[]) {
    const [before, files, heldBefore] = [await this.live(), this.files(who), await this.held()]
    const causes = [...this.#causes.values()]
    const ended = await this.#keeper('apply', who.clone.config, '--source', 'git', ...options)
    const [after, held] = [await this.live(), await this.held()]
    const isRefused = ended.text.includes('E_STALE_SOURCE')
    this.outcomes.add(isRefused ? 'refused' : `exit ${ended.code}`)
    if (held.length < heldBefore.length) this.outcomes.add('released')
    if (/^r\d+ /m.test(ended.text)) this.#isRotationNewest = false
    const hasPulled = [...this.#pushed].every((edit) => who.seen.has(edit))
    if (hasPulled && causes.every((cause) => 'edit' in cause && who.seen.has(cause.edit)))
      expect(isRefused, 'a checkout that has pulled, and has seen all that is live, is refused').toBe(false)
    if (ended.text.includes('nothing to change')) expect(after, 'nothing to change').toEqual(files)
    for (const cell of CELLS) {
      const cause = this.#causes.get(cell)
      if (after[cell] !== before[cell]) {
        expect(after[cell], `${cell} has the value of the files`).toBe(files[cell])
        const isAskedFor = 'edit' in cause ? this.#hasSeen(who, cause.edit) : !cause.takenAway.has(after[cell])
        expect(isAskedFor, `somebody asked to replace ${before[cell]} in ${cell}`).toBe(true)
      }
      const isTakenUp =
        'takenAway' in cause && !isRefused && !held.includes(configOf(cell)) && files[cell] === after[cell]
      if (after[cell] === before[cell] && !isTakenUp) continue
      // Files that come back to the value of their last publish have published nothing new.
      if (this.#published.get(cell).value !== after[cell])
        this.#published.set(cell, this.#editOf(who, cell, after[cell]))
      this.#causes.set(cell, { edit: this.#published.get(cell) })
    }
    return ended
  }

  async #intervene(act: () => Promise<unknown>) {
    const before = await this.live()
    await act()
    const after = await this.live()
    for (const cell of CELLS.filter((one) => after[one] !== before[one])) {
      const cause = this.#causes.get(cell)
      const earlier = 'takenAway' in cause ? [...cause.takenAway].filter((value) => value !== after[cell]) : []
      this.#causes.set(cell, { takenAway: new Set([...earlier, before[cell]]) })
      this.#isRotationNewest = false
    }
  }

  async #editLive() {
    const cell = this.pick(CELLS)
    const name = configOf(cell)
    const namespace = this.#namespace
    const { entries } = await client.call('configs', 'History', { namespace, name, limit: 1 })
    const bytes = Buffer.from(textOf(name, { ...(await this.live()), [cell]: ++this.#ids }))
    const stream = await client.stream('changes', 'Edit')
    await stream.write({
      header: { namespace, name, baseRevision: entries[0].revision, author: 'on-call', reason: 'an incident' },
    })
    await stream.write({ file: { path: `${name}.yaml`, bytes, last: true } })
    stream.end()
    for await (const { changed } of stream) expect(changed).toBe(true)
    this.log.push(`  live ${cell} → ${this.#ids}`)
  }

  async #rotate(verb: 'put' | 'rotate') {
    expect(await counter.secret(verb, 'pw', `value-${this.#ids++}`, '--namespace', this.#namespace)).toMatchObject({
      code: 0,
    })
    this.#isRotationNewest = verb === 'rotate'
  }

  /** Undoes the newest change of a config, or of all. The first publish stays, because the model has no removed configs. */
  async #undo(...name: string[]) {
    const request = { namespace: this.#namespace, changeSet: name[0] ?? '' }
    const { set } = await client.call('changes', 'FindChangeSet', request)
    if (set.reason === FIRST) return
    const [before, isRotationNewest] = [await this.live(), this.#isRotationNewest]
    this.#isRotationNewest = false
    await this.#intervene(async () => {
      const { code, text } = await this.#keeper('undo', ...name, '--yes')
      if (!isRotationNewest || name.length > 0) return
      expect([code, await this.live()], 'the undo takes back the rotation, and no older change').toEqual([0, before])
      expect(text).toContain('secret pw')
      this.outcomes.add('rotation undone')
    })
  }
}

const outcomes = new Set<string>()

test.each(Array.from({ length: SEEDS }, (_, at) => at + 1).concat(newSeeds))(
  'seed %i loses no published change, and ends with the live values of main',
  async (seed) => {
    const world = new World(seed)
    try {
      await world.begin()
      for (let step = 0; step < STEPS; step++) await world.step()
      for (const who of world.people) world.push(who)
      for (const who of world.people) world.pull(who)
      await world.pipeline()
      // The team decides on each remaining hold: git takes the live values, or they give way to git.
      const [last] = world.people
      // No files give a config another value than the one that it refers to.
      const isConsistent = (await world.value('push/gate')).db === (await world.value('_shared/db')).a
      if (seed % 2 === 0 && isConsistent) await world.adopt(last)
      else for (const name of await world.held()) await world.release(name)
      expect(await world.pipeline()).toMatchObject({ code: 0 })
      const main = world.files(last)
      expect(await world.live()).toEqual(main)
      expect(await world.value('push/gate')).toMatchObject({ db: main['_shared/db#a'] })
      expect(await world.check(last)).toMatchObject({ code: 0 })
      expect(await world.held()).toEqual([])
    } catch (error) {
      error.message += `\n${world.log.join('\n')}`
      throw error
    }
    for (const outcome of world.outcomes) outcomes.add(outcome)
  },
  180_000,
)

test('the seeds reach refusals, holds, their ends and the undo of a rotation', () => {
  expect([...outcomes].sort()).toEqual(['exit 0', 'exit 4', 'refused', 'released', 'rotation undone'])
})
