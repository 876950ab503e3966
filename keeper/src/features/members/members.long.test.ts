import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { CLUSTER_VERSION } from '../../base/cluster-versions.js'
import { KeeperError } from '../../base/errors.js'
import { silentLogger } from '../../base/logger.js'
import { systemRandom } from '../../base/random.js'
import { idOf, LocalCluster, put, soon, valueAt } from '../../node/testing/local-cluster.js'
import type { StartedMember } from '../../node/types.js'
import { Controllers } from '../../runtime/controller.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { Members } from './members.js'
import { readMember } from './records.js'
import type { JoinAnswer, MemberView } from './types.js'

/** Members of one process with their books. */
class Fixture {
  readonly cluster: LocalCluster
  readonly books = new Map<number, Members>()
  readonly formats = new Map<number, number>()

  private constructor(cluster: LocalCluster) {
    this.cluster = cluster
  }

  static async begin(founders: number): Promise<Fixture> {
    const fixture = new Fixture(await LocalCluster.begin(founders))
    for (const [id, member] of fixture.cluster.members) fixture.keep(id, member)
    await fixture.cluster.leader()
    return fixture
  }

  keep(id: number, member: StartedMember, name = `n${id}`): Members {
    const own = () => ({
      name,
      folder: `folder-${name}`,
      peer: `${name}:7401`,
      clients: [`${name}:7400`],
      version: '0.1.0',
      format: this.formats.get(id) ?? CLUSTER_VERSION,
      features: 0,
    })
    const founders = this.cluster.founders.map((one) => ({
      id: one,
      name: `n${one}`,
      peer: `n${one}:7401`,
      folder: `folder-n${one}`,
    }))
    const parts = { member, clock: systemClock, random: systemRandom, logger: silentLogger }
    const members = new Members({ ...parts, own, founders, intervalMs: 20 })
    this.books.set(id, members)
    const controllers = new Controllers(parts)
    const stops = members.controllers.map((one) => controllers.run(one))
    const stop = () => Promise.all(stops.map((one) => one()))
    onTestFinished(stop)
    return members
  }

  /** What a restart with another version does. */
  upgrade(id: number, format: number): void {
    this.books.get(id)?.close()
    this.formats.set(id, format)
    this.keep(id, this.cluster.members.get(id))
  }

  /** What `keeper serve --join` does. */
  async join(name: string, folder = `folder-${name}`): Promise<JoinAnswer> {
    const answer = await this.any().join({ name, folder, format: CLUSTER_VERSION })
    this.keep(answer.id, await this.cluster.start(answer.id), name)
    return answer
  }

  any(): Members {
    return [...this.books.values()][0] as Members
  }

  async follower(): Promise<Members> {
    return this.books.get(idOf(await this.cluster.follower())) as Members
  }

  async crash(id: number): Promise<void> {
    await this.books.get(id)?.close()
    this.books.delete(id)
    await this.cluster.stop(id)
  }

  async end(): Promise<void> {
    await Promise.all([...this.books.values()].map((members) => members.close()))
    await this.cluster.end()
  }
}

let fixture: Fixture | undefined
afterEach(async () => {
  await fixture?.end()
  fixture = undefined
})

const named = (members: readonly MemberView[], name: string) => members.find((one) => one.name === name)
const addition = (name: string, learner = false) => ({ name, peer: `${name}:7401`, learner })

describe('the address book', () => {
  test('has a record of each member, kept current by itself; the cluster has the least version of all', async () => {
    fixture = await Fixture.begin(3)
    const next = CLUSTER_VERSION + 1
    const { store } = await fixture.cluster.leader()
    await soon(() => store.clusterVersion() === CLUSTER_VERSION)
    // No store knows that version, so its entry is only noted.
    const raises = []
    for (const member of fixture.cluster.members.values()) {
      const propose = member.propose.bind(member)
      member.propose = async (command, options) =>
        command.body.kind === 'clusterVersion'
          ? { ok: raises.push(command.body.version) > 0 }
          : propose(command, options)
    }
    for (const id of [2, 3]) fixture.upgrade(id, next)
    await soon(
      () => [1, 2, 3].map((id) => readMember(store, id)?.record.format).join() === `${CLUSTER_VERSION},${next},${next}`,
    )
    expect([store.clusterVersion(), raises]).toEqual([CLUSTER_VERSION, []])
    expect(readMember(store, 1)?.record).toMatchObject({ name: 'n1', clients: ['n1:7400'], folder: 'folder-n1' })
    fixture.upgrade(1, next)
    await soon(() => raises.includes(next))
  })
})

