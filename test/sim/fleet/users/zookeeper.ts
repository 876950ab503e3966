import { Op } from '../../../../keeper/src/features/zookeeper/wire.js'
import { Code, Permission } from '../../../../keeper/src/store/tree/types.js'
import { LeaseChecker } from '../../checkers/leases.js'
import { pick } from '../../swarm.js'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { ConnectionLoss, type Reply, SESSION_MS, ZooKeeperClient } from '../zookeeper-client.js'
import { FORBIDDEN } from './access.js'
import { type Acts, byChance, type Stage, tokenOf, type Users } from './users.js'

const GROUP = '/group'
/** A client of ZooKeeper trusts its session for two thirds of the timeout after each answer. */
const TRUSTED_SECONDS = (2 / 3) * (SESSION_MS / 1_000)
const Mode = { persistent: 0, ephemeralSequential: 3 } as const
const openAcl = [{ permissions: Permission.all, scheme: 'world', id: 'anyone' }]

const create = (client: ZooKeeperClient, path: string, mode: number): Promise<Reply> =>
  client.ask(Op.create, (to) => to.text(path).buffer(null).acl(openAcl).int(mode))

interface GroupMember {
  readonly service: Service
  readonly client: ZooKeeperClient
  /** The children of the group as it read them last. Undefined: its watch has fired, or it has none. */
  view: string | undefined
}

/** ZooKeeper's clients keep ephemeral, sequential nodes in a group, and watch the group. */
export class ZooKeeperUsers implements Users {
  readonly acts: Acts
  readonly #stage: Stage
  readonly #members = new Set<GroupMember>()
  /** The nodes whose creation was acknowledged, and that no client has asked to delete → their session. */
  readonly #nodes = new Map<string, bigint>()
  #sessions: LeaseChecker
  /** The greatest sequence number that was acknowledged. */
  #sequence = -1
  created = 0

