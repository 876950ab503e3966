/** The user of roles without `deploy.user`. The agent remembers it, so that a second `--allow-user` breaks none of them. */

import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { AllowList } from './allow-list.js'
import { readStates } from './state-file.js'

/** Adds the user that is or was the only one, as long as it is allowed. */
export async function withDefaultUser(allowed: AllowList, dataDir: string): Promise<AllowList> {
  const file = join(dataDir, 'default-user')
  const names = [...new Set(allowed.users.map(({ name }) => name))]
  const remembered = (await readFile(file, 'utf8').catch(() => '')).trim()
  const defaultUser = names.length === 1 ? names[0] : remembered || userOfEarlierAgent(dataDir)
  if (defaultUser === undefined || !names.includes(defaultUser)) return allowed
  // On a full disk the states of the processes still have it.
  if (defaultUser !== remembered) await writeFile(file, `${defaultUser}\n`, { flush: true }).catch(() => {})
  return { ...allowed, defaultUser }
}

const userOfEarlierAgent = (dataDir: string): string | undefined =>
  readStates(dataDir, () => {}).find(({ started }) => started && started.launch.order.program.user === undefined)
    ?.started?.launch.user.name
