/** Helpers for the generated codecs. */

import { WireReader } from './wire-reader.js'
import { type Numbers, WireWriter } from './wire-writer.js'

/** The writable form of a message's list or map, which the decoder fills. */
export type Mutable<T> = T extends readonly (infer Item)[] ? Item[] : { -readonly [Key in keyof T]: T[Key] }

export const noBytes: Buffer = Buffer.alloc(0)

/** All codecs share one writer, because encoding is synchronous. */
const writer = new WireWriter()

export interface MessageCodec {
  write(writer: WireWriter, message: object): void
  read(reader: WireReader, end: number): object
}

export function encode<Message>(
  write: (writer: WireWriter, message: Message) => void,
  message: Message,
  numbers: Numbers = 'exact',
): Buffer {
  try {
    writer.numbers = numbers
    write(writer, message)
    return writer.finish()
  } catch (thrown) {
    writer.reset()
    throw thrown
  }
}

export const decode = <Output>(read: (reader: WireReader, end: number) => Output, bytes: Uint8Array): Output =>
  read(new WireReader(bytes), bytes.length)

// The protobuf tags of a map entry's key (field 1) and value (field 2), both length-delimited.
const KEY = 10
const VALUE = 18

export function readEntry(reader: WireReader, end: number, into: Record<string, string>): void {
  let key = ''
  let value = ''
  while (reader.at < end) {
    const tag = reader.varint()
    if (tag === KEY) key = reader.string()
    else if (tag === VALUE) value = reader.string()
    else reader.skip(tag)
  }
  reader.close(end)
  setEntry(into, key, value)
}

export function readMessageEntry<Value>(
  reader: WireReader,
  end: number,
  into: Record<string, Value>,
  read: (reader: WireReader, end: number) => Value,
): void {
  // Reading zero bytes gives the default message, for an entry without a value.
  let [key, value] = ['', read(reader, reader.at)]
  while (reader.at < end) {
    const tag = reader.varint()
    if (tag === KEY) key = reader.string()
    else if (tag === VALUE) value = read(reader, reader.inner(end))
    else reader.skip(tag)
  }
  reader.close(end)
  setEntry(into, key, value)
}

/** Sets an own property, also for an inherited key such as `__proto__`. Defining one is several times slower. */
function setEntry<Value>(into: Record<string, Value>, key: string, value: Value): void {
  if (!(key in into)) into[key] = value
  else Object.defineProperty(into, key, { value, enumerable: true, configurable: true, writable: true })
}

export function readPacked<Item>(reader: WireReader, end: number, into: Item[], read: () => Item): void {
  while (reader.at < end) into.push(read())
  reader.close(end)
}
