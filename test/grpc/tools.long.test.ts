/** grpcurl, protoc and generated Go code against a real keeper. */

import { execFile, spawnSync } from 'node:child_process'
import { cp, readdir, readFile } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { services } from '@keeper/proto'
import { beforeAll, describe, expect, test } from 'vitest'
import { blocksFor } from '../docs/tested-blocks.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { go, goModule, goTool, hasGoTools } from '../harness/go.js'
import { writeTree } from '../harness/tree.js'
import { newFolder, newKeeper } from '../zookeeper/servers.js'

const proto = join(import.meta.dirname, '../../proto')
const env = { ...process.env }
const start = (program: string, args: readonly string[], cwd?: string) =>
  promisify(execFile)(program, args, { env, cwd })
const grpcurl = async (...args: string[]): Promise<string> => (await start('grpcurl', args)).stdout

/** A keeper is ready before it has published its directory. */
const published = (...target: string[]): Promise<void> =>
  expect.poll(() => grpcurl(...target, 'keeper.v1.Configs/List')).toContain('push/gate')

/** One call of each service but `Sessions`, and a part of its answer. */
const calls: readonly [method: string, request: object, answer: string][] = [
  ['grpc.health.v1.Health/Check', {}, '"SERVING"'],
  ['keeper.v1.Access/ListTokens', {}, '"tokens": ['],
  ['keeper.v1.Changes/Explain', { name: 'push/gate' }, 'gate.yaml'],
  ['keeper.v1.Cluster/Status', {}, '"leader": "n1"'],
  ['keeper.v1.Configs/Get', { name: 'push/gate', as_labels: { cluster: 'push', role: 'gate' } }, ':2000}'],
  ['keeper.v1.Control/ChangeSets', {}, 'push/gate'],
  ['keeper.v1.Deploy/Hosts', {}, '"hosts": []'],
  ['keeper.v1.Kv/LeaseGrant', { ttlSeconds: 60 }, '"ttlSeconds": 60'],
  ['keeper.v1.Members/List', {}, '"name": "n1"'],
  ['keeper.v1.Operations/List', {}, '"processes": []'],
  ['keeper.v1.Problems/List', {}, '"problems": ['],
  ['keeper.v1.Rollouts/List', {}, '"rollouts": []'],
  ['keeper.v1.Secrets/List', {}, '"secrets": []'],
  ['keeper.v1.Snapshots/Save', {}, '"recordsTotal"'],
  ['keeper.v1.Stacks/Take', { target: 'push/none' }, '"stacks"'],
  ['keeper.v1.Telemetry/Usage', {}, '"processes": []'],
  ['keeper.v1.ZooKeeper/Inspect', { root: '/app' }, '"moves": []'],
]

/** `target` is the keeper's address, after the options that a connection needs. */
async function describeAndCallAll(...target: string[]): Promise<void> {
  const listed = (await grpcurl(...target, 'list')).trim().split('\n')
  expect(listed).toEqual([...calls.map(([method]) => dirname(method)), 'keeper.v1.Sessions'].sort())
  for (const service of Object.values(services)) {
    const name = Object.values(service)[0]?.path.split('/')[1] as string
    const described = await grpcurl(...target, 'describe', name)
    expect(described.match(/(?<=rpc )\w+/g)?.sort()).toEqual(Object.keys(service).sort())
  }
  await published(...target)
  for (const [method, request, answer] of calls)
    expect(await grpcurl('-emit-defaults', '-d', JSON.stringify(request), ...target, method), method).toContain(answer)

  const identity = { cluster: 'push', role: 'gate', instance: 'gate-1', incarnation: 'a', labels: { zone: 'bj' } }
  const session = start('grpcurl', ['-d', '@', ...target, 'keeper.v1.Sessions/Attach'])
  session.child.stdin?.write(JSON.stringify({ hello: { protocol: 1, identity } }))
  session.child.stdout?.once('data', () => session.child.stdin?.end())
  expect((await session).stdout).toMatch(/"welcome".*"memberName": "n1"/s)
}

/** Starts a keeper that has the config `push/gate`, and gives its address. */
async function serve(folder: string, ...flags: string[]): Promise<string> {
  const files = { 'push/gate.yaml': 'limit: 2000' }
  const config = await writeTree(join(folder, 'config'), files)
  return (await newKeeper(join(folder, 'data'), '--config-dir', config, ...flags)).endpoint
}

describe.runIf(hasGoTools && !spawnSync('protoc', ['--version']).error)('gRPC tools', () => {
  beforeAll(async () => {
    for (const tool of ['grpcurl', 'protoc-gen-go', 'protoc-gen-go-grpc'])
      env.PATH = dirname(await goTool(tool)) + delimiter + env.PATH
  }, 600_000)

  test('grpcurl describes and calls every service', async () => {
    await describeAndCallAll('-plaintext', await serve(await newFolder()))
  })

  test.skipIf(noCertificates())('grpcurl describes and calls every service with TLS and a token', async () => {
    const folder = await newFolder()
    const authority = new TestAuthority(folder, 'clients')
    const { cert, key } = authority.sign('n1')
    const endpoint = await serve(folder, '--closed', '--cert-file', cert, '--key-file', key)
    const target = ['-cacert', authority.ca, endpoint]
    await expect(grpcurl(...target, 'keeper.v1.Members/List')).rejects.toThrow('Unauthenticated')
    const { stdout: token } = await keeperCommand(['access', 'init', '--data-dir', join(folder, 'data')])
    await describeAndCallAll('-H', `authorization: Bearer ${token.trim()}`, ...target)
  })

  test('reflection gives the same descriptors as protoc', async () => {
    const folder = await newFolder()
    await grpcurl('-plaintext', '-protoset-out', join(folder, 'served'), await serve(folder), 'describe')
    const files = (await readdir(join(proto, 'keeper/v1'))).map((name) => `keeper/v1/${name}`)
    const descriptorsOf = async (source: string): Promise<string> => {
      await start('protoc', [source, '--descriptor_set_out=out', ...files], folder)
      return readFile(join(folder, 'out'), 'latin1')
    }
    expect(await descriptorsOf('--descriptor_set_in=served')).toBe(await descriptorsOf(`--proto_path=${proto}`))
  })

  test('the commands of the manual call a keeper, and generate a Go client that works', async () => {
    const folder = await newFolder()
    const endpoint = await serve(folder)
    await published('-plaintext', endpoint)
    await cp(join(proto, 'keeper'), join(folder, 'node_modules/keeper/proto/keeper'), { recursive: true })
    const script = blocksFor('docs/services/without-sdk.md', import.meta.filename).join('\n')
    const { stdout } = await start('sh', ['-ec', script.replaceAll('127.0.0.1:7400', endpoint)], folder)
    expect(stdout).toContain(':2000}')
    for (const name of ['go.mod', 'go.sum']) await cp(join(goModule, name), join(folder, name))
    await cp(join(import.meta.dirname, 'testdata/main.go'), join(folder, 'main.go'))
    expect(await go(['run', '.', endpoint], folder)).toBe('{"limit":2000}')
  })
})
