/** Several checkouts of one repository publish as one source. */

import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { Counter } from '../harness/counter.js'
import { type FileChanges, Origin } from '../harness/git.js'

let counter: Counter
let teams = 0

beforeAll(async () => {
  counter = await Counter.open()
})
afterAll(() => counter.close())

const ROOM = 'push/room.yaml'
const GATE = 'push/gate.yaml'
const room = (limit: number, size = 1) => ({ [ROOM]: `limit: ${limit}\nname: room\nsize: ${size}\n` })
const gate = (limit: number) => ({ [GATE]: `limit: ${limit}\n` })

/** A repository whose first commit is live, in a namespace of its own, and two clones of it. */
async function team(files: FileChanges = {}) {
  const namespace = `team-${teams++}`
  const origin = new Origin(join(counter.folder, namespace))
  const keeper = async (...args: string[]) => {
    const { code, stdout, stderr } = await counter.run(...args, '--namespace', namespace)
    return `${code} ${stdout}${stderr}`
  }
  const apply = ({ config }: { config: string }, ...args: string[]) =>
    keeper('apply', config, '--source', 'git', ...args)
  const live = async (name = 'push/room') => JSON.parse((await keeper('get', name)).slice(2))
  const ann = origin
    .clone('ann')
    .commit({ ...room(1), ...gate(1), ...files })
    .push()
  expect(await apply(ann)).toMatch(/^0 /)
  let runs = 0
  /** A shallow clone on a new runner. */
  const runner = () => origin.clone(`runner-${runs++}`, '--depth=1')
  return { namespace, origin, ann, bob: origin.clone('bob'), runner, keeper, apply, live }
}

test('--only-revert drops a parked change only from a checkout that has its commit', async () => {
  const { ann, bob, runner, apply } = await team()
  expect(await apply(ann.commit({ [GATE]: '{}' }))).toMatch(/^4 .*keeper approve/s)
  expect(await apply(bob, '--only-revert')).toContain('revert no change')
  ann.commit({ ...gate(1), ...room(2) }).push()
  expect(await apply(runner(), '--only-revert')).toContain('was parked, and is dropped')
})

const REFUSED = /^4 .*never seen.*git pull/s

