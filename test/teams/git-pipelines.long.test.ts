/** Git as pipelines have it: missing, refusing, in a hook, sparse, with submodules or LFS. */

import { createHash } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { keeperCommand, keeperProcess } from '../harness/command-line.js'
import { Counter } from '../harness/counter.js'
import { type Clone, type FileChanges, Origin } from '../harness/git.js'

let counter: Counter
let teams = 0

beforeAll(async () => {
  counter = await Counter.open()
})
afterAll(() => counter.close())

type Variables = Record<string, string>

const NO_GIT: Variables = { PATH: '/nonexistent' }
const OTHER_OWNER: Variables = {
  GIT_TEST_ASSUME_DIFFERENT_OWNER: '1',
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_NOSYSTEM: '1',
}
const LOCAL = ['-c', 'protocol.file.allow=always']
const DONE = /^0 /
const UNSEEN = /^4 .*never seen/s
const UNKNOWN = /^4 .*E_HISTORY_UNKNOWN/s
const INCOMPLETE = /^4 .*would change .* git has not brought .*git submodule update/s

const room = (limit: number): FileChanges => ({ 'push/room.yaml': `limit: ${limit}\n` })
const gate = (limit: number): FileChanges => ({ 'mail/gate.yaml': `limit: ${limit}\n` })

/** A repository in a namespace of its own. Each `job` applies its tip from a new clone, with the variables `env`. */
function team(env: Variables = {}, ...cloning: string[]) {
  const namespace = `team-${teams++}`
  const origin = new Origin(join(counter.folder, namespace))
  const keeperWith = async (variables: Variables, ...args: string[]) => {
    const all = [...args, '--namespace', namespace]
    const { code, stdout, stderr } = await keeperCommand(all, { ...counter.env, ...variables })
    origin.later()
    return `${code} ${stdout}${stderr}`
  }
  const keeper = (...args: string[]) => keeperWith({}, ...args)
  const apply = ({ config }: { config: string }, ...args: string[]) =>
    keeperWith(env, 'apply', config, '--source', 'git', ...args)
  let runs = 0
  const runner = (...options: string[]) => origin.clone(`runner-${runs++}`, ...cloning, ...options)
  const job = (...args: string[]) => apply(runner(), ...args)
  const live = async (pointer = 'push/room#/limit') => JSON.parse((await keeper('get', pointer)).slice(2))
  const ann = origin.clone('ann').commit({ ...room(1), ...gate(1) })
  return { namespace, origin, ann: ann.push(), runner, job, keeper, keeperWith, apply, live }
}

function revert(clone: Clone, commit = 'HEAD'): Clone {
  clone.git('revert', '--no-edit', commit)
  return clone.push()
}

describe.each([
  ['without git', NO_GIT, '--depth=20', /git is not on the PATH/],
  ['with git, in a shallow clone', {}, '--depth=1', DONE],
  ['without git, in a partial clone', NO_GIT, '--filter=blob:none', /git is not on the PATH/],
  ['in a checkout of another user', OTHER_OWNER, '--no-tags', /dubious ownership.*--add safe\.directory/s],
])('%s', (_name, env, cloning, gitError) => {
  test('reverts pass, and old jobs are refused, also those that never ran', async () => {
    const { origin, ann, runner, job, apply, keeper, live } = team(env, cloning)
    origin.git(ann.folder, '-C', '../origin.git', 'config', 'uploadpack.allowFilter', 'true')
    expect(await job()).toMatch(gitError)
    const neverRan = [7, 8].map((limit) => {
      ann.commit(room(limit)).push()
      return runner()
    })
    ann.commit().commit(room(2)).push()
    const bad = runner()
    expect(await apply(bad)).toMatch(DONE)
    for (const old of neverRan) expect(await apply(old)).toMatch(UNSEEN)
    revert(ann)
    const reverted = runner()
    expect(await apply(reverted)).toMatch(DONE)
    expect([await apply(bad), await live()]).toEqual([expect.stringMatching(UNSEEN), 8])
    revert(ann)
    expect(await job()).toMatch(DONE)
    expect([await apply(reverted), await live()]).toEqual([expect.stringMatching(UNSEEN), 2])
    revert(ann.commit().commit(), 'HEAD~2').commit(gate(2)).push()
    expect([await job(), await live()]).toEqual([expect.stringMatching(DONE), 8])
    expect(await keeper('history', 'push/room')).not.toContain('runner')
  })

  test('an old branch with new commits is refused, and so is the loss of an uncommitted edit', async () => {
    const { origin, ann, runner, job, apply, keeper } = team(env, cloning)
    const bob = origin.clone('bob')
    await job()
    ann.commit(room(2)).push()
    await job()
    bob.commit(gate(2)).commit(gate(3)).git('push', 'origin', 'HEAD:old')
    expect(await apply(runner('--branch=old'))).toMatch(UNSEEN)
    await keeper('apply', ann.write(room(3)).config, '--source', 'git')
    origin.clone('bob').commit(gate(4)).push()
    expect(await job()).toMatch(UNSEEN)
    ann.commit().pull().push()
    await job()
    revert(ann, 'HEAD^1')
    expect(await job()).toMatch(DONE)
  })
})

