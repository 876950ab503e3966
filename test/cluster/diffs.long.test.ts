/** What a reviewer sees of a change in `plan`, `apply`, `history`, `pending` and `diff`, from a real keeper. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Ended, keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

let folder: string
let keeper: KeeperProcess

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-diffs-'))
  const key = join(folder, 'secret.key')
  await keeperCommand(['secret', 'keygen', key])
  keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), extra: ['--secret-key-file', key] })
})
afterAll(async () => {
  await keeper?.kill('SIGTERM')
  await rm(folder, { recursive: true, force: true })
})

const run = (...args: string[]): Promise<Ended> => keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint })

async function printed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await run(...args)
  expect(code, stderr).toBe(0)
  return stdout
}

/** Writes files of the cluster `name` into its own source directory, in which `.cfg` is a text. */
const write = (name: string, files: Record<string, string>): Promise<string> =>
  writeTree(join(folder, name), { '_keeper/settings.yaml': `formats: { '${name}/*.cfg': text }\n`, ...files })

const textOf = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => `${line(at)}\n`).join('')

/** The output of each command that shows the change from `before` to `after`. It publishes both. */
async function views(name: string, before: Record<string, string>, after: Record<string, string>) {
  const [cluster = ''] = name.split('/')
  await printed('apply', await write(cluster, before))
  const dir = await write(cluster, after)
  return {
    plan: await printed('plan', dir),
    comment: await printed('plan', dir, '--output', 'markdown'),
    live: await printed('diff', name, '--live', dir),
    dryRun: await printed('apply', dir, '--dry-run'),
    apply: await printed('apply', dir),
    history: await printed('history', name, '--diff', '--limit', '1'),
    changeSets: await printed('history', '--changesets', '--diff', '--limit', '1'),
    diff: await printed('diff', name),
  }
}

function expectInAll(outputs: Record<string, string>, ...texts: string[]): void {
  for (const [view, output] of Object.entries(outputs)) for (const text of texts) expect(output, view).toContain(text)
}

test('every view has all changed lines of a text, and undo has them the other way', async () => {
  const haproxy = (port: number): string => textOf(3_000, (at) => `    server s${at} :${at % 20 ? 80 : port} check`)
  const all = await views('lb/haproxy', { 'lb/haproxy.cfg': haproxy(80) }, { 'lb/haproxy.cfg': haproxy(81) })
  for (const [view, output] of Object.entries(all)) expect(output.match(/\+ +\d+ │ .*:81/g), view).toHaveLength(150)
  expectInAll(all, ' 150 lines removed, 150 added', '- 2981 │     server s2980 :80 check', '  2982 │     server s2981')
  expect(await printed('diff', 'lb/haproxy', '--as', 'cluster=lb,role=haproxy')).toContain(
    '+ 2981 │     server s2980 :81 check',
  )
  expect(await printed('undo', 'lb/haproxy')).toContain('- 2981 │     server s2980 :81 check')
})

test('every view has the new row of a CSV, and all of 150 changed values', async () => {
  const csv = (extra: string): string => `name,port\n${textOf(200, (at) => `${at === 70 ? extra : ''}h${at},80`)}`
  const rows = await views('csv/hosts', { 'csv/hosts.csv': csv('') }, { 'csv/hosts.csv': csv('new,81\n') })
  expectInAll(rows, '/ 1 item added', '+ 70 │ {"name":"new","port":"81"}')
  const yaml = (value: number): string => textOf(150, (at) => `k${at}: ${value}`)
  const values = await views('many/keys', { 'many/keys.yaml': yaml(1) }, { 'many/keys.yaml': yaml(2) })
  expectInAll(values, ...Array.from({ length: 150 }, (_, at) => `/k${at} 1 → 2`))
  expect(values.apply).toMatch(/^r\d+ many\/keys {2}\/k0 1 → 2 {2}\(\+149 more\) {2}0 processes\n/)
})

test('a changed comment, schema or audience is named, and never called an overlay', async () => {
  const schema = (max: number): string => `{"properties": {"max": {\n"maximum": ${max}\n}}}\n`
  const files = { 'same/room.yaml': '# old\nmax: 1\n', 'same/room.schema.json': schema(5) }
  const comments = await views('same/room', files, { 'same/room.yaml': '# new\nmax: 1\n' })
  expectInAll(comments, 'comments, order or spelling of same/room.yaml', '+ 1 │ # new')
  const schemas = await views('same/room', {}, { 'same/room.schema.json': schema(6) })
  expectInAll(schemas, 'schema same/room.schema.json', '+ 2 │ "maximum": 6')
  const audiences = await views(
    'same/room',
    {},
    { '_keeper/settings.yaml': 'audiences: { same/room: { cluster: same } }' },
  )
  expectInAll(audiences, 'audience cluster=same,role=room → cluster=same')
  expect(JSON.stringify([comments, schemas, audiences])).not.toContain('overlay')
})

