import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { signal } from '../../agent/src/system/proc.js'
import { limits } from '../../keeper/src/base/limits.js'
import { batchesOf } from '../../keeper/src/base/lists.js'
import { instanceOf } from '../../keeper/src/model/process.js'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { KeeperProcess, withFolder } from '../harness/keeper-process.js'
import { hasPrometheus } from '../harness/prometheus.js'
import { ServiceProcess } from '../harness/service-process.js'
import { shortElections, shortTtl, shortTtlMs } from '../harness/short-timings.js'
import { mayMount, SmallDisk } from '../harness/small-disk.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'
import { ProblemDisplays, stage } from './problem-displays.js'

/** The scenes run side by side, and the tests of each one after the other. */
const options = { timeout: 240_000, concurrent: false }

/** Runs in a process of its own. The config's `mode` tells it how to fail. */
async function app({ keeper, say, given: { cluster, isHungBy } }) {
  const { existsSync } = process.getBuiltinModule('node:fs')
  const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
  const validate = ({ mode }) => {
    if (mode === 'rejected') throw new Error('not that')
  }
  const config = await keeper.config(`${cluster}/app`, { validate })
  const fail = (mode) => {
    if (config.value.mode === mode) throw new Error(`${mode} on purpose`)
  }
  const take = async () => {
    if (config.value.mode === 'crashing') setTimeout(() => process.exit(1), 200)
    if (config.value.mode === 'blocked') while (existsSync(isHungBy)) block(200)
    while (config.value.mode === 'behind' && existsSync(isHungBy)) await new Promise((done) => setTimeout(done, 200))
    fail('failed')
  }
  config.onUpdate(take)
  await take()
  keeper.errors(() => (config.value.mode === 'errors' ? 1 : 0))
  if (cluster === 'handler') keeper.onEvent({ kind: 'config.published' }, () => fail('handler'))
  setInterval(() => config.value.mode === 'slow' && block(1_200), 2_000)
  keeper.run({ start: () => fail('start-failed') })
  say('serving')
}

const probed = `require('node:http').createServer((_, answer) => {
  answer.statusCode = require('node:fs').existsSync(process.argv[2]) ? 500 : 200
  answer.end()
}).listen(process.argv[3], '127.0.0.1')`

/** Grows to nine tenths of 400 MB once its file exists. */
const hungry = `const kept = [], fs = require('node:fs')
const ownBytes = () => 1024 * /RssAnon:\\s*(\\d+)/.exec(fs.readFileSync('/proc/self/status', 'utf8'))[1]
setInterval(() => {
  while (fs.existsSync(process.argv[2]) && ownBytes() < 360e6) kept.push(Buffer.alloc(5e6, 1))
}, 200)`

/** A deployment in which each case has a cluster and a source of its own, with the role `app`. */
function sceneOf(members, extra = []) {
  const scene = { services: [], applies: [] }
  beforeAll(async () => {
    const site = await Deployment.begin(members, { extra })
    Object.assign(scene, { site })
    const main = `import { Keeper } from '@keeper/sdk'
      globalThis.__name = (named) => named
      await (${app})({ keeper: await Keeper.join(), say() {}, given: JSON.parse(process.argv[2]) })`
    await writeTree(join(site.folder, 'srv'), { 'app.mjs': main, 'probed.cjs': probed, 'hungry.cjs': hungry })
    await site.startAgent('h1')
    scene.displays = await ProblemDisplays.of(site.cluster.process('n1'), site.folder)
  }, options.timeout)
  afterAll(async () => {
    await Promise.all([scene.displays?.end(), ...scene.services.map((service) => service.kill())])
    await scene.site?.end()
  }, options.timeout)
  return scene
}

