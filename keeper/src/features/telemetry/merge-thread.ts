/** The worker thread of merges.ts. It does one merge and ends. */

import { parentPort, workerData } from 'node:worker_threads'
import { profileOfPprof } from '../../base/profile/pprof.js'
import { decodePprof } from '../../base/profile/pprof-file.js'
import { PprofSum } from '../../base/profile/pprof-sum.js'
import { addProfiles, type Profile, packProfile } from '../../base/profile/profile.js'
import { isOfNode } from '../../base/profile/ranking.js'
import { thinnedFile, thinnedSum } from '../../base/profile/thinning.js'

export interface MergeJob {
  /** The first readable file decides whether Go's or Node's profiles are merged. */
  readonly files: readonly {
    readonly pprof: Uint8Array<ArrayBuffer>
    readonly instance: string
    readonly version: string
    /** When its capture ended. A file of Node from before 0.15.0 has no time of its own. */
    readonly wallMs: number
  }[]
  readonly withProfile: boolean
  readonly withPprof: boolean
  /** How many profiles the time range has, for a comment in the pprof file. */
  readonly kept: number
  readonly comments: readonly string[]
}

export interface MergedProfiles {
  /** For each file of the job. */
  readonly outcomes: readonly ('merged' | 'other-language' | 'unreadable')[]
  readonly profile?: Uint8Array
  readonly pprof?: Uint8Array
}

function merge({ files, withProfile, withPprof, kept, comments }: MergeJob): MergedProfiles {
  const outcomes: MergedProfiles['outcomes'][number][] = []
  const sum = new PprofSum()
  let isNode: boolean | undefined
  // One file at a time is in memory.
  function* profiles(): Iterable<Profile> {
    for (const [at, { pprof, instance, version, wallMs }] of files.entries())
      try {
        const read = decodePprof(pprof)
        const file = { ...read, timeNanos: read.timeNanos || wallMs * 1e6 - read.durationNanos }
        const profile = withProfile ? profileOfPprof(thinnedFile(file, at, files.length)) : undefined
        isNode ??= profile && isOfNode(profile)
        const fits = (!profile || isOfNode(profile) === isNode) && (!withPprof || sum.add(file, { instance, version }))
        outcomes.push(fits ? 'merged' : 'other-language')
        if (fits && profile) yield profile
      } catch {
        outcomes.push('unreadable')
      }
  }
  const added = addProfiles(profiles())
  const countOf = (outcome: string): number => outcomes.filter((one) => one === outcome).length
  const notes = [
    `${countOf('merged')} of ${kept} kept profiles`,
    ...(countOf('other-language') > 0 ? ['profiles of Go and Node do not add up: name one instance'] : []),
  ]
  return {
    outcomes,
    ...(withProfile && { profile: packProfile(thinnedSum(added)) }),
    ...(withPprof && { pprof: sum.encode([...notes, ...comments]) }),
  }
}

parentPort?.postMessage(merge(workerData as MergeJob))
