/** `keeper exec` in roles with slots, with a real keeper. */

import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

let folder: string
let keeper: KeeperProcess
let commands: RunningCommand[]

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-exec-slots-'))
  keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
  commands = []
})

afterEach(async () => {
  await keeper.kill('SIGKILL')
  await Promise.all(commands.map((command) => command.kill()))
  await rm(folder, { recursive: true, force: true })
})

const env = () => ({ KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_STATE_DIR: join(folder, 'state') })

async function cli(...args) {
  const { code, stdout, stderr } = await keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint })
  expect(code, stderr).toBe(0)
  return stdout
}

const setRole = async (text) =>
  cli('apply', await writeTree(join(folder, 'config'), { '_keeper/roles/push/job.yaml': text }))

const program = 'echo "works $$"; exec sleep 600'

function exec(name, script = program) {
  const args = ['exec', '--as', `cluster=push,role=job,instance=${name}`]
  const command = new RunningCommand([...args, '--', 'sh', '-c', script], env())
  commands.push(command)
  return command
}

const pidsOf = ({ stdout }) => [...stdout.matchAll(/works (\d+)\n/g)].map(([, pid]) => Number(pid))
const pidOf = (command, run = 0) => until('the program', () => pidsOf(command)[run])
const standsBy = (name) => until(`${name} stands by`, async () => new RegExp(`${name} .*standby`).test(await cli('ps')))

test('a changed file needs a restart without --signal or --on-change, and a restart applies it', async () => {
  const [file, other] = [join(folder, 'job.json'), join(folder, 'common.json')]
  const publish = async (n) => [
    'apply',
    await writeTree(join(folder, 'config'), { 'push/job.json': `[${n}]`, 'push/common.json': '[]' }),
    '--wait',
  ]
  await setRole('slots: 1')
  await cli(...(await publish(1)))
  const args = ['exec', '--as', 'cluster=push,role=job,instance=a', '--render', `push/job=${file}`]
  const script = `echo "has $(tr -dc 0-9 < ${file})"; ${program}`
  const command = new RunningCommand([...args, '--render', `push/common=${other}`, '--', 'sh', '-c', script], env())
  commands.push(command)
  await command.says('has 1')
  await expect.poll(() => cli('ledger', 'push/job')).toContain('1/1 applied')
  expect(await keeperCommand(await publish(2), env())).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/needs restart: .*--signal or --on-change/),
  })
  expect(await cli('ledger', 'push/common')).toContain('1/1 applied')
  await setRole('slots: 2')
  await command.says('has 2')
  await expect.poll(() => cli('ledger', 'push/job')).toContain('1/1 applied')
})

test('a program whose role has slots does not start while the keeper is down', async () => {
  await setRole('slots: 1')
  const first = exec('a')
  await pidOf(first)
  await first.kill()
  const [file = ''] = (await readdir(join(folder, 'state'))).filter((name) => name.endsWith('.last-good'))
  expect(await readFile(join(folder, 'state', file), 'utf8')).toContain('"hasSlots":true')
  await keeper.kill('SIGKILL')
  const again = exec('a')
  await until('the reason', () => again.stderr.includes('stands by, because it needs a slot'))
  await again.kill()
  expect(again.stdout).toBe('')
})

test.runIf(process.platform === 'linux')('the slot stays until the program behind a wrapper has ended', async () => {
  await setRole('slots: 1')
  const wrapped = `sh -c 'trap "sleep 1; echo flushed; exit" TERM; echo "works $$"; while :; do sleep 0.1; done'; true`
  const holder = exec('a', wrapped)
  const pid = await pidOf(holder)
  const next = exec('b', `grep -q '^State:.[RS]' /proc/${pid}/status && echo overlaps; ${program}`)
  await standsBy('b')
  await cli('stop', 'a')
  await pidOf(next)
  expect([holder.stdout.includes('flushed'), next.stdout.includes('overlaps')]).toEqual([true, false])
})

test.runIf(process.platform === 'linux')('a program with a slot dies with a keeper exec that is killed', async () => {
  await setRole('slots: 1')
  const holder = exec('a', 'echo "works $$"; sleep 600; true')
  await pidOf(holder)
  await until('it is active', async () => /a .*active/.test(await cli('ps')))
  let hasEnded = false
  // The program shares the pipes, so they close only when it has ended.
  void holder.ended().then(() => {
    hasEnded = true
  })
  holder.signal('SIGKILL')
  await expect.poll(() => hasEnded).toBe(true)
})

test('a program starts anew when its role gets slots, and when their number changes', async () => {
  const holder = exec('a')
  for (const run of [0, 1]) {
    const pid = await pidOf(holder, run)
    await setRole(`slots: ${run + 1}`)
    await pidOf(holder, run + 1)
    expect(() => process.kill(pid, 0)).toThrow('ESRCH')
  }
})

test('a namesake ends a program, and a keeper exec that stands by', async () => {
  await setRole('slots: 1')
  const holder = exec('a')
  await pidOf(holder)
  const standby = exec('b')
  await standsBy('b')
  exec('b')
  expect([await standby.ended(), standby.stderr]).toEqual([1, expect.stringContaining('E_FENCED')])
  exec('a')
  expect(await holder.ended()).toBe(128 + 15)
})