describe('a checkout that lacks a published change', () => {
  test('is told the change, its author and `git pull`, and publishes after the pull', async () => {
    const { ann, bob, apply, keeper, live } = await team()
    await apply(ann.commit(room(2)).push(), '--reason', 'more rooms')
    bob.commit(gate(3))
    const commit = ann.git('rev-parse', '--short=12', 'HEAD')
    const refusal = new RegExp(
      `^4 .*r\\d+ of push/room.yaml by ann <ann@example.test> \\("more rooms", commit ${commit}\\).*git pull`,
      's',
    )
    expect(await keeper('plan', bob.config, '--source', 'git')).toMatch(refusal)
    const [ofGuide] = argumentsOf(blocksFor('docs/configs/git.md', import.meta.filename), {
      './config': bob.config,
      config: 'git',
    })
    expect(await keeper(...ofGuide)).toMatch(refusal)
    expect([await live(), await live('push/gate')]).toMatchObject([{ limit: 2 }, { limit: 1 }])
    expect((await keeper('events')).match(/refused/g)).toHaveLength(2)
    expect(await apply(ann.commit(room(4)))).toMatch(/^0 /)
    ann.push()
    expect(await apply(bob.pull())).toMatch(/^0 /)
    expect([await live(), await live('push/gate')]).toMatchObject([{ limit: 4 }, { limit: 3 }])
  })

  const text = (a: number, b: number) => `backend a\n  maxconn ${a}\nbackend b\n  maxconn ${b}\n`
  const settings = { '_keeper/settings.yaml': 'formats: { "**/*.cfg": text }' }
  test.each<[string, FileChanges, FileChanges, FileChanges]>([
    ['another key of the same file', {}, room(2), room(1, 5)],
    ['the same key', {}, room(2), room(3)],
    ['a new config', {}, { 'push/new.yaml': 'a: 1\n' }, gate(2)],
    ['a removed config', {}, { [GATE]: null }, room(2)],
    ['a new overlay', {}, { 'push/room@zone=bj.yaml': 'limit: 9\n' }, room(1, 5)],
    ['a comment', {}, { [GATE]: '# why\nlimit: 1\n' }, room(2)],
    [
      'JSON on one line',
      { 'push/a.json': '{"a":1,"b":1}' },
      { 'push/a.json': '{"a":2,"b":1}' },
      { 'push/a.json': '{"a":1,"b":2}' },
    ],
    [
      'an equal line of another section',
      { ...settings, 'push/lb.cfg': text(1, 1) },
      { 'push/lb.cfg': text(2, 1) },
      { 'push/lb.cfg': text(1, 2) },
    ],
    [
      'a shared file',
      { '_shared/db.yaml': 'host: a\n', [GATE]: 'db: ${ref:_shared/db#/host}\n' },
      { '_shared/db.yaml': 'host: b\n' },
      room(2),
    ],
  ])('is refused for %s, also in the pipeline', async (_name, first, anns, bobs) => {
    const { ann, bob, runner, apply } = await team(first)
    expect(await apply(ann.commit(anns))).toMatch(/^0 /)
    expect(await apply(bob.commit(bobs).push())).toMatch(REFUSED)
    expect(await apply(runner())).toMatch(REFUSED)
    expect(await apply(bob, '--takeover')).toMatch(/^0 /)
  })

  test('cannot bring back what a revert took away', async () => {
    const { ann, bob, apply } = await team()
    await apply(ann.commit(room(2)).push())
    bob.pull()
    ann.git('revert', '--no-edit', 'HEAD')
    await apply(ann)
    expect(await apply(bob.commit(gate(2)))).toMatch(REFUSED)
  })

  test('cannot pass for having seen a revert, because a commit on its old branch has the same lines', async () => {
    const { ann, bob, apply } = await team()
    await apply(ann.commit(room(2)).push())
    await apply(ann.commit(room(1)))
    expect(await apply(bob.commit(room(1, 5)).pull())).toMatch(REFUSED)
  })

  test('is refused on an old branch, and on a runner that checks out an old commit at the same path', async () => {
    const { origin, ann, bob, apply } = await team()
    await apply(bob.commit(room(2)).push())
    await apply(ann.pull().commit(gate(2)).push())
    ann.git('checkout', '-b', 'old', 'HEAD~2')
    expect(await apply(ann.commit(gate(3)))).toMatch(REFUSED)
    ann.git('push', 'origin', 'old')
    await apply(origin.clone('runner').commit(room(7)))
    expect(await apply(origin.clone('runner', '--branch=old', '--single-branch'))).toMatch(REFUSED)
  })

  test('is refused for an uncommitted edit, until that is committed and pulled', async () => {
    const { ann, bob, apply, live } = await team()
    await apply(ann.write(room(2)))
    expect(await apply(bob.write(room(3)))).toMatch(/^4 .*uncommitted in .*ann/s)
    expect(await apply(bob.write({ ...room(1), ...gate(2) }))).toMatch(REFUSED)
    ann.commit().push()
    expect(await apply(bob.pull().write(room(3)))).toMatch(/^0 /)
    expect(await live()).toMatchObject({ limit: 3 })
  })

  test('is refused for one line among 100,000', async () => {
    const lines = (edit: Record<number, string>) => ({
      'push/lb.cfg': Array.from({ length: 100_000 }, (_, at) => edit[at] ?? `server s${at} 10.0.0.1:${at}`).join('\n'),
    })
    const { ann, bob, apply } = await team({ ...settings, ...lines({}) })
    await apply(ann.commit(lines({ 70000: 'server new' })).push())
    expect(await apply(bob.commit(lines({ 5: 'server other' })))).toMatch(REFUSED)
    expect(await apply(bob.pull())).toMatch(/^0 /)
  })

  test('cannot slip through a saved plan', async () => {
    const { ann, bob, keeper, apply, live } = await team()
    const file = join(bob.folder, 'plan.keeper')
    expect(await keeper('plan', bob.commit(gate(2)).config, '--source', 'git', '--out', file)).toMatch(/^0 /)
    await apply(ann.commit(room(2)))
    expect(await keeper('apply', file)).toMatch(REFUSED)
    expect(await live()).toMatchObject({ limit: 2 })
  })
})