test('without git, a worktree reverts through a saved plan, and its uncommitted edits are marked', async () => {
  const { ann, job, apply, keeper, keeperWith, live } = team(NO_GIT)
  await job()
  ann.commit(room(2)).push()
  await job()
  revert(ann).git('worktree', 'add', '-b', 'größe#1', '../linked')
  ann.git('gc')
  const config = join(ann.folder, '../linked/config')
  const file = join(ann.folder, 'plan.keeper')
  expect(await keeperWith(NO_GIT, 'plan', config, '--source', 'git', '--out', file)).toMatch(DONE)
  expect([await keeperWith(NO_GIT, 'apply', file), await live()]).toEqual([expect.stringMatching(DONE), 1])
  expect((await keeper('history', 'push/room')).match(/ann <ann@example.test>/g)).toHaveLength(3)
  await apply(ann.write({ 'push/new.yaml': 'a: 1\n' }))
  expect(await job()).toMatch(/^4 .*uncommitted in/s)
})

test('a repository that only git can read gets git’s error, and is refused when a config is outdated', async () => {
  const { ann, runner, job, apply } = team(NO_GIT)
  await job()
  const old = runner('--reference', join(ann.folder, '../origin.git'))
  ann.commit(room(2)).push()
  await job()
  expect(await apply(old)).toMatch(/^4 .*cannot be read.*git is not on the PATH/s)
})

test.each([
  ['a shallow clone without git', NO_GIT, '--depth=1'],
  ['a partial clone without git', NO_GIT, '--filter=blob:none'],
  ['a partial clone that cannot fetch', {}, '--filter=blob:none'],
])('%s takes no change back with an old branch', async (_name, env, cloning) => {
  const { origin, ann, runner, job, apply, live } = team(env, cloning)
  origin.git(ann.folder, '-C', '../origin.git', 'config', 'uploadpack.allowFilter', 'true')
  const bob = origin.clone('bob')
  await job()
  ann.commit(room(2)).push()
  await job()
  bob.commit(room(3)).commit(room(4)).git('push', 'origin', 'HEAD:old')
  const old = runner('--branch=old')
  old.git('remote', 'set-url', 'origin', '/nonexistent')
  expect([await apply(old), await live()]).toEqual([expect.stringMatching(UNKNOWN), 2])
})

test('an edit that git is told to overlook counts as uncommitted', async () => {
  const { ann, job, apply } = team()
  await job()
  ann.git('update-index', '--skip-worktree', 'config/push/room.yaml')
  expect(await apply(ann.write(room(2)))).toMatch(DONE)
  expect(await job()).toMatch(/^4 .*uncommitted in/s)
})

test.each<[string, (clone: Clone) => Variables]>([
  ['a relative GIT_DIR', () => ({ GIT_DIR: '.git', GIT_INDEX_FILE: '.git/index', GIT_PREFIX: '' })],
  ['an absolute GIT_DIR', ({ folder }) => ({ GIT_DIR: join(folder, '.git') })],
  ['a relative GIT_WORK_TREE', () => ({ GIT_DIR: '.git', GIT_WORK_TREE: '.' })],
  ['the GIT_DIR of another repository', () => ({ GIT_DIR: '../origin.git' })],
])('in a hook with %s, a revert passes and an old commit is refused', async (_name, variablesOf) => {
  const { namespace, ann, runner, job, keeper } = team()
  const inHook = async (clone: Clone) => {
    const args = ['apply', 'config', '--source', 'git', '--namespace', namespace]
    const env = { ...counter.env, ...variablesOf(clone) }
    const { code, stderr } = await keeperProcess(args, env, undefined, clone.folder)
    return `${code} ${stderr}`
  }
  await job()
  const old = runner()
  ann.commit(room(2)).push()
  await job()
  expect(await inHook(old)).toMatch(UNSEEN)
  revert(ann)
  expect(await inHook(runner())).toBe('0 ')
  expect(await keeper('history', 'push/room')).not.toContain('runner')
})

