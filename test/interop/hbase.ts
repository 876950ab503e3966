/** An HBase master and a region server register in the keepers, while their clients write rows and change tables. */

import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import type { Argv, Program } from './program.js'
import { confined, javaWith } from './set-up.js'
import type { Scenario, Site } from './site.js'

/** HBase's default. It is longer than keepers grant by default. */
const sessionTimeoutMs = 90_000
/** HBase reaches into these packages of the JDK. */
const openedPackages = ['java.lang', 'java.nio', 'sun.nio.ch', 'jdk.internal.misc']

export const hbase: Scenario = async () => {
  const java = await javaWith('hbase', 'HbaseClient')
  return async (site) => {
    await site.startKeepers('--zookeeper-max-timeout', `${sessionTimeoutMs}ms`)
    await writeSettings(site)
    return surviveKill(site, [
      ...(await confined(java, site.folder)),
      ...openedPackages.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`),
      // HBase looks for hbase-site.xml on the class path.
      `-Xbootclasspath/a:${site.folder}`,
    ])
  }
}

async function writeSettings(site: Site): Promise<void> {
  const settings = {
    // Otherwise the master starts a ZooKeeper and a region server in its own process.
    'hbase.cluster.distributed': true,
    'hbase.zookeeper.quorum': site.addresses.join(),
    'hbase.rootdir': `file://${site.folder}/hbase`,
    'hadoop.tmp.dir': join(site.folder, 'hadoop'),
    // The local file system lacks two features that the write-ahead log uses on HDFS.
    'hbase.unsafe.stream.capability.enforce': false,
    'hbase.wal.provider': 'filesystem',
    'hbase.master.ipc.address': '127.0.0.1',
    'hbase.master.port': await freePort(),
    'hbase.regionserver.ipc.address': '127.0.0.1',
    'hbase.regionserver.port': await freePort(),
    // No web pages.
    'hbase.master.info.port': -1,
    'hbase.regionserver.info.port': -1,
  }
  const properties = Object.entries(settings).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  )
  await writeFile(
    join(site.folder, 'hbase-site.xml'),
    ['<configuration>', ...properties, '</configuration>'].join('\n'),
  )
}

async function surviveKill(site: Site, java: Argv): Promise<string> {
  console.log('  starting the master and the region server')
  const master = site.start('master', [...java, 'org.apache.hadoop.hbase.master.HMaster', 'start'])
  site.start('region server', [...java, 'org.apache.hadoop.hbase.regionserver.HRegionServer', 'start'])
  await master.until('its start', () => master.log.includes('Master has completed initialization'))
  const startClient = (name: string): Program => site.start(name, [...java, 'HbaseClient'])
  const admin = startClient('admin')
  const writer = startClient('writer')
  assert.equal(await admin.ask('create orders'), 'ok')
  const servers = await site.withClient((client) => client.names('/hbase/rs'))
  assert.equal(servers.length, 1, 'the region server is not in the keepers')
  const registration = (): Promise<unknown> =>
    site.nodes('/hbase/master', `/hbase/rs/${servers[0]}`, '/hbase/meta-region-server')
  const before = await registration()
  await site.leadAtOwner('/hbase/master', sessionTimeoutMs)

  let tablesMade = 0
  const rows: string[] = []
  // Each table takes megabytes of the region server's heap, so none stays.
  const useTable = async (): Promise<void> => {
    const table = `table-${tablesMade++}`
    assert.equal(await admin.ask(`create ${table}`), 'ok')
    await putAndGet(admin, table, 'first')
    assert.equal(await admin.ask(`drop ${table}`), 'ok')
  }
  const write = async (): Promise<void> => {
    const row = `row-${rows.length}`
    await putAndGet(writer, 'orders', row)
    rows.push(row)
  }
  await site.killLeaderDuring([useTable, write], sessionTimeoutMs)
  assert.deepEqual(await registration(), before, 'a server lost its session, or the meta table moved')

  // A new client knows the servers only from the keepers.
  const reader = startClient('reader')
  assert.deepEqual((await reader.ask('rows orders')).split(' '), rows.sort())
  assert.equal(await reader.ask('tables'), 'orders')
  assert.equal(await reader.ask('create afterwards'), 'ok')
  await putAndGet(reader, 'afterwards', 'first')
  assert((await site.withClient((client) => client.names('/hbase/table'))).includes('afterwards'))
  console.log(`  ${rows.length} rows survived, and ${tablesMade} tables were made and dropped; a new table works`)
  return reader.ask('version')
}

async function putAndGet(client: Program, table: string, row: string): Promise<void> {
  const value = `value-of-${row}`
  assert.equal(await client.ask(`put ${table} ${row} ${value}`), 'ok')
  assert.equal(await client.ask(`get ${table} ${row}`), value)
}