describe('a checkout that has seen the change may take it back', () => {
  test('by `git revert` in a shallow clone, with other commits between', async () => {
    const { ann, runner, apply, live } = await team()
    ann.commit(room(2)).push()
    await apply(runner())
    ann.commit().commit().git('revert', '--no-edit', 'HEAD~2')
    ann.push()
    expect(await apply(runner())).toMatch(/^0 .*fetching history/s)
    expect(await live()).toMatchObject({ limit: 1 })
    ann.commit(room(3)).push()
    expect(await apply(runner())).not.toContain('fetching')
  })

  test('but not in a shallow clone that cannot fetch', async () => {
    const { ann, runner, apply, live } = await team()
    const old = runner()
    await apply(ann.commit(room(2)).push())
    ann.commit().commit(room(1)).push()
    const fresh = runner()
    for (const clone of [old, fresh]) clone.git('remote', 'remove', 'origin')
    expect(await apply(old)).toMatch(REFUSED)
    expect(await apply(fresh)).toMatch(/^4 .*does not reach back.*clone with full history/s)
    expect(await live()).toMatchObject({ limit: 2 })
  })

  test('after a rebase over a change of the same file, which nobody published', async () => {
    const { ann, bob, runner, apply, live } = await team()
    await apply(ann.commit(room(2)))
    bob.commit(room(1, 5)).push()
    ann.pull('--rebase').push()
    bob.pull().git('revert', '--no-edit', 'HEAD')
    bob.push()
    expect(await apply(runner())).toMatch(/^0 /)
    expect(await live()).toMatchObject({ limit: 1, size: 5 })
  })

  test.each([2, 3])('after a squash whose value is %i', async (limit) => {
    const { ann, bob, runner, apply, live } = await team()
    ann.git('checkout', '-b', 'topic')
    await apply(ann.commit(room(2)))
    ann.commit({ ...room(limit), ...gate(2) }).git('checkout', 'main')
    ann.git('merge', '--squash', 'topic')
    ann.commit().push()
    expect(await apply(runner())).toMatch(/^0 /)
    expect(await apply(bob.pull().commit(room(1)))).toMatch(/^0 /)
    expect([await live(), await live('push/gate')]).toMatchObject([{ limit: 1 }, { limit: 2 }])
  })

  test('after a squash of a value that was tried and taken back', async () => {
    const { ann, bob, apply } = await team()
    for (const limit of [2, 1]) await apply(ann.commit(room(limit)))
    expect(await apply(bob.commit(room(3)))).toMatch(/^0 /)
  })

  test('if a colleague published it from a later commit that has no change of its own', async () => {
    const { ann, bob, apply } = await team()
    bob.commit(room(2)).push()
    await apply(ann.pull().commit())
    expect(await apply(bob.commit(room(3)))).toMatch(/^0 /)
  })

  test('after the whole history was rewritten', async () => {
    const { ann, runner, apply, live } = await team()
    await apply(ann.commit(room(2)).push())
    ann.git('checkout', '--orphan', 'fresh')
    ann.commit({}, 'Start again').commit(room(1)).git('push', '--force', 'origin', 'HEAD:main')
    expect(await apply(runner())).toMatch(/^0 /)
    expect(await live()).toMatchObject({ limit: 1 })
  })

  test('in the checkout that published it, after an amend, a reset or a discarded edit', async () => {
    const { ann, apply, live } = await team()
    await apply(ann.commit(room(2)))
    ann.write(room(3)).git('commit', '--all', '--amend', '--no-edit')
    expect(await apply(ann)).toMatch(/^0 /)
    ann.git('reset', '--hard', 'HEAD~1')
    expect(await apply(ann)).toMatch(/^0 /)
    await apply(ann.write(room(4)))
    ann.git('checkout', '.')
    expect(await apply(ann)).toMatch(/^0 /)
    expect(await live()).toMatchObject({ limit: 1 })
  })

  test('but not by an old branch or an old job in the checkout that published it', async () => {
    const { ann, apply, live } = await team()
    ann.git('branch', 'old')
    await apply(ann.commit(room(2)))
    ann.git('checkout', 'old')
    expect(await apply(ann)).toMatch(/^4 .*E_STALE_SOURCE/s)
    ann.git('checkout', 'main')
    await apply(ann.commit(room(3)).push())
    ann.git('reset', '--hard', 'old')
    ann.git('update-ref', 'refs/remotes/origin/main', 'old')
    expect(await apply(ann)).toMatch(/^4 .*E_STALE_SOURCE/s)
    expect(await live()).toMatchObject({ limit: 3 })
  })

  test('in a pipeline that writes a version into the files, or generates them', async () => {
    const { ann, runner, apply, live } = await team()
    const run = async (version: number) => {
      const clone = runner()
      clone.git('config', 'user.email', 'ci@example.test')
      return await apply(clone.write({ ...gate(version), 'push/made.yaml': `version: ${version}\n` }))
    }
    for (const version of [10, 11]) expect(await run(version)).toMatch(/^0 /)
    ann.commit(room(2)).push()
    expect(await run(12)).toMatch(/^0 /)
    ann.git('revert', '--no-edit', 'HEAD')
    ann.push()
    expect(await run(13)).toMatch(/^0 /)
    expect([await live(), await live('push/made')]).toMatchObject([{ limit: 1 }, { version: 13 }])
  })

  test('with CRLF in its working tree', async () => {
    const { origin, ann, apply } = await team()
    const windows = origin.clone('windows', '-c', 'core.autocrlf=true')
    await apply(windows.write({ [ROOM]: room(2)[ROOM].replaceAll('\n', '\r\n') }))
    windows.commit().push()
    expect(await apply(ann.pull().commit(room(1)))).toMatch(/^0 /)
  })
})

