import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { isLinux } from '../../../test/harness/system.js'
import { Job } from '../supervise/job.js'
import { lastGoodFolder, noteJoined } from './last-good.js'
import { migrate } from './migrate.js'

const program = (version: number) => ({ command: ['app', `${version}`] })
const order = { path: 'a/b/c', want: 'run', generation: 2, program: program(1), why: 'order' }
const machine = { monotonicMs: () => 9_000, wallMs: () => 5_000, proc: { exists: (pid) => pid === 7 } }
const processOf = (more = {}) => ({ id: { pid: 7 }, wallMs: 4_000, launch: { order: { ...order, ...more }, user: {} } })
let dataDir: string
let folder: string

beforeEach(() => {
  dataDir = fs.mkdtempSync(join(tmpdir(), 'keeper-migrate-'))
  folder = join(dataDir, 'processes/a,b,c')
  for (const path of [join(dataDir, 'artefacts'), folder]) fs.mkdirSync(path, { recursive: true })
})
afterEach(() => fs.rmSync(dataDir, { recursive: true }))

/** A state file as 0.2.0 wrote it. */
const oldest = (report = {}, more = {}) => ({
  v: 1,
  order,
  ports: {},
  lastGoodKey: 'key',
  report: { generation: 2, state: 'running', reason: 'run', restarts: 0, exits: [], ...report },
  ...more,
})

async function migrated(state) {
  fs.writeFileSync(join(folder, 'state.json'), JSON.stringify(state))
  const causeOf = ({ reason, cause }) => cause ?? { kind: reason }
  const [saved] = await migrate({ dataDir, address: 'h1', machine, allowed: {}, causeOf, tell: expect.unreachable })
  return saved
}

test('a state gets a cause beside each sentence and the newer fields, and a second migration changes nothing', async () => {
  const started = { ...processOf(), parent: { pid: 6 }, stop: { why: 'stop' } }
  const saved = await migrated(oldest({ exits: [{ reason: 'exit' }], job: { reason: 'job' } }, { started }))
  expect(saved).toMatchObject({
    order: { cause: { kind: 'order' } },
    report: { cause: { kind: 'run' }, exits: [{ cause: { kind: 'exit' } }], job: { cause: { kind: 'job' } } },
    started: { monotonicMs: 8_000, launch: { address: 'h1' }, stop: { why: 'stop', cause: { kind: 'stop' } } },
  })
  expect(saved.report.restartFor).toBeUndefined()
  expect(await migrated(saved)).toEqual(saved)
})

test('a service without a parent shell asks for its restart, and is not stopped', async () => {
  const holder = { session: '1', pid: 7 }
  const saved = await migrated(oldest({}, { order: { ...order, holder }, session: '1', started: processOf() }))
  expect(saved.report.restartFor).toContain('0.2.0')
  expect([saved.started.stop, saved.started.hasSdk]).toEqual([undefined, true])
})

test('a job without a parent shell runs to its end, and is neither repeated nor called a success', async () => {
  const saved = await migrated(oldest({}, { order: { ...order, isJob: true }, started: processOf({ isJob: true }) }))
  expect(saved.report.restartFor).toBeUndefined()
  new Job(saved, machine).ended({ reason: 'lost', cause: { kind: 'exit-lost' } })
  expect([saved.done, saved.report.job]).toMatchObject([2, { attempts: 1, result: 'unknown' }])
})

const valuesOf = (version) => join(lastGoodFolder(folder, 'configs', program(version)), 'values')
function storeValues() {
  fs.mkdirSync(join(folder, 'configs'))
  fs.writeFileSync(join(folder, 'configs/values'), 'good')
}

test.runIf(isLinux)(
  'last good values without a version stay with the one that ran, until it is forgotten',
  async () => {
    storeValues()
    // The first result is dropped, as by a kill before the state is saved.
    await migrated(oldest())
    const saved = await migrated(oldest())
    expect([fs.readFileSync(valuesOf(1), 'utf8'), fs.existsSync(valuesOf(2))]).toEqual(['good', false])
    expect(fs.readFileSync(join(folder, 'configs/values'), 'utf8')).toBe('good')
    for (let version = 2; version <= 8; version++) noteJoined(saved, program(version))
    await migrated({ ...saved, order: { ...order, program: program(8) } })
    expect(fs.readdirSync(folder)).toEqual(['state.json'])
  },
)

test.runIf(isLinux).each([{ state: 'launching' }, { state: 'stopping', generation: 1 }])(
  'a version that has not run does not get them: %o',
  async (report) => {
    storeValues()
    await migrated(oldest(report))
    expect(fs.existsSync(valuesOf(1))).toBe(false)
  },
)