test('a change of overlays alone shows their values, also when an overlay is removed', async () => {
  const overlays = (max: number) => ({ 'zone/a@zone=bj.yaml': `max: ${max}\n`, 'zone/a@zone=sh.yaml': `max: ${max}\n` })
  const all = await views('zone/a', { 'zone/a.yaml': 'max: 1\n', ...overlays(7) }, overlays(8))
  expectInAll(all, 'a@zone=bj.yaml', 'a@zone=sh.yaml', '/max 7 → 8')
  await rm(join(folder, 'zone/zone/a@zone=sh.yaml'))
  for (const command of ['plan', 'apply'])
    expectInAll(
      { [command]: await printed(command, join(folder, 'zone')) },
      '/max 8 → 1',
      'overlay zone/a@zone=sh.yaml removed',
    )
})

test('a plan has the content of a new config, and of its overlay only the difference', async () => {
  const dir = await write('fresh', { 'fresh/a.yaml': 'max: 1\npem: |\n  MIIB\n', 'fresh/a@zone=bj.yaml': 'max: 2\n' })
  const plan = await printed('plan', dir)
  expectInAll({ plan }, '/max (none) → 1', '/max 1 → 2')
  expect(plan.match(/\+ 1 │ MIIB/g)).toHaveLength(1)
})

test('of 100,000 changed lines each view has all, or counts the rest and names a command that has all', async () => {
  const big = (word: string) => ({ 'big/a.cfg': textOf(100_000, (at) => `${word} s${at} 10.0.0.1:80 check`) })
  const { live, diff, comment, ...cut } = await views('big/a', big('server'), big('backup'))
  const edits = (output: string): number => output.match(/^ *[-+] +\d+ │/gm)?.length ?? 0
  expect([edits(live), edits(diff)]).toEqual([200_000, 200_000])
  for (const [view, output] of Object.entries(cut))
    expect(output, view).toContain(`${200_000 - edits(output)} more changed lines not shown: keeper diff big/a `)
  expectInAll(cut, ' 100000 lines removed, 100000 added')
  const command = /not shown: keeper (.*)/.exec(cut.history)?.[1]?.split(' ') ?? []
  expect(edits(await printed(...command))).toBe(200_000)
  expect(comment.length).toBeLessThan(65_536)
  expect(comment).toMatch(/Left out of this comment: \d+ lines.*keeper diff big\/a --live/)
})

test('no view has the value of a secret, or the login in the URL of a role file', async () => {
  await writeFile(join(folder, 'password'), 'hunter2-hunter2')
  await printed('secret', 'put', 'safe/db', '--from-file', join(folder, 'password'))
  const secret = ['$', '{secret:safe/db}'].join('')
  const all = await views(
    'safe/a',
    { 'safe/a.cfg': `user ${secret}\n` },
    { 'safe/a.cfg': `user ${secret}\nadmin ${secret}\n` },
  )
  expectInAll(all, `+ 2 │ admin ${secret}`)
  const role = (comment: string) => ({
    '_keeper/roles/safe/a.yaml': `# ${comment} https://ci:hunter2@127.0.0.1/a.tgz\nrollout: { steps: [1] }\n`,
  })
  await printed('apply', await write('safe', role('old')))
  const plan = await printed('plan', await write('safe', role('new')))
  expect(plan).toContain('# new https://***@127.0.0.1/a.tgz')
  expect(JSON.stringify([all, plan])).not.toContain('hunter2')
})

test('a comment has the processes, steps and guards, and pending has the lines', async () => {
  const role = { '_keeper/roles/web/edge.yaml': 'rollout: { steps: [1] }\n' }
  await printed('apply', await write('web', { ...role, 'web/edge.cfg': 'listen 80;\n', 'web/other.yaml': 'a: 1\n' }))
  const joinAs = (instance: string): Promise<Keeper> =>
    Keeper.join({
      cluster: 'web',
      role: 'edge',
      instance,
      endpoints: [keeper.endpoint],
      stateDir: join(folder, instance),
      logger: silentLogger,
    })
  const processes = await Promise.all(['edge-0', 'edge-1'].map(joinAs))
  try {
    await Promise.all(processes.map((one) => one.config('web/edge')))
    const dir = await write('web', { 'web/edge.cfg': 'listen 81;\n```\n', 'web/other.yaml': '{}' })
    const saved = await run('plan', dir, '--output', 'markdown', '--out', join(folder, 'plan'))
    expectInAll(
      { comment: saved.stdout },
      '2 of 2 processes affected',
      'edge-0, edge-1',
      'step 2: edge-1',
      '- **guard**',
      '````diff',
    )
    expect(saved).toMatchObject({ code: 0, stderr: expect.stringContaining('kept in') })
    const [, id = ''] = /keeper pending (\w+)/.exec((await run('apply', dir)).stderr) ?? []
    expect(await printed('pending', id)).toContain('+ 1 │ listen 81;')
  } finally {
    await Promise.all(processes.map((one) => one.leave()))
  }
})

test('a comment has the errors of files that do not compile, and the exit code of the text', async () => {
  const dir = await write('bad', { 'bad/a.yaml': 'a: [\n' })
  const { code, stdout, stderr } = await run('plan', dir, '--output', 'markdown')
  expect({ code, stderr }).toEqual({ code: (await run('plan', dir)).code, stderr: '' })
  expect(stdout).toMatch(/^### Plan of .*: the files do not compile\n\n- \*\*error\*\* `.*bad\/a.yaml:\d+/)
})

test('Markdown from another command is a usage error', async () => {
  expect(await run('history', '--changesets', '--output', 'markdown')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--output markdown is only for `keeper plan`'),
  })
})