test('a folder without git publishes its edits, and is refused with an outdated file', async () => {
  const { ann, apply, live } = await team()
  const [copy, old] = ['copy', 'old'].map((name) => ({ config: join(ann.folder, '..', name) }))
  cpSync(ann.config, old.config, { recursive: true })
  cpSync(ann.write(room(2)).config, copy.config, { recursive: true })
  expect(await apply(copy)).toMatch(/^0 /)
  expect(await apply(old)).toMatch(/^4 .*git pull/s)
  rmSync(join(copy.config, GATE))
  expect(await apply(copy)).toMatch(/^0 /)
  expect(await apply(ann.commit({ [GATE]: null }).commit(room(3)))).toMatch(/^0 /)
  expect(await live()).toMatchObject({ limit: 3 })
})

describe('after an undo', () => {
  test('no run says "nothing to change", `plan --check` fails, and the revert ends the hold', async () => {
    const { ann, runner, keeper, apply, live } = await team()
    const check = () => keeper('plan', runner().config, '--source', 'git', '--check')
    await apply(ann.commit(room(2)).push())
    expect(await check()).toMatch(/^0 .*nothing to change/)
    await keeper('undo')
    expect(await check()).toMatch(/^4 .*differ from what is live.*held · push\/room/s)
    for (const said of [await check(), await apply(runner())]) expect(said).not.toContain('nothing to change')
    ann.git('revert', '--no-edit', 'HEAD')
    ann.push()
    expect(await apply(runner())).toMatch(/^0 .*released.*push\/room/s)
    expect(await check()).toMatch(/^0 /)
    ann.commit(room(3)).push()
    expect(await check()).toMatch(/^1 .*differ from what is live: push\/room/s)
    expect(await apply(runner())).toMatch(/^0 /)
    expect(await live()).toMatchObject({ limit: 3 })
  })

  test('a checkout from before the mistake says what is live, but does not end the hold', async () => {
    const { ann, bob, runner, keeper, apply, live } = await team()
    await apply(ann.commit(room(2)).push())
    await keeper('undo')
    for (const limit of [2, 3]) expect(await apply(bob.commit(gate(limit)))).toMatch(/^0 /)
    bob.pull().push()
    await apply(runner())
    expect([await live(), await live('push/gate')]).toMatchObject([{ limit: 1 }, { limit: 3 }])
  })

  test('a checkout from before the mistake corrects nothing by another change of the same file', async () => {
    const { ann, bob, keeper, apply, live } = await team()
    await apply(ann.commit(room(2)).push())
    await keeper('undo')
    expect(await apply(bob.commit(room(1, 5)))).toMatch(/^4 /)
    expect(await live()).not.toMatchObject({ size: 5 })
  })

  test('a checkout that still has the mistake cannot bring it back once the hold has ended', async () => {
    const { ann, bob, keeper, apply } = await team()
    await apply(ann.commit(room(2)).push())
    bob.pull()
    await keeper('undo')
    ann.git('revert', '--no-edit', 'HEAD')
    await apply(ann)
    expect(await apply(bob.commit(gate(2)))).toMatch(REFUSED)
  })

  test('a commit that was never pushed does not block the pipeline', async () => {
    const { ann, bob, runner, keeper, apply, live } = await team()
    await apply(ann.commit(room(2)))
    await keeper('undo')
    bob.commit(room(1, 5)).push()
    expect(await apply(runner())).toMatch(/^0 /)
    expect(await live()).toMatchObject({ limit: 1, size: 5 })
  })
})
