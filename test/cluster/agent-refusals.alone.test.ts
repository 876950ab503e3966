/** A program that refuses its live files runs the last good ones: real nginx and HAProxy, under an agent and `keeper exec`. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { mkdir, rm, symlink } from 'node:fs/promises'
import { get } from 'node:http'
import { get as getByTls } from 'node:https'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { TestAuthority } from '../harness/certificates.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { ends, nginx, nginxConf, scene } from './files-scene.js'

const read = (file) => readFileSync(file, 'utf8')

const isUpAfter = (oldPid, { state, pid }) => state === 'running' && pid !== oldPid

async function takenPort() {
  const port = await freePort()
  const server = createServer().listen(port, '127.0.0.1')
  ends.push(async () => server.close())
  return port
}

const refusalOf = (port) => ({ code: 5, text: expect.stringContaining(`${port}: another program listens there`) })

/** Resolves with the body, after the name of the certificate if there is one; or with the error's code. */
const ask = (port, ca?) =>
  new Promise<string>((resolve) => {
    ;(ca ? getByTls : get)({ host: '127.0.0.1', port, agent: false, ca }, async (answer) => {
      const name = ca ? `${answer.socket.getPeerCertificate().subject.CN} ` : ''
      resolve(answer.statusCode === 200 ? name + (await answer.toArray()).join('') : `status ${answer.statusCode}`)
    }).on('error', (error) => resolve(error.code))
  })

/** Sends requests one after another during `work`. Resolves with the different answers. */
async function answersDuring(request, work) {
  const answers = new Set()
  let isOver = false
  const asking = (async () => {
    for (; !isOver; await sleep(20)) answers.add(await request())
  })()
  await work().finally(() => (isOver = true))
  await asking
  return [...answers]
}

// It has the SDK for its lifecycle, and still reads its file.
const both = `import { Keeper } from '@keeper/sdk'
  import fs from 'node:fs'
  import http from 'node:http'
  const read = () => JSON.parse(fs.readFileSync('app.json', 'utf8')).text
  let text = read()
  process.on('SIGHUP', () => { if (read() !== 'ignored') text = read() })
  const keeper = await Keeper.join()
  if (process.argv[2]) await keeper.config(process.argv[2])
  if (text === 'deadly') process.exit(1)
  keeper.run({ start() { http.createServer((_, answer) => answer.end(text)).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1') } })`

/** HAProxy in front of one instance. */
async function haproxyScene(expect) {
  const all = await scene(expect)
  const { site, port, change } = all
  const api = `require('http').createServer((_, answer) => answer.end('api')).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')`
  await site.apply({
    api: { deploy: { command: ['node', '-e', api], ports: { http: await freePort() }, up: 'http/' } },
  })
  await site.until('shop/api')
  const conf = (more = '') => ({
    conf: `global\n maxconn 50\ndefaults\n mode http\n timeout client 5s\n timeout server 5s\n timeout connect 5s
listen shop\n bind 127.0.0.1:${port}\n monitor-uri /healthz
 {{#instances shop/api}}\n server {{name}} {{addresses.http}}\n {{/instances}}\n${more}`,
  })
  const deploy = {
    command: ['/usr/sbin/haproxy', '-W', '-db', '-L', 'me', '-f', 'lb.cfg'],
    env: { SITE: 'east' },
    check: ['/usr/sbin/haproxy', '-c', '-q', '-L', 'me', '-f', '{file}'],
    render: { 'shop/app#/conf': 'lb.cfg' },
    ports: { http: port },
    up: 'http/healthz',
    signal: 'USR2',
  }
  expect(await change(conf(), { deploy })).toMatchObject({ code: 0 })
  return { ...all, conf, request: () => ask(port) }
}

