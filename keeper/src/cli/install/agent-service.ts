import { existsSync } from 'node:fs'
import { hostname } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { askLocally, type LocalLink, type LocalProcess, type LocalRequest } from '@keeper/agent'
import { briefList } from '../../base/brief-list.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { KeeperClient } from '../../client/client.js'
import { type ConnectionOptions, parseEndpoints, tlsFiles } from '../../client/connection.js'
import { isKeeperFailure } from '../../client/retry.js'
import { AGENT_UNIT } from './layout.js'
import { type InstalledService, refusalOfOldKeepers, type ServiceState } from './service.js'
import { type Setting, settingsOf } from './systemd.js'

const SILENT: ServiceState = { state: 'unready', text: 'does not answer on its socket' }
const REFUSED: ServiceState = {
  state: 'waits',
  text: 'is not connected yet: the keepers admit it once you publish an access file with its line',
  isRefused: true,
}

export async function agentService(): Promise<InstalledService> {
  const setting = await settingsOf(AGENT_UNIT)
  const name = setting('--name') ?? hostname()
  const dataDir = setting('--data-dir') ?? `/var/lib/keeper-agent/${name}`
  const ask = <Answer>(request: LocalRequest): Promise<Answer | undefined> =>
    Promise.race([
      askLocally<Answer>(dataDir, request).catch(() => undefined),
      sleep(limits.installAskMs, undefined, { ref: false }),
    ])
  let before: readonly LocalProcess[] = []
  let hasAnswered = false
  let asked: { readonly atMs: number; readonly obstacle: ServiceState | undefined } | undefined

  async function obstacleNow(): Promise<ServiceState | undefined> {
    if (!asked || performance.now() - asked.atMs >= limits.installAdmissionMs)
      asked = { obstacle: await obstacleOf(name, setting), atMs: performance.now() }
    return asked.obstacle
  }

  async function withProcesses(text: string): Promise<ServiceState> {
    if (before.length === 0) return { state: 'ready', text }
    const now = await ask<LocalProcess[]>({ kind: 'ps' })
    if (!now) return SILENT
    const adopted = before.filter(({ path, pid }) => now.some((one) => one.path === path && one.pid === pid))
    const others = before.filter((one) => !adopted.includes(one))
    const pathsOf = (some: readonly LocalProcess[]): string => briefList(some.map(({ path }) => path))
    const orphans = others.filter(({ pid }) => existsSync(`/proc/${pid}`))
    if (orphans.length > 0) return { state: 'unready', text: `has not adopted ${pathsOf(orphans)}` }
    const ended = others.length > 0 ? `; ${pathsOf(others)} ended meanwhile` : ''
    return { state: 'ready', text: `${text}, with ${adopted.length} of ${before.length} processes adopted${ended}` }
  }

  async function observe(): Promise<ServiceState> {
    const answer = await ask<LocalLink>({ kind: 'ps', link: true })
    hasAnswered ||= answer !== undefined
    if (answer?.isConnected) return withProcesses('is connected')
    const obstacle = await obstacleNow()
    // An agent that has answered once has valid options and a usable folder.
    if (obstacle) return hasAnswered ? obstacle : { ...obstacle, ...SILENT }
    return answer ? { state: 'unready', text: 'has no orders from the keepers' } : SILENT
  }

  return {
    unit: AGENT_UNIT,
    observe,
    async requireUpgradable() {
      const refusal = await isAdmitted(name, setting).then(() => undefined, refusalOfOldKeepers)
      if (refusal) throw refusal
    },
    // The processes outlive their agent.
    requireSafeRestart: async () => {},
    async beforeRestart() {
      if (before.length === 0) before = (await ask<LocalProcess[]>({ kind: 'ps' }))?.filter(({ pid }) => pid > 0) ?? []
      hasAnswered = false
    },
    close: async () => {},
  }
}

const endpointsOf = (setting: Setting): readonly string[] =>
  parseEndpoints(setting('--endpoints', 'KEEPER_ENDPOINTS') ?? '127.0.0.1:7400')

/** Asks the keepers, with the agent's own credential, whether it may join. */
async function isAdmitted(name: string, setting: Setting, takesAnyRelease = false): Promise<boolean> {
  const tokenFile = setting('--token-file', 'KEEPER_TOKEN_FILE')
  const files = {
    cacert: setting('--cacert', 'KEEPER_CACERT'),
    cert: setting('--cert', 'KEEPER_CERT'),
    key: setting('--key', 'KEEPER_KEY'),
    tlsServerName: setting('--tls-server-name', 'KEEPER_TLS_SERVER_NAME'),
  }
  const tls = tlsFiles(files as ConnectionOptions)
  using client = new KeeperClient(endpointsOf(setting), {
    tls,
    tokenFile,
    deadlineMs: limits.installAskMs,
    takesAnyRelease,
  })
  const who = `${tokenFile ? 'token' : 'cert'}:${name}`
  return (await client.call('access', 'Check', { who, action: 'agent', name })).allowed
}

/** What keeps the agent from joining. Undefined if nothing does. */
async function obstacleOf(name: string, setting: Setting): Promise<ServiceState | undefined> {
  try {
    return (await isAdmitted(name, setting, true)) ? undefined : REFUSED
  } catch (thrown) {
    const error = asKeeperError(thrown)
    if (error.code === 'E_PERMISSION' || error.code === 'E_UNAUTHENTICATED') return REFUSED
    if (!isKeeperFailure(error)) return { state: 'unready', text: `cannot connect: ${error.message}` }
    return { state: 'waits', text: `is not connected yet: it waits for the keepers ${endpointsOf(setting).join(', ')}` }
  }
}
