/** Chooses the processes that a profile of a role is taken of. */

import type { ProcessUsage } from '@keeper/proto'
import { readRecords } from '../../model/read.js'
import type { InstanceRecord } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'
import { runtimeOf } from './captures.js'
import { switchedOff } from './switch.js'
import type { ProfileKind } from './types.js'

type Measure = 'cpu' | 'heapBytes' | 'rssBytes' | 'goroutines' | 'mutexWait'

/** The first measure that all processes have decides. */
const measures: Record<ProfileKind, readonly Measure[]> = {
  cpu: ['cpu'],
  heap: ['heapBytes', 'rssBytes'],
  goroutine: ['goroutines', 'rssBytes'],
  mutex: ['mutexWait', 'goroutines', 'cpu'],
}

/** Sorts paths: processes with a problem first, then the worst by the kind's measure. Those that cannot give this kind come last. */
export function worstFirst(
  store: StoreReader,
  processes: readonly { readonly path: string; readonly record: InstanceRecord }[],
  usage: readonly ProcessUsage[],
  kind: ProfileKind,
): string[] {
  const problems = readRecords(store, DEFAULT_NAMESPACE, 'problem').filter(({ record }) => !record.endedMs)
  const troubled = new Set(problems.flatMap(({ record }) => record.processes))
  const samples = new Map(usage.map((one) => [`${one.role}/${one.name}`, one]))
  const needsGo = kind === 'goroutine' || kind === 'mutex'
  const all = processes.map(({ path, record }) => ({
    path,
    sample: samples.get(path),
    isAble: !switchedOff(store, path) && !(needsGo && runtimeOf(record.identity) === 'node'),
    isTroubled: troubled.has(path),
  }))
  // A mutex wait of 0 is a measured value if the process reports its heap.
  const lacks = (sample: ProcessUsage, measure: Measure): boolean =>
    measure !== 'cpu' && !Number(sample[measure === 'mutexWait' ? 'heapBytes' : measure])
  const shared = measures[kind].filter(
    (measure) => !all.some((one) => one.isAble && one.sample && lacks(one.sample, measure)),
  )
  const byMeasures = (a: ProcessUsage | undefined, b: ProcessUsage | undefined): number =>
    shared.map((measure) => Number(b?.[measure] ?? -1) - Number(a?.[measure] ?? -1)).find(Boolean) ?? 0
  return all
    .sort(
      (a, b) =>
        Number(b.isAble) - Number(a.isAble) ||
        Number(b.isTroubled) - Number(a.isTroubled) ||
        byMeasures(a.sample, b.sample),
    )
    .map(({ path }) => path)
}
