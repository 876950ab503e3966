import { type AccessLine, tokenHash } from '../../../../keeper/src/model/records/access.js'
import { AGENT_ROLE } from '../../../../keeper/src/model/records/deploy.js'
import { decodeRecord } from '../../../../keeper/src/model/records.js'
import type { Keeper } from '../../../../sdk/src/keeper.js'
import { pick } from '../../swarm.js'
import { Computer } from '../computer.js'
import { Operator } from '../operator.js'
import { Service } from '../service.js'
import { SECRET } from './releases.js'
import { HOSTS, PASSING_HOST } from './rooms.js'
import { joinAs } from './units.js'
import { type Acts, type Stage, tokenOf, type Users } from './users.js'

/** Every name and author that a guest tries to write has this in it. */
export const FORBIDDEN = 'forbidden'

const principals: Readonly<Record<string, Omit<AccessLine, 'who'>>> = {
  ops: { may: ['all'] },
  register: { may: ['join', 'write'], as: 'chat/register' },
  worker: { may: ['join', 'read', 'write', 'command'], as: 'jobs/worker' },
  visitor: { may: ['join', 'write'], as: 'web/visitor' },
  zookeeper: { may: ['read', 'write'], on: ['zk:/'] },
  guest: { may: ['join', 'read'], as: 'push/guest' },
  // It may do all of this, but only under its own names.
  neighbour: { may: ['read', 'write', 'publish', 'deploy', 'command', 'undo'], on: ['next/', 'kv:next/'] },
  former: { may: ['join'], as: 'web/former' },
  ...Object.fromEntries([...HOSTS, PASSING_HOST].map((host) => [host, { may: ['agent'] }])),
}

const author = FORBIDDEN
const forbiddenCalls: readonly ((guest: Operator) => Promise<unknown>)[] = [
  (guest) => guest.call('operations', 'SetStopped', { target: 'chat/register', stopped: true, author }),
  (guest) => guest.call('operations', 'SetPaused', { paused: true, author }),
  (guest) => guest.call('operations', 'Run', { id: FORBIDDEN, target: 'push/room', name: 'note', author }),
  (guest) => guest.call('deploy', 'Restart', { target: 'push/room', author }),
  (guest) => guest.call('deploy', 'ChangeHost', { name: 'h1', action: 'drain', author }),
  (guest) => guest.call('configs', 'Rollback', { name: 'push/common', stepsBack: 1, author }),
  (guest) => guest.call('kv', 'Txn', { txn: { success: [{ put: { key: Buffer.from(FORBIDDEN) } }] } }),
  (guest) => guest.call('secrets', 'Put', { name: FORBIDDEN, value: Buffer.from('x'), author }),
  (guest) => guest.call('access', 'CreateToken', { name: FORBIDDEN, hash: tokenHash(FORBIDDEN), author }),
]

const has = (bytes: Uint8Array, text: string): boolean =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(text)

/** The access file, and clients that ask for more than it allows. They change nothing, and get no secret. */
export class Access implements Users {
  readonly acts: Acts
  readonly #stage: Stage
  readonly #computer: Computer
  #guest: Keeper | undefined
  #clients = 0
  refusals = 0

