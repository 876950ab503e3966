/** The manual's recipes for nginx and HAProxy, between a real keeper and each kind of client. */

import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { describe, expect, onTestFinished, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { blocksFor } from '../docs/tested-blocks.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { hasGo } from '../harness/go.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { buildGoService } from '../profiles/programs.js'
import { newFolder, newKeeper } from '../zookeeper/servers.js'

const [nginx, haproxy] = blocksFor('docs/reference/http.md', import.meta.filename)
const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path temp;`)

/** `plain` makes the changes that the manual names for a keeper without TLS. */
const proxies = {
  nginx: {
    args: (folder) => ['-e', 'stderr', '-p', folder, '-c', 'proxy.conf'],
    config: `daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
      http { access_log off; ${temporary.join(' ')} ${nginx} }`,
    plain: (text) => text.replace(' ssl ', ' ').replace('grpcs:', 'grpc:'),
  },
  haproxy: {
    args: () => ['-db', '-f', 'proxy.conf'],
    config: `${haproxy}\n`,
    plain: (text) => text.replaceAll(/ssl .*/g, 'proto h2'),
  },
}

function start(program, args, options) {
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'inherit'], ...options })
  const closed = once(child, 'close')
  onTestFinished(() => child.kill('SIGKILL') && closed)
}

const isEquipped = hasGo && !noCertificates() && Object.keys(proxies).every((name) => existsSync(`/usr/sbin/${name}`))

describe.runIf(isEquipped).each(Object.keys(proxies))('through %s', (name) => {
  test.each(['plain', 'TLS'])('commands, both SDKs and an agent work, %s', { timeout: 180_000 }, async (way) => {
    const [folder, isTls] = [await newFolder(), way === 'TLS']
    const service = await buildGoService(join(folder, 'go'))
    const authority = new TestAuthority(folder, 'ca')
    const [own, ofProxy] = [authority.sign('n1', 'n1'), authority.sign('proxy')]
    const tls = isTls ? ['--cert-file', own.cert, '--key-file', own.key] : []
    const { endpoint } = await newKeeper(join(folder, 'data'), ...tls)
    const address = await freeAddress()
    const { args, config, plain } = proxies[name]
    await writeTree(folder, {
      'proxy.conf': (isTls ? config : plain(config)).replace('n1:7400', endpoint).replace('*:7400', address),
      'proxy.pem': [ofProxy.cert, ofProxy.key].map((file) => readFileSync(file, 'utf8')).join(''),
    })
    start(`/usr/sbin/${name}`, args(folder), { cwd: folder })

    const env = { KEEPER_ENDPOINTS: address, ...(isTls && { KEEPER_CACERT: authority.ca }) }
    const keeper = (...words) => keeperCommand(words, env)
    const apply = async (files) => await keeper('apply', await writeTree(join(folder, 'config'), files), '--wait')
    const configs = (count) => ({
      'shop/go.json': JSON.stringify({ count }),
      'shop/node.json': JSON.stringify({ count }),
    })
    await expect.poll(async () => (await apply(configs(1))).code).toBe(0)

    const allowed = ['--allow-user', userInfo().username, '--allow-dir', folder]
    const agent = new RunningCommand(['agent', '--name', 'h1', '--data-dir', join(folder, 'h1'), ...allowed], env)
    onTestFinished(() => agent.kill())
    start(service, [], { env: { ...env, KEEPER_CLUSTER: 'shop', KEEPER_ROLE: 'go', KEEPER_INSTANCE: 'go-0' } })
    const identity = { cluster: 'shop', role: 'node', instance: 'node-0', stateDir: false }
    const joined = await Keeper.join({
      ...identity,
      endpoints: [address],
      ...(isTls && { tls: { ca: authority.ca } }),
    })
    onTestFinished(() => joined.leave())
    const value = await joined.config('shop/node')
    await agent.says('ready')
    await expect.poll(async () => (await keeper('ledger', 'shop/go')).stdout).toContain('go-0')

    const large = { 'shop/large.json': JSON.stringify({ text: randomBytes(1e6).toString('hex') }) }
    const { code, stdout } = await apply({ ...configs(2), ...large })
    expect([code, value.value.count], stdout).toEqual([0, 2])
    expect((await keeper('host', 'list')).stdout).toContain('h1')
    expect((await keeper('profile', 'go-0', '--goroutine')).stdout).toContain('main.serve')
    expect((await keeper('get', 'shop/none')).stderr).toContain('E_NOT_FOUND')
  })
})
