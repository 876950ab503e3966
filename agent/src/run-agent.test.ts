import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { allowedUser } from './permissions/allow-list.js'
import { withDefaultUser } from './run-agent.js'

let dataDir: string
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'keeper-default-user-'))
  await mkdir(join(dataDir, 'processes/shop,web,web-0'), { recursive: true })
})
afterEach(() => rm(dataDir, { recursive: true }))

/** The user of a role without one, under an agent that starts with these users. */
async function userUnder(...names: string[]) {
  const allowed = await withDefaultUser({ users: names.map((name) => ({ name })), folders: ['/'] }, dataDir)
  return allowedUser(allowed, undefined).name
}

test('a role without a user keeps the former only user, as long as that is allowed', async () => {
  await expect(userUnder('root', 'app')).rejects.toThrow('deploy.user is missing')
  expect(await userUnder('app')).toBe('app')
  expect(await userUnder('root', 'app')).toBe('app')
  await expect(userUnder('root', 'redis')).rejects.toThrow('deploy.user is missing')
})

test('a second user that comes with the upgrade of the agent breaks no role', async () => {
  const order = { path: 'shop/web/web-0', program: { command: ['x'] } }
  const started = { id: {}, launch: { order, user: { name: 'app' } } }
  const state = { v: 1, order, report: { exits: [] }, ports: {}, started }
  await writeFile(join(dataDir, 'processes/shop,web,web-0/state.json'), JSON.stringify(state))
  expect(await userUnder('root', 'app')).toBe('app')
})
