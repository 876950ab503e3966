/** Start-only keys: those that a program reads only when it starts, so that their change needs a restart. */

import { sortedRules } from '@keeper/proto/wire'
import { briefList } from '../base/brief-list.js'
import type { ConfigRecord } from './records/config.js'

type Marks = { readonly [Key in 'startOnly' | 'startOnlyBefore']?: ConfigRecord[Key] | undefined }

/**
 * The field that keeps the marks of the previous revision. A mark still counts for the change that removes it, or the
 * undo of a change that added it would leave the programs with the undone value.
 */
export const earlierMarks = (record: Marks, before: Marks | undefined): Pick<ConfigRecord, 'startOnlyBefore'> =>
  before?.startOnly && String(before.startOnly) !== String(record.startOnly)
    ? { startOnlyBefore: before.startOnly }
    : {}

/** The rules that go with the values of a revision; undefined if there are none. */
export const startOnlyOf = ({ startOnly, startOnlyBefore }: Marks): readonly string[] | undefined =>
  startOnlyBefore ? sortedRules([...(startOnly ?? []), ...startOnlyBefore]) : startOnly

/** `/buckets is read only at the start`. The empty pointer is the whole value. */
export const startOnlyText = (keys: readonly string[]): string =>
  `${briefList(keys.map((key) => key || 'the value'))} ${keys.length === 1 ? 'is' : 'are'} read only at the start`
