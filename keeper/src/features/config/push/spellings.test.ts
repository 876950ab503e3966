import { expect, onTestFinished, test, vi } from 'vitest'
import { CLUSTER_VERSION } from '../../../base/cluster-versions.js'
import { limits } from '../../../base/limits.js'
import { openApi } from '../../../session/grpc/testing/api-fixture.js'
import { TAKES_SPELLINGS } from '../../../session/hub/hello.js'
import { TestClient } from '../../../session/testing/test-client.js'

async function published(files: Record<string, string>) {
  const fixture = await openApi()
  onTestFinished(() => fixture.close())
  vi.spyOn(fixture.member.store, 'clusterVersion').mockReturnValue(CLUSTER_VERSION)
  await fixture.publish(files)
  /** Returns a function that gives the changes that the client has got. */
  const join = async (instance: string, features: bigint) => {
    const client = await TestClient.join(fixture.hub, instance, {
      subscriptions: ['push/room'],
      features: Number(features),
    })
    await expect.poll(() => client.pushes, { timeout: 10_000 }).toHaveLength(1)
    return () => client.pushes.map(({ changes }) => changes[0])
  }
  return { fixture, join }
}

test('only a client that writes files gets a spelling, and that of its own overlays', async () => {
  const { join } = await published({
    'push/room.ini': 'z = 1\na = "x"\n',
    'push/room@instance=room-3.ini': "a = 'x'\n",
  })
  const clients = [
    await join('room-1', 0n),
    await join('room-2', TAKES_SPELLINGS),
    await join('room-3', TAKES_SPELLINGS),
  ]
  const changes = clients.flatMap((got) => got())
  expect(changes.map(({ syntax }) => syntax)).toEqual([
    'ini.ini',
    'ini.ini.source\nz = 1\na = "x"\n',
    "ini.ini.source\nz = 1\na = 'x'\n",
  ])
  for (const { value, secret } of changes)
    expect([value.toString().trimEnd(), secret]).toEqual(['{"a":"x","z":"1"}', false])
})

test('a new order goes to the clients that write files, and to no other', async () => {
  const { fixture, join } = await published({ 'push/room.yaml': 'a: 1\nb: 2\n' })
  const plain = await join('room-1', 0n)
  const writer = await join('room-2', TAKES_SPELLINGS)
  await fixture.publish({ 'push/room.yaml': 'b: 2\na: 1\n' })
  await expect.poll(() => writer().at(1)?.syntax).toBe('yaml.yaml.source\nb: 2\na: 1\n')
  expect(Number(writer()[1].revision)).toBeGreaterThan(Number(writer()[0].revision))
  expect(plain()).toHaveLength(1)
})

test('a file that is too large for the thread of Raft is rewritten in another', async () => {
  const comment = `#${'-'.repeat(limits.spellingQuickBytesMax)}\n`
  const { join } = await published({ 'push/room.yaml': `${comment}a: 1\n`, 'push/room@role=room.yaml': 'a: 2' })
  const writer = await join('room-1', TAKES_SPELLINGS)
  expect(writer()[0].syntax).toBe(`yaml.yaml.source\n${comment}a: 2\n`)
})

test('a client is told why the file cannot hold a value', async () => {
  const { join } = await published({ 'push/room.ini': 'a = 1', 'push/room@role=room.yaml': 'a: [[1]]' })
  const writer = await join('room-1', TAKES_SPELLINGS)
  expect(writer()[0].syntax).toMatch(
    /^ini\.ini\.refused\.INI cannot hold the lists or objects in the list \/a: [^\n]*$/,
  )
})