function caseOf(scene, cluster) {
  const { site, services } = scene
  const role = `${cluster}/app`
  const flag = join(site.folder, `${cluster}.flag`)
  const given = { cluster, isHungBy: flag }
  const keeper = async (...args) => {
    const ended = await site.keeper(...args, '--output', 'json')
    expect(ended, `${args.join(' ')}: ${ended.stderr}`).toMatchObject({ code: 0 })
    return ended.stdout
      .trim()
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line))
  }
  const publish = async (files, ...flags) => {
    const texts = Object.entries(files).map(([name, value]) => [name, JSON.stringify(value)])
    const folder = await writeTree(join(site.folder, `config-${cluster}`), Object.fromEntries(texts))
    // A keeper takes only a few directories at a time.
    const before = scene.applies.at(-limits.appliesInFlightMax)
    const applied = Promise.allSettled([before]).then(() => keeper('apply', folder, '--source', cluster, ...flags))
    scene.applies.push(applied)
    return (await applied)[0].revision
  }
  const one = {
    role,
    flag,
    keeper,
    publish,
    mode: (mode, ...flags) => publish({ [`${role}.json`]: { mode } }, ...flags),
    roleFile: (value) => publish({ [`_keeper/roles/${role}.json`]: value, [`${role}.json`]: { mode: 'well' } }),
    program: (more = {}) => ({
      command: ['node', join(site.folder, 'srv/app.mjs'), JSON.stringify(given)],
      place: { hosts: { host: 'h1' } },
      ...more,
    }),
    async deploy(program = one.program(), more = {}) {
      await one.roleFile({ ...more, deploy: program })
      await site.until(role)
    },
    async start(ttlMs = undefined) {
      const endpoints = site.cluster.endpoints
      one.service = ServiceProcess.start({ cluster, role: 'app', instance: 'app-0', endpoints, ttlMs }, app, given)
      services.push(one.service)
      await one.service.says('serving')
    },
    async join(roleFile = {}, ttlMs = undefined) {
      await one.roleFile(roleFile)
      await one.start(ttlMs)
    },
  }
  return one
}

/** `status`, `ps`, the page and `--wait` give each process of the role the same condition, and so does a rollout. */
async function expectAgreement({ site }, one, kind) {
  const json = async (...args) =>
    (await site.keeper(...args, '--output', 'json')).stdout
      .split('\n')
      .flatMap((line) => (line ? JSON.parse(line) : []))
  const conditions = (all) => Object.fromEntries(all.map(({ instance, condition }) => [instance, condition]))
  const isTroubled = ({ level, health }) => ['wrong', 'unknown'].includes(level ?? health)
  const page = `http://${site.cluster.process('n1').ready.http}/v1/console/processes?role=${one.role}`
  const follow = { names: [one.role, `_keeper/roles/${one.role}`], share: 1, settled: true, timeoutMs: 1 }
  const views = async () => {
    const { problems } = await site.client.call('problems', 'List', {})
    const named = problems.filter((problem) => problem.role === one.role && problem.kind === kind)
    const ps = await json('ps', one.role)
    // A process that is gone has a problem, and no row.
    const listed = named
      .flatMap(({ processes }) => processes.map(instanceOf))
      .filter((name) => ps.some(({ instance }) => instance === name))
    const [rollout] = (await site.client.call('rollouts', 'List', { target: one.role })).rollouts
    let wait
    for await (const view of await site.client.watch('changes', 'Follow', follow)) wait = view.settling.troubled
    const status = conditions(listed.map((instance) => ({ instance, condition: kind })))
    return {
      status,
      others: [
        conditions(ps.filter(isTroubled)),
        conditions((await (await fetch(page)).json()).rows.filter(isTroubled)),
        conditions(wait),
        rollout?.state === 'running' ? conditions(rollout.troubled) : status,
      ],
    }
  }
  const agree = async () => {
    const { status, others } = await views()
    expect({ kind, others }).toEqual({ kind, others: others.map(() => status) })
  }
  // The views are read one after the other, and a crashing process changes between two of them.
  await vi.waitFor(agree, { interval: 1_000, timeout: 30_000 })
}

const byMode = (kind) => ({ kind, cause: (one) => one.mode(kind, '--now'), cure: (one) => one.mode('well') })
const byHang = (kind) => ({
  kind,
  cause: (one) => writeFile(one.flag, '').then(() => one.mode(kind, '--now')),
  cure: (one) => rm(one.flag),
})
const byKill = (kind, ttlMs) => ({
  kind,
  prepare: (one) => one.join({}, ttlMs),
  cause: (one) => one.service.kill(),
  cure: (one) => one.start(ttlMs),
})

