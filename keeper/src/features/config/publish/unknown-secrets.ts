import { KeeperError } from '../../../base/errors.js'
import type { Permission } from '../../../model/records/access.js'
import { ALL_NAMES, type Rights } from '../../../session/rights.js'

/** Runs a plan. Another team's missing secret gives E_PERMISSION, so the error does not reveal whether it exists. */
export async function hidingSecrets<Plan>(
  { rights, permission }: { readonly rights?: Rights | undefined; readonly permission: Permission },
  plan: () => Plan | Promise<Plan>,
): Promise<Plan> {
  try {
    return await plan()
  } catch (error) {
    // `missing` lists the secrets that configs name. It is absent if the request itself names the secret.
    const { missing = [] } = error instanceof KeeperError && error.code === 'E_SECRET_UNKNOWN' ? error.details : {}
    // A secret that an access line names is hidden, unless the client may read it or may act on all names.
    for (const name of (missing as string[]).map((one) => `secret:${one}`))
      if (rights?.isReserved(name) && !rights.may(permission, ALL_NAMES) && !rights.may('read', name))
        rights.require(permission, name)
    throw error
  }
}
