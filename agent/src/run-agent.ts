/** Starts an agent on this machine: checks the host, takes the data folder, and runs until it is told to end. */

import { once } from 'node:events'
import { chmod, mkdir, readFile, realpath, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Agent } from './agent.js'
import { AgentError, reasonOf } from './errors.js'
import { serveLocally } from './link/local.js'
import { thisMachine } from './machine.js'
import type { AgentOptions } from './options.js'
import type { AllowList } from './permissions/allow-list.js'
import { readAllowList } from './permissions/allow-list.js'
import { isHostStopping, requireLinux } from './platform.js'
import { migrate } from './state/migrate.js'
import { readStates } from './state/state-file.js'
import { readMarkers } from './system/proc.js'
import { requireTools } from './system/shell.js'

/**
 * Runs an agent until `signal` aborts. The caller must then exit: the programs keep running, and the next agent adopts
 * them. If the host is shutting down, the agent stops them first. Rejects with E_INVALID_ARGUMENT, E_DATA_LOCKED or
 * E_UNSUPPORTED. It also rejects when the keepers refuse the agent.
 */
export async function runAgent(options: AgentOptions, signal: AbortSignal): Promise<void> {
  requireLinux()
  requireTools()
  const stopped = once(signal, 'abort').then(isHostStopping)
  const allowed = await readAllowList(options.allowUsers, options.allowDirs)
  // The programs' users must be able to read their artefacts.
  process.umask(0o022)
  await mkdir(join(options.dataDir, 'processes'), { recursive: true }).catch((error: unknown) => {
    throw new AgentError('E_INVALID_ARGUMENT', `--data-dir: ${reasonOf(error)}`)
  })
  const dataDir = await realpath(options.dataDir)
  const agent = new Agent(
    { ...options, dataDir },
    thisMachine,
    await withDefaultUser(allowed, dataDir),
    await readMarkers(),
  )
  await serveLocally(options.dataDir, (request) => agent.answer(request))
  await closeDataFolder(dataDir).catch((error: unknown) =>
    options.tell(`cannot set the modes in --data-dir: ${reasonOf(error)}`),
  )
  const states = await migrate({ ...options, dataDir, allowed, machine: thisMachine })
  const ended = stopped.then((isForHost) => (isForHost ? agent.shutDown() : []))
  await Promise.race([agent.run(states), ended]).finally(() => agent.close())
}

/** Lets users traverse the agent's folders, but not list them. */
async function closeDataFolder(dataDir: string): Promise<void> {
  await mkdir(join(dataDir, 'artefacts'), { recursive: true })
  for (const name of ['processes', 'artefacts']) await chmod(join(dataDir, name), 0o711)
}

/**
 * Sets the user for roles without `deploy.user`: the one that is, or was, the only allowed user, if it is still allowed.
 * It is stored, so that adding a second `--allow-user` breaks no role.
 */
export async function withDefaultUser(allowed: AllowList, dataDir: string): Promise<AllowList> {
  const file = join(dataDir, 'default-user')
  const names = [...new Set(allowed.users.map(({ name }) => name))]
  const remembered = (await readFile(file, 'utf8').catch(() => '')).trim()
  const defaultUser = names.length === 1 ? names[0] : remembered || userOfEarlierAgent(dataDir)
  if (defaultUser === undefined || !names.includes(defaultUser)) return allowed
  // A failed write is harmless, because the state files of the processes also have the user.
  if (defaultUser !== remembered) await writeFile(file, `${defaultUser}\n`, { flush: true }).catch(() => {})
  return { ...allowed, defaultUser }
}

/** The user of a saved process whose role names none, which was the default user of the agent that started it. */
const userOfEarlierAgent = (dataDir: string): string | undefined =>
  readStates(dataDir, () => {}).find(({ started }) => started && started.launch.order.program.user === undefined)
    ?.started?.launch.user.name
