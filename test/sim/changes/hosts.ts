/** The hosts of a site, and what starts programs on them. */

import { rendered } from '../../../keeper/src/compiler/render/rendered.js'
import { AgentHost, type Program as Launcher } from '../fleet/agent-host.js'
import type { Computer } from '../fleet/computer.js'
import type { Fleet } from '../fleet/fleet.js'
import { Service } from '../fleet/service.js'
import { CommandLine } from './command-line.js'
import { CONFIG, FIRST_PORT, OLD, renderedFileOf } from './files.js'
import type { Program } from './program.js'
import { type Scene, ways } from './scene.js'
import { systemOf } from './stand-ins/present.js'

const ZONES = 3
const PROCESSES_PER_HOST = 2
const HOSTS_MAX = 10
/** An init system waits so long before it starts a process again. */
const RESTART_MS = 5_000

type NewProgram = (service: Service, version: string) => Program

export const zoneOf = (computer: Computer): string => `z${computer.fleet.computers.indexOf(computer) % ZONES}`

/** In a scene without agents, the hosts start none. */
export function startHosts(fleet: Fleet, scene: Scene, newProgram: NewProgram): AgentHost[] {
  const { hasAgent, hasSdk } = ways[scene.way]
  const launch: Launcher = (service, { command: [, version = ''], env, terminated }) => {
    void terminated.then(() => service.keeper?.leave()).then(() => service.exit(0))
    const program = newProgram(service, version)
    return hasSdk ? program.runWithSdk(env) : program.runWithFile(Number(env.KEEPER_PORT_HTTP))
  }
  const length = Math.max(ZONES, Math.min(HOSTS_MAX, Math.ceil(scene.count / PROCESSES_PER_HOST)))
  return Array.from({ length }, (_, at) => {
    const host = new AgentHost(fleet, `h${at}`, launch)
    host.options = { labels: { zone: zoneOf(host.computer) }, render: rendered }
    if (hasAgent) host.startAgent()
    else
      for (let number = at; number < scene.count; number += length) startUnit(host.computer, number, scene, newProgram)
    return host
  })
}

function startUnit(computer: Computer, number: number, scene: Scene, newProgram: NewProgram): void {
  const start = ways[scene.way].hasSdk ? startWithSdk : startByExec
  const again = (): unknown => computer.isCutOff || startUnit(computer, number, scene, newProgram)
  start(computer, number, newProgram).onExit = () =>
    scene.isRestarted && computer.fleet.keepers.time.after(RESTART_MS, again)
}

function startWithSdk(computer: Computer, number: number, newProgram: NewProgram): Service {
  const name = `room-${number}`
  const env = {
    KEEPER_CLUSTER: 'push',
    KEEPER_ROLE: 'room',
    KEEPER_INSTANCE: name,
    KEEPER_LABELS: `zone=${zoneOf(computer)}`,
  }
  return new Service(computer, name).run((service) => newProgram(service, OLD).runWithSdk(env))
}

function startByExec(computer: Computer, number: number, newProgram: NewProgram): Service {
  systemOf(computer).spawn = ([name = '', port]) =>
    new Service(computer, name).run((service) => newProgram(service, OLD).runWithFile(Number(port)))
  const [name, port] = [`room-${number}`, FIRST_PORT + number]
  const who = `--as cluster=push,role=room,instance=${name},zone=${zoneOf(computer)}`
  const how = `--render ${CONFIG}=${renderedFileOf(name)} --signal HUP --up ${port}/healthz`
  const line = `exec --endpoints ${computer.fleet.endpoints} ${who} ${how} -- ${name} ${port}`
  return new CommandLine(computer, line.split(' '), `exec-${number}`).service
}
