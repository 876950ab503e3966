/**
 * Teams merge, on-call edits and scales, a site is away and another is added, in a seeded random order. The model knows
 * the files of `main` and the holds, and from them what each site must have. `KEEPER_GIT_SEEDS=20` runs more seeds.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { seededRandom } from '../../keeper/src/base/testing/seeded-random.js'
import { Fleet } from './fleet.js'

const SEEDS = Number(process.env.KEEPER_GIT_SEEDS ?? 2)
const STEPS = 16
const ROOM = '_keeper/roles/push/room'

/** Each config has one number, and reaches these roles. */
const CELLS = {
  'push/room': { key: 'max', roles: ['room'] },
  'push/gate': { key: 'rate', roles: ['gate'] },
  'push/common': { key: 'log', roles: ['room', 'gate'] },
  'mail/sender': { key: 'batch', roles: ['sender'] },
  [ROOM]: { key: 'deploy/count', roles: ['room'] },
}
const NAMES = Object.keys(CELLS)
const CONFIGS = NAMES.filter((name) => name !== ROOM)
const shareRole = (a: string, b: string) => CELLS[a].roles.some((role) => CELLS[b].roles.includes(role))

class Month {
  readonly log: string[] = []
  readonly outcomes = new Set<string>()
  readonly fleet: Fleet
  readonly #random
  /** The values in `main`, by `NAME` and `NAME@SITE`. */
  readonly main: Record<string, number> = Object.fromEntries(NAMES.map((name) => [name, 1]))
  /** By site: the live values, and the files that it has got. */
  readonly live: Record<string, Record<string, number>> = {}
  readonly got: Record<string, Record<string, string>> = {}
  holds: { site: string; name: string }[] = []
  away: string | undefined
  #next = 1

  constructor(fleet: Fleet, seed: number) {
    this.fleet = fleet
    this.#random = seededRandom(seed)
    for (const site of fleet.sites.keys()) this.#note(site)
    fleet.work.write({ [`${ROOM}.yaml`]: 'deploy: { command: [sleep, 600], count: 1 }\n' })
    for (const name of CONFIGS) this.#write(name, 1)
  }