test('GIT_DIR and GIT_WORK_TREE name a work tree that has no .git', async () => {
  const { ann, job, keeperWith, live } = team()
  await job()
  ann.commit(room(2)).push()
  await job()
  const env = { GIT_DIR: join(ann.folder, '../origin.git'), GIT_WORK_TREE: join(ann.folder, '../deployed') }
  mkdirSync(env.GIT_WORK_TREE)
  revert(ann).git(`--git-dir=${env.GIT_DIR}`, `--work-tree=${env.GIT_WORK_TREE}`, 'checkout', '--force', 'main')
  expect(await keeperWith(env, 'apply', join(env.GIT_WORK_TREE, 'config'), '--source', 'git')).toMatch(DONE)
  expect(await live()).toBe(1)
})

describe.each([
  ['with git', {}],
  ['without git', NO_GIT],
])('%s', (_name, env) => {
  test.each([
    ['in cone mode', ['--cone', '--sparse-index', 'config/push']],
    ['by patterns', ['--no-cone', '/*', '!gate.yaml']],
  ])('a sparse checkout %s removes nothing, and may publish a source of its own', async (_mode, patterns) => {
    const { ann, runner, job, apply, keeperWith, live } = team(env)
    const sparse = () => {
      const clone = runner()
      clone.git('sparse-checkout', 'set', ...patterns)
      return clone
    }
    expect(await apply(sparse())).toMatch(/^0 .*warning · git has not brought mail /s)
    ann.commit(room(2)).push()
    await apply(sparse())
    revert(ann)
    expect([await apply(sparse()), await live()]).toEqual([expect.stringMatching(DONE), 1])
    await job()
    expect(await apply(sparse())).toMatch(INCOMPLETE)
    expect(await keeperWith(env, 'plan', sparse().config, '--source', 'git')).toMatch(INCOMPLETE)
    expect(await live('mail/gate#/limit')).toBe(1)
  })

  /** A team whose folder `path` is a submodule. The submodule has its configs in `config/`. */
  function withSubmodule(path: string) {
    const all = team(env)
    const { origin, ann } = all
    const inner = new Origin(join(ann.folder, '../inner'))
    const author = inner.clone('author').commit(room(1)).push()
    ann.git(...LOCAL, 'submodule', 'add', inner.url, path)
    ann.commit().push()
    const update = (clone: Clone, ...options: string[]) => {
      clone.git(...LOCAL, 'submodule', 'update', '--init', ...options)
      return clone
    }
    const bump = (limit: number) => {
      origin.later()
      author.commit(room(limit)).push()
      return update(ann, '--remote').commit()
    }
    return { ...all, author, update, bump, full: () => update(all.runner()) }
  }

  test('an empty or outdated submodule is refused, and the revert of a bump passes', async () => {
    const { ann, runner, full, update, bump, apply, live } = withSubmodule('config/chat')
    const bob = full()
    await apply(full())
    bump(2).push()
    const bumped = full()
    await apply(full())
    expect(await apply(runner())).toMatch(INCOMPLETE)
    expect(await apply(bob.pull())).toMatch(INCOMPLETE)
    revert(ann)
    expect(await apply(full())).toMatch(DONE)
    expect(await apply(bumped)).toMatch(UNSEEN)
    expect(await apply(bumped.pull())).toMatch(INCOMPLETE)
    expect(await live('chat/config/push/room#/limit')).toBe(1)
    expect(await apply(update(bumped))).toMatch(DONE)
  })

  test('a bump that was not pushed is protected, and an outdated submodule ends no hold', async () => {
    const { ann, full, update, bump, apply, keeper } = withSubmodule('config/chat')
    const bob = full()
    await apply(bob)
    await apply(bump(2))
    expect(await apply(bob.commit(gate(2)))).toMatch(UNSEEN)
    await keeper('undo')
    ann.push()
    expect(await apply(bob.pull())).not.toContain('released')
    expect(await apply(update(bob))).toMatch(/held|hold/)
  })

  test('a directory in a submodule goes by the commits of the superproject', async () => {
    const { ann, author, full, bump, apply, live } = withSubmodule('vendor')
    const inside = ({ folder }: Clone) => apply({ config: join(folder, 'vendor/config') })
    const first = full()
    await inside(full())
    bump(2).push()
    const bumped = full()
    await inside(full())
    expect(await inside(first)).toMatch(UNSEEN)
    revert(ann)
    expect([await inside(full()), await live()]).toEqual([expect.stringMatching(DONE), 1])
    expect(await inside(bumped)).toMatch(UNSEEN)
    expect(await inside(bumped.pull())).toMatch(INCOMPLETE)
    expect([await apply(author.commit(room(3))), await live()]).toEqual([expect.stringMatching(DONE), 3])
  })

  test('core.autocrlf changes no config, and CRLF that the repository asks for stays', async () => {
    const { ann, runner, job, apply, live } = team(env)
    const texts = { 'push/lf.txt': 'a\nb\n', 'push/crlf.txt': 'a\r\nb\r\n', 'push/asked.txt': 'a\n' }
    const settings = { '_keeper/settings.yaml': "formats: { '*.txt': text }\n" }
    ann.commit({ ...texts, ...settings, '.gitattributes': 'asked.* eol=crlf\n' }).push()
    await job()
    expect(await apply(runner('-c', 'core.autocrlf=true'))).toMatch(/^0 .*nothing to change/s)
    const values = [await live('push/lf'), await live('push/crlf'), await live('push/asked')]
    expect(values).toEqual(['a\nb\n', 'a\r\nb\r\n', 'a\r\n'])
  })
})

