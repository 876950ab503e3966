import { gunzipSync, gzipSync } from 'node:zlib'
import {
  Line,
  Location,
  Function as PprofFunction,
  Profile as PprofProfile,
  Sample,
  StringTable,
  ValueType,
} from 'pprof-format'
import { limits } from '../limits.js'
import type { Profile } from './profile.js'

/** As `go tool pprof` and speedscope read it, gzipped. */
export function pprofOf({ frames, stacks, samples, durationMs, heap }: Profile): Buffer {
  const strings = new StringTable()
  const type = (name: string, unit: string) => new ValueType({ type: strings.dedup(name), unit: strings.dedup(unit) })
  const functions = frames.map(([plain, file, line], at) => {
    // pprof adds up functions by their names alone.
    const name = strings.dedup(plain === '(anonymous)' ? `anonymous@${file}:${line}` : plain)
    return new PprofFunction({ id: at + 1, name, systemName: name, filename: strings.dedup(file), startLine: line })
  })
  const locations = frames.map(
    ([, , line], at) => new Location({ id: at + 1, line: [new Line({ functionId: at + 1, line })] }),
  )
  const total = Math.max(
    1,
    stacks.reduce((sum, [, value]) => sum + value, 0),
  )
  const sample = stacks.map(
    ([stack, value]) =>
      new Sample({
        locationId: stack.map((frame) => frame + 1),
        value: heap ? [Math.round(value)] : [Math.round((samples * value) / total), Math.round(value * 1_000)],
      }),
  )
  const profile = new PprofProfile({
    sampleType: heap ? [type('inuse_space', 'bytes')] : [type('samples', 'count'), type('cpu', 'nanoseconds')],
    sample,
    location: locations,
    function: functions,
    stringTable: strings,
    durationNanos: Math.round(durationMs * 1e6),
    periodType: heap ? type('space', 'bytes') : type('cpu', 'nanoseconds'),
    period: heap ? 1 : Math.round(1e9 / 97),
  })
  return gzipSync(profile.encode())
}

/** Reads a gzipped CPU or heap profile. Throws for anything else. */
export function readPprof(bytes: Uint8Array): Profile {
  const profile = PprofProfile.decode(gunzipSync(bytes, { maxOutputLength: limits.profileUnpackedBytesMax }))
  const text = (index: number | bigint = 0): string => profile.stringTable.strings[Number(index)] ?? ''
  const types = profile.sampleType.map(({ type }) => text(type))
  const heap = types.includes('inuse_space')
  const at = types.indexOf(heap ? 'inuse_space' : 'cpu')
  if (at < 0) throw new Error('it has neither times nor bytes')
  const functions = new Map(profile.function.map((one) => [Number(one.id), one]))
  // Go has a location for each line. A frame is a whole function, so that its time is not split.
  const firstLines = new Map<number, number>()
  for (const { functionId, line } of profile.location.flatMap((location) => location.line))
    firstLines.set(Number(functionId), Math.min(Number(line), firstLines.get(Number(functionId)) ?? Infinity))
  const frames = [...firstLines].map(([id, line]) => {
    const found = functions.get(id)
    return [text(found?.name) || '(unknown)', text(found?.filename), Number(found?.startLine) || line] as const
  })
  const frameOf = new Map([...firstLines.keys()].map((id, frame) => [id, frame]))
  const framesAt = new Map(
    profile.location.map(({ id, line }) => [
      Number(id),
      line.map(({ functionId }) => frameOf.get(Number(functionId)) ?? 0),
    ]),
  )
  const stacks = profile.sample.map(({ locationId, value }): [number[], number] => [
    locationId.flatMap((id) => framesAt.get(Number(id)) ?? []),
    Math.round(Number(value[at] ?? 0) / (heap ? 1 : 1_000)),
  ])
  const samples = heap ? stacks.length : profile.sample.reduce((sum, { value }) => sum + Number(value[0] ?? 0), 0)
  return { frames, stacks, samples, durationMs: Number(profile.durationNanos) / 1e6, pauseMs: 0, ...(heap && { heap }) }
}
