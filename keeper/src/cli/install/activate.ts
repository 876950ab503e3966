/** Switches a host to a version: checks, links, restarts and waits for readiness. After a failure it returns to the old version. */

import { asKeeperError, KeeperError } from '../../base/errors.js'
import { conditionOf, type Readiness, untilReady } from './evidence.js'
import { COMMAND } from './layout.js'
import { type InstalledService, interrupted, type Operator } from './service.js'
import { journalOf, order, stateOf } from './systemd.js'
import { forgetUnfinished, readUnfinished, writeUnfinished } from './unfinished.js'
import { type Links, pruneVersions, readLinks, versionOf, versionOfProcess, writeLinks } from './versions.js'

interface Restart {
  readonly service: InstalledService
  readonly before: Readiness
}

/** Starts the units that do not run, and restarts none. This is all that renewed certificates need. */
export async function startUnits(services: readonly InstalledService[], operator: Operator): Promise<void> {
  for (const { unit } of services) await order('start', unit)
  for (const service of services)
    await untilReady(service, operator, { version: undefined, mayWait: true }).catch(async (error: unknown) => {
      throw await withJournal(error, service)
    })
  const linked = versionOf((await readLinks()).current ?? '')
  for (const service of services)
    if (await runsOther(service, linked))
      operator.tell(`${service.unit} does not run ${linked}, the version of ${COMMAND}: give install.sh its archive`)
}

/**
 * Makes `command` the command of this host, and restarts each service that runs another, in the given order. A second
 * call finishes the work of one that was killed. Rejects with E_INSTALL, E_QUORUM_AT_RISK or E_INTERRUPTED.
 */
export async function activate(
  command: string,
  services: readonly InstalledService[],
  operator: Operator,
  { isForced, isBack }: { readonly isForced: boolean; readonly isBack: boolean },
): Promise<void> {
  const version = versionOf(command)
  const [found, unfinished] = [await readLinks(), await readUnfinished()]
  const resumed = unfinished?.command === command ? unfinished : undefined
  const links: Links = found.current === command ? found : { current: command, previous: found.current }
  for (const service of isBack ? [] : services)
    if (await runsOther(service, version)) await service.requireUpgradable(isForced)
  const restarts: Restart[] = []
  for (const service of services)
    if (links !== found || (await runsOther(service, version)))
      restarts.push({ service, before: await conditionOf(service, operator, isForced) })
  const from = resumed?.from ?? (links === found ? { current: found.previous, previous: undefined } : found)
  const served = [
    ...(resumed?.served ?? []),
    ...restarts.flatMap((one) => (one.before === 'ready' ? one.service.unit : [])),
  ]
  const check = async ({ service, before }: Restart): Promise<void> => {
    if (before === 'ready' && !isForced) await service.requireSafeRestart()
  }
  for (const restart of restarts) await check(restart)

  await writeUnfinished({ command, isBack, from, served })
  await writeLinks(links)
  /** The units that run the new version, or try to. At first these are the units that an interrupted install has restarted. */
  const switched = new Set(services.filter((service) => resumed && !restarts.some((one) => one.service === service)))
  try {
    // An agent can need the keeper of its own host, so all that is down starts before the first wait.
    for (const { service, before } of restarts) if (before === 'down') await switchOver(service)
    for (const { unit } of services) await order('start', unit)
    for (const [at, service] of services.entries()) {
      const restart = restarts.find((one) => one.service === service)
      // Check again, because the wait for the previous unit took time.
      if (restart && at > 0) await check(restart)
      if (restart && restart.before !== 'down') await switchOver(service)
      await untilReady(service, operator, { version, mayWait: !served.includes(service.unit) }).catch(
        async (error: unknown) => Promise.reject(await withJournal(error, service)),
      )
    }
  } catch (thrown) {
    if (operator.signal.aborted) throw interrupted()
    const error = asKeeperError(thrown)
    const moved = services.filter((one) => switched.has(one))
    const outcome =
      moved.some(({ unit }) => served.includes(unit)) && (await goBack(from, links, moved, served, operator))
    await forgetUnfinished()
    throw outcome ? new KeeperError(error.code, `${error.message}\n${outcome}`) : error
  }
  await forgetUnfinished()
  for (const name of await pruneVersions()) operator.tell(`removed the unused version ${name}`)

  function switchOver(service: InstalledService): Promise<void> {
    switched.add(service)
    return restartUnit(service, version, operator)
  }
}

async function runsOther({ unit }: InstalledService, version: string): Promise<boolean> {
  const running = await versionOfProcess((await stateOf(unit)).pid)
  return running !== undefined && running !== version
}

async function restartUnit(service: InstalledService, version: string, { tell }: Operator): Promise<void> {
  await service.beforeRestart()
  tell(`starting ${service.unit} with ${version}`)
  await order('restart', service.unit)
}

/**
 * Returns to the old version, and describes the outcome. That is safe, because a keeper refuses data that is too new for it. If the
 * old version fails too, the new one is linked again, because only it can surely read the data.
 */
async function goBack(
  old: Links,
  failed: Links,
  moved: readonly InstalledService[],
  served: readonly string[],
  operator: Operator,
): Promise<string | undefined> {
  if (old.current === undefined) return undefined
  const switchTo = async (links: Links): Promise<void> => {
    await writeLinks(links)
    for (const service of moved) await restartUnit(service, versionOf(links.current ?? ''), operator)
  }
  const version = versionOf(old.current)
  operator.tell(`${versionOf(failed.current ?? '')} failed: going back to ${version}`)
  try {
    await switchTo(old)
    for (const service of moved)
      if (served.includes(service.unit)) await untilReady(service, operator, { version, mayWait: false })
    return `This host runs ${version} again.`
  } catch (error) {
    if (operator.signal.aborted) throw interrupted()
    await switchTo(failed)
    const why = `Going back to ${version} failed too (${(error as Error).message}), so the new version stays installed.`
    return `${why} This host is out of service: upgrade no other one.`
  }
}

async function withJournal(thrown: unknown, { unit }: InstalledService): Promise<KeeperError> {
  const error = asKeeperError(thrown)
  if (error.code !== 'E_INSTALL') return error
  return new KeeperError('E_INSTALL', `${error.message}. Its journal ends with:\n${await journalOf(unit)}`)
}
