/** Rendered configs of nginx, Redis and small programs, with a real keeper and real agents. */

import { execFile } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { userInfo } from 'node:os'
import { promisify } from 'node:util'
import { describe, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { ends, nginx, nginxConf, scene } from './files-scene.js'

describe.concurrent('a rendered config', () => {
  test('that nginx cannot read is rejected, and the last good one survives a crash', async ({ expect }) => {
    const { srv, port, base, change, answer, eventually, crash, ledger } = await scene(expect)
    const conf = (text, directive?) => nginxConf(srv(''), port, text, directive)
    const deploy = {
      ...base,
      command: [...nginx, '-c', srv('nginx.conf')],
      render: { 'shop/app#/conf': 'nginx.conf' },
      signal: 'HUP',
    }
    expect(await change(conf('one'), { deploy })).toMatchObject({ code: 0 })
    expect((await change(conf('two'))).text).toContain('1/1 applied')
    await change(conf('two'), { deploy: { ...deploy, check: [...nginx, '-t', '-c', '{file}'] } })
    await eventually(ledger).toContain('1/1 applied')
    expect((await change(conf('three'))).text).toContain('1/1 applied')
    expect(await answer()).toBe('three')

    const refused = await change(conf('four', 'retrun'))
    expect(refused.code).not.toBe(0)
    expect(refused.text).toMatch(/rejected: check of nginx.conf: .*unknown directive "retrun"/)
    await crash()
    await eventually(answer).toBe('three')
    await eventually(ledger).toContain('rejected')
    expect((await change(conf('five'))).text).toContain('1/1 applied')
    expect(readdirSync(srv('')).filter((name) => name.startsWith('.keeper'))).toEqual([])
  })

  test('that nginx refuses at its reload has failed, until its port is free', async ({ expect }) => {
    const { srv, port, base, change, answer, eventually, ledger, crash } = await scene(expect)
    const other = createServer().listen(await freePort(), '127.0.0.1')
    ends.push(async () => other.close())
    const deploy = {
      ...base,
      command: [...nginx, '-c', srv('nginx.conf')],
      render: { 'shop/app#/conf': 'nginx.conf' },
      check: [...nginx, '-t', '-c', '{file}'],
      signal: 'HUP',
    }
    expect(await change(nginxConf(srv(''), port, 'one'), { deploy })).toMatchObject({ code: 0 })
    const refused = await change(nginxConf(srv(''), `${port}; listen 127.0.0.1:${other.address().port}`, 'two'))
    expect(refused).toEqual({ code: 5, text: expect.stringMatching(/failed: .*nginx keeps its old file/) })
    expect(await answer()).toBe('one')
    await crash()
    await eventually(answer).toBe('one')
    other.close()
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('1/1 applied')
  })

  test('that HAProxy refuses at its first reload has failed, and a good one is applied', async ({ expect }) => {
    const { port, base, change, answer } = await scene(expect)
    const conf = (text, more = '') => ({
      conf: `global\n maxconn 50\nfrontend f\n mode http\n timeout client 5s\n bind 127.0.0.1:${port}\n${more}
        http-request return status 200 content-type text/plain string ${text}\n`,
    })
    const deploy = {
      ...base,
      command: ['/usr/sbin/haproxy', '-W', '-db', '-f', 'lb.cfg'],
      render: { 'shop/app#/conf': 'lb.cfg' },
      check: ['/usr/sbin/haproxy', '-c', '-f', '{file}'],
      signal: 'USR2',
    }
    expect(await change(conf('one'), { deploy })).toMatchObject({ code: 0 })
    const refused = await change(conf('two', ' bind /missing/folder/lb.sock'))
    expect(refused).toEqual({ code: 5, text: expect.stringMatching(/failed: .*haproxy keeps its old file/) })
    expect(await answer()).toBe('one')
    expect((await change(conf('three'))).text).toContain('1/1 applied')
    expect(await answer()).toBe('three')
  })

  test('is signalled with a check alone, and applied or failed by verify', async ({ expect }) => {
    const { site, base, change, eventually, ledger } = await scene(expect)
    const deploy = { ...base, signal: 'HUP', check: ['grep', '-q', 'text', '{file}'] }
    await change({ text: 'one' }, { deploy })
    expect((await change({ text: 'two' })).text).toMatch(/1\/1 signalled[\s\S]*deploy\.verify/)
    // Nothing shows that it has left `two` again.
    expect((await change({ text: 'one' })).text).toContain('1/1 signalled')
    await change({ text: 'two' })
    const verify = ['sh', '-c', 'curl -fsS 127.0.0.1:{ports.http} | grep -qFf - "$0"', '{file}']
    await change({ text: 'two' }, { deploy: { ...deploy, verify } })
    expect((await change({ text: 'three' })).text).toContain('1/1 applied')
    await site.killAgent('h1')
    await site.startAgent('h1')
    await eventually(ledger).toContain('1/1 applied')
    const ignored = await change({ text: 'ignored' })
    expect(ignored).toEqual({
      code: 5,
      text: expect.stringContaining('not verified within 20 s: sh ended with exit code 1'),
    })
    expect((await change({ text: 'three' })).text).toContain('1/1 applied')
  })

  test('restarts Redis for a rotated secret, and waits for its turn across an agent restart', async ({ expect }) => {
    const { site, srv, port, change, publish, eventually, ledger, state } = await scene(expect)
    const put = async (password) => {
      await writeFile(srv('password'), password)
      const { code, stderr } = await site.keeper('secret', 'put', 'shop/redis', '--from-file', srv('password'))
      expect(code, stderr).toBe(0)
    }
    const ping = (password) =>
      promisify(execFile)('redis-cli', ['-p', `${port}`, '-a', password, 'ping']).then(({ stdout }) => stdout, String)
    const conf = (more = '') => ({
      conf: `bind 127.0.0.1\nport ${port}\nsave ""\n${more}\nrequirepass \${secret:shop/redis}\n`,
    })
    const deploy = {
      command: ['redis-server', './redis.conf'],
      ports: { redis: port },
      up: 'redis',
      render: { 'shop/app#/conf': 'redis.conf' },
      onChange: 'restart',
    }
    await put('first-password')
    expect(await change(conf(), { deploy })).toMatchObject({ code: 0 })
    const { pid } = state().report

    await site.keeper('control', 'pause')
    await publish(conf('maxclients 50'))
    await eventually(() => state().report.restartFor).toMatch(/^r\d+ changes redis.conf$/)
    await site.killAgent('h1')
    await site.startAgent('h1')
    await eventually(ledger).toContain('not yet')
    expect(readFileSync(srv('redis.conf'), 'utf8')).not.toContain('maxclients')
    await publish(conf())
    await eventually(ledger).toContain('1/1 applied')
    expect(state().report).toMatchObject({ pid })
    await eventually(() => state().report.restartFor).toBeUndefined()

    await put('second-password')
    await eventually(ledger).toContain('not yet')
    await site.keeper('control', 'resume')
    await eventually(ledger).toContain('1/1 applied')
    expect(await ping('second-password')).toBe('PONG\n')
    expect(state().report.restartFor).toBeUndefined()
  })

  test('signals no starting and no unchanged program, and fails if the program dies', async ({ expect }) => {
    const { site, srv, base, publish, change, answer, eventually, ledger, log, state } = await scene(expect)
    await writeFile(srv('slow'), '')
    await publish({ text: 'one' }, { deploy: { ...base, signal: 'HUP' } })
    await eventually(() => existsSync(srv('app.json')) && log()).toMatch(/starts with one/)
    await publish({ text: 'two' })
    await eventually(() => readFileSync(srv('app.json'), 'utf8')).toContain('two')
    expect(await ledger()).toContain('0/1 applied')
    await rm(srv('slow'))
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('1/1 signalled')

    await site.killAgent('h1', 'SIGTERM')
    await site.startAgent('h1')
    await eventually(ledger).toContain('1/1 signalled')
    expect(log().match(/reloads/g)).toHaveLength(1)
    expect(state().report.restarts).toBe(0)
    expect((await change({ text: 'fatal' })).text).toMatch(/failed on shop\/app: the program ended after SIGHUP/)
  })

  test('needs a restart without onChange, and a wrong key is refused while the process runs on', async ({ expect }) => {
    const { base, change, answer, eventually, ledger, state, crash, site } = await scene(expect)
    expect((await change({ text: 'one' }, { deploy: base })).text).toContain('1/1 applied')
    expect(await change({ text: 'two' })).toMatchObject({
      code: 1,
      text: expect.stringMatching(/needs restart: .*deploy\.signal or deploy\.onChange/),
    })
    const { rows } = JSON.parse((await site.keeper('ledger', 'shop/app', '--output', 'json')).stdout)
    expect(rows).toMatchObject([{ standing: 'needs restart', taken: 'unread' }])
    expect(rows[0].revision).not.toBe(rows[0].wantedRevision)
    expect(await answer()).toBe('one')

    const wrong = await change({ text: 'two' }, { deploy: { ...base, render: { 'shop/ap': 'app.json' } } })
    expect(wrong).toMatchObject({ code: 5, text: expect.stringContaining('there is no config shop/ap ') })
    await eventually(async () => (await site.keeper('status')).stdout).toMatch(
      /^rejected: .* _keeper\/roles\/shop\/app .*\n.*no config shop\/ap .*\n.*keeper undo/m,
    )
    await crash()
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('1/1 applied')
    const { pid } = state().report

    expect(await change({ text: 'two' }, { deploy: { ...base, onChange: 'reread' } })).toMatchObject({ code: 0 })
    expect((await change({ text: 'three' })).text).toMatch(/1\/1 written[\s\S]*deploy\.verify/)
    expect(state().report).toMatchObject({ pid })
    expect(state().report.keysFault).toBeUndefined()
  })

  test('halts a rollout for a file that nothing tells the program of, until keeper restart', async ({ expect }) => {
    const { base, change, answer, eventually, ledger, site } = await scene(expect)
    await change({ text: 'one' }, { rollout: { watch: '1s' }, deploy: base })
    expect(await change({ text: 'two' })).toMatchObject({
      code: 1,
      text: expect.stringMatching(/app-0 needs a restart: .*deploy\.signal or deploy\.onChange/),
    })
    expect(await answer()).toBe('one')
    expect(await site.keeper('restart', 'app-0')).toMatchObject({ code: 0 })
    await eventually(ledger).toContain('1/1 applied')
    await eventually(async () => (await site.keeper('rollout')).stdout).toContain('done')
    expect(await answer()).toBe('two')
  })

  test('restarts a program that has signal: TERM', async ({ expect }) => {
    const { base, change, answer, eventually } = await scene(expect)
    await change({ text: 'one' }, { deploy: { ...base, signal: 'TERM' } })
    expect(await change({ text: 'two' })).toMatchObject({ code: 0 })
    await eventually(answer).toBe('two')
  })

  test('is checked before the first start', async ({ expect }) => {
    const { base, publish, answer, eventually, ledger, state } = await scene(expect)
    await publish({ text: 'bad' }, { deploy: { ...base, check: ['grep', 'good', '{file}'] } })
    await eventually(ledger).toContain('grep ended with exit code 1')
    await eventually(() => state().report).toMatchObject({ state: 'failed', pid: 0 })
    await publish({ text: 'good' })
    await eventually(answer).toBe('good')
  })

  test('is checked as the user of the program, within a time limit, and shows no secret', async ({ expect }) => {
    const user = process.getuid?.() === 0 ? 'nobody' : userInfo().username
    const { site, srv, base, change, answer, log } = await scene(expect, ['--allow-user', user])
    await writeFile(srv('password'), 'hunter2-hunter2')
    await site.keeper('secret', 'put', 'shop/db', '--from-file', srv('password'))
    const script = 'grep -q good "$0" && exit; echo "$(id -un) $MODE $PWD"; cat "$0"; sleep 600 & sleep 600'
    const deploy = { ...base, user, env: { MODE: 'live' }, onChange: 'reread', check: ['sh', '-c', script, '{file}'] }
    const config = (text) => ({ text, url: `db://:$\{secret:shop/db}@db` })
    expect(await change(config('good'), { deploy })).toMatchObject({ code: 0 })
    const { code, text } = await change(config('bad'))
    expect(code).toBe(5)
    expect(text).toContain(`sh did not end within 20 s: ${user} live ${srv('')}`)
    expect(text + log() + site.said).not.toContain('hunter2')
    expect(site.pids('/check')).toEqual([])
    expect(await answer()).toBe('good')
  })

  test('that a program fetches itself has no deadline while the keepers are away', async ({ expect }) => {
    const { site, srv, base, publish, state, eventually, answer } = await scene(expect)
    await writeTree(srv(''), { slow: '', 'app.json': '{"text":"own"}' })
    await publish({}, { start: '8s', deploy: { ...base, render: undefined } })
    const { wallMs } = await until('its start', () => site.pids('app-0').length > 0 && state().started)
    await site.cluster.kill('n1', 'SIGKILL')
    await until('the end of its start time', () => Date.now() - wallMs > 10_000)
    await rm(srv('slow'))
    await eventually(answer).toBe('own')
    expect(state().report.restarts).toBe(0)
  })

  test('is checked by keeper exec', async ({ expect }) => {
    const { site, srv, port, publish, change, answer, eventually, ledger } = await scene(expect)
    const conf = (text, directive?) => nginxConf(srv(''), port, text, directive)
    await publish(conf('one'))
    const files = ['--render', `shop/app#/conf=${srv('nginx.conf')}`, '--check', `${nginx.join(' ')} -t -c '{file}'`]
    const options = ['--as', 'cluster=shop,role=app', ...files, '--signal', 'HUP', '--up', `${port}/`]
    const env = { ...site.env, KEEPER_STATE_DIR: srv('state') }
    const command = new RunningCommand(['exec', ...options, '--', ...nginx, '-c', srv('nginx.conf')], env)
    ends.push(() => command.kill())
    await eventually(ledger).toContain('1/1 applied')
    expect((await change(conf('two', 'retrun'))).text).toMatch(/rejected: .*unknown directive "retrun"/)
    expect(readFileSync(srv('nginx.conf'), 'utf8')).toContain("'one'")
    expect((await change(conf('three'))).text).toContain('1/1 applied')
    expect(await answer()).toBe('three')
  })

  test.for([
    ['the SDK', (_base, version) => ({ command: ['node', 'sdk.mjs', version] }), /program 2 has (\w+)/g],
    ['files', (base, version) => ({ ...base, command: [...base.command, version] }), /starts with (?!one)(\w+)/g],
  ] as const)('stays with a program with %s that a restore keeps, also after a crash', async (row, { expect }) => {
    const [, deployOf, starts] = row
    const { site, base, srv, change, eventually, log, crash, restore } = await scene(expect)
    const role = (version) => ({ rollout: { watch: '1s' }, deploy: deployOf(base, version) })
    expect(await change({ text: 'one' }, role('1'))).toMatchObject({ code: 0 })
    expect(await site.keeper('snapshot', 'save', srv('backup'))).toMatchObject({ code: 0 })
    expect(await change({ text: 'two' }, role('2'))).toMatchObject({ code: 0 })
    await site.cluster.kill('n1', 'SIGKILL')
    await restore(srv('backup'))
    await eventually(async () => (await site.keeper('status')).stdout).toContain('keeper control lift-brakes')
    await crash()
    await eventually(() => [...log().matchAll(starts)].map(([, text]) => text)).toEqual(['two', 'two'])
  })

  test('never reaches another version while the keepers are away', async ({ expect }) => {
    const { site, srv, publish, eventually, log, crash, state } = await scene(expect)
    const role = (version) => ({ rollout: { watch: '1s' }, deploy: { command: ['node', 'sdk.mjs', version] } })
    await publish({ text: 'one' }, role('1'))
    await eventually(log).toContain('program 1 has one')
    await site.until('app-0')
    await writeFile(srv('slow'), '')
    await publish({ text: 'two' }, role('2'))
    await eventually(log).toContain('born 2')
    await site.cluster.kill('n1', 'SIGKILL')
    await rm(srv('slow'))
    // Longer than the SDK waits for a keeper by default.
    await eventually(() => state().report.state).toBe('running')
    await site.cluster.start('n1')
    await eventually(log).toContain('program 2 has two')
    expect(log().match(/born 2/g)).toHaveLength(1)

    await site.until('app-0')
    await site.cluster.kill('n1', 'SIGKILL')
    await crash()
    await eventually(() => log().match(/program 2 has two/g)).toHaveLength(2)
    expect(log()).not.toContain('program 2 has one')
  })
})
