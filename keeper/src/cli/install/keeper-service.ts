import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import * as http from 'node:http'
import * as https from 'node:https'
import { connect } from 'node:net'
import { isAbsolute, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { parse as parseYaml } from 'yaml'
import { type HostPort, hostPortOf, isAnyAddress, parseHostPort } from '../../base/address.js'
import { attempt } from '../../base/attempt.js'
import { briefList } from '../../base/brief-list.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Exposure, requireGuarded } from '../../features/access/exposure.js'
import { outdatedText } from '../../model/versions.js'
import { decodeSide } from '../../storage/side-file.js'
import { checkOptionsFile } from '../commands/serve.js'
import { parseCluster } from '../input/arguments.js'
import { conditionOf } from './evidence.js'
import { KEEPER_UNIT, SETTINGS } from './layout.js'
import type { InstalledService, Operator, ServiceState } from './service.js'
import { settingsOf } from './systemd.js'
import { Turn } from './turn.js'

const CA_FILE = `${SETTINGS}/clients-ca.pem`

export async function keeperService(operator: Operator): Promise<InstalledService> {
  const setting = await settingsOf(KEEPER_UNIT)
  const file = setting('-f') ?? setting('--file') ?? `${SETTINGS}/keeper.yaml`
  const inFile = readOptions(file)
  const option = (flag: string): string | undefined =>
    setting(`--${flag}`) ?? inFile[flag.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())]?.toString()
  const required = (flag: string): string => option(flag) ?? fail(`${file} must set the option ${flag}`)
  const name = required('name')
  const endpoint = reachable(option('listen-client') ?? '127.0.0.1:7400')
  const web = reachable(option('listen-http') ?? '127.0.0.1:7480')
  const tls = option('cert-file') === undefined ? undefined : { ca: CA_FILE }
  const founders = option('initial-cluster')
  const peers = founders === undefined ? [] : parseCluster(founders).filter((one) => one.name !== name)
  const dataDir = required('data-dir')
  const turn = new Turn({ name, dataDir, endpoint, tls }, operator)

  async function observe(): Promise<ServiceState> {
    const answer = await askReady(web, tls !== undefined).catch((error: Error) => error)
    if (answer instanceof Error) return { state: 'unready', text: `does not answer at ${web}: ${answer.message}` }
    if (answer.isReady) return { state: 'ready', text: 'is ready' }
    const unready: ServiceState = { state: 'unready', text: `is not ready: ${answer.body}` }
    const found = await Promise.all(peers.map(({ peer }) => listens(peer)))
    const absent = peers.filter((_, at) => !found[at]).map((one) => `${one.name} (${one.peer})`)
    // A new cluster needs all founders. After a stop of all keepers, a majority must return.
    const isEnough = isForming(dataDir) ? absent.length === 0 : 2 * absent.length < peers.length + 1
    if (isEnough) return unready
    return { state: 'waits', text: `is not ready yet: it waits for its peers ${absent.join(', ')}` }
  }

  const service: InstalledService = {
    unit: KEEPER_UNIT,
    observe,
    async requireUpgradable(isForced) {
      if ((await conditionOf(service, operator, isForced)) !== 'ready') return
      const { outdated, programs, hasAccessFile } = await turn.findings()
      await requireGuarded(exposureOf(option), async () => hasAccessFile).catch((error: Error) =>
        fail(`nothing is restarted, because the new keeper would refuse to start: ${error.message}`),
      )
      if (programs.length > 0 && !isForced)
        fail(
          `nothing is restarted: ${programs.join('. ')}. Mend the role files first. \`install.sh --force\` restarts it anyway`,
        )
      if (outdated.length > 0) operator.tell(outdatedText(outdated))
      const refused = outdated.filter(({ isRefused }) => isRefused).map((one) => one.name)
      if (refused.length > 0 && !isForced)
        fail(
          `nothing is restarted, because the new keeper would refuse the calls of ${briefList(refused)}: upgrade them first. \`install.sh --force\` restarts it anyway`,
        )
    },
    async requireSafeRestart() {
      // The running keeper has read its options long ago, so a fault in them shows only at its next start.
      await checkOptionsFile(file).catch((error: Error) => fail(`nothing is restarted: ${error.message}`))
      const missing = Object.entries(inFile).find(([key, path]) => key.endsWith('File') && isMissing(String(path)))
      if (missing) fail(`nothing is restarted: ${missing[0]} in ${file} names ${missing[1]}, which does not exist`)
      await turn.take()
    },
    beforeRestart: async () => {},
    close: () => turn.close(),
  }
  return service
}

/** The ports as the options describe them. The keeper itself compares its CAs at its start. */
function exposureOf(option: (flag: string) => string | undefined): Exposure {
  const isOn = (flag: string): boolean => ![undefined, 'false'].includes(option(flag))
  const addressOf = (flag: string): HostPort => parseHostPort(option(flag) ?? '127.0.0.1:7400')
  const tlsMode = (['off', 'on', 'mutual'] as const).find((mode) => mode === option('zookeeper-tls'))
  return {
    listenClient: addressOf('listen-client'),
    listenHttp: addressOf('listen-http'),
    listenPeer: addressOf('listen-peer'),
    zookeeper: { listen: addressOf('listen-zookeeper'), ...(tlsMode && { tlsMode }) },
    insecure: isOn('insecure'),
    closed: isOn('closed'),
    tls: { mutual: isOn('client-cert-auth') },
    peerTls: undefined,
  }
}

function fail(message: string): never {
  throw new KeeperError('E_INSTALL', message)
}

/** A relative path is not checked, because it begins at the unit's working directory. */
const isMissing = (path: string): boolean => isAbsolute(path) && !existsSync(path)

function readOptions(file: string): Record<string, string | number | boolean | undefined> {
  try {
    return parseYaml(readFileSync(file, 'utf8')) ?? {}
  } catch (error) {
    return fail(`cannot read ${file}: ${(error as Error).message}`)
  }
}

/** True while the keeper waits for all founders to meet. False if its file is missing, or damaged, which the keeper reports itself. */
const isForming = (dataDir: string): boolean =>
  attempt(() => 'forming' in decodeSide(readFileSync(join(dataDir, 'member.json')))) ?? false

/** The address at which this host reaches a port of its own. Each keeper's certificate has 127.0.0.1. */
function reachable(listen: string): string {
  const { host, port } = parseHostPort(listen)
  return hostPortOf(isAnyAddress(host) ? '127.0.0.1' : host, port)
}

async function askReady(address: string, hasTls: boolean): Promise<{ isReady: boolean; body: string }> {
  const options = { agent: false, signal: AbortSignal.timeout(limits.installAskMs) }
  const request = hasTls
    ? https.get(`https://${address}/readyz`, { ...options, ca: readFileSync(CA_FILE) })
    : http.get(`http://${address}/readyz`, options)
  // An error after the head also ends the body.
  request.on('error', () => {})
  const [response] = (await once(request, 'response')) as [http.IncomingMessage]
  return { isReady: response.statusCode === 200, body: (await text(response)).trim() }
}

async function listens(address: string): Promise<boolean> {
  const socket = connect(parseHostPort(address))
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(limits.installAskMs) })
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}
