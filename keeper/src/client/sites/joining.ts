/**
 * Checks the endpoints for a command that joins a site with the SDK. No SDK asks an endpoint for its cluster, and the programs that the
 * command starts inherit its endpoints. So they get only endpoints that have answered as this site, in this run or earlier.
 */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { KeeperClient } from '../client.js'
import type { ConnectionSettings } from '../connection.js'
import { isKeeperFailure } from '../retry.js'
import type { ClientContext } from '../types.js'
import type { Site } from './file.js'
import { within } from './link.js'
import { UnconfirmedChange } from './token-guard.js'

export interface Joining {
  /** The folder that holds the command's state for a start without keepers. */
  readonly folder: string
  /** The mode with which the folder is created. */
  readonly mode: number
  /** How long to wait for the first answer of a site that has never answered. */
  readonly waitMs: number
}

export type JoinContext = Joining & Pick<ClientContext, 'notify' | 'signal'>

/** Rejects with E_WRONG_SITE, or with the first endpoint's error if none is known as the site's. */
export async function checkedEndpoints(
  site: Site,
  connection: ConnectionSettings,
  around: JoinContext,
): Promise<string[]> {
  const { notify, signal, waitMs } = around
  const deadline = performance.now() + waitMs
  for (let isFirst = true; ; isFirst = false) {
    const unverified = await unverifiedOf(site, connection, around)
    const errors = [...unverified.values()]
    const foreign = errors.find((error) => error.code === 'E_WRONG_SITE' && !(error instanceof UnconfirmedChange))
    if (foreign) throw foreign
    const checked = connection.endpoints.filter((endpoint) => !unverified.has(endpoint))
    if (checked.length > 0) {
      for (const [endpoint, error] of unverified)
        notify({ kind: 'endpoint-left-out', site: site.name, endpoint, error })
      return checked
    }
    const [{ code, message, details }] = errors as [KeeperError]
    const error = new KeeperError(code, `no endpoint has ever answered as ${site.name}: ${message}`, details)
    if (!errors.some(isTemporary) || signal.aborted || performance.now() > deadline) throw error
    if (isFirst) notify({ kind: 'awaiting-site', error })
    await sleep(limits.siteRetryMs)
  }
}

const isTemporary = (error: KeeperError): boolean => isKeeperFailure(error) || error.code === 'E_TOO_MANY'

/** Asks all endpoints once. Returns the error of each that is not known as the site's. */
async function unverifiedOf(
  site: Site,
  connection: ConnectionSettings,
  around: JoinContext,
): Promise<Map<string, KeeperError>> {
  using client = new KeeperClient(connection.endpoints, connection)
  const unverified = new Map<string, KeeperError>()
  const check = async (endpoint: string): Promise<void> => {
    const error = await within(limits.siteAnswerMs, client.identify(endpoint)).then(() => undefined, asKeeperError)
    const pair = `${site.name} ${endpoint}\n`
    const folder = join(around.folder, 'checked-endpoints')
    const mark = join(folder, createHash('sha256').update(pair).digest('hex'))
    const warn = (cause: Error): void => around.notify({ kind: 'endpoint-unsaved', endpoint, error: cause })
    if (!error) {
      if (existsSync(mark)) return
      await mkdir(folder, { recursive: true, mode: around.mode })
        .then(() => writeFile(mark, pair, { flush: true }))
        .catch(warn)
    } else if (error.code === 'E_WRONG_SITE') {
      unverified.set(endpoint, error)
      await rm(mark, { force: true }).catch(warn)
    } else if (!existsSync(mark) || connection.refusalOf?.(endpoint)) unverified.set(endpoint, error)
  }
  await Promise.all(connection.endpoints.map(check))
  return unverified
}