describe.concurrent('after a refusal', () => {
  test('nginx keeps its include and its certificate through a kill and a restore', async ({ expect }) => {
    const { site, srv, port, change, publish, ledger, eventually, state, restore } = await scene(expect)
    await mkdir(srv('sites'))
    const authority = new TestAuthority(site.folder, 'ca')
    const [first, second] = ['first', 'second'].map((name) => authority.sign(name))
    const conf = (site) => ({
      top: nginxConf(srv(''), port, '').conf.replace(/server \{.*/s, `include ${srv('sites')}/*.inc; }`),
      site: `server { listen 127.0.0.1:${port} ssl; ssl_certificate site.pem; ssl_certificate_key site.key; ${site} }`,
    })
    const put = (name, file) =>
      writeTree(site.folder, { [`config/shop/${name}.json`]: JSON.stringify({ pem: read(file) }) })
    const role = {
      deploy: {
        command: [...nginx, '-c', srv('nginx.conf')],
        check: [...nginx, '-t', '-q', '-c', srv('nginx.conf')],
        ports: { http: port },
        up: 'http',
        signal: 'HUP',
        render: {
          'shop/app#/top': 'nginx.conf',
          'shop/app#/site': 'sites/shop.inc',
          'shop/app/cert#/pem': 'site.pem',
          'shop/app/key#/pem': 'site.key',
        },
      },
    }
    await Promise.all([put('app/cert', first.cert), put('app/key', first.key)])
    expect(await change(conf('return 200 one;'), role)).toMatchObject({ code: 0 })
    const request = () => ask(port, read(authority.ca))
    const taken = await takenPort()

    const answers = await answersDuring(request, async () => {
      expect((await change(conf('retrun 200 two;'))).text).toMatch(/rejected: .*"retrun" in \S+srv\/sites\/shop.inc/)
      expect(await change(conf('return 200 one;'))).toMatchObject({ code: 0 })
      await put('app/cert', second.cert)
      expect((await change(conf('return 200 one;'))).text).toMatch(/rejected: .*key values mismatch/)
      await put('app/key', second.key)
      await publish(conf('return 200 one;'))
      await eventually(request).toBe('second one')
      await eventually(async () => (await site.keeper('ledger', 'shop/app/cert')).stdout).toContain('1/1 applied')
      expect(await change(conf(`listen 127.0.0.1:${taken}; return 200 two;`))).toMatchObject({ code: 5 })
      expect(read(srv('sites/shop.inc'))).toContain('return 200 one;')
      expect(await site.keeper('snapshot', 'save', srv('backup'))).toMatchObject({ code: 0 })
    })
    expect(answers).toEqual(['first one', 'second one'])

    const { pid } = state().report
    process.kill(-pid, 'SIGKILL')
    await eventually(() => isUpAfter(pid, state().report)).toBe(true)
    const afterKill = await answersDuring(request, async () => {
      await site.cluster.kill('n1', 'SIGKILL')
      await restore(srv('backup'))
      await eventually(ledger).toMatch(/app-0 +shop\/app +r\d+ +r\d+ +failed .*no new worker/)
    })
    expect([afterKill, state().report.restarts]).toEqual([['second one'], 1])
    const [, runs, wanted] = / r(\d+) +r(\d+) /.exec(await ledger())
    expect(Number(runs)).toBeLessThan(Number(wanted))
    expect(existsSync(`${site.folder}/h1/processes/shop,app,app-0/stage`)).toBe(false)
  })

  test('HAProxy is refused a taken port, however it is written', async ({ expect }) => {
    const { change, conf, request } = await haproxyScene(expect)
    const spellings = [
      (port) => `:${port}`,
      (port) => `ipv4@localhost:${port}`,
      (port) => `tcp@127.0.0.1:${port}-${port}`,
    ]
    const answers = await answersDuring(request, async () => {
      // Each has its own port, because the same failure as before is no evidence, and its wait lasts until the timeout.
      for (const spell of spellings) {
        const taken = await takenPort()
        expect(await change(conf(` bind ${spell(taken)}\n`))).toMatchObject(refusalOf(taken))
      }
      expect(await change(conf(` bind 127.0.0.2:${await takenPort()}\n`))).toMatchObject({ code: 0 })
    })
    expect(answers).toEqual(['api'])
  })

  test('HAProxy is refused a taken port only in the lines that count for it', async ({ expect }) => {
    const { change, conf, request } = await haproxyScene(expect)
    const atSite = (port, name = 'east') => `.if streq("$SITE",${name})\n bind :${port}\n.endif\n`
    const peer = (port, name = 'me') => `peers p\n peer ${name} 127.0.0.1:${port}\n`
    const byVariable = (port) => `global\n setenv MORE ":${port} name more"\nlisten more\n bind "$\{MORE[*]}"\n`
    const answers = await answersDuring(request, async () => {
      const ofOthers = await takenPort()
      expect(await change(conf(atSite(ofOthers, 'west') + peer(ofOthers, 'other')))).toMatchObject({ code: 0 })
      for (const linesFor of [atSite, peer, byVariable]) {
        const taken = await takenPort()
        expect(await change(conf(linesFor(taken)))).toMatchObject(refusalOf(taken))
      }
    })
    expect(answers).toEqual(['api'])
  })

  test('HAProxy starts with its list while no keeper answers, and keeps it through a restore', async ({ expect }) => {
    const { site, srv, change, conf, request, ledger, eventually, state, restore } = await haproxyScene(expect)
    const answers = await answersDuring(request, async () => {
      expect(await change(conf(`global\n stats socket ${srv('missing/admin.sock')}\n`))).toMatchObject({ code: 5 })
      expect(await site.keeper('snapshot', 'save', srv('backup'))).toMatchObject({ code: 0 })
    })
    expect(answers).toEqual(['api'])

    await site.cluster.kill('n1', 'SIGKILL')
    const { pid } = state().report
    process.kill(-pid, 'SIGKILL')
    await eventually(() => isUpAfter(pid, state().report)).toBe(true)
    const afterKill = await answersDuring(request, async () => {
      await restore(srv('backup'))
      await eventually(ledger).toMatch(/failed .*no new worker/)
    })
    expect([afterKill, state().report.restarts]).toEqual([['api'], 1])
  })

  test('nginx under keeper exec keeps its file through restarts, and takes the live one when it can', async ({
    expect,
  }) => {
    const { site, srv, port, publish, change, answer, eventually, ledger } = await scene(expect)
    const other = createServer().listen(await freePort(), '127.0.0.1')
    ends.push(async () => other.close())
    const conf = (text, listen = port, directive?) => nginxConf(srv(''), listen, text, directive)
    const files = ['--render', `shop/app#/conf=${srv('nginx.conf')}`, '--check', `${nginx.join(' ')} -t -c '{file}'`]
    const options = [
      '--as',
      'cluster=shop,role=app,instance=app-0',
      ...files,
      '--signal',
      'HUP',
      '--up',
      `${port}/`,
      '--timeout',
      '5s',
    ]
    let command: RunningCommand | undefined
    const restart = async () => {
      await command?.kill()
      await rm(srv('nginx.conf'), { force: true })
      const env = { ...site.env, KEEPER_STATE_DIR: srv('state') }
      command = new RunningCommand(['exec', ...options, '--', ...nginx, '-c', srv('nginx.conf')], env)
      await eventually(answer).toBe('one')
    }
    ends.push(async () => command?.kill())
    await publish(conf('one'))
    await restart()
    await eventually(ledger).toContain('1/1 applied')
    expect((await change(conf('two', port, 'retrun'))).text).toMatch(/rejected: .*unknown directive "retrun"/)
    await restart()
    await eventually(ledger).toMatch(/rejected .*unknown directive "retrun"/)

    await publish(conf('three', `${port}; listen 127.0.0.1:${other.address().port}`))
    await eventually(ledger).toMatch(/failed .*nginx keeps its old file/)
    await restart()
    await eventually(ledger).toMatch(/failed .*nginx keeps its old file/)
    expect(command.stderr).toMatch(/its files are those of r\d+, which it has run before/)
    await site.cluster.kill('n1', 'SIGKILL')
    await restart()
    other.close()
    await site.cluster.start('n1')
    await eventually(answer).toBe('three')
    await eventually(ledger).toContain('1/1 applied')
    expect(readdirSync(srv('')).filter((name) => name.startsWith('.'))).toEqual([])
  })

  test('the check is repeated, and the program gets the files when it passes', async ({ expect }) => {
    const { srv, base, change, answer, eventually, ledger, crash } = await scene(expect)
    const check = ['sh', '-c', 'grep -q one {file} || test -e allowed']
    expect(await change({ text: 'one' }, { deploy: { ...base, check, signal: 'HUP' } })).toMatchObject({ code: 0 })
    expect(await change({ text: 'two' })).toMatchObject({ code: 5 })
    await crash()
    await eventually(answer).toBe('one')
    await eventually(ledger).toContain('rejected')
    await writeTree(srv(''), { allowed: '' })
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('1/1 signalled')
  })
})

test.concurrent('a short command under keeper exec gets the newest files, also after a failure and without keepers', async ({
  expect,
}) => {
  const { site, srv, publish } = await scene(expect)
  const run = async (code) => {
    const options = [
      '--as',
      'cluster=shop,role=app,instance=app-0',
      '--render',
      `shop/app#/text=${srv('text')}`,
      '--timeout',
      '5s',
    ]
    const script = ['sh', '-c', `cat ${srv('text')}; exit ${code}`]
    const command = new RunningCommand(['exec', ...options, '--', ...script], {
      ...site.env,
      KEEPER_STATE_DIR: srv('state'),
    })
    expect(await command.ended(), command.stderr).toBe(code)
    return command.stdout.trim()
  }
  await publish({ text: 'one' })
  expect(await run(0)).toBe('one')
  await publish({ text: 'two' })
  expect([await run(1), await run(0)]).toEqual(['two', 'two'])
  await site.cluster.kill('n1', 'SIGKILL')
  expect(await run(0)).toBe('two')
})

test.concurrent('a secret is masked in the log after a reboot without keepers', async ({ expect }) => {
  const { site, srv, base, change, eventually, log, state } = await scene(expect)
  await writeTree(site.folder, { 'srv/password': 'correct-horse-battery' })
  expect(await site.keeper('secret', 'put', 'shop/password', '--from-file', srv('password'))).toMatchObject({ code: 0 })
  expect(await change({ text: `\${secret:shop/password}` }, { deploy: base })).toMatchObject({ code: 0 })
  await site.cluster.kill('n1', 'SIGKILL')
  await site.killAgent('h1')
  process.kill(state().report.pid, 'SIGKILL')
  await site.startAgent('h1')
  await eventually(() => log().match(/starts with \*\*\*/g)?.length).toBe(2)
  expect(JSON.stringify(state())).not.toContain('horse')
})

test.concurrent('a standby starts the copy of the newest version of a switched link', async ({ expect }) => {
  const { site, srv, eventually } = await scene(expect)
  const server = (text) =>
    `require('http').createServer((_, answer) => answer.end('${text}')).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')`
  const holder = async () => (await site.placements('shop/app')).find(({ pid }) => pid > 0)
  const answer = async () => {
    const address = (await holder())?.addresses.http
    return address && (await ask(address.split(':')[1]))
  }
  const running = { command: ['node', 'main.cjs'], ports: { http: '20960-20969' }, up: 'http/' }
  const release = async (version) => {
    await writeTree(site.folder, { [`srv/${version}/main.cjs`]: server(version) })
    await rm(srv('current'), { force: true })
    await symlink(version, srv('current'))
    const deploy = { count: 2, version, artefact: { from: 'current' }, ...running }
    expect(await site.apply({ app: { slots: 1, rollout: { watch: '1s' }, deploy } }, '--wait')).toMatchObject({
      code: 0,
    })
  }
  await release('v1')
  await eventually(answer).toBe('v1')
  await release('v2')
  expect(await site.keeper('stop', `shop/app/${(await holder()).name}`)).toMatchObject({ code: 0 })
  await eventually(answer).toBe('v2')
})

describe.concurrent('a program with the SDK', () => {
  const rowsOf = async (site) => (await site.keeper('ps', 'shop/app')).stdout.match(/^app-\d/gm)

  test.for([
    ['only reads its file', [], {}],
    ['also takes that config by the SDK, and holds a slot', ['shop/app'], { slots: 1 }],
  ])('that %s gets the file and its signal', async ([, args, more], { expect }) => {
    const { site, base, port, change, publish, answer, eventually, state, ledger } = await scene(expect)
    await writeTree(site.folder, { 'srv/both.mjs': both })
    const verify = ['sh', '-c', `grep -q "\\"$(curl -s 127.0.0.1:${port})\\"" app.json`]
    const deploy = { ...base, command: ['node', 'both.mjs', ...args], signal: 'HUP', verify }
    expect(await change({ text: 'one' }, { ...more, deploy })).toMatchObject({ code: 0 })
    // With a slot, it stands by for a moment before its program starts.
    await eventually(answer).toBe('one')
    await eventually(() => state().report.pid).not.toBe(0)
    const { pid } = state().report
    expect((await change({ text: 'two' })).text).toContain('1/1 applied')
    expect(await answer()).toBe('two')
    expect((await change({ text: 'ignored' })).text).toContain('the reload is not verified')

    await site.killAgent('h1')
    expect(await publish({ text: 'three' }, undefined, '--wait', '--timeout', '2s')).not.toMatchObject({ code: 0 })
    await site.startAgent('h1')
    await eventually(ledger).toContain('1/1 applied')
    expect([await answer(), state().report.pid, await rowsOf(site)]).toEqual(['three', pid, ['app-0']])
  })

  test('that has started without keepers keeps its name when they return', async ({ expect }) => {
    const { site, base, change, answer, eventually, crash, state, log } = await scene(expect)
    await writeTree(site.folder, { 'srv/both.mjs': both })
    expect(
      await change({ text: 'one' }, { deploy: { ...base, command: ['node', 'both.mjs'], signal: 'HUP' } }),
    ).toMatchObject({ code: 0 })
    await site.cluster.kill('n1', 'SIGKILL')
    await crash()
    await eventually(answer).toBe('one')
    const { pid } = state().report
    // The program returns before its agent.
    const agent = site.agents.get('h1')
    agent.kill('SIGSTOP')
    await site.cluster.start('n1')
    await eventually(async () => (await site.keeper('events', '--kind', 'joined')).stdout.match(/app-0/g)?.length)
      .toBe(3)
      .finally(() => agent.kill('SIGCONT'))
    expect(await change({ text: 'two' })).toMatchObject({ code: 0 })
    await eventually(answer).toBe('two')
    expect([state().report.pid, log()]).toEqual([pid, expect.not.stringContaining('newer process')])
  })

  test('is restarted for its file, and comes back when a deadly one is taken back', async ({ expect }) => {
    const { site, base, change, answer, eventually, ledger } = await scene(expect)
    await writeTree(site.folder, { 'srv/both.mjs': both })
    const deploy = { ...base, command: ['node', 'both.mjs'], onChange: 'restart' }
    expect(await change({ text: 'one' }, { rollout: { watch: '1s' }, deploy })).toMatchObject({ code: 0 })
    expect(await change({ text: 'two' })).toMatchObject({ code: 0 })
    expect(await answer()).toBe('two')
    expect(await change({ text: 'deadly' })).toMatchObject({ code: 5 })
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('1/1 applied')
  })
})
