import { expect, test } from 'vitest'
import { encodeText } from '../../../keeper/src/base/codec.js'
import type { ConfigRecord } from '../../../keeper/src/model/records/config.js'
import { encodeRecord, recordKey } from '../../../keeper/src/model/records.js'
import type { Event } from '../../../keeper/src/store/types.js'
import { type CommandCall, checkCommands } from './commands.js'

const record = (hash: string): ConfigRecord => ({
  v: 1,
  name: 'cli/room',
  audience: { labels: {} },
  overlays: [],
  variants: [{ overlays: [], hash, revision: 0 }],
  files: [],
  changeSet: 'c',
})

/** The config gets the value n at this revision. */
const written = (n: number, modRevision: number): Event => ({
  keyspace: 'system',
  type: 'put',
  kv: {
    key: recordKey('default', 'config', 'cli/room'),
    value: encodeRecord('config', record(String(n))),
    createRevision: 1,
    modRevision,
    version: 1,
    lease: 0n,
  },
})
const answered = (n: number, revision: number, changed = true): CommandCall => ({
  kind: 'publish',
  n,
  revision,
  changed,
  names: changed ? ['cli/room'] : [],
})

test('each request has one effect, and its answer is of that effect', () => {
  const check = (calls: readonly CommandCall[], events: readonly Event[]) => () =>
    checkCommands('cli/room', calls, events, (n) => encodeText(`{"n":${n}}`))
  expect(check([answered(1, 5), answered(2, 7)], [written(1, 5), written(2, 7)])).not.toThrow()
  expect(check([answered(1, 5)], [written(1, 5), written(0, 6)])).toThrow('written 2 times by 1 requests')
  expect(check([answered(1, 6, false)], [written(1, 5)])).toThrow('answered unchanged r6')
  expect(check([answered(1, 5)], [written(0, 5)])).toThrow('is n0 r5')
  expect(check([{ kind: 'release', isReleased: true }], [])).toThrow('released 0 times, told 1')
})
