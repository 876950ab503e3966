/** `keeper exec` writes a config in each format, and a list of instances. */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import type { Deployment } from '../../harness/deployment.js'
import { until } from '../../harness/keeper-process.js'
import { writeTree } from '../../harness/tree.js'
import { type Chore, type Figure, publish, servicesYaml, type Times, timedKeeper } from './timing.js'

const serviceCounts = { small: 20, large: 2_000 } as const
const instanceCounts = { small: 10, large: 3_000 } as const
const JOINS_AT_ONCE = 30

function exec(site: Deployment, ...targets: string[]): Promise<Times> {
  const flags = targets.flatMap((target) => ['--render', target])
  return timedKeeper(site, 'exec', '--as', 'cluster=shop,role=lb', ...flags, '--', 'true')
}

/** The floor renders nothing. Its first run fills the cache of compiled code. */
const bareExec = (site: Deployment): Promise<Times> => exec(site).then(() => exec(site))

export const formats: Chore = async (site, size) => {
  const yaml = servicesYaml(serviceCounts[size])
  await writeTree(site.folder, {
    'config/shop/lb/plain.yaml': yaml,
    'config/shop/lb/own.yaml': `instance: \${ref:process#/instance}\n${yaml}`,
  })
  await publish(site)
  const floor = await bareExec(site)
  const cases = [
    { name: 'source', how: 'as its source', targets: ['shop/lb/plain=out.yaml'] },
    { name: 'filled', how: 'with the name of its process', targets: ['shop/lb/own=out.yaml'] },
    {
      name: 'converted',
      how: 'in four other formats',
      targets: ['json', 'toml', 'properties', 'env'].map((format) => `shop/lb/plain=out.${format}`),
    },
  ]
  const figures: Figure[] = []
  for (const { name, how, targets } of cases) {
    const what = `keeper exec, ${5 * serviceCounts[size]} values of YAML ${how}`
    figures.push({ name, what, ...(await exec(site, ...targets)), floor })
  }
  return figures
}

export const lists: Chore = async (site, size) => {
  const count = instanceCounts[size]
  const conf = '{{#instances shop/api}}\nserver {{name}} {{addresses.http}} weight {{weight}}\n{{/instances}}\n'
  await writeTree(site.folder, { 'config/shop/lb.json': JSON.stringify({ conf }) })
  await publish(site)
  const joined: Keeper[] = []
  const numbers = Array.from({ length: count }).keys()
  async function joinNext(): Promise<void> {
    for (const at of numbers) {
      const keeper = await Keeper.join({
        cluster: 'shop',
        role: 'api',
        instance: `api-${at}`,
        addresses: { http: `127.0.0.1:${10_000 + at}` },
        endpoints: site.cluster.endpoints,
        stateDir: false,
        profiling: false,
        // Thousands of sessions in one process would each measure its event loop.
        program: { usage: () => undefined },
        logger: silentLogger,
      })
      joined.push(keeper)
      keeper.run()
    }
  }
  try {
    await Promise.all(Array.from({ length: JOINS_AT_ONCE }, joinNext))
    const peers = await joined[0]?.discover('shop/api')
    await until('all instances', () => peers?.all.filter(({ state }) => state === 'active').length === count)
    const floor = await bareExec(site)
    const times = await exec(site, 'shop/lb#/conf=lb.cfg')
    const listed = (await readFile(join(site.folder, 'lb.cfg'), 'utf8')).trim().split('\n').length
    if (listed !== count) throw new Error(`the file lists ${listed} of ${count} instances`)
    return [{ name: 'list', what: `keeper exec, a list of ${count} instances`, ...times, floor }]
  } finally {
    await Promise.all(joined.map((keeper) => keeper.leave()))
  }
}
