import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { freePorts } from '../../../keeper/src/transport/testing/free-address.js'
import type { Blueprint, ServerTls } from './cluster.js'

/** Where Debian's package puts it; the jar's manifest names the rest. */
const jar = '/usr/share/java/zookeeper.jar'
/** The manifest lacks what Netty's TLS needs. */
const debianClassPath = [jar, '/usr/share/java/netty-codec.jar', '/usr/share/java/netty-resolver.jar'].join(':')
/** An unpacked release to use in place of Debian's. Its `conf` has the settings of the log. */
const home = process.env.ZOOKEEPER_HOME
if (home && !existsSync(join(home, 'conf/logback.xml')))
  throw new Error(
    `${home} lacks conf/logback.xml, so ZooKeeper would be slowed by debug lines. Unpack a whole release.`,
  )
const classPath = home ? `${home}/conf:${home}/lib/*` : debianClassPath
const java = '/usr/bin/java'

/** ZooKeeper's version, when it and a Java are here. */
export function zooKeeperVersion(): string | undefined {
  if (home) return /^zookeeper-([\d.]+)\.jar$/m.exec(readdirSync(join(home, 'lib')).join('\n'))?.[1]
  if (!existsSync(jar) || !existsSync(java)) return undefined
  try {
    const shown = execFileSync('dpkg-query', ['--status', 'libzookeeper-java'], { encoding: 'utf8' })
    return /^Version: ([^-\s]+)/m.exec(shown)?.[1] ?? 'of unknown version'
  } catch {
    return 'of unknown version'
  }
}

/** As the package's zoo.cfg has it; but without the admin server, which wants a fixed port, for any number of clients, and with Keeper's backlog. */
const settings = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'maxClientCnxns=0',
  'clientPortListenBacklog=4096',
  'admin.enableServer=false',
  '4lw.commands.whitelist=srvr',
]

/** Only ZooKeeper's Netty server speaks TLS. */
async function secureSettings(folder: string, { cert, key }: ServerTls): Promise<string[]> {
  const store = join(folder, 'zookeeper.pem')
  await writeFile(store, Buffer.concat([await readFile(key), await readFile(cert)]))
  return [
    'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
    `ssl.keyStore.location=${store}`,
    'ssl.clientAuth=none',
    'secureClientPortAddress=127.0.0.1',
  ]
}

export async function zooKeeperBlueprint(folder: string, size: number, tls?: ServerTls): Promise<Blueprint> {
  const ports = await freePorts(size * 4)
  const securePorts = ports.slice(size * 3)
  const numbers = Array.from({ length: size }, (_, at) => at)
  const client = numbers.map((at) => `127.0.0.1:${ports[at]}`)
  const members = numbers.map((at) => `server.${at + 1}=127.0.0.1:${ports[size + at]}:${ports[size * 2 + at]}`)
  const file = (at: number) => join(folder, `zookeeper-${at + 1}.cfg`)
  for (const at of numbers) {
    const dataDir = join(folder, `zookeeper-${at + 1}`)
    await mkdir(dataDir, { recursive: true })
    await writeFile(join(dataDir, 'myid'), `${at + 1}\n`)
    const own = [`dataDir=${dataDir}`, `clientPort=${ports[at]}`, 'clientPortAddress=127.0.0.1']
    if (tls) own.push(...(await secureSettings(folder, tls)), `secureClientPort=${securePorts[at]}`)
    await writeFile(file(at), `${[...settings, ...own, ...(size > 1 ? members : [])].join('\n')}\n`)
  }
  return {
    name: 'zookeeper',
    kind: 'zookeeper',
    title: `ZooKeeper ${zooKeeperVersion()}`,
    size,
    endpoints: tls ? securePorts.map((port) => `127.0.0.1:${port}`) : client,
    ca: tls?.ca,
    launch: (at) => ({ argv: [java, '-cp', classPath, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', file(at)] }),
    async probe(at) {
      const answer = await fourLetters(client[at] as string, 'srvr')
      const mode = /^Mode: (\w+)/m.exec(answer)?.[1]
      const zxid = /^Zxid: 0x([0-9a-f]+)/m.exec(answer)?.[1]
      if (mode === undefined || zxid === undefined) return undefined
      return { leader: mode === 'leader' || mode === 'standalone', term: Number(BigInt(`0x${zxid}`) >> 32n) }
    },
  }
}

/** ZooKeeper's own way to be asked how it is; '' when nobody answers. */
function fourLetters(endpoint: string, word: string): Promise<string> {
  const [host, port] = endpoint.split(':')
  return new Promise((resolve) => {
    const socket = connect({ host, port: Number(port) }, () => socket.write(word))
    let answer = ''
    socket.setTimeout(1_000, () => socket.destroy())
    socket.on('data', (chunk) => {
      answer += String(chunk)
    })
    socket.on('error', () => {})
    socket.once('close', () => resolve(answer))
  })
}