const ofRoles = [
  ...['errors', 'slow', 'failed', 'rejected', 'handler'].map(byMode),
  byHang('behind'),
  { ...byHang('blocked'), prepare: (one) => one.deploy() },
  { ...byMode('crashing'), prepare: (one) => one.deploy() },
  {
    ...byMode('start-failed'),
    prepare: (one) => one.roleFile({}),
    cause: (one) => one.mode('start-failed', '--now').then(() => one.start()),
  },
  {
    kind: 'slot-vacant',
    // A slot that waits for the start of its process would be a problem before the cause.
    prepare: (one) => one.join().then(() => one.roleFile({ slots: 1 })),
    cause: (one) => one.roleFile({ slots: 2 }),
    cure: (one) => one.roleFile({ slots: 1 }),
  },
  byKill('lost', shortTtlMs()),
  byKill('away', 300_000),
  {
    kind: 'unhealthy',
    async prepare(one, { folder }) {
      const port = (await freeAddress()).split(':')[1]
      const command = ['node', join(folder, 'srv/probed.cjs'), one.flag, '{ports.web}']
      await one.deploy(one.program({ command, ports: { web: Number(port) }, up: 'web/up' }))
    },
    cause: (one) => writeFile(one.flag, ''),
    cure: (one) => rm(one.flag),
  },
  {
    kind: 'memory',
    prepare: (one, { folder }) =>
      one.deploy(
        one.program({ command: ['node', join(folder, 'srv/hungry.cjs'), one.flag], limits: { memory: '400MB' } }),
      ),
    cause: (one) => writeFile(one.flag, ''),
    cure: (one) => rm(one.flag).then(() => one.keeper('restart', one.role)),
  },
  {
    kind: 'not-running',
    prepare: () => {},
    cause: (one) => one.roleFile({ deploy: { command: ['sleep', '600'], place: { hosts: { zone: 'nowhere' } } } }),
    cure: (one) => one.keeper('stop', one.role),
  },
  {
    kind: 'reverted',
    prepare: (one) => one.join({ rollout: { watch: '1m' } }),
    cause: (one) => one.mode('rejected'),
    cure: (one) => one.keeper('release', one.role),
  },
  {
    kind: 'rollout-stuck',
    async prepare(one) {
      await one.deploy(one.program({ count: 2 }), { rollout: { watch: '1s' } })
      await one.keeper('stop', `${one.role}/app-1`)
    },
    cause: (one) => one.roleFile({ rollout: { watch: '1s' }, deploy: one.program({ count: 2, env: { V: '2' } }) }),
    cure: (one) => one.keeper('start', `${one.role}/app-1`),
  },
]

