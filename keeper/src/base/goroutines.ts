import type { Plain } from '@keeper/proto'
import { decodePprof } from './profile/pprof-file.js'
import { isRuntime } from './profile/ranking.js'

/** True if the frame is in Go's standard library, gRPC or Keeper's SDK. */
const isLibraryFrame = ({ name, file, line }: Plain.StackFrame): boolean =>
  isRuntime([name, file, line]) || /^(?:(?:google\.)?golang\.org\/|\S*\/keeper[./])/.test(name)

/** Returns a sort key: goroutines in the program's own code come first, and running ones before parked ones. */
const rankOf = ({ frames }: Plain.StackThread): number =>
  (frames.every(isLibraryFrame) ? 2 : 0) + (frames[0]?.name === 'runtime.gopark' ? 1 : 0)

/**
 * The stacks of a gzipped goroutine profile, with each frame's current line. Throws if the bytes are not a profile.
 */
export function readGoroutines(bytes: Uint8Array): Plain.StackThread[] {
  const { samples, locations } = decodePprof(bytes)
  return samples
    .map(({ stack, values: [count = 0] }) => {
      // `>>> 0` forces an unsigned 32-bit integer, whatever the profile holds.
      const frames = stack
        .flatMap((at) => locations[at] ?? [])
        .map(({ of: { name, file }, line }) => ({ name, file, line: line >>> 0 }))
      const thread = { count: count >>> 0, frames, omittedFrames: 0 }
      return { thread, rank: rankOf(thread) }
    })
    .sort((a, b) => a.rank - b.rank || b.thread.count - a.thread.count)
    .map(({ thread }) => thread)
}
