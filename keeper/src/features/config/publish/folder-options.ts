import { ALL_NAMES } from '../../../session/rights.js'
import type { PublishRequest } from '../requests.js'
import type { PublishOptions } from '../types.js'

type FolderOptions = Pick<PublishOptions, 'place' | 'checkout' | 'mayPublish' | 'mayRead' | 'restorable'>

/** The options of a plan that say where the folder comes from, and what it may change besides its changed files. */
export function folderOptionsOf(request: PublishRequest): FolderOptions {
  const { place, checkout, rights, dryRun, action } = request
  // A client that may publish nothing plans for one that may.
  const isLimited = rights !== undefined && (!dryRun || rights.mayBelow('publish', ALL_NAMES))
  return {
    ...(place !== undefined && { place }),
    ...(checkout && { checkout }),
    ...(isLimited && { mayPublish: (name: string) => rights.may('publish', name) }),
    ...(rights && { mayRead: (name: string) => rights.may('read', name) }),
    // A watched directory also publishes at a restart, when nobody expects an old mistake to come back.
    ...(action === 'watch' && { restorable: [] }),
  }
}
