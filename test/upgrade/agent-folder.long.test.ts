/** The data folder of each release's agent opens whole in the agent of this tree. The release's own keeper fills it. */

import { existsSync, readFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeAll, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { buildRelease, isInClone, newestRelease, releases } from '../harness/older-keeper.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'
import { eventually, longTtlMs, outputOf } from './site.js'

const newProgram = join(import.meta.dirname, '../../keeper/bin/keeper.js')
const older = releases.filter((one) => !one.isConfigOnly && one !== newestRelease && isLinux && isInClone(one))

const sources = {
  'web.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    console.log('pid', process.pid, 'has', (await keeper.config('shop/web')).value.word)
    keeper.run({ start() {} })`,
  'plain/run.sh': `echo "pid $$ has $(grep -o stored word.json)"
    [ "$KEEPER_DATA_DIR" ] && echo $$ >> "$KEEPER_DATA_DIR/starts"
    exec sleep 600`,
}

/** Releases before 0.12.0 have no data folders, and their programs no parent shell. */
const isOldest = ({ version }) => version === '0.2.0'

function rolesOf(release) {
  const plain = { artefact: { from: 'plain' }, version: '1', command: ['sh', 'run.sh'] }
  const bill = 'echo x >> tried; until [ -e finish ]; do sleep 0.1; done'
  return {
    web: { deploy: { artefact: { from: 'web.mjs' }, command: ['node', 'web.mjs'] } },
    plain: { deploy: { ...plain, render: { 'shop/plain': 'word.json' }, ...(!isOldest(release) && { data: true }) } },
    idle: { deploy: { command: ['sleep', '600'], render: {} } },
    bill: { deploy: { at: '0 0 29 2 *', command: ['sh', '-c', bill] } },
  }
}

// Tests that run side by side would each build the same release.
beforeAll(async () => {
  if (older.length > 0) for (const release of [...older, newestRelease]) await buildRelease(release)
}, 600_000)

/** The newest release may hold the folder and the processes of an older one, and has not migrated them. */
const cases = [
  ...older.map((release) => ({ release, way: release.version })),
  ...older.filter(isOldest).map((release) => ({ release, way: `${release.version}, inherited`, isInherited: true })),
]

test.concurrent.for(cases)(
  'the folder of $way opens whole, beside its own keeper, without one, and at a new one',
  { timeout: 180_000 },
  async ({ release, isInherited }, { expect, onTestFailed, onTestFinished }) => {
    const { folder, program } = await buildRelease(release)
    const newest = (await buildRelease(newestRelease)).program
    const site = await Deployment.begin(1, { keepers: program, clients: folder })
    onTestFinished(() => site.end())
    onTestFailed(() => console.log(site.said))
    const at = (path) => join(site.folder, path)
    const read = (path) => (existsSync(at(path)) ? readFileSync(at(path), 'utf8') : '')
    const state = (role) => JSON.parse(read(`h1/processes/shop,${role},${role}-0/state.json`) || '{}')
    const pidOf = (role) => state(role).started?.id.pid
    const soon = (value) => expect.poll(value, eventually)
    const startAgent = (which) => site.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) }, which)
    const logOf = async (role) =>
      outputOf(await keeperCommand(['agent', 'logs', `${role}-0`, '--data-dir', at('h1')], {}))

    await writeTree(at('srv'), sources)
    for (const role of ['web', 'plain'])
      await writeTree(at('config'), { [`shop/${role}.json`]: '{ "word": "stored" }' })
    await startAgent(program)
    outputOf(await site.apply(rolesOf(release)))
    await site.until('bill-0', ({ state }) => state === 'scheduled')
    outputOf(await site.keeper('restart', 'bill-0'))
    await soon(() => read('srv/tried')).toBe('x\n')
    for (const role of ['web', 'plain', 'idle']) await soon(() => state(role).session).toBeDefined()
    const hasValues = (role) => `pid ${pidOf(role)} has stored`
    for (const role of ['web', 'plain'])
      await soon(() => read(`h1/processes/shop,${role},${role}-0/log`)).toContain(hasValues(role))
    await site.killAgent('h1', 'SIGTERM')
    const pids = () => Object.fromEntries(['web', 'plain', 'idle', 'bill'].map((role) => [role, pidOf(role)]))
    const before = pids()
    for (const source of ['web.mjs', 'plain']) await rm(at(`srv/${source}`), { recursive: true })

    /** Kills a program. The next one has only the stored artefact and the stored last good values. */
    async function comesBack(role) {
      process.kill(before[role], 'SIGKILL')
      await soon(() => pidOf(role) ?? before[role]).not.toBe(before[role])
      await soon(() => logOf(role)).toContain(hasValues(role))
      expect(await logOf(role)).toContain(`pid ${before[role]} has stored`)
    }

    if (isInherited) {
      await startAgent(newest)
      await Promise.all([comesBack('plain'), comesBack('web')])
      await site.killAgent('h1', 'SIGTERM')
      Object.assign(before, pids())
    }

    // The release's keeper is too old, so the new agent follows its saved orders.
    await startAgent(newProgram)
    expect(site.said.match(/older than 0\.14\.0: upgrade the keepers first/g)).toHaveLength(1)
    await comesBack('plain')
    expect(pids()).toEqual({ ...before, plain: pidOf('plain') })
    expect(site.pids()).toEqual(expect.arrayContaining(Object.values(pids())))
    if (!isOldest(release))
      await soon(() => read('h1/data/shop,plain,plain-0/starts')).toBe(`${before.plain}\n${pidOf('plain')}\n`)

    await site.cluster.kill('n1', 'SIGTERM')
    await comesBack('web')

    site.said = ''
    await site.cluster.start('n1', { program: undefined })
    await soon(() => site.said).toContain('agent h1 is ready')
    if (isOldest(release)) {
      await soon(() => pidOf('idle') ?? before.idle).not.toBe(before.idle)
      expect(await logOf('idle')).toContain('stops: an agent of 0.2.0 started it')
    } else expect(pidOf('idle')).toBe(before.idle)
    expect(site.pids('idle-0')).toEqual([pidOf('idle')])
    await writeTree(at('srv'), { finish: '' })
    await soon(() => state('bill').report.job?.result).toBe(isOldest(release) ? 'unknown' : 'succeeded')
    expect(read('srv/tried')).toBe('x\n')

    // An install may go back to the newest release.
    const migrated = pids()
    await site.killAgent('h1', 'SIGKILL')
    await site.cluster.kill('n1', 'SIGTERM')
    Object.assign(before, migrated)
    await startAgent(newest)
    await Promise.all([comesBack('plain'), comesBack('web')])
    expect(pidOf('idle')).toBe(migrated.idle)
  },
)
