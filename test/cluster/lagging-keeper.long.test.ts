import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { Links } from '../harness/links.js'

/** Three real keepers. One follower hears the leader late, so the other two commit without it. */

const LAG_MS = 300
const links = new Links()
let folder
let cluster
let leader
let lagging

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-lagging-'))
  cluster = await KeeperCluster.begin(folder, 3, [], { links })
  leader = await cluster.leader()
  lagging = await cluster.follower()
  links.shape(leader, lagging, { delayMs: LAG_MS })
})

afterAll(async () => {
  await cluster?.end()
  links.end()
  await rm(folder, { recursive: true, force: true })
})

const keeperAt = (name, ...args) => keeperCommand(args, { KEEPER_ENDPOINTS: cluster.process(name).endpoint })

/** Joins a process that answers each request for a profile with its own name. */
async function joinAt(name, instance) {
  const profile = () => Promise.reject(new Error(`${instance} was asked`))
  const joined = await Keeper.join({
    cluster: 'push',
    role: 'room',
    instance,
    endpoints: [cluster.process(name).endpoint],
    stateDir: false,
    logger: silentLogger,
    profiling: true,
    program: { usage: () => undefined, profile },
  })
  onTestFinished(() => joined.leave())
}

test.for([
  ['profile', ['profile', 'NAME'], 'NAME was asked'],
  ['ps', ['ps'], 'NAME'],
  ['stop', ['stop', 'NAME'], 'NAME'],
])('%s knows a process that has just joined another keeper', async ([command, args, said]) => {
  const instance = `new-${command}`
  await joinAt(leader, instance)
  const { stdout, stderr } = await keeperAt(lagging, ...args.map((word) => word.replace('NAME', instance)))
  expect(stdout + stderr).toContain(said.replace('NAME', instance))
  expect(stderr).not.toContain('no process')
})

test('a process at the lagging keeper gives a profile right after profile on', async () => {
  await joinAt(lagging, 'allowed')
  expect((await keeperAt(lagging, 'profile', 'off')).code).toBe(0)
  expect((await keeperAt(leader, 'profile', 'on')).code).toBe(0)
  const other = cluster.names.find((name) => name !== leader && name !== lagging)
  expect((await keeperAt(other, 'profile', 'allowed')).stderr).toContain('allowed was asked')
})