test('under core.autocrlf, an edited and a new text get the line ends that git will store', async () => {
  const { ann, runner, apply, live } = team()
  ann.commit({ '_keeper/settings.yaml': "formats: { '*.txt': text }\n", 'push/old.txt': 'a\n' }).push()
  const edits = { 'push/old.txt': 'b\r\n', 'push/new.txt': 'c\r\n' }
  await apply(runner('-c', 'core.autocrlf=true').write(edits))
  expect([await live('push/old'), await live('push/new')]).toEqual(['b\n', 'c\n'])
  await apply(runner().write(edits), '--takeover')
  expect(await live('push/old')).toBe('b\r\n')
})

test.each(['csv', 'txt', 'properties', 'yaml'])('a pointer of Git LFS in a .%s file is an error', async (extension) => {
  const { ann, apply } = team()
  const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${'4d'.repeat(32)}\nsize 12\n`
  ann.write({ '_keeper/settings.yaml': "formats: { '*.txt': text }\n", [`push/big.${extension}`]: pointer })
  expect(await apply(ann)).toMatch(/^3 .*git lfs pull/s)
})

test('without git, a file of Git LFS is no uncommitted edit', async () => {
  const { ann, runner, apply, keeper } = team(NO_GIT)
  const text = 'id,max\na,1\n'
  const oid = createHash('sha256').update(text).digest('hex')
  const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${text.length}\n`
  ann.commit({ 'push/big.csv': pointer }).push()
  expect(await apply(runner().write({ 'push/big.csv': text }))).toMatch(DONE)
  expect(await keeper('history', 'push/big')).toMatch(/ann <ann@example.test> +git @ [0-9a-f]{12} /)
})

test('a change names the commit’s author, unless it has uncommitted edits or KEEPER_AUTHOR is set', async () => {
  const { ann, runner, job, apply, keeper, keeperWith } = team()
  await job()
  await apply(runner().write(room(2)))
  await keeperWith({ KEEPER_AUTHOR: 'night' }, 'apply', ann.config, '--source', 'git', '--takeover')
  const history = await keeper('history', 'push/room')
  expect(history.match(/ann <|runner-1 <|night/g)?.sort()).toEqual(['ann <', 'night', 'runner-1 <'])
})

test('a second undo after a refused rerun goes no further back, although the rerun names another author', async () => {
  const { ann, job, keeper, live } = team()
  for (const limit of [2, 3, 4]) {
    ann.commit(room(limit)).push()
    await job()
  }
  await keeper('undo')
  expect(await job('--wait')).toContain('E_HELD')
  await keeper('undo')
  expect(await live()).toBe(3)
})

test('commands shorten a long reason between characters, at one site and in waves', async () => {
  const { ann, job, keeper, keeperWith } = team()
  const reason = ['--reason', `Raise the limit\n\n${'界😀'.repeat(2_000)}`]
  const sites = join(ann.folder, '../sites.yaml')
  writeFileSync(sites, `sites: { bj: { endpoints: ['${counter.keeper.endpoint}'] } }\nwatch: 1s\n`)
  expect(await job(...reason)).toMatch(DONE)
  ann.commit(room(2)).push()
  const waves = ['apply', ann.config, '--source', 'git', '--site', 'all', ...reason]
  expect(await keeperWith({ KEEPER_SITES: sites, KEEPER_ENDPOINTS: '' }, ...waves)).toMatch(DONE)
  expect(await keeper('undo', ...reason)).toMatch(DONE)
  expect(await keeper('rollout', 'pause', 'push/room', ...reason)).toContain('no rollout')
  const history = await keeper('history', 'push/room', '--output', 'json')
  expect(history.match(/Raise the limit\\n\\n[界😀]+…"/gu)).toHaveLength(3)
})
