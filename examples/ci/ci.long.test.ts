import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, cp, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { type Clone, Origin } from '../../test/harness/git.js'
import { until } from '../../test/harness/keeper-process.js'
import { writeTree } from '../../test/harness/tree.js'
import { World } from '../../test/sites/world.js'

interface Job {
  readonly if?: string
  readonly env?: Record<string, string>
  readonly steps: readonly { readonly run?: string; readonly if?: string }[]
}

const home = import.meta.dirname
let world: World
/** The secrets of the repository. */
const secrets: Record<string, string> = {}
let origin: Origin
let author: Clone
let jobs: Record<string, Job>
let runs = 0

beforeEach(async () => {
  world = await World.begin({ staging: {}, bj: {}, sh: {} })
  origin = new Origin(world.folder)
  author = origin.clone('author')
  for (const part of ['config', 'types']) await cp(join(home, part), join(author.folder, part), { recursive: true })
  await placeSites()
  author.commit({}, 'More "rooms" $(touch broken) in Beijing').push()
  jobs = parse(await readFile(join(home, 'github-actions.yml'), 'utf8')).jobs
  const keeper = resolve(home, '../../keeper/bin/keeper.js')
  const programs = {
    // It has the keeper at hand, and starts no package manager to find that out.
    npx: `#!/bin/sh\n[ "$1" = keeper ] && shift && exec "${process.execPath}" "${keeper}" "$@"\n`,
    // It keeps the comment that GitHub would get.
    gh: `#!/bin/sh\n[ "$1 $2 $3 $4" = "pr comment 7 --body-file" ] && cp "$5" "${world.folder}/comment.md"\n`,
  }
  const bin = await writeTree(join(world.folder, 'bin'), programs)
  for (const name of Object.keys(programs)) await chmod(join(bin, name), 0o755)
})

afterEach(() => world.end())

/** Gives the example's sites the addresses, the CA and the tokens of those that run here. */
async function placeSites(): Promise<void> {
  const file = parse(await readFile(join(home, 'keeper-sites.yaml'), 'utf8'))
  await mkdir(join(author.folder, 'ca'))
  for (const site of world.sites) {
    const { cacert, tokenEnv } = Object.assign(file.sites[site.name], { endpoints: site.endpoints })
    await cp(site.env.KEEPER_CACERT as string, join(author.folder, cacert))
    secrets[tokenEnv] = await site.command('token', 'create', 'pipeline')
    secrets[tokenEnv.replace('_', '_READ_')] = await site.command('token', 'create', 'review')
  }
  await writeFile(join(author.folder, 'keeper-sites.yaml'), stringify({ ...file, watch: '0s' }))
}