describe.runIf(isLinux && hasPrometheus)('the page, status and Prometheus', () => {
  describe.concurrent('with one keeper', () => {
    const scene = sceneOf(1)
    const cases = new Map()

    beforeAll(async () => {
      for (const { kind } of ofRoles) cases.set(kind, caseOf(scene, kind))
      for (const some of batchesOf(ofRoles, 3))
        await Promise.all(some.map(({ kind, prepare = (one) => one.join() }) => prepare(cases.get(kind), scene.site)))
    }, options.timeout)

    test('name each kind of problem of a role', options, async () => {
      const staged = ofRoles.map(async ({ kind, cause, cure }) => {
        const one = cases.get(kind)
        await stage(
          scene.displays,
          [[kind, one.role]],
          () => cause(one),
          () => expectAgreement(scene, one, kind).then(() => cure(one)),
        )
      })
      const failures = (await Promise.allSettled(staged)).flatMap(({ reason }) =>
        reason ? `${reason.message} ${JSON.stringify(reason.actual) ?? ''}` : [],
      )
      expect(failures).toEqual([])
      const others = scene.displays.seen.filter(({ kind, role }) => role !== `${kind}/app`)
      expect([...new Set(others.map(({ kind, role }) => `${kind} ${role}`))], 'told twice').toEqual([])
    })
  })

  describe.concurrent('with three keepers', () => {
    const scene = sceneOf(3, shortElections())

    test('name a silent keeper, and a lost quorum, which the timeline has afterwards', options, async ({ expect }) => {
      const { cluster } = scene.site
      const each = (act) => () => Promise.all(['n2', 'n3'].map(act))
      await stage(
        scene.displays,
        [['keeper-silent']],
        () => cluster.kill('n3', 'SIGKILL'),
        () => cluster.start('n3'),
      )
      const cure = () => sleep(5_000).then(each((name) => cluster.start(name)))
      await stage(
        scene.displays,
        [['no-leader']],
        each((name) => cluster.kill(name, 'SIGKILL')),
        cure,
      )
      const lines = async () => (await scene.site.keeper('events', '--kind', 'problem,resolved')).stdout
      await expect
        .poll(lines, { interval: 1_000 })
        .toMatch(
          /n3 does not answer · since.*n3 does not answer · ended.*no leader \(n\d, n\d not heard\) · since.*no leader.* ended/s,
        )
    })

    test('name keepers with different options', options, () => {
      const { cluster } = scene.site
      const restart = (wrap) => () => cluster.kill('n3', 'SIGTERM').then(() => cluster.start('n3', { wrap }))
      return stage(
        scene.displays,
        [['disagreement']],
        restart(['sh', '-c', 'exec "$@" --label env=other', 'sh']),
        restart([]),
      )
    })
  })

  describe.concurrent('with several hosts', () => {
    const scene = sceneOf(1)

    test('name silent hosts, their unknown processes and the brake; and a pause', options, async () => {
      const { site, displays } = scene
      const [one, hosts] = [caseOf(scene, 'far'), ['h2', 'h3', 'h4']]
      const start = () => Promise.all(hosts.map((host) => site.startAgent(host, ['--label', 'zone=far'], shortTtl())))
      await start()
      await one.deploy({ count: 3, command: ['sleep', '600'], place: { hosts: { zone: 'far' } } })
      const cause = async () => {
        await Promise.all(hosts.map((host) => site.killAgent(host)))
        for (const pid of site.pids('far')) signal(pid, 'SIGKILL')
      }
      await stage(displays, [['host-silent'], ['brake'], ['unknown', one.role]], cause, start)
      await stage(
        displays,
        [['paused']],
        () => one.keeper('control', 'pause'),
        () => one.keeper('control', 'resume'),
      )
    })
  })

  describe.concurrent('after a bad change, and after a restore', () => {
    const scene = sceneOf(1)

    test('keep the guilty change as the first suspect, and offer its undo until it is done', options, async () => {
      const [one, other] = [caseOf(scene, 'guilty'), caseOf(scene, 'bystander')]
      await Promise.all([one.deploy(), other.join()])
      await one.mode('harmless', '--now')
      let guilty = 0
      const cause = async () => {
        await other.mode('before')
        guilty = await one.mode('crashing', '--now')
        await other.mode('after')
      }
      const shown = () => scene.displays.seen.filter(({ role, suspects }) => role === one.role && suspects)
      const cure = async () => {
        expect(await scene.site.keeper('status', '--check')).toMatchObject({
          code: 1,
          stdout: expect.stringContaining(`keeper undo r${guilty}`),
        })
        await one.keeper('undo', shown().at(-1).undo)
      }
      await stage(scene.displays, [['crashing', one.role]], cause, cure)
      expect(new Set(shown().map(({ suspects }) => suspects[0].revision))).toEqual(new Set([guilty]))
      expect([shown()[0].undo, shown().at(-1).undo]).toEqual([`r${guilty}`, undefined])
    })

    test('name the deployments that wait', options, async () => {
      const { site } = scene
      const [one, file, dataDir] = [caseOf(scene, 'kept'), join(site.folder, 'snapshot'), site.cluster.dataDirOf('n1')]
      await one.deploy()
      await one.keeper('snapshot', 'save', file)
      const newer = { rollout: { watch: '1s' }, deploy: one.program({ env: { V: '2' } }) }
      await one.publish({ [`_keeper/roles/${one.role}.json`]: newer }, '--wait', '100%')
      await Promise.all([scene.displays.end(), site.cluster.kill('n1', 'SIGKILL')])
      await rm(dataDir, { recursive: true })
      await one.keeper(
        'snapshot',
        'restore',
        file,
        '--data-dir',
        dataDir,
        '--name',
        'n1',
        '--initial-cluster',
        site.cluster.founders,
      )
      const begun = Date.now()
      await site.cluster.start('n1')
      scene.displays = await ProblemDisplays.of(site.cluster.process('n1'), site.folder)
      await stage(
        scene.displays,
        [['restored']],
        () => {},
        () => one.keeper('control', 'resume'),
        begun,
      )
    })
  })

  test.skipIf(noCertificates())('name the problems that a keeper has itself', { ...options, concurrent: true }, () =>
    withFolder(async (folder) => {
      const disk = mayMount ? await SmallDisk.mount(join(folder, 'disk'), 96) : undefined
      const authority = new TestAuthority(folder, 'peers')
      const { cert, key } = authority.sign('n1', undefined, 90)
      const configDir = await writeTree(join(folder, 'config'), { 'push/room.json': '[1]' })
      const extra = ['--peer-cert-file', cert, '--peer-key-file', key, '--peer-trusted-ca-file', authority.ca]
      const keeper = await KeeperProcess.start({ dataDir: join(disk?.path ?? folder, 'data'), configDir, extra })
      const displays = await ProblemDisplays.of(keeper, folder)
      try {
        const edit = (text) => () => writeTree(configDir, { 'push/room.json': text })
        await stage(displays, [['source-refused']], edit('{ wrong'), edit('[2]'))
        const renew = (days) => () => authority.sign('n1', undefined, days)
        await stage(displays, [['certificate']], renew(2), renew(90))
        if (disk)
          await stage(
            displays,
            [['disk-low']],
            () => disk.fill(),
            () => disk.free(),
          )
        expect(await keeperCommand(['status', '--check', '--endpoints', keeper.endpoint])).toMatchObject({ code: 0 })
      } finally {
        await displays.end()
        await keeper.kill('SIGKILL')
        disk?.unmount()
      }
    }),
  )
})
