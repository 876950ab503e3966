/** The keepers' ports for ZooKeeper's clients, as `keeper init --zookeeper` sets them up. */

import { invalidArgument } from '../../base/errors.js'
import { zooKeeperOptions } from '../input/zookeeper-options.js'
import { type HostOptions, type InitHost, portOffsets, type ZooKeeperSettings } from './hosts.js'

const USUAL_PORT = 2181
const LAST_PORT = 65_535

/** The settings that the options ask for. Rejects with E_INVALID_ARGUMENT for those that `keeper serve` would refuse. */
async function askedFor(options: HostOptions): Promise<ZooKeeperSettings | undefined> {
  const { zookeeper, zookeeperTls, zookeeperMaxTimeout, zookeeperMaxRequest } = options
  const flags = {
    ...(zookeeperTls !== undefined && { zookeeperTls }),
    ...(zookeeperMaxTimeout !== undefined && { zookeeperMaxTimeout }),
    ...(zookeeperMaxRequest !== undefined && { zookeeperMaxRequest }),
  }
  if (zookeeper === undefined) {
    if (Object.keys(flags).length > 0) throw invalidArgument('the options --zookeeper-… need --zookeeper')
    return undefined
  }
  const port = zookeeper === true ? USUAL_PORT : Number(zookeeper)
  if (!Number.isInteger(port) || port < 1 || port > LAST_PORT)
    throw invalidArgument(`--zookeeper: expected a port such as ${USUAL_PORT}, got "${zookeeper}"`)
  await zooKeeperOptions({ listenZookeeper: `localhost:${port}`, ...flags })
  return { port, ...flags }
}

/**
 * Gives each keeper that lacks it the port: as the options say, or else as the first keeper has it. Keepers that share
 * an address take the next free ports. A host that does not change stays the same object.
 */
export async function withZooKeeper(hosts: readonly InitHost[], options: HostOptions): Promise<readonly InitHost[]> {
  const asked = await askedFor(options)
  const known = hosts.find(({ keeper }) => keeper?.zookeeper)?.keeper?.zookeeper
  if (asked && known)
    throw invalidArgument('--zookeeper: the keepers have the port, and a new one gets it too: leave the option out')
  const settings = asked ?? known
  if (!settings) return hosts
  const taken = new Set(hosts.flatMap((host) => portsOf(host).map((port) => `${host.address} ${port}`)))
  return hosts.map((host) => {
    if (!host.keeper || host.keeper.zookeeper) return host
    let { port } = settings
    while (taken.has(`${host.address} ${port}`)) port++
    if (port > LAST_PORT) throw invalidArgument(`--zookeeper: ${host.name} has no free port from ${settings.port} on`)
    taken.add(`${host.address} ${port}`)
    return { ...host, keeper: { ...host.keeper, zookeeper: { ...settings, port } } }
  })
}

function portsOf({ keeper }: InitHost): number[] {
  if (!keeper) return []
  const own = Object.values(portOffsets).map((offset) => keeper.port + offset)
  return keeper.zookeeper ? [...own, keeper.zookeeper.port] : own
}
