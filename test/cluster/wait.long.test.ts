/** `--wait` with real keepers, agents and programs. Each case has a cluster name and a folder of its own. */

import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const programs = {
  // It exits while the shared config says so.
  'srv/service.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    const name = process.argv[2]
    const check = ({ fatal }) => { if (fatal) process.exit(3) }
    const config = await keeper.config(name)
    check(config.value)
    config.onUpdate(() => void setTimeout(() => check(config.value), 300))`,
}
const all = ['--wait', '100%']

let site: Deployment

beforeAll(async () => {
  site = await Deployment.begin(3)
  await writeTree(site.folder, programs)
  await Promise.all(['bj', 'sh', 'far'].map((zone) => site.startAgent(zone, ['--label', `zone=${zone}`])))
})
afterAll(() => site.end())

/** Publishes the files of one cluster name: `web` is a role file, `common` the shared config. */
function shop(cluster) {
  const said = ({ code, stdout, stderr }) => ({ code, text: stdout + stderr })
  return {
    service: (count, more = {}) => ({
      deploy: {
        count,
        command: ['node', 'service.mjs', `${cluster}/common`],
        place: { hosts: { zone: 'bj' } },
        ...more,
      },
    }),
    async apply({ common, ...roles }, ...flags) {
      const files = Object.entries(roles).map(([role, value]) => [`_keeper/roles/${cluster}/${role}.json`, value])
      const texts = [...files, ...(common ? [[`${cluster}/common.json`, common]] : [])].map(([path, value]) => [
        path,
        JSON.stringify(value),
      ])
      return this.run('apply', await writeTree(join(site.folder, cluster), Object.fromEntries(texts)), ...flags)
    },
    run: async (...args) => said(await site.keeper(...args)),
  }
}
const ended = (code, pattern) => ({ code, text: expect.stringMatching(pattern) })
const healthOf = async (target) =>
  (await site.keeper('ps', target, '--output', 'json')).stdout
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line).health)

describe.concurrent('--wait', () => {
  test('fails for a first deployment that cannot start, again without a change, and passes with the cure', async ({
    expect,
  }) => {
    const first = shop('first')
    const broken = { common: {}, web: first.service(1, { command: ['./missing'] }), good: first.service(1) }
    expect(await first.apply(broken, ...all)).toEqual(ended(5, /web-0 {2}first\/web {2}unhealthy: .*missing/))
    expect(await first.apply(broken, ...all)).toEqual(ended(5, /nothing to change[\s\S]*web-0 .*missing/))
    expect(await first.apply(broken, ...all, '--wait-for', 'role=good')).toEqual(ended(5, /is bad, and stays/))
    // A role that does not read the config is not concerned.
    expect(await first.apply({ common: { more: 1 } }, ...all)).toEqual(ended(0, /1\/1 applied\n/))
    const cure = { web: { ...first.service(1), rollout: { watch: '1s' } } }
    expect(await first.apply(cure, ...all)).toEqual(ended(0, /done/))
    expect(await healthOf('first/web')).toEqual(['healthy'])
  })

  test('counts processes that a shared config crashes, and waits for them after the undo', async ({ expect }) => {
    const shared = shop('shared')
    expect(await shared.apply({ common: { fatal: false }, web: shared.service(2) }, ...all)).toEqual(
      ended(0, /2\/2 applied/),
    )
    expect(await shared.apply({ common: { fatal: true } }, '--now', ...all)).toEqual(ended(5, /stays.*web-\d.*code 3/))
    await expect.poll(() => healthOf('shared/web'), { interval: 500 }).toEqual(['unhealthy', 'unhealthy'])
    expect(await shared.run('ps', 'shared/web')).toEqual(ended(0, /HEALTH[\s\S]*web-0 .*unhealthy.*code 3(?!.*code 3)/))
    const ledger = async () => (await shared.run('ledger', 'shared/common')).text
    await expect.poll(ledger).toMatch(/not counted: web-\d.* is unhealthy/)
    expect(await shared.run('undo', 'shared/common', ...all)).toEqual(ended(0, /2\/2 applied/))
    expect(await healthOf('shared/web')).toEqual(['healthy', 'healthy'])
  })

  test('waits for a greater count, names what it skips, and ends at a share or its timeout', async ({ expect }) => {
    const more = shop('more')
    const job = { deploy: { command: ['true'], at: '0 0 29 2 *', place: { hosts: { zone: 'bj' } } } }
    expect(await more.apply({ common: {}, web: more.service(1), job }, ...all)).toEqual(
      ended(0, /1\/1 applied, 1 skipped[\s\S]*job-0 .*skipped, scheduled/),
    )
    await more.run('stop', 'more/web/web-0', '--reason', 'its disk')
    expect(await more.apply({ web: more.service(2) }, ...all)).toEqual(ended(0, /web-0 .*skipped, stopped: .*its disk/))
    expect(await healthOf('more/web')).toEqual(['stopped', 'healthy'])
    const nowhere = (count) => ({ lost: more.service(count, { place: { hosts: { zone: 'none' } } }) })
    expect(await more.apply({ ...nowhere(1), web: more.service(3) }, '--wait', '2')).toEqual(ended(0, /2\/3 applied/))
    expect(await more.apply(nowhere(2), ...all, '--timeout', '1s')).toEqual(ended(6, /lost-1 .*starting: /))
  })
})

describe('--wait, when machines die', () => {
  test('goes on at another keeper, skips an unknown process, and fails for an unknown role', async ({ expect }) => {
    const far = shop('far')
    const sleeper = (count, place) => ({ deploy: { count, command: ['sleep', 600], place } })
    const roles = { alone: sleeper(1, { hosts: { zone: 'far' } }), spread: sleeper(3, { apart: ['host'] }) }
    const waiting = far.apply(roles, ...all)
    await site.until('far/alone', ({ pid }) => pid > 0)
    await site.cluster.kill(site.cluster.names[0], 'SIGKILL')
    expect(await waiting).toEqual(ended(0, /4\/4 applied\nnot checked: 4 processes/))
    await site.killAgent('far')
    await expect.poll(() => healthOf('far/alone'), { interval: 500 }).toEqual(['unknown'])
    const changed = (role) => ({ [role]: { ...roles[role], stop: '9s' } })
    expect(await far.apply(changed('spread'), ...all)).toEqual(ended(0, /spread-\d .*skipped, unknown: .*far/))
    expect(await far.apply(changed('alone'), ...all)).toEqual(ended(6, /no process of far\/alone is known/))
  })
})
