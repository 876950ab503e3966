/** The options, units and access lines that `keeper init` writes. It does no I/O. */

import { isIP } from 'node:net'
import { stringify } from 'yaml'
import {
  ADMIN,
  type AgentSettings,
  endpointOf,
  endpointsOf,
  type InitHost,
  keepersOf,
  zooKeeperEndpointOf,
} from './hosts.js'

/** Quotes one argument for `sh`. */
export const shellWord = (text: string): string =>
  /^[\w./:=,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`

/** Quotes one argument of `ExecStart`, where systemd would expand `%` and `$`. */
const unitWord = (text: string): string =>
  /^[\w./:=,-]+$/.test(text) ? text : JSON.stringify(text).replace(/[%$]/g, '$&$&')

/** A keeper listens on all interfaces for a DNS name, because on the host itself it often resolves to loopback. */
const listenAddressOf = ({ address = '' }: InitHost): string =>
  isIP(address) || address === 'localhost' ? address : '0.0.0.0'

/** The lines of keeper.yaml for ZooKeeper's clients; empty for a keeper without that port. */
export function zooKeeperLines(host: InitHost): string {
  if (!host.keeper?.zookeeper) return ''
  const { port: _, ...flags } = host.keeper.zookeeper
  return stringify({ listenZookeeper: zooKeeperEndpointOf(host, listenAddressOf(host)), ...flags })
}

/** The file for `keeper serve -f`. */
export function keeperOptions(host: InitHost, hosts: readonly InitHost[], site?: string): string {
  const { name, address = '', keeper } = host
  // The founding members: those that `keeper init` wrote, and not `keeper init add`.
  const first = keepersOf(hosts).filter((one) => !one.keeper?.joins)
  const listens = listenAddressOf(host)
  const cluster = keeper?.joins
    ? { join: first.map((one) => endpointOf(one, 'peer'))[0] }
    : { initialCluster: first.map((one) => `${one.name}=${endpointOf(one, 'peer')}`).join(',') }
  const options = {
    name,
    listenClient: endpointOf(host, 'client', listens),
    listenPeer: endpointOf(host, 'peer', listens),
    listenHttp: endpointOf(host, 'http', listens),
    ...(listens !== address && {
      advertiseClient: endpointOf(host, 'client'),
      advertisePeer: endpointOf(host, 'peer'),
    }),
    ...cluster,
    ...(site !== undefined && { label: `site=${site}` }),
    dataDir: '/var/lib/keeper/data',
    closed: true,
    secretKeyFile: '/etc/keeper/secret.key',
    certFile: '/etc/keeper/clients.pem',
    keyFile: '/etc/keeper/clients.key',
    trustedCaFile: '/etc/keeper/clients-ca.pem',
    clientCertAuth: true,
    peerCertFile: '/etc/keeper/peers.pem',
    peerKeyFile: '/etc/keeper/peers.key',
    peerTrustedCaFile: '/etc/keeper/peers-ca.pem',
  }
  return `# /etc/keeper/keeper.yaml: options of \`keeper serve\`, in camelCase\n${stringify(options, { lineWidth: 0 })}${zooKeeperLines(host)}`
}

const unit = (name: string, description: string, service: string): string => `# /etc/systemd/system/${name}.service
[Unit]
Description=${description}
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
${service}

[Install]
WantedBy=multi-user.target
`

export const keeperUnit: string = unit(
  'keeper',
  'Keeper',
  `User=keeper
# glibc returns the memory of large values, and V8 gets a young generation of the same size on every Node.
Environment=MALLOC_MMAP_THRESHOLD_=262144 MALLOC_TRIM_THRESHOLD_=4194304 MALLOC_ARENA_MAX=1
Environment=NODE_OPTIONS=--max-semi-space-size=32
ExecStart=/usr/local/bin/keeper serve -f /etc/keeper/keeper.yaml
Restart=always
RestartSec=2
StateDirectory=keeper
StateDirectoryMode=0700
# Each process holds a connection.
LimitNOFILE=131072
NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=yes
PrivateTmp=yes`,
)

export function agentUnit({ name, address = '' }: InitHost, agent: AgentSettings, hosts: readonly InitHost[]): string {
  const options = [
    ['--name', name, '--address', address, '--data-dir', `/var/lib/keeper-agent/${name}`],
    ...agent.labels.map((label) => ['--label', label]),
    ...agent.users.map((user) => ['--allow-user', user]),
    ...agent.dirs.map((dir) => ['--allow-dir', dir]),
  ]
  return unit(
    'keeper-agent',
    'Keeper agent',
    `Environment=KEEPER_ENDPOINTS=${endpointsOf(hosts)}
Environment=KEEPER_CACERT=/etc/keeper/clients-ca.pem KEEPER_CERT=/etc/keeper/agent.pem KEEPER_KEY=/etc/keeper/agent.key
ExecStart=/usr/local/bin/keeper agent ${options.flat().map(unitWord).join(' ')}
Restart=always
RestartSec=1
# The processes outlive the agent, and the next agent adopts them.
KillMode=process
# When the host shuts down, the agent drains and stops them first. This must exceed \`drain\` and \`stop\` of each role together.
TimeoutStopSec=10min
Delegate=yes
# The end of one process for want of memory must not end the others.
OOMPolicy=continue
LimitNOFILE=1048576
TasksMax=infinity`,
  )
}

/**
 * Builds a shell file that points the command line and the SDK at the keepers. `folder` is absolute, because a sourced
 * file cannot find its own path.
 */
export function environment(folder: string, file: string, hosts: readonly InitHost[]): string {
  const variables = {
    KEEPER_ENDPOINTS: endpointsOf(hosts),
    KEEPER_CACERT: `${folder}/clients-ca.pem`,
    KEEPER_CERT: `${folder}/${file}.pem`,
    KEEPER_KEY: `${folder}/${file}.key`,
  }
  const lines = Object.entries(variables).map(([name, value]) => `export ${name}=${shellWord(value)}\n`)
  return `# Read this file with ". FILE". If you move the folder, change the paths.\n${lines.join('')}`
}

/** The cluster's entry in `keeper-sites.yaml`, with the administrator's certificate. `folder` is as the file should name it. */
export function siteEntry(name: string, folder: string, hosts: readonly InitHost[]): string[] {
  const entry = {
    endpoints: endpointsOf(hosts).split(','),
    cacert: `${folder}/clients-ca.pem`,
    cert: `${folder}/${ADMIN}.pem`,
    key: `${folder}/${ADMIN}.key`,
  }
  return stringify({ sites: { [name]: entry } }, { lineWidth: 0 })
    .trimEnd()
    .split('\n')
}

export function accessLine({ name, agent }: InitHost): string {
  const on = agent?.on.length ? `, on: [${agent.on.map((one) => `'${one}'`).join(', ')}]` : ''
  return `- { who: 'cert:${name}', may: [agent]${on} }\n`
}

export const accessHead: string = `# Who may do what. Publish it with \`keeper apply ${ADMIN}/access --source access\`.
- { who: 'cert:${ADMIN}', may: [all] }
- { who: 'token:admin-*', may: [all] }
`
