/** What the scenarios with agents share. */

import { tokenHash } from '../../../../keeper/src/model/records/access.js'
import { AgentHost, type Invocation } from '../agent-host.js'
import { DeployedRoom } from '../deployed-room.js'
import type { FleetOptions } from '../fleet.js'
import { version } from '../room.js'
import type { Service } from '../service.js'
import { openScene } from './scene.js'

export const roleFile = (program: string, count = 3, more = '') =>
  `rollout: { watch: 1s }\ndeploy: { count: ${count}, command: [room, ${program}]${more} }`

interface Options extends Pick<FleetOptions, 'ttlMs'> {
  readonly hosts?: number
  readonly count?: number
  readonly onStart?: (room: DeployedRoom) => void
}

/** Rooms under real agents. `onStart` is called for each of their processes. */
export async function open(
  firstRoleFile = roleFile('v1'),
  { hosts: hostCount = 3, count = 3, onStart = () => {}, ...options }: Options = {},
) {
  const fleet = await openScene(version(1, firstRoleFile), 1, options)
  await fleet.ask('access', 'CreateToken', { name: 'ops', hash: tokenHash('ops') })
  const all: DeployedRoom[] = []
  const program = (service: Service, invocation: Invocation) => {
    const room = new DeployedRoom(service, invocation)
    all.push(room)
    onStart(room)
    return room.run()
  }
  const hosts = Array.from({ length: hostCount }, (_, at) => new AgentHost(fleet, `h${at}`, program, 'ops'))
  for (const host of hosts) host.startAgent()
  const active = () => all.filter(({ service, isActive }) => service.isAlive && isActive)
  const room = (at: number) => active().find(({ name }) => name === `room-${at}`)
  /** The program and the version of the config of each room. */
  const state = () => [0, 1, 2].map((at) => `${room(at)?.program}:${room(at)?.value?.own}`).join(' ')
  await fleet.until('all rooms', () => active().length === count)
  await fleet.pass(500)
  return {
    fleet,
    hosts,
    all,
    room,
    state,
    hostOf: (at: number) => room(at)?.service.computer,
    reach: (wanted: string) => fleet.until(wanted, () => state() === wanted),
    /** Each program with each version of the config that it ever had. */
    pairs: () => [...new Set(all.flatMap(({ program, seen }) => seen.map((n) => `${program}:${n}`)))].sort(),
    step: () => fleet.rollouts[0]?.record.roles[0]?.step,
  }
}
