/** ZooKeeper's clients, as Debian packages them, against a keeper. */

import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeEach, expect, test } from 'vitest'
import { blocksFor } from '../docs/tested-blocks.js'
import { create } from './client.js'
import { newClient, newFolder, newKeeper, portOf } from './servers.js'

const timeout = 90_000
const python = '/usr/bin/python3'
const zkCli = '/usr/share/zookeeper/bin/zkCli.sh'
const jars = ['curator-recipes', 'curator-framework', 'curator-client', 'zookeeper', 'guava', 'slf4j-api'].map(
  (name) => `/usr/share/java/${name}.jar`,
)

const [serve = '', connect = ''] = blocksFor('docs/zookeeper.md', import.meta.filename)
  .join('\n')
  .split('\n')

let address: string
beforeEach(async () => {
  const folder = await newFolder()
  const flags = serve.replace(':2181', ':0').split(' ').slice(2)
  address = portOf(await newKeeper(folder, ...flags.map((word) => (word === 'data' ? folder : word))))
  await (await newClient(address)).must(create('/greeting', 'hello'))
})

async function linesOf(program: string, ...args: string[]): Promise<string[]> {
  const cwd = join(import.meta.dirname, 'clients')
  return (await promisify(execFile)(program, args, { cwd, timeout: timeout - 10_000 })).stdout.trim().split('\n')
}

test.runIf(spawnSync(python, ['-c', 'import kazoo']).status === 0)(
  'the recipes of kazoo work',
  { timeout },
  async () => {
    expect(await linesOf(python, 'kazoo_recipes.py', address)).toEqual([
      'watch one two',
      'transaction BadVersionError None',
      'acl secret',
      'queue a b',
      'lock True False',
      'lock after its holder left True',
    ])
  },
)

test.runIf(jars.every(existsSync))('the recipes of Curator work', { timeout }, async () => {
  expect(await linesOf('java', '-cp', jars.join(':'), 'CuratorRecipes.java', address)).toEqual([
    'cache one two',
    'counter 1 2',
    'held lock false',
    'leader first',
    'leader second',
    'free lock true',
  ])
})

test.runIf(existsSync(zkCli))('zkCli reads a node, started as the manual says', { timeout }, async () => {
  const args = connect
    .split(' ')
    .slice(1)
    .map((word) => word.replace('127.0.0.1:2181', address))
  expect(await linesOf(zkCli, ...args, 'get', '/greeting')).toContain('hello')
})
