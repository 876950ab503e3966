import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { expect, test } from 'vitest'
import { type Ended, keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, until, withFolder } from '../harness/keeper-process.js'

const pem = '-----BEGIN PRIVATE KEY-----\nMC4CAQAw\n-----END PRIVATE KEY-----\n'

test('a polled config gets a key with its newline', () =>
  withFolder(async (folder) => {
    const [configDir, sealingKey, keyFile] = [join(folder, 'config'), join(folder, 'seal'), join(folder, 'key.pem')]
    await mkdir(join(configDir, 'push'), { recursive: true })
    await writeFile(join(configDir, 'push/room.json'), '{}')
    await writeFile(keyFile, pem)
    await keeperCommand(['secret', 'keygen', sealingKey])
    const extra = ['--secret-key-file', sealingKey, '--config-poll', '100ms', '--source', 'git']
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir, extra })
    const run = (...args: string[]): Promise<Ended> => keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint })
    let service: Keeper | undefined
    try {
      expect(await run('secret', 'put', 'key', '--from-file', keyFile)).toMatchObject({ code: 0, stderr: '' })
      await writeFile(keyFile, 'word\n')
      await run('secret', 'put', 'cut', '--from-file', keyFile)
      await run('secret', 'put', 'whole', '--from-file', keyFile, '--keep-newline')
      service = await Keeper.join({
        cluster: 'push',
        role: 'room',
        instance: 'room-1',
        endpoints: [keeper.endpoint],
        stateDir: false,
      })
      const room = await service.config<object>('push/room')
      const [key, cut, whole] = ['${secret:key}', '${secret:cut}', '${secret:whole}']
      await writeFile(join(configDir, 'push/room.json'), JSON.stringify({ key, cut, whole }))
      await until('the edit to arrive', async () => 'whole' in room.value)
      expect(room.value).toEqual({ key: pem, cut: 'word', whole: 'word\n' })
    } finally {
      await service?.leave()
      await keeper.kill('SIGTERM')
    }
  }))

test('apply takes 1.10 for a role whose argument was stored as the number 1.1', () =>
  withFolder(async (folder) => {
    const roles = join(folder, 'config/_keeper/roles/push')
    await mkdir(roles, { recursive: true })
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
    const run = (...args: string[]): Promise<Ended> => keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint })
    try {
      for (const version of ['1.1', '1.10']) {
        await writeFile(join(roles, 'room.yaml'), `deploy: { count: 0, command: [room, ${version}] }`)
        const { code, stderr } = await run('apply', join(folder, 'config'))
        expect(code, stderr).toBe(0)
      }
      expect((await run('get', '_keeper/roles/push/room#/deploy/command/1')).stdout).toBe('"1.10"\n')
    } finally {
      await keeper.kill('SIGTERM')
    }
  }))
