/** Asks at a terminal before a token goes to a new cluster, CA or address. */

import { limits } from '../../base/limits.js'
import { KeeperClient } from '../../client/client.js'
import type { SiteChoice } from '../../client/sites/choice.js'
import type { Site } from '../../client/sites/file.js'
import { requireOwnEndpoints, siteConnection } from '../../client/sites/link.js'
import { UnconfirmedChange } from '../../client/sites/token-guard.js'
import { confirmed } from '../input/confirm.js'

/** It runs before the command, so that no timeout and no output interrupts a question. The command reports all errors. */
export async function askForChanges(choice: SiteChoice, isJoining: boolean): Promise<void> {
  const check = async (site: Site): Promise<void> => {
    const connection = siteConnection(site, choice, new Map(), isJoining)
    if (!connection.refusalOf) return
    using client = new KeeperClient(connection.endpoints, connection)
    await requireOwnEndpoints(client, connection, limits.siteBatchMs)
  }
  const errors = await Promise.all(choice.sites.map((site) => check(site).catch((thrown: unknown) => thrown)))
  for (const [at, { name }] of choice.sites.entries()) {
    const error = errors[at]
    if (
      error instanceof UnconfirmedChange &&
      (await confirmed(`keeper: ${error.change}. Do you expect that change?`, false))
    )
      choice.memory.confirmed.add(name)
  }
}
