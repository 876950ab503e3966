/** The newest release has kept a program on older files after a failed start. This tree starts it with the live ones. */

import { execFile } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'vitest'
import { commandEnv } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, outputOf } from './site.js'

const newProgram = join(import.meta.dirname, '../../keeper/bin/keeper.js')

// A start fails while the file `WORD.down` exists.
const script = `cd "$(dirname "$0")"; word=$(cat word); echo $word >> starts
  trap : HUP; [ -e $word.down ] && exit 1; while sleep 0.1; do :; done`

async function siteOf({ folder, program }, onTestFinished) {
  const site = await Deployment.begin(1, { keepers: program, clients: folder })
  onTestFinished(() => site.end())
  const srv = (file) => join(site.folder, 'srv', file)
  await writeTree(srv(''), { 'run.sh': script, 'new.down': '' })
  const starts = () => (existsSync(srv('starts')) ? readFileSync(srv('starts'), 'utf8').trim().split('\n') : [])
  const ledger = async () => (await site.keeper('ledger', 'shop/app')).stdout
  const publish = async (word, roles = {}) => {
    await writeTree(site.folder, { 'config/shop/app.json': JSON.stringify({ word }) })
    outputOf(await site.apply(roles))
  }
  return { site, srv, starts, ledger, publish }
}

describeReleases((_release, built) => {
  test.concurrent('under an agent, and the release reads what this one has stored', async (context) => {
    const { site, srv, starts, ledger, publish } = await siteOf(built(), context.onTestFinished)
    const soon = (read) => context.expect.poll(read, eventually)
    await site.startAgent('h1', [], {}, built().program)
    const deploy = { command: ['sh', srv('run.sh')], render: { 'shop/app#/word': 'word' }, onChange: 'restart' }
    await publish('old', { app: { deploy } })
    await soon(ledger).toContain('1/1 applied')
    await publish('new')
    await soon(starts).toEqual(['old', 'new', 'old'])
    await soon(ledger).toContain('ended before it was up')

    await site.killAll()
    await rm(srv('new.down'))
    await site.startAgent('h1', [], {}, newProgram)
    await soon(ledger).toContain('1/1 applied')
    context.expect(starts()).toEqual(['old', 'new', 'old', 'new'])

    await site.killAll()
    await site.startAgent('h1', [], {}, built().program)
    await soon(starts).toEqual(['old', 'new', 'old', 'new', 'new'])
  })

  test.concurrent('under keeper exec, unless no keeper answers', async (context) => {
    const { site, srv, starts, ledger, publish } = await siteOf(built(), context.onTestFinished)
    const soon = (read) => context.expect.poll(read, eventually)
    const options = [
      '--as',
      'cluster=shop,role=app,instance=app-0',
      '--render',
      `shop/app#/word=${srv('word')}`,
      '--signal',
      'HUP',
    ]
    const env = commandEnv({ ...site.env, KEEPER_STATE_DIR: srv('state') })
    /** Runs the command until `work` has ended. */
    const run = async (program, work) => {
      const args = [program, 'exec', ...options, '--timeout', '5s', '--settle', '3s', '--', 'sh', srv('run.sh')]
      const child = execFile(process.execPath, args, { env })
      const ended = new Promise((resolve) => child.once('close', resolve))
      await Promise.resolve(work(ended)).finally(() => child.kill())
      await ended
    }
    await publish('old')
    await run(built().program, () => soon(ledger).toContain('1/1 applied'))
    await publish('new')
    await run(built().program, (ended) => ended)
    await run(built().program, () => soon(starts).toEqual(['old', 'new', 'old']))
    await rm(srv('new.down'))

    await site.cluster.kill('n1', 'SIGKILL')
    await run(newProgram, () => soon(starts).toEqual(['old', 'new', 'old', 'old']))
    await site.cluster.start('n1')
    await run(newProgram, () => soon(ledger).toContain('1/1 applied'))
    context.expect(starts()).toEqual(['old', 'new', 'old', 'old', 'new'])
  })
})
