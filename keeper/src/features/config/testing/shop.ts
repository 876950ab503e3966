/** A test fixture: a publisher on the real store that takes files as strings. */

import { systemClock } from '../../../base/clock.js'
import { seededRandom } from '../../../base/testing/seeded-random.js'
import { compileTree } from '../../../compiler/config/compiler.js'
import { tree } from '../../../compiler/testing/tree.js'
import { historyKey } from '../../../model/history.js'
import type { HistoryRecord } from '../../../model/records/config.js'
import type { ProcessIdentity } from '../../../model/records/process.js'
import { encodeRecord, recordKey } from '../../../model/records.js'
import { putOf } from '../../../model/writes.js'
import { type LogMember, SharedLog } from '../../../session/testing/shared-log.js'
import { txnBody } from '../../../store/testing/memory-state.js'
import { Publisher } from '../publish/publisher.js'
import type { PublishRequest } from '../requests.js'
import type { PublishResult } from '../types.js'

export type ShopFiles = Readonly<Record<string, string>>

export interface Shop {
  readonly log: SharedLog
  readonly member: LogMember
  readonly publisher: Publisher
  publish(files: ShopFiles, request?: Partial<PublishRequest>): Promise<PublishResult>
  /** Writes the record of a live process. */
  enter(cluster: string, role: string, instance: string, labels?: Record<string, string>): void
  remember(name: string, revision: number, record: HistoryRecord): void
  /** The base value of a config; undefined when it is removed or not there. */
  value(name: string): unknown
}

export const compiled = (files: ShopFiles) => compileTree(tree(files))

export function makeShop(): Shop {
  const log = new SharedLog(systemClock, ['n1'])
  const [member] = log.members
  if (!member) throw new Error('a shop needs a member')
  const publisher = new Publisher({ member, clock: systemClock, random: seededRandom(1) })
  return {
    log,
    member,
    publisher,
    publish: (files, request = {}) =>
      publisher.publish({
        source: 'dir:a',
        output: compiled(files),
        author: 'ops',
        reason: 'because',
        action: 'apply',
        ...request,
      }),
    enter(cluster, role, instance, labels = {}) {
      put(
        log,
        recordKey('default', 'instance', cluster, role, instance),
        instanceValue({ cluster, role, instance, labels }),
      )
    },
    remember: (name, revision, record) =>
      put(log, historyKey('default', name, revision), encodeRecord('history', record)),
    value(name) {
      const kv = member.store.get('system', recordKey('default', 'config', name))
      const record = kv && JSON.parse(Buffer.from(kv.value).toString())
      const bytes = record?.variants[0] && member.store.blob(record.variants[0].hash)
      return bytes && JSON.parse(Buffer.from(bytes).toString())
    },
  }
}

const instanceValue = (who: Pick<ProcessIdentity, 'cluster' | 'role' | 'instance' | 'labels'>): Uint8Array =>
  encodeRecord('instance', {
    v: 1,
    session: '1',
    startedWallMs: 0,
    identity: { ...who, incarnation: 'i', addresses: {}, host: 'h', pid: 1, sdk: 'test' },
  })

export function put(log: Pick<SharedLog, 'apply'>, key: Uint8Array, value: Uint8Array): void {
  const [result] = log.apply([{ principal: 'test', body: txnBody({ success: [putOf(key, value)] }, 'system') }])
  if (!result?.ok) throw new Error(`a test's put was refused: ${result?.message}`)
}
