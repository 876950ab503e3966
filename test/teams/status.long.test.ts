import { afterEach, expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, withFolder } from '../harness/keeper-process.js'
import { onTerminal } from '../harness/terminal.js'
import { openTeams, type Teams, team } from './two-teams.js'

let teams: Teams
afterEach(async () => {
  await teams?.close()
  teams = undefined
})

const statusAt = async (endpoint, token, ...flags) =>
  (
    await onTerminal(
      ['status', ...flags],
      { KEEPER_ENDPOINTS: endpoint, KEEPER_TOKEN: token, NO_COLOR: '1' },
      { columns: 300 },
    )
  ).shown
const status = (...words) => statusAt(teams.keeper.addresses.client, ...words)

test('status on a terminal says whether its reader sees all', async () => {
  teams = await openTeams(team('push'))
  await expect.poll(() => status('push')).toMatch(/^OK: no problems that you may see\n/)
  await expect.poll(() => status('admin')).toMatch(/^OK: no problems\n/)
  expect(await status('admin', '--verbose')).toMatch(/1 of 1 keeper up.*_keeper\/access +r\d+ +live +- +the keepers/s)
})

test('status on a terminal says who may take a suspect back, and when that is done', async () => {
  teams = await openTeams([...team('push'), { who: 'token:review', may: ['read'] }])
  const sick = await teams.joined('push', 'push/main/main-1')
  for (const size of [1, 2]) await teams.apply('push', { 'push/main.yaml': `size: ${size}` })
  sick.run({ start: () => Promise.reject(new Error('no database')) })
  await expect.poll(() => status('push')).toMatch(/To take that change back:\s+keeper undo r\d+/)
  expect(await status('review')).toMatch(/You lack the permission undo.*\s+keeper undo r\d+/)
  const typed = ['--endpoints', teams.keeper.addresses.client, '--namespace', 'default']
  expect(await status('push', ...typed)).toMatch(new RegExp(`keeper undo r\\d+ ${typed.join(' ')}\n`))
  await teams.call('push', 'changes', 'Undo')
  expect(await status('push')).toContain('That change is taken back already.')
})

test('a closed keeper does not advise `access init` again', () =>
  withFolder(async (dataDir) => {
    const keeper = await KeeperProcess.start({ dataDir, extra: ['--closed'] })
    try {
      const token = (await keeperCommand(['access', 'init', '--data-dir', dataDir], {})).stdout.trim()
      expect(await statusAt(keeper.endpoint, token)).toMatch(/client: publish _keeper\/access.yaml .* with the token/)
    } finally {
      await keeper.kill('SIGKILL')
    }
  }))
