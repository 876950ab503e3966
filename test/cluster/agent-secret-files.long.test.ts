/** Rendered files with secrets do not outlast their instance, nor their drafts a killed agent. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { describe, test } from 'vitest'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { ends, scene } from './files-scene.js'

const secret = { text: `\${secret:shop/password}` }

async function withSecret(expect, value = 'correct-horse-battery') {
  const all = await scene(expect)
  const put = async (password) => {
    await writeTree(all.site.folder, { 'srv/password': password })
    const { code } = await all.site.keeper('secret', 'put', 'shop/password', '--from-file', all.srv('password'))
    expect(code).toBe(0)
  }
  await put(value)
  await writeTree(all.site.folder, { 'config/shop/app/plain.json': '{"a": 1}' })
  const deploy = { ...all.base, render: { ...all.base.render, 'shop/app/plain': 'plain.json' } }
  return { ...all, put, deploy }
}

async function approve(site, text, expect) {
  const [, id] = /keeper approve (\S+)/.exec(text) ?? expect.unreachable(text)
  expect(await site.keeper('approve', id)).toMatchObject({ code: 0 })
}

const undeploy = async ({ site, publish }, expect) => approve(site, (await publish(secret, {})).text, expect)

describe.concurrent('a rendered file with a secret', () => {
  test('leaves the host with its instance, also by a later agent', async ({ expect }) => {
    const { site, srv, change, deploy, eventually, log } = await withSecret(expect)
    expect(await change(secret, { deploy })).toMatchObject({ code: 0 })
    await site.killAgent('h1')
    await site.startAgent('h1')
    const { stdout, stderr } = await site.keeper('scale', 'shop/app', '0')
    await approve(site, stdout + stderr, expect)
    await eventually(log).toMatch(/removed \S+app.json, because it holds secrets/)
    expect([existsSync(srv('app.json')), existsSync(srv('plain.json'))]).toEqual([false, true])
  })

  test('stays while its instance is stopped, and leaves when the role is retired', async ({ expect }) => {
    const all = await withSecret(expect)
    const { site, srv, change, deploy, eventually } = all
    expect(await change(secret, { deploy })).toMatchObject({ code: 0 })
    expect(await site.keeper('stop', 'shop/app', '--wait', '--yes')).toMatchObject({ code: 0 })
    expect(existsSync(srv('app.json'))).toBe(true)
    await undeploy(all, expect)
    await eventually(() => existsSync(srv('app.json'))).toBe(false)
  })

  /** Its role loses `deploy`, and then its program ends. */
  async function letGo(expect, end = ({ state }) => process.kill(state().report.pid, 'SIGTERM')) {
    const all = await withSecret(expect)
    const { site, srv, change, publish, deploy, eventually, state } = all
    const onHost = (...args) => site.keeper('agent', ...args, '--data-dir', srv('../h1'))
    const listed = async () => (await onHost('ps')).stdout
    expect(await change(secret, { deploy })).toMatchObject({ code: 0 })
    const { text } = await publish(secret, {})
    const { stdout, stderr } = await site.keeper('plan', srv('../config'))
    for (const said of [text, stdout + stderr]) expect(said).toContain('files with secrets stay on h1: app.json. ')
    await approve(site, text, expect)
    await eventually(() => state().order.want).toBe('leave')
    await end({ ...all, onHost })
    await eventually(() => site.placements('')).toEqual([])
    await site.killAgent('h1', 'SIGTERM')
    await site.startAgent('h1')
    await eventually(listed).toMatch(/app-0 +stopped .*files with secrets stay.*app.json/)
    expect(readFileSync(srv('app.json'), 'utf8')).toContain('horse')
    return { ...all, onHost, listed }
  }

  test('stays for the next supervisor, until keeper agent stop', async ({ expect }) => {
    const { srv, eventually, onHost, listed } = await letGo(expect)
    expect(await onHost('stop', 'app-0')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('leaves this host'),
    })
    await eventually(listed).toContain('no processes')
    expect([existsSync(srv('app.json')), existsSync(srv('plain.json'))]).toEqual([false, true])
  })

  test('stays for the next supervisor through a shutdown, and is given up once rewritten', async ({ expect }) => {
    const { site, srv, eventually, listed } = await letGo(expect, ({ onHost }) => onHost('shutdown'))
    await writeTree(site.folder, { 'srv/app.json': 'theirs' })
    await eventually(listed).toContain('no processes')
    expect(readFileSync(srv('app.json'), 'utf8')).toBe('theirs')
  })

  test('stays for the next supervisor, which may be the agent again', async ({ expect }) => {
    const { site, srv, change, deploy, eventually } = await letGo(expect)
    expect(await change(secret, { deploy })).toMatchObject({ code: 0 })
    const { stdout, stderr } = await site.keeper('scale', 'shop/app', '0')
    await approve(site, stdout + stderr, expect)
    await eventually(() => existsSync(srv('app.json'))).toBe(false)
  })

  test('leaves no draft behind when its agent is killed in a check', async ({ expect }) => {
    const { site, srv, base, publish, eventually, answer } = await withSecret(expect)
    const drafts = () => readdirSync(srv('')).filter((name) => name.startsWith('.'))
    await writeTree(site.folder, { 'srv/wait': '' })
    await publish(secret, { deploy: { ...base, check: ['sh', '-c', 'while [ -e wait ]; do sleep 0.1; done'] } })
    await eventually(drafts).toHaveLength(1)
    await site.killAgent('h1')
    await rm(srv('wait'))
    await site.startAgent('h1')
    await eventually(answer).toBe('correct-horse-battery')
    expect(drafts()).toEqual([])
  })

  test('is masked in a check of the next keeper exec, which has no key and a new value', async ({ expect }) => {
    const { site, srv, publish, put, eventually } = await withSecret(expect, 'summer-2026 xq7z')
    await publish(secret)
    const exec = (...options) => {
      const render = ['--as', 'cluster=shop,role=app', '--render', `shop/app#/text=${srv('text')}`]
      const command = new RunningCommand(['exec', ...render, ...options, '--', 'true'], site.env)
      ends.push(() => command.kill())
      return command
    }
    expect(await exec().ended()).toBe(0)
    await put('summer-2027 kk3p')
    const next = exec('--check', `diff ${srv('text')} {file}`)
    await eventually(() => next.stderr).toContain('check of text')
    expect(next.stderr).not.toMatch(/xq7z|summer/)
  })
})
