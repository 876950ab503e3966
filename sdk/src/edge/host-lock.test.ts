import { spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { takeHostLock } from './host-lock.js'
import { platform, platformOf } from './platform.js'

test('a lock has one holder, and is free after `close`', async () => {
  const name = randomUUID()
  for (let round = 0; round < 2; round++) {
    const lock = await takeHostLock(name)
    expect(lock).toBeDefined()
    expect(await takeHostLock(name)).toBeUndefined()
    lock?.close()
  }
})

test.skipIf(platform.sockets === 'pipe')(
  'on macOS, one of many callers gets the lock of a killed process',
  async () => {
    const name = randomUUID()
    const path = join(tmpdir(), name)
    const code = `net.createServer().listen(process.argv[1], () => process.kill(process.pid, 'SIGKILL'))`
    spawnSync(process.execPath, ['-e', code, path])
    expect(existsSync(path)).toBe(true)
    const take = () => takeHostLock(name, platformOf('darwin'))
    const locks = [...(await Promise.all(Array.from({ length: 20 }, take))), await take()]
    for (const lock of locks) lock?.close()
    expect(locks.filter(Boolean)).toHaveLength(1)
  },
)
