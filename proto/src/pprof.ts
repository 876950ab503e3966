/** Writes pprof. The SDK has no dependencies, so it cannot use a library for this. */

import { gzipSync } from 'node:zlib'
import { encode } from './wire-codec.js'
import type { WireWriter } from './wire-writer.js'

/** Where a process spends its time or memory. */
export interface Profile {
  /** Name, file and line of each function. */
  readonly frames: readonly (readonly [name: string, file: string, line: number])[]
  /** Frames from the innermost outwards, and microseconds. */
  readonly stacks: readonly (readonly [readonly number[], number])[]
  /** In which the process was busy. */
  readonly samples: number
  readonly durationMs: number
  /** The longest time for which profiling held the process. */
  readonly pauseMs: number
  /** The stacks have bytes in use in place of microseconds. */
  readonly heap?: true
  /** The stacks have numbers of goroutines, or microseconds of waiting for mutexes. */
  readonly kind?: 'goroutine' | 'mutex'
}

/** A message as its fields from number 1 on. A list in place of a message repeats the field. */
type Message = { readonly fields: readonly (Value | readonly Value[])[] }
type Value = number | string | Message

const message = (...fields: Message['fields']): Message => ({ fields })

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

const units = {
  cpu: { counted: 'samples', type: ['cpu', 'nanoseconds'], period: 1e9 / 97 },
  mutex: { counted: 'contentions', type: ['delay', 'nanoseconds'], period: 1 },
  heap: { counted: '', type: ['inuse_space', 'bytes'], period: 1 },
  goroutine: { counted: '', type: ['goroutine', 'count'], period: 1 },
} as const

/** As `go tool pprof` and speedscope read it, gzipped. */
export function pprofOf({ frames, stacks, samples, durationMs, heap, kind }: Profile): Buffer {
  const strings = new Map([['', 0]])
  const text = (one: string): number => strings.get(one) ?? strings.set(one, strings.size).size - 1
  const { counted, type, period } = units[kind ?? (heap ? 'heap' : 'cpu')]
  const valueType = message(text(type[0]), text(type[1]))
  const sampleTypes = counted ? [message(text(counted), text('count')), valueType] : valueType
  const functions = frames.map(([plain, file, line], at) => {
    // pprof adds up functions by their names alone.
    const name = text(plain === '(anonymous)' ? `anonymous@${file}:${line}` : plain)
    return message(at + 1, name, name, text(file), Math.max(0, line))
  })
  const locations = frames.map(([, , line], at) => message(at + 1, [], [], message(at + 1, Math.max(0, line))))
  const perUnit = samples / (stacks.reduce((sum, [, value]) => sum + value, 0) || 1)
  // The counts add up to `samples`, whatever the rounding.
  let [sum, given] = [0, 0]
  const sampleList = stacks.map(([stack, value]) => {
    sum += value
    const count = Math.round(sum * perUnit) - given
    given += count
    const places = stack.map((frame) => frame + 1)
    return message(places, counted ? [count, value * 1_000] : value)
  })
  const [table, nanos] = [[...strings.keys()], durationMs * 1e6]
  const fields = [sampleTypes, sampleList, [], locations, functions, table, [], [], [], nanos, valueType, period]
  return gzipSync(encode(write, { fields }))
}