describe('adding', () => {
  test('a member, asked for at a follower: it joins as a learner and becomes a voter once it has caught up', async () => {
    fixture = await Fixture.begin(1)
    const leader = await fixture.cluster.leader()
    await leader.propose(put('k', 'v'))
    await fixture.any().add(addition('n2'))
    expect(named(await fixture.any().list(), 'n2')).toMatchObject({ voter: false, joined: false, wanted: 'voter' })
    const answer = await fixture.join('n2')
    expect(answer).toMatchObject({ lostDisk: false, clusterId: 'c1', founders: [{ name: 'n1' }] })
    await soon(() => leader.memberList().every(({ voter }) => voter) && leader.memberList().length === 2)
    await (await fixture.follower()).add(addition('n3'))
    const third = await fixture.join('n3')
    await soon(() => leader.memberList().filter(({ voter }) => voter).length === 3)
    await soon(() => valueAt(fixture?.cluster.members.get(third.id) as StartedMember, 'k') === 'v')
  })

  test('a learner that stays one; it is promoted when asked, not before it has caught up', async () => {
    fixture = await Fixture.begin(1)
    await fixture.any().add(addition('n2', true))
    await expect(fixture.any().promote('n2')).rejects.toMatchObject({ code: 'E_MEMBER_LAGS' })
    const { id } = await fixture.join('n2')
    const leader = await fixture.cluster.leader()
    await soon(() => leader.memberList().find((one) => one.id === id && one.lag === 0))
    expect(named(await fixture.any().list(), 'n2')).toMatchObject({ voter: false, wanted: 'learner' })
    await fixture.any().promote('n2')
    expect(named(await fixture.any().list(), 'n2')?.voter).toBe(true)
    fixture.cluster.cut.add(id)
  })

  test('refuses a name or an address that is taken, and a voter more while one is away', async () => {
    fixture = await Fixture.begin(3)
    await expect(fixture.any().add(addition('n2'))).rejects.toMatchObject({ code: 'E_MEMBER_EXISTS' })
    await expect(fixture.any().add({ ...addition('n4'), peer: 'n1:7401' })).rejects.toMatchObject({
      code: 'E_MEMBER_EXISTS',
    })
    const [leader, away] = [await fixture.cluster.leader(), await fixture.cluster.follower()]
    fixture.cluster.cut.add(idOf(away))
    await soon(() => leader.memberList().find(({ id, active }) => id === idOf(away) && !active))
    const book = fixture.books.get(idOf(leader)) as Members
    await expect(book.add(addition('n4'))).rejects.toMatchObject({ code: 'E_QUORUM_AT_RISK' })
    expect(named((await book.add(addition('n4', true))).members, 'n4')?.wanted).toBe('learner')
  })
})

describe('joining', () => {
  test('needs a name that was added, of which the folder is the first', async () => {
    fixture = await Fixture.begin(1)
    await expect(fixture.any().join({ name: 'n9', folder: 'f', format: CLUSTER_VERSION })).rejects.toMatchObject({
      code: 'E_MEMBER_UNKNOWN',
    })
    await fixture.any().add(addition('n2', true))
    const { id } = await fixture.join('n2')
    expect((await fixture.any().join({ name: 'n2', folder: 'folder-n2', format: CLUSTER_VERSION })).id).toBe(id)
    const leader = await fixture.cluster.leader()
    await soon(() => leader.memberList().find((one) => one.id === id && one.active))
    const other = { name: 'n2', folder: 'another', format: CLUSTER_VERSION }
    await expect(fixture.any().join(other)).rejects.toMatchObject({ code: 'E_MEMBER_DUPLICATE' })
    await fixture.crash(id)
    await soon(() => leader.memberList().find((one) => one.id === id && !one.active))
    expect(await fixture.any().join(other)).toMatchObject({ id, lostDisk: true })
  })

  test('needs a program that understands what the cluster does', async () => {
    fixture = await Fixture.begin(1)
    const { store } = await fixture.cluster.leader()
    await soon(() => store.clusterVersion() === CLUSTER_VERSION)
    await fixture.any().add(addition('n2', true))
    const old = { name: 'n2', folder: 'f', format: CLUSTER_VERSION - 1 }
    await expect(fixture.any().join(old)).rejects.toMatchObject({ code: 'E_UNSUPPORTED' })
  })
})

