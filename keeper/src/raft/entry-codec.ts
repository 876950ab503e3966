/** The bytes of a log entry and of a membership, on disk and between keepers. Readers throw E_CORRUPT. */

import type { ByteReader, ByteWriter } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import type { ConfState, Entry, EntryType } from './types.js'

/** The positions are stored: append only. */
const entryTypes: readonly EntryType[] = ['normal', 'confChange', 'confChangeV2']

export const writeEntry = (writer: ByteWriter, { term, index, type, data }: Entry): ByteWriter =>
  writer.uint(term).uint(index).byte(entryTypes.indexOf(type)).bytes(data)

export function readEntry(reader: ByteReader): Entry {
  const term = reader.uint()
  const index = reader.uint()
  const type = entryTypes[reader.byte()]
  if (!type) throw new KeeperError('E_CORRUPT', `entry ${index} has an unknown type`)
  return { term, index, type, data: reader.bytes() }
}

export function writeConfState(writer: ByteWriter, confState: ConfState): ByteWriter {
  for (const ids of [confState.voters, confState.learners, confState.votersOutgoing, confState.learnersNext]) {
    writer.uint(ids.length)
    for (const id of ids) writer.uint(id)
  }
  return writer.boolean(confState.autoLeave)
}

export function readConfState(reader: ByteReader): ConfState {
  const ids = (): number[] => {
    const length = reader.uint()
    if (length > reader.remaining) throw new KeeperError('E_CORRUPT', `${length} members announced`)
    return Array.from({ length }, () => reader.uint())
  }
  return { voters: ids(), learners: ids(), votersOutgoing: ids(), learnersNext: ids(), autoLeave: reader.boolean() }
}
