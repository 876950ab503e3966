/** `keeper import` of a Nacos archive with many files, and of a Consul export with many keys. */

import { writeTree } from '../../harness/tree.js'
import { type Chore, type Figure, servicesYaml, timedKeeper, timedShell } from './timing.js'

const configCounts = { small: 100, large: 1_000 } as const
const KEYS_IN_CONFIG = 10

export const imports: Chore = async (site, size) => {
  const count = configCounts[size]
  const names = Array.from({ length: count }, (_, at) => `team${at % 30}/app${at}`)
  const files = names.map((name) => [`export/${name}.yaml`, `name: ${name}\n${servicesYaml(5)}`])
  const types = names.map((name) => `- group: ${name.replace('/', '\n  dataId: ')}.yaml\n  type: yaml\n`)
  const keys = names.flatMap((name) =>
    Array.from({ length: KEYS_IN_CONFIG }, (_, at) => ({ key: `${name}/key${at}`, value: btoa(`${name}-${at}`) })),
  )
  await writeTree(site.folder, {
    ...Object.fromEntries(files),
    'export/.metadata.yml': `metadata:\n${types.join('')}`,
    'consul.json': JSON.stringify(keys),
  })
  await timedShell(site, 'cd export; zip -qr ../nacos.zip .')
  async function measure(name: string, file: string, what: string): Promise<Figure> {
    const times = await timedKeeper(site, 'import', name, file, '--out', name)
    return { name, what: `keeper import ${name}, ${what}`, ...times, floor: await timedKeeper(site, 'check', name) }
  }
  return [
    await measure('nacos', 'nacos.zip', `${count} files`),
    await measure('consul', 'consul.json', `${keys.length} keys`),
  ]
}
