/** The JSON of `keeper sites` and of the first view of `keeper console`. The page imports this file. */

import type { Problem } from '../../model/records/problem.js'

/** `keeper console` serves the page of each site below this path. */
export const SITE_PATH = '/_site/'
/** The name for all sites: in `--site`, and below `SITE_PATH` for the console's overview. */
export const ALL_SITES = 'all'
/** The name below `SITE_PATH` for the keepers of `--endpoints`. No site can have this name. */
export const UNNAMED_SITE = '-'

/** Where a change stands at one site. `replaced`: a later publish of its source or secret has followed. */
export type Stage = 'absent' | 'parked' | 'rejected' | 'rolling-out' | 'live' | 'undone' | 'replaced'

export interface SourceState {
  readonly source: string
  /** Empty without git. */
  readonly commit: string
  readonly changeSet: string
  /** 0: not known. */
  readonly wallMs: number
  /** `held`: a hold keeps live configs apart from its files. */
  readonly state: 'live' | 'rolling-out' | 'parked' | 'held' | 'none'
  /** The number of later changes of the source that another site has, and this site never had. */
  readonly behind: number
  /** The number of changes that this site has undone, and another site has not. */
  readonly undone: number
  /** Other sites have the same last publish, and other files: waves have left a halted change out. */
  readonly hasOwnFiles?: true
}

export interface AnsweredSite {
  readonly site: string
  readonly clusterId: string
  readonly keepers: { readonly answering: number; readonly members: number }
  readonly processes: number
  readonly problems: number
  /** The worst few problems. */
  readonly worst: readonly (Problem & { readonly title: string })[]
  readonly sources: readonly SourceState[]
  /** The versions of its keepers. */
  readonly versions: readonly string[]
}

export interface FailedSite {
  readonly site: string
  /** The site did not answer. Otherwise it refused the client. */
  readonly unknown?: true
  readonly error: { readonly code: string; readonly message: string }
}

export type SiteRow = AnsweredSite | FailedSite

/** One change at every site. */
export interface Spread {
  readonly changeSet: string
  /** `source NAME` or `secret NAME`. */
  readonly subject: string
  readonly author: string
  readonly reason: string
  /** Its waves have not ended, and it is parked, rolls out or is watched. */
  readonly isUndecided: boolean
  /** In the order of the waves. */
  readonly sites: readonly SiteStage[]
}

export interface SiteStage {
  readonly site: string
  /** From 1. */
  readonly wave: number
  readonly stage: Stage | 'unknown'
  /** The id and the revision at this site; empty and 0 if it has none. */
  readonly changeSet: string
  readonly revision: number
  /** True if the change can still be undone or rejected at this site. */
  readonly canGoBack: boolean
}

export interface SitesOverview {
  /** The names of all chosen sites. One that has not answered yet has no row. */
  readonly names: readonly string[]
  readonly sites: readonly SiteRow[]
  /** The changes in waves that some sites have and others lack, or that are still watched. */
  readonly changes: readonly Spread[]
}
