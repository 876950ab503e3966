/** Which saves count as a backup, and where a backup shows. `backup-symptoms.test.ts` has the policy. */

import { randomBytes } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client, credentials } from '@grpc/grpc-js'
import { services } from '@keeper/proto'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-backup-'))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

async function start(name: string, ...extra: string[]) {
  const dataDir = join(folder, name)
  const keeper = await KeeperProcess.start({ dataDir, extra })
  onTestFinished(async () => void (await keeper.kill('SIGKILL')))
  const env = { KEEPER_ENDPOINTS: keeper.endpoint }
  const run = (...args: string[]) => keeperCommand(args, env)
  const status = async () => JSON.parse((await run('status', '--output', 'json')).stdout)
  return { keeper, dataDir, env, run, status }
}

test('a missing backup is a problem with advice; a save shows in the status and the metric, but not after a restore', async () => {
  const { keeper, run, status } = await start('watched', '--backup-max-age', '1s')
  const metric = async () =>
    Number(
      /^keeper_last_backup_timestamp_seconds (\S+)/m.exec(
        await (await fetch(`http://${keeper.ready.http}/metrics`)).text(),
      )[1],
    )
  await expect.poll(async () => (await run('status', '--check')).code).toBe(1)
  expect((await run('status')).stdout).toMatch(
    /^backup: .*no recent backup.*journalctl -u keeper-backup.*systemctl status keeper-backup.*no backup is recorded/s,
  )
  expect(await metric()).toBe(0)

  const files = ['first', 'second'].map((name) => join(folder, name))
  for (const file of files)
    expect(JSON.parse((await run('snapshot', 'save', '--out', file, '--output', 'json')).stdout).recorded).toBe(true)
  const wallMs = Math.floor(JSON.parse((await run('snapshot', 'status', files[1], '--output', 'json')).stdout).wallMs)
  expect([(await status()).lastBackupMs, await metric()]).toEqual([wallMs, wallMs / 1_000])
  expect((await run('status')).stdout).toContain(`ago · ${new Date(wallMs).toISOString()} · a problem after 1 s`)

  await run('snapshot', 'restore', files[1], '--data-dir', join(folder, 'restored'))
  const restored = await start('restored', '--backup-max-age', '1h')
  expect(await restored.status()).toMatchObject({ lastBackupMs: 0, backupMaxAgeMs: 3_600_000, problems: [] })
})

test('a closed keeper expects a backup within 26 hours, unless its file turns that off', async () => {
  await writeTree(folder, { 'off.yaml': 'closed: true\nbackupMaxAge: off\n' })
  const maxAgeOf = async (name: string, ...extra: string[]) => {
    const { env, dataDir, run } = await start(name, ...extra)
    const [KEEPER_TOKEN] = (await run('access', 'init', '--data-dir', dataDir)).stdout.split('\n')
    return JSON.parse((await keeperCommand(['status', '--output', 'json'], { ...env, KEEPER_TOKEN })).stdout)
      .backupMaxAgeMs
  }
  const ages = [maxAgeOf('closed', '--closed'), maxAgeOf('off', '-f', join(folder, 'off.yaml'))]
  expect(await Promise.all(ages)).toEqual([26 * 3_600_000, 0])
})

test('the permission `backup` saves a snapshot, and allows nothing else', async () => {
  const { env, run } = await start('narrow')
  await run('token', 'create', 'admin')
  const KEEPER_TOKEN = (await run('token', 'create', 'backup')).stdout.trim()
  const file = "- { who: 'token:admin', may: [all] }\n- { who: 'token:backup', may: [backup] }\n"
  const access = await writeTree(join(folder, 'access'), { '_keeper/access.yaml': file })
  expect(await run('apply', access)).toMatchObject({ code: 0 })
  const asBackup = (...args: string[]) => keeperCommand(args, { ...env, KEEPER_TOKEN })
  const saved = await asBackup('snapshot', 'save', join(folder, 'narrow.snapshot'), '--output', 'json')
  expect(JSON.parse(saved.stdout).recorded).toBe(true)
  for (const args of [['status'], ['token', 'create', 'x'], ['kv', 'put', 'a', 'b'], ['apply', access]])
    expect((await asBackup(...args)).stderr).toContain('E_PERMISSION')
})

test('a save that is not written, not confirmed or broken off does not count; one that is taken whole does', async () => {
  const { keeper, run, status } = await start('plain')
  const client = new KeeperClient([keeper.endpoint])
  onTestFinished(() => client.close())
  const takeWhole = async (request: object) => {
    for await (const _ of await client.watch('snapshots', 'Save', request));
  }
  expect((await run('status')).stdout).not.toContain('backup')
  expect((await run('snapshot', 'save', '--out', join(folder, 'no/such/folder'))).code).not.toBe(0)
  await takeWhole({ needsConfirm: true })
  await expect(client.call('snapshots', 'Confirm', {})).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
  const foreign = { clusterId: 'other', storeEpoch: 1, wallMs: Date.now() }
  expect((await client.call('snapshots', 'Confirm', foreign)).failure.code).toBe('E_INVALID_ARGUMENT')

  // More than the client buffers, and less than both sides do: the keeper hands over its last piece at once.
  for (let at = 0; at < 12; at++) {
    const put = { key: Buffer.from(`k${at}`), value: randomBytes(limits.snapshotChunkBytes) }
    await client.call('kv', 'Txn', { txn: { success: [{ put }] } })
  }
  // A command line that does not confirm has the fixed windows of grpc-js. Those of `client` would grow to take it all.
  const older = new Client(keeper.endpoint, credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 })
  onTestFinished(() => older.close())
  const { path, requestSerialize, responseDeserialize } = services.snapshots.Save
  const stalled = older.makeServerStreamRequest(path, requestSerialize, responseDeserialize, {}).on('error', () => {})
  await stalled[Symbol.asyncIterator]().next()
  await sleep(3 * limits.backupSettleMs)
  stalled.cancel()
  expect((await status()).lastBackupMs).toBe(0)

  await takeWhole({})
  expect((await status()).lastBackupMs).toBeGreaterThan(0)
})
