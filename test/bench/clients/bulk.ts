/** Writes, reads and deletes many keys at once, at Keeper and at etcd. */

import { Keeper } from '@keeper/sdk'
import { KeeperClient } from '../../../keeper/src/client/client.js'
import { dial } from './grpc-stream.js'
import { callEtcd } from './lean-etcd.js'

export const bulkPrefix = 'many/'
/** etcd takes at most 128 operations in a transaction. */
export const putsAtOnce = 100

const range = { key: Buffer.from(bulkPrefix), rangeEnd: Buffer.from('many0') }
const timeoutMs = 120_000

export interface BulkClient {
  /** One transaction. */
  putAll(entries: readonly { readonly key: string; readonly value: Buffer }[]): Promise<void>
  /** Reads the keys of `bulkPrefix` with their values, and gives their number. */
  readAll(): Promise<number>
  /** Deletes them in one request, and gives their number. */
  deleteAll(): Promise<number>
  close(): Promise<void>
}

/** The SDK reads a range in pages. */
export async function openKeeperBulk(endpoint: string): Promise<BulkClient> {
  const endpoints = [endpoint]
  const keeper = await Keeper.join({ cluster: 'bench', role: 'load', instance: 'busy', endpoints, stateDir: false })
  const client = new KeeperClient(endpoints, { deadlineMs: timeoutMs })
  return {
    async putAll(entries) {
      await keeper.kv.txn({ success: entries.map(({ key, value }) => ({ put: key, value })) })
    },
    readAll: async () => (await keeper.kv.range({ prefix: bulkPrefix }, { timeoutMs })).entries.length,
    async deleteAll() {
      const { txn } = await client.call('kv', 'Txn', { txn: { success: [{ delete: range }] } })
      return Number(txn?.results[0]?.delete?.deleted)
    },
    async close() {
      client.close()
      await keeper.leave()
    },
  }
}

/** It reads a range in one request, as etcd's own clients do. */
export async function openEtcdBulk(endpoint: string): Promise<BulkClient> {
  const connection = await dial(endpoint, undefined)
  return {
    async putAll(entries) {
      const success = entries.map(({ key, value }) => ({ requestPut: { key: Buffer.from(key), value } }))
      await callEtcd(connection, 'KV/Txn', { success }).answer
    },
    readAll: async () => Number((await callEtcd(connection, 'KV/Range', range).answer).count),
    deleteAll: async () => Number((await callEtcd(connection, 'KV/DeleteRange', range).answer).deleted),
    close: async () => connection.close(),
  }
}
