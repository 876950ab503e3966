import { ignoring } from '../base/attempt.js'
import { asKeeperError } from '../base/errors.js'
import { formatsIn } from '../compiler/source/named-formats.js'
import { nameOf, settingsPath } from '../compiler/source/naming.js'
import type { SourceTree } from '../compiler/types.js'
import { BRIDGE_CONFIG } from '../model/bridge.js'
import type { Changed } from './following.js'
import { isInProgress } from './rollouts.js'
import type { ClientContext } from './types.js'

type Step<Failure> = (changed: Changed) => Promise<Failure | undefined>

/**
 * Waits for a folder whose apply changed nothing. It calls `check` with all of the folder's roles and configs. It calls `wait` with
 * each running rollout, and then with the roles and the unapplied configs. Returns the first failure.
 */
export async function awaitUnchanged<Failure>(
  context: ClientContext,
  { files }: SourceTree,
  { check, wait }: Record<'check' | 'wait', Step<Failure>>,
): Promise<Failure | undefined> {
  let roles = files.flatMap(({ path }) => /^_keeper\/roles\/[^/]+\/[^/.@]+/.exec(path) ?? [])
  const configs = configsOf(files)
  const own = new Set([...roles, ...configs])
  const withRoles = async (step: Step<Failure>, some: readonly string[]): Promise<Failure | undefined> => {
    const run = async (names: readonly string[]): Promise<Failure | undefined> =>
      names.length === 0 ? undefined : await step({ names: [...new Set(names)], revision: 0 })
    try {
      return await run([...roles, ...some])
    } catch (thrown) {
      // The folder may hold role files of other teams, which this client may not read.
      if (asKeeperError(thrown).code !== 'E_PERMISSION') throw thrown
      context.notify({ kind: 'roles-hidden', error: asKeeperError(thrown) })
      roles = []
      return await run(some.filter(isOrdinary))
    }
  }
  const refusal = await withRoles(check, [...configs].filter(isOrdinary))
  if (refusal !== undefined) return refusal
  const hidden = await unreadableConfigs(context, configs)
  if (hidden.length > 0) context.notify({ kind: 'configs-hidden', names: hidden })
  for (const running of await runningRollouts(context, own)) {
    const failure = await wait({ ...running, hasRollout: true })
    if (failure !== undefined) return failure
  }
  // The ledger leaves out the hidden configs, but their publisher may follow them.
  return await withRoles(wait, [...hidden, ...(await unappliedConfigs(context, configs))])
}

/** False for Keeper's own files and for shared ones. No process subscribes to those. */
const isOrdinary = (name: string): boolean => !name.startsWith('_')

function configsOf(files: SourceTree['files']): Set<string> {
  const formats = formatsIn(files.find(({ path }) => path === settingsPath)?.bytes)
  return new Set(
    files.map(({ path }) => nameOf(path, formats)).flatMap((one) => (one.kind === 'base' ? [one.name] : [])),
  )
}

/** Ignores E_PERMISSION, because a publisher may lack the permission `read`. */
const ignoreDenied = ignoring('E_PERMISSION')

export async function hasHolds({ client, namespace }: ClientContext): Promise<boolean> {
  const listed = await client.call('configs', 'List', { namespace }).catch(ignoreDenied)
  return listed?.configs.some(({ held }) => held) ?? false
}

async function unreadableConfigs({ client, namespace }: ClientContext, own: ReadonlySet<string>): Promise<string[]> {
  const listed = await client.call('configs', 'List', { namespace }).catch(ignoreDenied)
  const readable = new Set(listed?.configs.map(({ name }) => name))
  return [...own].filter((name) => isOrdinary(name) && !readable.has(name))
}

/** The rollouts of these configs that have not ended. They may still go back. */
async function runningRollouts({ client, namespace }: ClientContext, own: ReadonlySet<string>): Promise<Changed[]> {
  const listed = await client.call('rollouts', 'List', { namespace }).catch(ignoreDenied)
  const running = listed?.rollouts.filter((one) => isInProgress(one) && one.names.some((name) => own.has(name)))
  // A rollout is listed once for each of its roles.
  return [...new Map(running?.map((one) => [one.revision, one])).values()]
}

/** The readable configs among these that some process may not have applied. */
async function unappliedConfigs({ client, namespace }: ClientContext, own: ReadonlySet<string>): Promise<string[]> {
  const ledger = await client.call('configs', 'Ledger', { namespace, withLost: true }).catch(ignoreDenied)
  if (!ledger) return []
  const { rows, joining, unbridged, lostWith } = ledger
  // `standing` is the process's status for this config in the ledger.
  const unapplied = rows.filter(({ current, standing }) => !current && standing !== 'fenced')
  // `unbridged` lists the configs that the bridge has not yet written to their ZooKeeper nodes.
  const ofBridge = unbridged.length > 0 ? [BRIDGE_CONFIG, ...unbridged] : []
  // Processes that are still joining have no rows yet, so any config may be unapplied.
  return joining > 0
    ? [...own]
    : [...unapplied.map(({ name }) => name), ...ofBridge, ...lostWith].filter((name) => own.has(name))
}
