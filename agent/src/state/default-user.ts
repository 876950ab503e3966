/** The user for roles without `deploy.user`. It is stored, so that adding a second `--allow-user` breaks no role. */

import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { AllowList } from '../permissions/allow-list.js'
import { readStates } from './state-file.js'

/** Sets `defaultUser` to the user that is, or was, the only allowed one, provided that it is still allowed. */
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