describe('removing', () => {
  test('the leader: it hands over first, and learns that it was removed', async () => {
    fixture = await Fixture.begin(3)
    const leader = await fixture.cluster.leader()
    const gone = idOf(leader)
    const { members } = await (await fixture.follower()).remove(`n${gone}`, false)
    expect(members.map(({ id }) => id)).not.toContain(gone)
    await leader.halted
    expect(leader.failure()?.code).toBe('E_MEMBER_REMOVED')
    expect((await fixture.cluster.leader()).memberList()).toHaveLength(2)
  })

  test('refuses what would lose the quorum, unless forced, and never the last voter', async () => {
    fixture = await Fixture.begin(3)
    const [leader, away] = [await fixture.cluster.leader(), await fixture.cluster.follower()]
    const third = [1, 2, 3].find((id) => id !== idOf(leader) && id !== idOf(away)) as number
    fixture.cluster.cut.add(idOf(away))
    await soon(() => leader.memberList().find(({ id, active }) => id === idOf(away) && !active))
    const book = fixture.books.get(idOf(leader)) as Members
    await expect(book.remove(`n${third}`, false)).rejects.toMatchObject({ code: 'E_QUORUM_AT_RISK' })
    await expect(book.remove('n9', false)).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
    await book.remove(`n${idOf(away)}`, false)
    await book.remove(`n${third}`, false)
    await expect(book.remove(`n${idOf(leader)}`, true)).rejects.toMatchObject({ code: 'E_QUORUM_AT_RISK' })
  })

  test('a dead member is replaced under its own name, by another id', async () => {
    fixture = await Fixture.begin(3)
    const leader = await fixture.cluster.leader()
    const dead = idOf(await fixture.cluster.follower())
    await fixture.crash(dead)
    const book = fixture.books.get(idOf(leader)) as Members
    await soon(() => leader.memberList().find(({ id, active }) => id === dead && !active))
    await book.remove(`n${dead}`, false)
    await book.add(addition(`n${dead}`))
    const { id } = await fixture.join(`n${dead}`, 'new-folder')
    expect(id).not.toBe(dead)
    await soon(() => leader.memberList().filter(({ voter }) => voter).length === 3)
  })
})

test('a leader that died between its word and its deed leaves the deed to the next', async () => {
  fixture = await Fixture.begin(3)
  const leader = await fixture.cluster.leader()
  const book = fixture.books.get(idOf(leader)) as Members
  // the word alone: the record is written, the configuration is not changed
  const died = new KeeperError('E_UNCERTAIN', 'died')
  Object.assign(leader, { changeMembership: () => Promise.reject(died) })
  await expect(book.add(addition('n4', true))).rejects.toBe(died)
  const follower = await fixture.cluster.follower()
  await soon(() => book.known().find(({ name, takesPart }) => name === 'n4' && !takesPart))
  await leader.transferLeadership(idOf(follower))
  await soon(() => follower.memberList().length === 4)
})

test('a member whose record wants it removed goes, though it leads by the time somebody looks', async () => {
  fixture = await Fixture.begin(3)
  const leader = await fixture.cluster.leader()
  const id = idOf(leader)
  const read = await soon(() => readMember(leader.store, id))
  // the word of a leader before this one, which fell between the word and the deed
  await transact({ member: leader, clock: systemClock }, bySystem, (tx) =>
    tx.set('member', String(read.record.id), { ...read.record, wanted: 'removed' }),
  )
  await leader.halted
  expect(leader.failure()?.code).toBe('E_MEMBER_REMOVED')
  expect((await fixture.cluster.leader()).memberList().map((one) => one.id)).not.toContain(id)
})

test('a question that waits for a leader ends with a word when the keeper stops', async () => {
  fixture = await Fixture.begin(3)
  const alone = await fixture.cluster.follower()
  const book = fixture.books.get(idOf(alone)) as Members
  fixture.cluster.cut.add(idOf(alone))
  await soon(() => alone.status().leader === 0)
  const refused = expect(book.list()).rejects.toMatchObject({ code: 'E_STOPPED' })
  await book.close()
  await refused
})

test('many questions that wait for a leader wait together: each asks again, and none stays behind', async () => {
  fixture = await Fixture.begin(3)
  const alone = await fixture.cluster.follower()
  const book = fixture.books.get(idOf(alone)) as Members
  const warnings: Error[] = []
  const warned = (warning: Error) => warnings.push(warning)
  process.on('warning', warned)
  fixture.cluster.cut.add(idOf(alone))
  await soon(() => alone.status().leader === 0)
  const asked = Array.from({ length: 20 }, () => book.list())
  // process.emitWarning comes a turn later
  await new Promise((resolve) => setImmediate(resolve))
  fixture.cluster.cut.delete(idOf(alone))
  const answers = await Promise.all(asked)
  process.off('warning', warned)
  expect(answers.map((members) => members.length)).toEqual(asked.map(() => 3))
  expect(warnings.map(({ name }) => name)).not.toContain('MaxListenersExceededWarning')
})