  constructor(stage: Stage) {
    const { fleet, random } = stage
    this.#stage = stage
    this.#computer = new Computer(fleet, 'guests')
    this.acts = {
      'a guest calls': () => {
        const guest = this.#stranger()
        return this.#expectRefusal(pick(random, forbiddenCalls)(guest))
      },
      'a guest publishes': () =>
        this.#expectRefusal(this.#stranger().apply({ [`${FORBIDDEN}/a.json`]: '{}' }, { source: FORBIDDEN })),
      'a guest reads the config of the rooms': () =>
        new Operator(fleet, `guest-${++this.#clients}`, tokenOf('guest')).call('configs', 'Get', { name: 'push/room' }),
      'a process of a guest asks for more': () => this.#askForMore(),
      'a guest joins as a room': () => this.#joinAsRoom(),
      'keeper token revoke': () => fleet.operator.call('access', 'RevokeToken', { name: 'former' }),
    }
    // An agent gets the secrets of its processes, to mask their logs.
    const hostsOfRooms = new Set<string>()
    fleet.onDelivery = (to, bytes) => {
      const isInAudience = to?.role === 'push/room' && to.computer !== this.#computer
      const isItsAgent = to?.role === AGENT_ROLE && hostsOfRooms.has(to.computer.name)
      if (!isInAudience && !isItsAgent && has(bytes, SECRET))
        fleet.fail('secrets', `the secret reached ${to ?? 'an operator'}`)
    }
    fleet.onEntry.add((_changes, { events }) => {
      for (const { kv } of events) {
        const key = Buffer.from(kv.key)
        if (has(key, '/placement/push/room/') && kv.value.length > 0)
          hostsOfRooms.add(decodeRecord('placement', kv.value).host)
        if (has(kv.value, SECRET)) fleet.fail('secrets', `${key} has the secret in plain text`)
        // The event of a refusal quotes the name. It may also hold the refusal of a revoked token.
        if (
          has(key, '/event/') &&
          kv.value.length > 0 &&
          decodeRecord('event', kv.value).entries.every(
            ({ code }) => code === 'E_PERMISSION' || code === 'E_UNAUTHENTICATED',
          )
        )
          continue
        if (has(key, FORBIDDEN) || has(kv.value, FORBIDDEN)) fleet.fail('access', `a guest has written ${key}`)
      }
    })
  }

  /** Locks the cluster down. The other users need its tokens. */
  async start(): Promise<void> {
    const { operator, keepers } = this.#stage.fleet
    const create = (name: string): Promise<unknown> =>
      operator.call('access', 'CreateToken', { name, hash: tokenHash(tokenOf(name)) })
    await Promise.all(Object.keys(principals).map(create))
    operator.token = tokenOf('ops')
    // `as` limits only `join`, so the other permissions need a line of their own.
    const lines = Object.entries(principals).flatMap(([name, { as, ...line }]) => {
      const who = `token:${name}`
      const may = line.may.filter((one) => one !== 'join')
      return [...(as ? [{ who, may: ['join'], as }] : []), ...(may.length > 0 ? [{ who, ...line, may }] : [])]
    })
    await operator.apply({ '_keeper/access.yaml': JSON.stringify(lines) }, { source: 'access' })
    // A member that lacks the tokens would let a client in as anonymous, and shut it out when it has the file.
    while (keepers.unwell()) await keepers.time.sleep(10)
    await joinAs(this.#stage, new Service(this.#computer, 'former-0'), 'web/former')
    this.#guest = await joinAs(this.#stage, new Service(this.#computer, 'guest-0'), 'push/guest')
  }

  unfinished(): string | undefined {
    const { fleet } = this.#stage
    const isRevoked = fleet.record('token', tokenHash(tokenOf('former')))?.revokedMs !== undefined
    return isRevoked && fleet.records('instance', 'web/former').length > 0
      ? 'a revoked token keeps its session'
      : undefined
  }

  unfinishedOnLowDisk(): string | undefined {
    return this.unfinished()
  }

  #stranger(): Operator {
    const token = pick(this.#stage.random, [tokenOf('guest'), tokenOf('neighbour'), tokenOf('nobody'), undefined])
    return new Operator(this.#stage.fleet, `guest-${++this.#clients}`, token)
  }

  async #askForMore(): Promise<void> {
    const guest = this.#guest as Keeper
    const wait = { timeoutMs: 2_000 }
    const asks: (() => Promise<unknown>)[] = [
      () => guest.config<unknown>('push/room', wait),
      () => guest.kv.put(FORBIDDEN, '', wait),
      () => guest.lock(FORBIDDEN),
      () => guest.command('push/room', 'note', FORBIDDEN, wait),
    ]
    await this.#expectRefusal(pick(this.#stage.random, asks)())
  }

  async #joinAsRoom(): Promise<void> {
    const service = new Service(this.#computer, FORBIDDEN)
    const identity = { cluster: 'push', role: 'room', instance: FORBIDDEN }
    await this.#expectRefusal(service.join({ ...identity, token: tokenOf('guest'), joinTimeoutMs: 2_000 }))
    service.exit(1)
  }

  /** A call may also fail for want of a keeper, so any error will do. The log shows whether it had an effect. */
  async #expectRefusal(work: Promise<unknown>): Promise<void> {
    await work.then(
      () => this.#stage.fleet.fail('access', 'a guest was not refused'),
      () => this.refusals++,
    )
  }
}