/** Runs a job as its runner would, in a new shallow clone of `main`. Gives the first exit code above 0, and all output. */
async function run(name: string): Promise<{ code: number | null; text: string; folder: string }> {
  const { steps, env = {} } = jobs[name] as Job
  const runner = origin.clone(`runner-${runs++}`, '--depth=1')
  const given = (text: string): string =>
    text
      .replace(/\$\{\{ secrets\.(\w+) \}\}/, (_, name) => secrets[name] as string)
      .replace('${{ github.event.number }}', '7')
      .replace('${{ github.event.head_commit.message }}', () => runner.git('log', '-1', '--format=%B'))
  const own = Object.fromEntries(Object.entries(env).map(([key, value]) => [key, given(value)]))
  const ended = { code: 0, text: '', folder: runner.folder }
  for (const { run: command, if: condition } of steps) {
    if (command === undefined || command === 'npm ci' || (ended.code !== 0 && condition !== 'always()')) continue
    const child = spawn('bash', ['--noprofile', '--norc', '-eo', 'pipefail', '-c', command], {
      cwd: runner.folder,
      env: {
        ...process.env,
        ...own,
        PATH: `${world.folder}/bin:${process.env.PATH}`,
        KEEPER_STATE_DIR: world.folder,
        GITHUB_STEP_SUMMARY: join(world.folder, 'summary.md'),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (ended.text += String(chunk)))
    const [code] = await once(child, 'close')
    ended.code ||= code
  }
  return ended
}

const room = (maxConnections: number) => ({ 'push/room.yaml': `maxConnections: ${maxConnections}\ntimeout: 30s\n` })

test('a pull request is checked and shown, and changes nothing; a merge is applied, and why stands in the history', async () => {
  expect(jobs.plan?.if).toBe("github.event_name == 'pull_request'")
  expect(jobs.apply?.if).toBe("github.event_name == 'push'")
  expect(await run('check')).toMatchObject({ code: 0, text: expect.stringContaining('2 tests') })
  expect(await run('plan')).toMatchObject({ code: 0 })
  for (const file of ['summary.md', 'comment.md'])
    expect(await readFile(join(world.folder, file), 'utf8')).toContain('`+ push/room ')
  const [staging] = world.sites
  await expect(staging.command('get', 'push/room')).rejects.toThrow('E_NOT_FOUND')
  const { code, folder } = await run('apply')
  expect(code).toBe(0)
  for (const site of world.sites) {
    expect(JSON.parse(await site.command('get', 'push/room'))).toEqual({ maxConnections: 1000, timeout: 30000 })
    const history = await site.command('history', 'push/room', '--output', 'json')
    expect(JSON.parse(history)).toMatchObject({ reason: 'More "rooms" $(touch broken) in Beijing' })
  }
  await expect(readFile(join(folder, 'broken'))).rejects.toThrow('ENOENT')
})

test('a release that bj refuses goes back at staging too; its revert, the next release and a correction go out unattended', async () => {
  await run('apply')
  for (const site of world.sites)
    await site.join('room-0', ({ maxConnections }) => site.name === 'bj' && maxConnections === 1313)
  const rooms = world.sites.flatMap((site) => site.rooms)
  const pipeline = async () => {
    author.push()
    const { code } = await run('apply')
    return [code, ...rooms.map(({ value }) => value.maxConnections)]
  }
  author.commit(room(1313))
  expect(await pipeline()).toEqual([5, 1000, 1000, 1000])
  expect(await pipeline()).toEqual([4, 1000, 1000, 1000])
  author.git('revert', '--no-edit', 'HEAD')
  expect(await pipeline()).toEqual([0, 1000, 1000, 1000])
  author.commit(room(1200))
  expect(await pipeline()).toEqual([0, 1200, 1200, 1200])
  author.commit(room(1313))
  expect(await pipeline()).toEqual([5, 1200, 1200, 1200])
  author.commit(room(1300))
  expect(await pipeline()).toEqual([0, 1300, 1300, 1300])
  expect(await run('drift')).toMatchObject({ code: 0 })
  await world.site('sh').command('undo')
  expect(await run('drift')).toMatchObject({ code: 4, text: expect.stringContaining('push/room') })
})

test('the revert of a release on its way waits in no queue, and ends the job of that release', async () => {
  for (const key of ['concurrency', 'needs']) expect(jobs.revert).not.toHaveProperty(key)
  await run('apply')
  await world.populate(1)
  const values = () => world.sites.map(({ rooms }) => rooms[0].value.maxConnections)
  const sites = join(author.folder, 'keeper-sites.yaml')
  await writeFile(sites, stringify({ ...parse(await readFile(sites, 'utf8')), watch: '10m' }))
  author.commit({}, 'Watch longer').commit(room(1313)).push()
  expect([(await run('revert')).code, ...values()]).toEqual([0, 1000, 1000, 1000])
  const release = run('apply')
  await until('the release at staging', () => values()[0] === 1313)
  author.git('revert', '--no-edit', 'HEAD')
  author.push()
  expect(await run('revert')).toMatchObject({ code: 0, text: expect.stringContaining('taken back at staging') })
  expect([(await release).code, ...values()]).toEqual([5, 1000, 1000, 1000])
  expect(await world.site('staging').command('status')).not.toContain('held')
  expect(await run('apply')).toMatchObject({ code: 0 })
})

test('a value that a test does not allow, and types that are stale, end the pipeline', async () => {
  author.commit({ 'push/room@zone=bj.yaml': 'maxConnections: 4000\n' }).push()
  expect(await run('check')).toMatchObject({ code: 3, text: expect.stringContaining('expected 3000, got 4000') })
  author.git('revert', '--no-edit', 'HEAD')
  author.commit({ 'push/extra.yaml': 'a: 1\n' }).push()
  expect(await run('check')).toMatchObject({
    code: 1,
    text: expect.stringContaining('keeper-configs.d.ts is stale: push/extra is missing (E_STALE)'),
  })
})
