/** The four-letter words that list sessions and watches. */

import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { hexOf } from '../../keeper/src/features/zookeeper/wire.js'
import { keeperCommand } from '../harness/command-line.js'
import { writeTree } from '../harness/tree.js'
import { askWord, auth, create, exists, Flag, multi } from './client.js'
import { newClient, newFolder, newKeeper, portOf } from './servers.js'

test('dump, wchs, wchc and wchp show the paths that the ACLs and the access file let a client see', async () => {
  const folder = await newFolder()
  const keeper = await newKeeper(join(folder, 'data'))
  const word = (letters) => askWord(portOf(keeper), letters)
  const [holder, watcher] = [await newClient(keeper), await newClient(keeper)]
  const [held, watching] = [holder, watcher].map(({ session }) => hexOf(session))
  const mine = [{ scheme: 'auth', id: '', permissions: 31 }]
  const locks = ['/a/lock', '/b/lock', '/private/lock']
  await holder.codes(auth('digest', 'app:pw'), create('/a'), create('/b'), create('/private', '', 0, mine))
  await holder.codes(...locks.map((path) => create(path, '', Flag.ephemeral)), exists('/private/no/such', true))
  await holder.must(exists('/a/lock', true))
  await watcher.codes(exists('/a/lock', true), exists('/b/lock', true))

  const dump = await word('dump')
  expect(dump).toContain(`Global Sessions(2):\n`)
  expect(dump).toContain(`${watching}\t40000ms\n`)
  expect(dump).toContain(`Sessions with Ephemerals (1):\n${held}:\n\t/a/lock\n\t/b/lock\nPaths that`)
  expect(dump).toContain(`\tip: /127.0.0.1:${holder.socket.localPort} sessionId: ${held}\n`)
  expect(await word('wchs')).toBe('2 connections watching 3 paths\nTotal watches:4\n')
  expect(await word('wchc')).toContain(`${held}\n\t/a/lock\n${watching}\n\t/a/lock\n\t/b/lock\n`)
  expect(await word('wchp')).toContain(`/a/lock\n\t${held}\n\t${watching}\n/b/lock\n\t${watching}\n`)
  const listed = async () => (await Promise.all(['dump', 'wchc', 'wchp'].map(word))).join()
  expect(await listed()).not.toContain('private')

  const token = (await keeperCommand(['token', 'create', 'admin', '--endpoints', keeper.endpoint])).stdout.trim()
  const admit = async (...on) => {
    const lines = [
      { who: 'token:admin', may: ['all'] },
      {
        who: `digest:app:${createHash('sha1').update('app:pw').digest('base64')}`,
        may: ['read', 'write'],
        on: ['zk:/'],
      },
      { who: 'anonymous', may: ['read'], on },
    ]
    await writeTree(folder, { 'access/_keeper/access.yaml': JSON.stringify(lines) })
    const env = { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_TOKEN: token }
    expect(await keeperCommand(['apply', join(folder, 'access')], env)).toMatchObject({ code: 0 })
  }
  await admit('zk:/zookeeper', 'zk:/a')
  expect(await word('dump')).toContain('\t/a/lock\nPaths that this client may not read, and that are not shown: 2\n')
  expect(await listed()).not.toContain('/b')
  await admit('zk:/a')
  for (const letters of ['dump', 'wchs', 'wchc', 'wchp'])
    expect(await word(letters)).toBe(
      `${letters} is not executed because it needs the permission read on zk:/zookeeper.\n`,
    )
})

test('dump ends at its limit, and says so', async () => {
  const keeper = await newKeeper(await newFolder())
  const batch = 10_000
  for (let made = 0; made <= limits.zkListedLinesMax; made += batch) {
    const creates = Array.from({ length: batch }, (_, at) => create(`/n${made + at}`, '', Flag.ephemeral))
    await (await newClient(keeper)).must(multi(...creates))
  }
  const dump = await askWord(portOf(keeper), 'dump')
  expect(dump.match(/^\t\/n/gm)).toHaveLength(limits.zkListedLinesMax)
  expect(dump).toContain(`The list ends after ${limits.zkListedLinesMax} paths.`)
})