  #note(site: string) {
    this.live[site] = {}
    this.got[site] = {}
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#random.below(items.length)]
  }

  get #present(): string[] {
    return [...this.fleet.sites.keys()].filter((site) => site !== this.away)
  }

  #write(name: string, value: number) {
    this.main[name] = value
    this.fleet.work.write({ [`${name}.yaml`]: `${CELLS[name].key}: ${value}\n` })
  }

  wanted(site: string, name: string): number {
    return this.main[`${name}@${site}`] ?? this.main[name]
  }

  #filesOf(name: string): string {
    return JSON.stringify(Object.entries(this.main).filter(([file]) => file.split('@')[0] === name))
  }

  async step() {
    const actions = {
      merge: () => this.#merge(1),
      mergeTwo: () => this.#merge(2),
      edit: () => this.#intervene(this.#pick(CONFIGS)),
      scale: () => this.#intervene(ROOM),
      adopt: () => this.holds[0] && this.adopt(this.#pick(this.holds)),
      leave: () => this.setAway(this.away ? undefined : this.#pick(this.#present)),
      add: () => this.fleet.sites.has('d') || this.#add('d'),
    }
    const name = this.#pick([...Object.keys(actions), 'merge', 'adopt'])
    this.log.push(name)
    await actions[name]()
  }

  async #merge(count: number) {
    for (let one = 0; one < count; one++) this.#write(this.#pick(CONFIGS), ++this.#next)
    await this.pipeline()
  }

  async #intervene(name: string) {
    const site = this.#pick(this.#present)
    const before = this.live[site][name]
    if (before === undefined) return
    const value = name === ROOM ? before + 1 : ++this.#next
    const args = name === ROOM ? ['scale', 'push/room', String(value), '--wait'] : ['edit', name, '--reason', 'night']
    const said = await this.fleet.run([...args, '--site', site], `s/^\\(${CELLS[name].key}\\): .*/\\1: ${value}/`)
    this.log.push(said.text)
    expect(said.code).toBe(0)
    this.live[site][name] = value
    if (!this.holds.some((one) => one.site === site && one.name === name)) this.holds.push({ site, name })
  }

  /** Brings an edit into git, as its command has advised. */
  async adopt({ site, name }: Month['holds'][number]) {
    if (site === this.away) return
    const file = join(this.fleet.work.config, `${name}@site=${site}.yaml`)
    expect(await this.fleet.run(['pull', name, '--site', site, '--out', file])).toMatchObject({ code: 0 })
    expect(readFileSync(file, 'utf8')).toContain(`: ${this.live[site][name]}\n`)
    this.main[`${name}@${site}`] = this.live[site][name]
    this.holds = this.holds.filter((one) => one.site !== site || one.name !== name)
    this.outcomes.add('adopted')
    await this.pipeline()
  }

  async setAway(site: string | undefined) {
    if (this.away) await this.fleet.site(this.away).cluster.start('n1')
    if (this.away) this.fleet.entries[this.away] = {}
    if (site) await this.fleet.site(site).cluster.kill('n1', 'SIGTERM')
    if (site) this.fleet.entries[site] = { outOfService: 'a repair' }
    this.away = site
    this.outcomes.add(site ? 'away' : 'back')
    await this.fleet.writeSites()
    await this.pipeline()
  }

  async #add(site: string) {
    await this.fleet.install(site)
    this.#note(site)
    this.outcomes.add('added')
    await this.fleet.writeSites()
    await this.pipeline()
  }

  async pipeline() {
    const { code, text } = await this.fleet.pushed()
    this.log.push(`exits with ${code}: ${text}`)
    const holds = this.holds.filter(({ site }) => site !== this.away)
    const lacks = (site: string, name: string) => this.got[site][name] !== this.#filesOf(name)
    const direct = NAMES.filter((name) => holds.some((hold) => shareRole(hold.name, name)))
    // A role does not change while a config that it gets differs from its files.
    const differs = (name) =>
      holds.some((hold) => hold.name === name) || this.#present.some((site) => lacks(site, name))
    const leftOut = direct.some((name) => differs(name) && shareRole(name, ROOM)) ? [...direct, ROOM] : direct
    const waiting = leftOut.filter((name) => this.#present.some((site) => lacks(site, name)))
    for (const site of this.#present)
      for (const name of NAMES.filter((one) => !leftOut.includes(one))) {
        this.live[site][name] = this.wanted(site, name)
        this.got[site][name] = this.#filesOf(name)
      }
    expect(code, 'only a change that a hold concerns waits').toBe(waiting.length > 0 ? 4 : 0)
    for (const name of waiting) expect(text).toMatch(new RegExp(`^left out: .*${name}`, 'm'))
    this.outcomes.add(waiting.length > 0 ? 'waits' : holds.length > 0 ? 'passes a hold' : 'done')
    for (const site of this.#present) {
      const values = NAMES.map(async (name) =>
        (await this.fleet.site(site).keeper('get', `${name}#/${CELLS[name].key}`)).stdout.trim(),
      )
      expect([site, await Promise.all(values)]).toEqual([
        site,
        NAMES.map((name) => String(this.live[site][name] ?? '')),
      ])
    }
  }
}

const outcomes = new Set<string>()

test.each(Array.from({ length: SEEDS }, (_, at) => at + 1))(
  'seed %i lets only what a hold concerns wait, and ends with main and its overlays at each site',
  async (seed) => {
    const fleet = await Fleet.begin('a', 'b', 'c')
    const month = new Month(fleet, seed)
    try {
      await month.pipeline()
      for (let step = 0; step < STEPS; step++) await month.step()
      if (month.away) await month.setAway(undefined)
      while (month.holds[0]) await month.adopt(month.holds[0])
      const sites = [...fleet.sites.keys()]
      for (const name of NAMES)
        expect(sites.map((site) => month.live[site][name])).toEqual(sites.map((site) => month.wanted(site, name)))
      expect(fleet.running('room')).toEqual(sites.map((site) => month.wanted(site, ROOM)))
      expect(await fleet.run(['plan', 'config', '--site', 'all', '--check'])).toMatchObject({ code: 0 })
      expect((await fleet.run(['sites'])).text).not.toMatch(/behind|held|keeper apply/)
    } catch (error) {
      error.message += `\n${month.log.join('\n')}`
      throw error
    } finally {
      await fleet.end()
    }
    for (const outcome of month.outcomes) outcomes.add(outcome)
  },
  300_000,
)

test('the seeds reach holds, changes that pass and that wait, an absent site and a new one', () => {
  expect([...outcomes].sort()).toEqual(['added', 'adopted', 'away', 'back', 'done', 'passes a hold', 'waits'])
})
