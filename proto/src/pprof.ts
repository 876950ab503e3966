/** Writes pprof. The SDK has no dependencies, so it cannot use a library for this. */

import { gzipSync } from 'node:zlib'
import { encode } from './wire-codec.js'
import type { WireWriter } from './wire-writer.js'

/** Where a process spends its time or memory. */
export interface Profile {
  /** Name, file and line of each function. An anonymous function has its column, too. */
  readonly frames: readonly (readonly [name: string, file: string, line: number, column?: number])[]
  /** Each stack: its indexes into `frames` from the innermost outwards, and its time in microseconds. */
  readonly stacks: readonly (readonly [readonly number[], number])[]
  /** The number of samples in which the process was busy. */
  readonly samples: number
  /** When the capture began, in milliseconds since 1970. The keepers set it if the process does not. */
  readonly beganMs?: number
  readonly durationMs: number
  /** The longest pause that profiling caused in the process. */
  readonly pauseMs: number
  /** All pauses together: start, stop and reading source maps. Absent: not measured. */
  readonly pauseTotalMs?: number
  /** Set if `pauseMs` is 0 only because a keeper before 0.12.0 did not store it. */
  readonly pauseUnknown?: true
  /** Set if the stacks have wall time, as V8 samples it. A function that waits synchronously then counts too. */
  readonly wall?: true
  /** CPU time of all threads during the capture. Absent: unknown. */
  readonly cpuMs?: number
  /** Growth of the memory outside V8's heap during the capture, such as that of Buffers. It may be negative. */
  readonly externalBytes?: number
  /** The npm package of the program's main file, if that lies below node_modules. */
  readonly mainPackage?: string
  /** Set if the stacks have bytes in use in place of microseconds. */
  readonly heap?: true
  /** Set if the stacks have numbers of goroutines, or microseconds of waiting for mutexes. */
  readonly kind?: 'goroutine' | 'mutex'
}

/** A protobuf message as a list of its fields, from number 1 on. An array is a repeated field; `[]` skips a number. */
type Message = { readonly fields: readonly (Value | readonly Value[])[] }
type Value = number | string | Message

const message = (...fields: Message['fields']): Message => ({ fields })

/** WireWriter writes from back to front. So the last field comes first, and each value precedes its length and tag. */
function write(writer: WireWriter, { fields }: Message): void {
  for (let number = fields.length; number > 0; number--)
    for (const value of [fields[number - 1] ?? []].flat().reverse()) {
      const before = writer.size
      if (typeof value === 'number') writer.varint(Math.round(value))
      else if (typeof value === 'string') writer.string(value)
      else {
        write(writer, value)
        writer.varint(writer.size - before)
      }
      writer.byte((number << 3) | (typeof value === 'number' ? 0 : 2))
    }
}

/** For each kind of profile: the name of its count column ('' for none), its value's type and unit, and its period. */
const units = {
  cpu: { counted: 'samples', type: ['cpu', 'nanoseconds'], period: 1e9 / 97 },
  wall: { counted: 'samples', type: ['wall', 'nanoseconds'], period: 1e9 / 97 },
  mutex: { counted: 'contentions', type: ['delay', 'nanoseconds'], period: 1 },
  heap: { counted: '', type: ['inuse_space', 'bytes'], period: 1 },
  goroutine: { counted: '', type: ['goroutine', 'count'], period: 1 },
} as const

/**
 * Encodes a profile as gzipped pprof, for `go tool pprof` and speedscope. Figures without a pprof field go into a JSON
 * comment.
 */
export function pprofOf(profile: Profile): Buffer {
  const { frames, stacks, samples, beganMs = 0, durationMs, heap, kind } = profile
  const { wall, cpuMs, pauseMs, pauseTotalMs, pauseUnknown, externalBytes, mainPackage } = profile
  const facts = { wall, cpuMs, pauseMs, pauseTotalMs, pauseUnknown, externalBytes, mainPackage }
  const strings = new Map([['', 0]])
  // Returns the index of a string in pprof's string table, and adds the string if it is new.
  const text = (one: string): number => strings.get(one) ?? strings.set(one, strings.size).size - 1
  const { counted, type, period } = units[kind ?? (heap ? 'heap' : wall ? 'wall' : 'cpu')]
  const valueType = message(text(type[0]), text(type[1]))
  const sampleTypes = counted ? [message(text(counted), text('count')), valueType] : valueType
  const functions = frames.map(([plain, file, line, column], at) => {
    // pprof adds up functions by their names alone.
    const name = text(plain === '(anonymous)' ? `anonymous@${file}:${line}${column ? `:${column}` : ''}` : plain)
    // A pprof Function: id, name, system name, file, first line. Ids start at 1.
    return message(at + 1, name, name, text(file), Math.max(0, line))
  })
  // A pprof Location: id, mapping, address, and a Line with the function's id and the line number.
  const locations = frames.map(([, , line], at) => message(at + 1, [], [], message(at + 1, Math.max(0, line))))
  const perUnit = samples / (stacks.reduce((sum, [, value]) => sum + value, 0) || 1)
  // Each stack gets a share of `samples` in proportion to its value. Rounding the running sum keeps the total exact.
  let [sum, given] = [0, 0]
  const sampleList = stacks.map(([stack, value]) => {
    sum += value
    const count = Math.round(sum * perUnit) - given
    given += count
    const places = stack.map((frame) => frame + 1)
    return message(places, counted ? [count, value * 1_000] : value)
  })
  const comment = text(`keeper ${JSON.stringify(facts)}`)
  const nanos = [beganMs * 1e6, durationMs * 1e6]
  // The fields of pprof's Profile message, in the order of their numbers.
  const fields = [sampleTypes, sampleList, [], locations, functions, [...strings.keys()], [], [], ...nanos]
  return gzipSync(encode(write, message(...fields, valueType, period, comment)))
}
