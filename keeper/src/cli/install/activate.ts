/** Makes a version the one that a host runs: checks, links, restarts, waits for evidence, and goes back on a failure. */

import { asKeeperError, KeeperError } from '../../base/errors.js'
import { type Condition, conditionOf, untilReady } from './evidence.js'
import { COMMAND } from './layout.js'
import type { Operator, Service } from './service.js'
import { journalOf, order, stateOf } from './systemd.js'
import { type Links, pruneVersions, readLinks, versionOf, versionOfProcess, writeLinks } from './versions.js'

interface Restart {
  readonly service: Service
  readonly before: Condition
}

/** Starts the units that do not run, and restarts none. This is all that renewed certificates need. */
export async function startUnits(services: readonly Service[], operator: Operator): Promise<void> {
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
  services: readonly Service[],
  operator: Operator,
  isForced: boolean,
): Promise<void> {
  const version = versionOf(command)
  const found = await readLinks()
  const links: Links = found.current === command ? found : { current: command, previous: found.current }
  const restarts: Restart[] = []
  for (const service of services)
    if (links !== found || (await runsOther(service, version)))
      restarts.push({ service, before: await conditionOf(service, operator, isForced) })
  const check = async ({ service, before }: Restart): Promise<void> => {
    if (before === 'ready' && !isForced) await service.requireSafeRestart()
  }
  for (const restart of restarts) await check(restart)

  await writeLinks(links)
  const done: Restart[] = []
  try {
    // An agent can need the keeper of its own host, so all that is down starts before the first wait.
    for (const { service, before } of restarts) if (before === 'down') await restartUnit(service, version, operator)
    for (const { unit } of services) await order('start', unit)
    for (const restart of restarts) {
      const { service, before } = restart
      // The restart before this one took time.
      if (done.length > 0) await check(restart)
      done.push(restart)
      if (before !== 'down') await restartUnit(service, version, operator)
      await awaitService(service, before !== 'ready')
    }
    for (const service of services) if (!done.some((one) => one.service === service)) await awaitService(service, true)
  } catch (thrown) {
    const error = asKeeperError(thrown)
    const wasServing = done.some(({ before }) => before === 'ready')
    if (operator.signal.aborted || !wasServing || links.previous === undefined) throw error
    operator.tell(`${version} failed: going back to ${versionOf(links.previous)}`)
    const old = links === found ? { current: links.previous, previous: undefined } : found
    const started = restarts.filter((one) => done.includes(one) || one.before === 'down')
    throw new KeeperError(error.code, `${error.message}\n${await goBack(old, links, started, operator)}`)
  }
  for (const name of await pruneVersions()) operator.tell(`removed the unused version ${name}`)

  function awaitService(service: Service, mayWait: boolean): Promise<void> {
    return untilReady(service, operator, { version, mayWait }).catch(async (error: unknown) => {
      throw await withJournal(error, service)
    })
  }
}

async function runsOther({ unit }: Service, version: string): Promise<boolean> {
  const running = await versionOfProcess((await stateOf(unit)).pid)
  return running !== undefined && running !== version
}

async function restartUnit(service: Service, version: string, { tell }: Operator): Promise<void> {
  await service.beforeRestart()
  tell(`starting ${service.unit} with ${version}`)
  await order('restart', service.unit)
}

/**
 * Tries the old version, and says how that ended. The try is safe, because a keeper refuses data that is too new for
 * it. If the old version fails too, the new one returns, since only it is sure to read the data.
 */
async function goBack(old: Links, failed: Links, done: readonly Restart[], operator: Operator): Promise<string> {
  const switchTo = async (links: Links): Promise<void> => {
    await writeLinks(links)
    for (const { service } of done) await restartUnit(service, versionOf(links.current ?? ''), operator)
  }
  const version = versionOf(old.current ?? '')
  try {
    await switchTo(old)
    for (const { service, before } of done)
      if (before === 'ready') await untilReady(service, operator, { version, mayWait: false })
    return `This host runs ${version} again.`
  } catch (error) {
    if (operator.signal.aborted) throw error
    await switchTo(failed)
    return `Going back to ${version} failed too (${(error as Error).message}), so the new version stays installed.`
  }
}

async function withJournal(thrown: unknown, { unit }: Service): Promise<KeeperError> {
  const error = asKeeperError(thrown)
  if (error.code !== 'E_INSTALL') return error
  return new KeeperError('E_INSTALL', `${error.message}. Its journal ends with:\n${await journalOf(unit)}`)
}
