/** Rollouts under harm, and a bad program on some hosts. Each run comes from one seed. */

import type { Files } from '../../../keeper/src/features/config/testing/shop.js'
import type { DeployedProcess } from '../../../keeper/src/features/rollout/types.js'
import { type Rollout, readRoleFiles } from '../../../keeper/src/model/records/rollout.js'
import { Violation } from '../trace.js'
import { Fleet } from './fleet.js'
import type { Room } from './room.js'

export const ROLE_FILE = '_keeper/roles/push/room.yaml'

/** Version `n` of both configs of the rooms. */
export const version = (n: number, roleFile: string, refusedBy: readonly string[] = []): Files => ({
  [ROLE_FILE]: roleFile,
  'push/room.json': JSON.stringify({ n, refusedBy }),
  'push/common.json': JSON.stringify({ n }),
})

const WATCH_MS = 1_500

/** Follows the log, and checks each value that a room takes against it. The reason of a change set is its version. */
class TurnChecker {
  readonly #fleet: Fleet
  readonly #versions = new Map<number, { step: number; at: number; allowed: string[] | 'all'; isBack: boolean }>()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  moved({ record: { reason, roles, ended } }: Rollout): void {
    const { step = 0, turns = [] } = roles[0] ?? {}
    const at = this.#fleet.keepers.time.now
    const before = this.#versions.get(Number(reason))
    if (this.#fleet.rollouts.filter(({ record }) => !record.ended).length > 1) this.#fail('two rollouts in one role')
    if (before && ended?.as === 'reverted') {
      before.isBack = true
      return
    }
    const expected = ended ? turns.length : (before?.step ?? -1) + 1
    if (step !== expected) this.#fail(`version ${reason} is at step ${step}, not ${expected}`)
    if (before?.step && at - before.at < WATCH_MS)
      this.#fail(`step ${before.step} of version ${reason} was not watched`)
    const allowed = step === turns.length ? 'all' : turns.slice(0, step).flat()
    this.#versions.set(Number(reason), { step, at, allowed, isBack: false })
  }

  took({ name, seen }: Room, own: number, common: number): void {
    if (own !== common) this.#fail(`${name} has half of a change set: ${own} and ${common}`)
    const allowed = own === 1 ? 'all' : (this.#versions.get(own)?.allowed ?? [])
    if (allowed !== 'all' && !allowed.includes(name)) this.#fail(`${name} has version ${own} before its turn`)
    const last = seen.at(-2) ?? 0
    if (last > own && !this.#versions.get(last)?.isBack) this.#fail(`${name} lost version ${last}`)
    if (this.#versions.get(own)?.isBack && seen.indexOf(own) < seen.length - 1)
      this.#fail(`${name} got version ${own} twice`)
  }

  #fail(message: string): void {
    this.#fleet.keepers.fail(new Violation('rollout', message))
  }
}

/**
 * Change sets follow each other, some of them bad. The leader dies at steps and between them, and rooms come and go.
 * Throws a Violation. Gives how the rollouts ended.
 */
export async function harmedRollouts(seed: number): Promise<string[]> {
  const fleet = new Fleet({ seed })
  const { time, random, processes } = fleet.keepers
  const roleFile = `rollout: { steps: [1, 30%, zone=bj], watch: ${WATCH_MS} }`
  const checker = new TurnChecker(fleet)
  await fleet.start(version(1, roleFile))
  await fleet.join(10)
  fleet.add(3)
  for (const room of fleet.rooms) room.onValue = (own, common) => checker.took(room, own, common)
  let isHarmed = true
  const leader = () => (isHarmed ? processes.find(({ member }) => member?.status().role === 'leader') : undefined)
  fleet.onRollout = (rollout) => {
    checker.moved(rollout)
    // At the commit of a step, during its watch, or when the next one is proposed.
    const moments = [0, random.below(WATCH_MS), WATCH_MS + 200 + random.below(200)]
    if (random.unit() < 0.5) time.after(moments[random.below(3)] ?? 0, () => leader()?.crash('kill'))
  }
  const anyRoom = () => fleet.rooms[random.below(fleet.rooms.length)] as Room
  const harms = [
    () => anyRoom().start(),
    () => fleet.rooms.find((room) => !room.isRunning)?.start(),
    () => fleet.rooms.filter((room) => room.isRunning).length > 9 && anyRoom().kill(),
    () => anyRoom().lost(),
    () => leader()?.pause(random.below(2_000)),
  ]
  const strike = () => {
    if (!isHarmed) return
    harms[random.below(harms.length)]?.()
    time.after(random.below(4_000), strike)
  }
  strike()
  for (let n = 2; n <= 5; n++) {
    const files = version(n, roleFile, random.unit() < 0.3 ? [anyRoom().name] : [])
    await fleet.apply(files, { reason: String(n), release: ['push/room', 'push/common'] })
    await fleet.pass(random.below(15_000))
  }
  isHarmed = false
  for (const room of fleet.rooms) if (!room.isRunning) room.start()
  await settled(fleet)
  await fleet.apply(version(6, roleFile), { reason: '6', release: ['push/room', 'push/common'] })
  await settled(fleet)
  const newest = Number(fleet.rollouts.find(({ record }) => record.ended?.as === 'done')?.record.reason ?? 1)
  await fleet.until(`version ${newest} everywhere`, () => fleet.rooms.every(({ value }) => value?.own === newest))
  return fleet.rollouts.map(({ record }) => record.ended?.as ?? '')
}

/** Lets time pass until no rollout is under way and none begins. */
export async function settled(fleet: Fleet, withinMs = 120_000): Promise<void> {
  const end = fleet.keepers.time.now + withinMs
  for (let quiet = 0; quiet < 3; ) {
    if (fleet.keepers.time.now > end) throw new Violation('liveness', `a rollout goes on after ${withinMs} ms`)
    await fleet.pass(1_000)
    quiet = fleet.rollouts.every(({ record }) => record.ended) ? quiet + 1 : 0
  }
}

/**
 * 30 rooms on 10 hosts; on 3 of them the new program dies after four minutes. Gives how many rooms ever ran it. The
 * keepers are real; the agents are a model that restarts a room as soon as its turn comes.
 */
export async function dyingProgram(seed: number): Promise<number> {
  const fleet = new Fleet({ seed })
  const { time, random } = fleet.keepers
  const files = (program: string) => ({
    [ROLE_FILE]: `rollout: { steps: [1, 10%, 50%], watch: 10m }\ndeploy: { count: 30, command: [${program}] }`,
  })
  const badHosts = new Set<number>()
  while (badHosts.size < 3) badHosts.add(random.below(10))
  await fleet.start(files('old'))
  const startedAt = new Map<string, number>()
  fleet.deployments.processes = (role) => {
    const { meantFor, newest } = readRoleFiles(fleet.store, role)
    return Array.from({ length: 30 }, (_, at): DeployedProcess => {
      const instance = `room-${at}`
      const meant = meantFor(instance)
      if (meant === newest && !startedAt.has(instance)) startedAt.set(instance, time.now)
      const ranMs = time.now - (startedAt.get(instance) ?? time.now)
      const exits = badHosts.has(at % 10) ? Math.floor(ranMs / 240_000) : 0
      return { instance, reachable: true, up: true, revision: meant?.modRevision ?? 0, exits }
    })
  }
  await fleet.apply(files('new'))
  await settled(fleet, 3_600_000)
  if (fleet.rollouts[0]?.record.ended?.as !== 'reverted') throw new Violation('rollout', 'the bad program stayed')
  return startedAt.size
}
