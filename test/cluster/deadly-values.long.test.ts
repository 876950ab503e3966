/** Values that end a program with the SDK, under a real agent. Each case has a cluster name of its own. */

import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { PATIENCE_MS } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

/** `dies` names the function in which it exits. With `restart`, it exits at each update to get the value at its start. */
const program = `import { Keeper } from '@keeper/sdk'
  const keeper = await Keeper.join()
  const cluster = process.env.KEEPER_CLUSTER
  const validate = ({ dies }) => void (dies === 'validator' && process.exit(1))
  const [web] = await Promise.all([keeper.config(cluster + '/web', { validate }), keeper.config(cluster + '/common')])
  web.onUpdate(({ dies, restart }, previous) => {
    if (dies === 'callback') process.exit(1)
    if (restart && previous) process.exit(0)
  }, { initial: true })
  await keeper.run({})`

const eventually = { timeout: PATIENCE_MS, interval: 500 }

let site: Deployment
let applying: Promise<unknown> = Promise.resolve()

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, { 'srv/program.mjs': program })
  await site.startAgent('h1')
})
afterAll(() => site.end())

/** Deploys the program, and waits until it has saved its first values. */
async function deployed(cluster: string, role: object = {}) {
  const apply = async (configs: Record<string, object>, ...flags: string[]) => {
    const files = Object.entries(configs).map(([name, value]) => [`${name}.json`, JSON.stringify(value)])
    return site.keeper('apply', await writeTree(join(site.folder, cluster), Object.fromEntries(files)), ...flags)
  }
  const file = { deploy: { count: 1, command: [process.execPath, 'program.mjs'] }, ...role }
  const first = { [`_keeper/roles/${cluster}/web`]: file, [`${cluster}/web`]: {}, [`${cluster}/common`]: {} }
  // A keeper takes only a few applies at a time.
  applying = applying.then(() => apply(first, '--wait'))
  expect(await applying).toMatchObject({ code: 0 })
  return {
    apply: (name: string, value: object, ...flags: string[]) => apply({ [`${cluster}/${name}`]: value }, ...flags),
    row: async (name: string) => (await site.client.call('configs', 'Ledger', { name: `${cluster}/${name}` })).rows[0],
  }
}

test.concurrent.for(['callback', 'validator'])(
  'a program gets a value that ends it in a %s at each start, until that is mended',
  { timeout: 180_000 },
  async (dies, { expect }) => {
    const { apply, row } = await deployed(dies)
    expect((await apply('web', { dies }, '--now', '--wait')).code).toBe(5)
    const placement = async () => (await site.placements(`${dies}/web`))[0]
    await expect.poll(async () => (await placement()).restarts, eventually).toBeGreaterThanOrEqual(4)
    expect(await row('web')).not.toMatchObject({ standing: 'applied' })

    await apply('web', { n: 2 })
    await expect.poll(() => row('web'), eventually).toMatchObject({ standing: 'applied', current: true })
  },
)

test.concurrent('a rollout takes such a value back', { timeout: 180_000 }, async ({ expect }) => {
  const { apply, row } = await deployed('rolled', { rollout: { watch: '3s' } })
  const result = await apply('web', { dies: 'callback' }, '--wait')
  expect(result).toMatchObject({ code: 5, stdout: expect.stringContaining('went back') })
  await expect.poll(() => row('web'), eventually).toMatchObject({ standing: 'applied', current: true })
})

test.concurrent('a program that exits to be restarted gets each value', { timeout: 180_000 }, async ({ expect }) => {
  const { apply, row } = await deployed('exits')
  for (const restart of [1, 2, 3]) {
    await apply('web', { restart })
    await expect.poll(() => row('web'), eventually).toMatchObject({ standing: 'applied', current: true })
  }
})
