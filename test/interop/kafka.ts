/** A Kafka broker keeps its metadata in the keepers, while its clients make topics and send messages. */

import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Op } from '../../keeper/src/features/zookeeper/wire.js'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { set } from '../zookeeper/client.js'
import type { Argv, Program } from './program.js'
import { javaWith } from './set-up.js'
import type { Scenario, Site } from './site.js'

/** Kafka's default. */
const sessionTimeoutMs = 18_000
const noAuth = -102

export const kafka: Scenario = async () => {
  const java = await javaWith('kafka', 'KafkaClient')
  return async (site) => {
    await site.startKeepers()
    return surviveKill(site, java)
  }
}

export const kafkaWithSasl: Scenario = async () => {
  const java = await javaWith('kafka', 'KafkaClient')
  return async (site) => {
    const jaas = join(site.folder, 'jaas.conf')
    const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
    await writeFile(
      jaas,
      `Server { ${module} user_kafka="secret"; };\nClient { ${module} username="kafka" password="secret"; };\n`,
    )
    await site.startKeepers('--zookeeper-jaas-file', jaas)
    const login = `-Djava.security.auth.login.config=${jaas}`
    const version = await surviveKill(site, [...java, login], 'zookeeper.set.acl=true')
    await site.withClient(async (anonymous) => {
      for (const path of ['/brokers/topics/orders', '/brokers/topics/afterwards']) {
        const acl = (await anonymous.must([Op.getAcl, (to) => to.text(path)])).acl()
        assert.deepEqual(acl.map(({ scheme, id }) => `${scheme}:${id}`).sort(), ['sasl:kafka', 'world:anyone'])
        assert.deepEqual(await anonymous.codes(set(path, '')), [noAuth])
      }
    })
    console.log('  the topics belong to sasl:kafka, and an anonymous client cannot write them')
    return version
  }
}

async function surviveKill(site: Site, java: Argv, ...extraSettings: string[]): Promise<string> {
  const address = await freeAddress()
  const settings = [
    'broker.id=1',
    `listeners=PLAINTEXT://${address}`,
    'log.dirs=kafka',
    'auto.create.topics.enable=false',
    `zookeeper.connect=${site.addresses.join()}`,
    ...extraSettings,
  ]
  await writeFile(join(site.folder, 'server.properties'), settings.join('\n'))
  const startBroker = async (): Promise<Program> => {
    console.log('  starting the broker')
    const broker = site.start('broker', [...java, 'kafka.Kafka', 'server.properties'])
    await broker.until('its start', () => broker.log.includes('[KafkaServer id=1] started'))
    return broker
  }
  const broker = await startBroker()
  await site.leadAtClient()
  const admin = site.start('admin', [...java, 'KafkaClient', address])
  const producer = site.start('producer', [...java, 'KafkaClient', address])
  assert.equal(await admin.ask('create orders'), 'ok')
  const registration = (): Promise<unknown> => site.nodes('/brokers/ids/1', '/controller', '/controller_epoch')
  const before = await registration()

  const topics = ['orders']
  const messages: string[] = []
  let leaderless: string | undefined
  const makeTopic = async (): Promise<void> => {
    const topic = `topic-${topics.length}`
    const answer = await admin.ask(`create ${topic}`)
    topics.push(topic)
    if (answer !== 'timeout') return assert.equal(await admin.ask(`send ${topic} first`), '0')
    // The kill may lose the reply to one create. Kafka's controller repeats it, fails at its own node, and leaves that
    // partition without a leader until its restart.
    assert.equal(leaderless, undefined, 'a second topic has no leader')
    assert.match(broker.log, new RegExp(`partition ${topic}-0 from NewPartition to OnlinePartition\\n.*NodeExists`))
    leaderless = topic
  }
  const send = async (): Promise<void> => {
    const message = `message-${messages.length}`
    await producer.ask(`send orders ${message}`)
    messages.push(message)
  }
  await site.killLeaderDuring([makeTopic, send], sessionTimeoutMs)
  assert.deepEqual(await registration(), before, 'the broker lost its session, or the controller was elected again')
  await admin.ask(`delete ${topics.pop()}`)
  await broker.until('the deletion of a topic', () =>
    site.withClient(async (client) => (await client.names('/admin/delete_topics')).length === 0),
  )

  // A restarted broker knows only the topics that the keepers have.
  await broker.kill('SIGTERM')
  await startBroker()
  assert.deepEqual((await producer.ask('read orders')).split(' '), messages)
  assert.deepEqual((await admin.ask('topics')).split(' '), topics.sort())
  if (leaderless) assert.equal(await admin.ask(`send ${leaderless} first`), '0')
  assert.equal(await admin.ask('create afterwards'), 'ok')
  await producer.ask('send afterwards hello')
  assert.equal(await producer.ask('read afterwards'), 'hello')
  console.log(`  ${topics.length} topics and ${messages.length} messages survived; a new topic works`)
  return admin.ask('version')
}
