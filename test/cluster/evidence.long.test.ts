import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { asking, statusAt } from '../harness/asking.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { exactFrames } from '../harness/node-flags.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'

/** Three keepers and an agent. All processes join n3, and questions go to n1. */

const timeout = 180_000

/** Each role shows the fault of its name once its config says so. */
const app = `import { Keeper } from '@keeper/sdk'
const role = process.argv[2]
const keeper = await Keeper.join()
const config = await keeper.config('shop/' + role)
const has = (fault) => role === fault && config.value.bad
function encodeAll(ms) {
  for (const end = Date.now() + ms; Date.now() < end; ) for (let at = 0; at < 1e5; at++) globalThis.sum = (globalThis.sum + at) | 0
}
const kept = []
setInterval(function rememberAll() { if (has('leak')) kept.push(new Array(150_000)) }, 100)
setInterval(() => has('errors') && encodeAll(30), 200)
setInterval(() => has('slow') && encodeAll(1_500), 17_000)
setInterval(() => has('blocked') && Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0), 100)
if (config.value.fatal) process.exit(1)
config.onUpdate(() => config.value.fatal && process.exit(1))
keeper.errors(() => (has('errors') ? 1 : 0))
keeper.run({ start() {} })`

describe.runIf(isLinux)('evidence', { timeout }, () => {
  let site
  let publishing = Promise.resolve()
  const call = (...args) => asking(site.cluster.endpoints[0], (client) => client.call(...args))
  const keeper = (...args) => keeperCommand(args, { KEEPER_ENDPOINTS: site.cluster.endpoints[0] })
  const soon = (what, look) => until(what, look, timeout - 10_000, 300)
  const series = (role) => call('telemetry', 'Series', { instance: `shop/${role}/${role}-0` })
  const kept = async (target, allKinds) => (await call('telemetry', 'KeptProfiles', { target, allKinds })).profiles
  const problem = (role, kind, state) =>
    soon(`a profile of ${role} that is ${state}`, async () =>
      (await site.client.call('problems', 'List', {})).problems.find(
        (one) => one.role === `shop/${role}` && one.kind === kind && one.profile?.state === state,
      ),
    )

  /** Gives the revision. The change stays. */
  function spoil(role, text = 'bad: true\n') {
    publishing = publishing.then(async () => {
      await writeTree(join(site.folder, 'config'), { [`shop/${role}.yaml`]: text })
      return String(JSON.parse((await site.apply({}, '--now', '--output', 'json')).stdout).revision)
    })
    return publishing
  }

  /** Runs the command that `keeper status` prints for a profile. */
  async function follow({ id }) {
    const [, words] = new RegExp(`keeper (profile \\S+ --id ${id}.*)`).exec((await keeper('status')).stdout)
    return JSON.parse((await keeper(...words.split(' '), '--output', 'json')).stdout)
  }

  beforeAll(async () => {
    site = await Deployment.begin(3)
    const roles = ['leak', 'errors', 'blocked', 'slow']
    await writeTree(join(site.folder, 'srv'), { 'app.mjs': app, 'plain.mjs': 'setInterval(() => {}, 1_000)' })
    await writeTree(
      join(site.folder, 'config'),
      Object.fromEntries(roles.map((role) => [`shop/${role}.yaml`, 'bad: false\n'])),
    )
    await site.startAgent('h1', [], { KEEPER_ENDPOINTS: site.cluster.endpoints[2] })
    const deployed = (file, role) => ({
      deploy: {
        command: ['node', ...exactFrames, join(site.folder, 'srv', file), role],
        limits: { memory: '200MB' },
      },
    })
    const files = Object.fromEntries(roles.map((role) => [role, deployed('app.mjs', role)]))
    expect(await site.apply({ ...files, plain: deployed('plain.mjs', 'plain') })).toMatchObject({ code: 0 })
  }, timeout)

  afterAll(() => site?.end(), timeout)

  test.concurrent.each(['errors', 'slow'])(
    'a problem of kind %s in a new role gets one profile across an election, compared with one from before',
    async (role) => {
      await soon('the first profile', async () => (await kept(`shop/${role}`))[0])
      const revision = await spoil(role)
      await problem(role, role, 'pending')
      expect(await keeper('leader', 'transfer', await site.cluster.follower())).toMatchObject({ code: 0 })
      const { profile } = await problem(role, role, 'taken')
      expect(profile).toMatchObject({ kind: 'cpu', beforeRevision: revision, reason: '' })
      expect((await follow(profile)).functions[0]).toMatchObject({ name: 'encodeAll', before: 0 })
      expect(await kept(`shop/${role}`)).toHaveLength(2)
    },
  )

  test.concurrent('a kill for memory is a problem with its change, the command for a heap profile and the chart before it', async () => {
    await soon('a sample', async () => (await series('leak')).points[0])
    const revision = await spoil('leak')
    const { profile, undo, title } = await problem('leak', 'crashing', 'none')
    expect([undo, title]).toEqual([`r${revision}`, 'leak-0 was killed for its memory'])
    expect(profile).toMatchObject({ kind: 'heap', reason: expect.stringContaining('keeper profile --heap') })
    const { points, startsMs, lagMeasured } = await series('leak')
    expect([Number(points[0].wallMs) < Number(startsMs[1]), lagMeasured]).toEqual([true, true])
    const fatal = await spoil('leak', 'fatal: true\n')
    await soon('another suspect for another kind of exit', async () =>
      (await call('problems', 'List', {})).problems.some((one) => one.undo === `r${fatal}` && !one.profile),
    )
  })

  test.concurrent('a hung process keeps its configs and is sampled by its agent; its problem says why it has no profile', async () => {
    await site.until('shop/blocked')
    const revision = await spoil('blocked')
    expect((await problem('blocked', 'blocked', 'none')).profile.reason).toMatch(/session|gone|blocked/)
    const sinceMs = Date.now()
    await soon('a sample by the agent', async () =>
      (await series('blocked')).points.some(({ wallMs }) => wallMs > sinceMs),
    )
    expect((await series('blocked')).configs).toMatchObject([{ name: 'shop/blocked', wantedRevision: revision }])
  })

  test('a program without an SDK has CPU and memory, and no lag', async () => {
    const { points, startsMs, lagMeasured, losses } = await series('plain')
    expect([Number(points[0].rssBytes) > 1e6, startsMs.length, lagMeasured, losses]).toEqual([true, 1, false, []])
  })

  test('without a quorum, answers name the silent keepers; a killed keeper brings its part back', async () => {
    const [{ points }, [{ id }]] = [await series('errors'), await kept('shop/errors')]
    await site.cluster.kill('n3', 'SIGKILL')
    site.cluster.process('n2').signal('SIGSTOP')
    await soon(
      'n1 without a leader',
      async () => (await statusAt(site.cluster.endpoints[0]).catch(() => {}))?.leader === '',
    )
    const [taken, ...answers] = await Promise.all([
      call('telemetry', 'KeptProfile', { id }).catch(({ message }) => message),
      series('errors'),
      call('telemetry', 'KeptProfiles', {}),
      call('telemetry', 'Revisions', { name: 'shop/errors' }),
    ]).finally(() => site.cluster.process('n2').signal('SIGCONT'))
    for (const { unreachableMembers } of answers) expect(unreachableMembers.toSorted()).toEqual(['n2', 'n3'])
    expect(taken).toMatch(/n\d, n\d did not answer/)
    await site.cluster.start('n3')
    await soon('all keepers', async () => (await series('errors')).unreachableMembers.length === 0)
    const back = await series('errors')
    expect(back.points[0].rssBytes).toBe(points[0].rssBytes)
    expect(back.losses).toMatchObject([{ member: 'n3', cause: 'crash' }])
  })
})
