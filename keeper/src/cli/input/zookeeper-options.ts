import { parseHostPort } from '../../base/address.js'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { ZooKeeperOptions } from '../../features/zookeeper/types.js'
import { parseDuration } from './arguments.js'
import { readJaasUsers } from './jaas.js'

/** The options that `keeper init` takes too. */
export interface PortFlags {
  zookeeperTls?: string
  zookeeperMaxRequest?: string
  zookeeperMaxTimeout?: string
}

export interface ZooKeeperFlags extends PortFlags {
  listenZookeeper?: string
  zookeeperSuperDigest?: string
  zookeeperJaasFile?: string
  zookeeperSuperUser?: string
}

/** Parses the ZooKeeper options. Returns undefined without `--listen-zookeeper`. Rejects with E_INVALID_ARGUMENT. */
export async function zooKeeperOptions(flags: ZooKeeperFlags): Promise<ZooKeeperOptions | undefined> {
  const { listenZookeeper: listen, zookeeperMaxTimeout: timeout, zookeeperSuperDigest: superDigest } = flags
  if (listen === undefined) {
    if (Object.entries(flags).some(([name, value]) => name.startsWith('zookeeper') && value !== undefined))
      throw invalidArgument('the options --zookeeper-… need --listen-zookeeper')
    return undefined
  }
  const timeoutMsMax =
    timeout === undefined ? limits.zkTimeoutMsMax : Math.round(parseDuration('--zookeeper-max-timeout', timeout))
  if (timeoutMsMax < limits.zkTimeoutMsMin || timeoutMsMax > limits.zkTimeoutOptionMsMax)
    throw invalidArgument(`--zookeeper-max-timeout: expected ${limits.zkTimeoutMsMin / 1000}s to 24h, got ${timeout}`)
  if (superDigest !== undefined && !/^[^:]+:[A-Za-z0-9+/]{27}=$/.test(superDigest))
    throw invalidArgument(
      '--zookeeper-super-digest: expected USER:HASH, where HASH is the SHA-1 of USER:PASSWORD in base64',
    )
  const tlsMode = (['off', 'on', 'mutual'] as const).find((mode) => mode === flags.zookeeperTls)
  if (tlsMode !== flags.zookeeperTls)
    throw invalidArgument(`--zookeeper-tls: expected off, on or mutual, got ${flags.zookeeperTls}`)
  const requestBytesMax = flags.zookeeperMaxRequest === undefined ? undefined : requestBytes(flags.zookeeperMaxRequest)
  const users = flags.zookeeperJaasFile === undefined ? undefined : await readJaasUsers(flags.zookeeperJaasFile)
  const superUsers = flags.zookeeperSuperUser?.split(',').map((name) => name.trim())
  const unknown = superUsers?.find((name) => !users?.has(name))
  if (unknown !== undefined)
    throw invalidArgument(`--zookeeper-super-user: "${unknown}" is not a user in --zookeeper-jaas-file`)
  return { listen: parseHostPort(listen), tlsMode, requestBytesMax, timeoutMsMax, superDigest, users, superUsers }
}

/** Parses `--zookeeper-max-request`. It also accepts hexadecimal, because `jute.maxbuffer` is often written so. */
function requestBytes(text: string): number {
  const [, number, unit = ''] = /^(0x[\da-f]+|\d+) ?(?:([km])(?:i?b)?)?$/.exec(text.trim().toLowerCase()) ?? []
  const bytes = Number(number) * 1024 ** ['', 'k', 'm'].indexOf(unit)
  if (bytes >= 1024 && bytes <= limits.zkRequestBytesMax) return bytes
  throw invalidArgument(
    `--zookeeper-max-request: expected 1KiB to ${limits.zkRequestBytesMax / 2 ** 20}MiB, as in 4MiB, 4194304 or 0x400000; got ${text}`,
  )
}