  constructor(stage: Stage) {
    const { fleet, random } = stage
    const any = (): Service => pick(random, [...this.#members]).service
    this.#stage = stage
    this.#sessions = new LeaseChecker(() => fleet.keepers.time.now)
    this.acts = {
      'a ZooKeeper client is killed': () => any().exit(),
      'a ZooKeeper client pauses': () => any().pause(random.below(2 * SESSION_MS)),
      'a ZooKeeper client is cut off': () => any().computer.cutOff(random.below(2 * SESSION_MS)),
      'a ZooKeeper connection breaks': () => any().computer.reset(),
      'a ZooKeeper client without a token writes': () => this.#writeWithoutToken(),
    }
    fleet.onEntry.add(() => this.#applied())
  }

  async start(): Promise<void> {
    this.#startMember()
    this.#startMember()
  }

  unfinished(): string | undefined {
    const { tree } = this.#stage.fleet.store
    const members = [...this.#members]
    const children: string[] = []
    if (!tree.node(GROUP)) return `there is no node ${GROUP}`
    tree.eachChild(GROUP, (name) => children.push(name.toString()))
    const orphan = children.find(
      (name) => !members.some(({ client }) => client.session === tree.node(`${GROUP}/${name}`)?.owner),
    )
    if (orphan) return `the node ${orphan} outlives its client`
    const behind = members.find(({ view }) => view !== children.join())
    return behind && `${behind.service} sees the nodes [${behind.view}], not [${children}]`
  }

  /** The restored keepers refuse a client that has seen a greater zxid, so the clients are started anew. */
  restoring(): void {
    this.#nodes.clear()
    this.#sequence = -1
    this.#sessions = new LeaseChecker(() => this.#stage.fleet.keepers.time.now)
    for (const { service } of [...this.#members]) service.exit()
  }

  /** An ephemeral node lives exactly as long as its session. */
  #applied(): void {
    const { tree } = this.#stage.fleet.store
    this.#sessions.applied((id) => tree.session(id) !== undefined)
    if (tree.node(`/${FORBIDDEN}`)) this.#stage.fleet.fail('access', 'a client without a token has made a node')
    for (const [path, session] of this.#nodes) {
      const isThere = tree.node(path) !== undefined
      if (isThere !== (tree.session(session) !== undefined))
        this.#fail(isThere ? `${path} outlives its session` : `${path} is gone before its session`)
      if (!isThere) this.#nodes.delete(path)
    }
  }

  #newService(): Service {
    const { fleet } = this.#stage
    return new Service(new Computer(fleet, `m${fleet.computers.length}`), 'zk')
  }

  async #writeWithoutToken(): Promise<void> {
    const service = this.#newService()
    const client = new ZooKeeperClient(service)
    await client
      .connect()
      .then(() => create(client, `/${FORBIDDEN}`, Mode.persistent))
      .catch(unlessLost)
    service.exit(0)
  }

  #startMember(): void {
    const service = this.#newService()
    const member: GroupMember = { service, client: new ZooKeeperClient(service), view: undefined }
    this.#members.add(member)
    member.client.onNotification = () => {
      member.view = undefined
    }
    service.onExit = () => {
      this.#members.delete(member)
      this.#startMember()
    }
    service.run(async () => {
      for (; ; await service.sleep(100 + this.#stage.random.below(200)))
        await this.#connection(member).catch(unlessLost)
    })
  }

  /** One connection, until it is lost or its session ends. */
  async #connection(member: GroupMember): Promise<void> {
    const { client, service } = member
    const { time, random } = this.#stage.fleet.keepers
    const [before, connectedAt] = [client.session, time.now]
    member.view = undefined
    if (!(await client.connect())) return this.#sessions.refused(before)
    service.note(`has the session ${client.session}`)
    if (before === 0n) this.#sessions.granted(client.session, TRUSTED_SECONDS, connectedAt)
    await client.ask(Op.auth, (to) => to.int(0).text('keeper').text(tokenOf('zookeeper')))
    if (!this.#stage.fleet.store.tree.node(GROUP)) await create(client, GROUP, Mode.persistent)
    for (; !byChance(this.#stage, 0.02); await service.sleep(200 + random.below(600))) {
      const [zxid, askedAt] = [client.zxid, time.now]
      const reply = await this.#request(member)
      this.#sessions.renewed(client.session, askedAt)
      if (reply.zxid < zxid) this.#fail(`${service} got the zxid ${reply.zxid} after ${zxid}`)
    }
    this.#sessions.released(client.session)
    await client.ask(Op.closeSession)
  }

  async #request(member: GroupMember): Promise<Reply> {
    const { client } = member
    const own = [...this.#nodes].find(([, session]) => session === client.session)?.[0]
    if (member.view === undefined) return await this.#watch(member)
    if (own === undefined || byChance(this.#stage, 0.3)) return await this.#enter(member)
    if (!byChance(this.#stage, 0.4)) return await client.ask(Op.ping)
    this.#nodes.delete(own)
    return await client.ask(Op.delete, (to) => to.text(own).int(-1))
  }

  async #watch(member: GroupMember): Promise<Reply> {
    // A notification may come with the answer, before this function goes on.
    member.view = 'asked for'
    const reply = await member.client.ask(Op.getChildren, (to) => to.text(GROUP).boolean(true))
    if (reply.code !== Code.ok) throw new ConnectionLoss()
    member.view &&= reply.body
      .list(() => reply.body.text())
      .sort()
      .join()
    return reply
  }

  async #enter({ client, service }: GroupMember): Promise<Reply> {
    const least = this.#sequence + 1
    const reply = await create(client, `${GROUP}/n-`, Mode.ephemeralSequential)
    if (reply.code !== Code.ok) {
      this.#fail(`${service} could not create a node: code ${reply.code}`)
      return reply
    }
    const path = reply.body.text()
    const sequence = Number(path.slice(-10))
    service.note(`created ${path}`)
    if (sequence < least || this.#nodes.has(path)) this.#fail(`${path} was created after number ${this.#sequence}`)
    this.#sequence = Math.max(this.#sequence, sequence)
    this.#nodes.set(path, client.session)
    this.created++
    return reply
  }

  #fail(message: string): void {
    this.#stage.fleet.fail('zookeeper', message)
  }
}

function unlessLost(error: unknown): void {
  if (!(error instanceof ConnectionLoss)) throw error
}
