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

  test('leaves when its process ends after its role has lost `deploy`', async ({ expect }) => {
    const all = await withSecret(expect)
    const { srv, change, deploy, eventually, state } = all
    expect(await change(secret, { deploy })).toMatchObject({ code: 0 })
    await undeploy(all, expect)
    await eventually(() => state().order.want).toBe('leave')
    expect(readFileSync(srv('app.json'), 'utf8')).toContain('horse')
    process.kill(state().report.pid, 'SIGTERM')
    await eventually(() => existsSync(srv('app.json'))).toBe(false)
  })

  test.for([
    ['its entry', { render: { 'shop/app/plain': 'plain.json' } }],
    ['all of `render`', {}],
  ])('leaves with %s, while its process runs on', async ([, rest], { expect }) => {
    const { srv, change, eventually, state } = await withSecret(expect)
    const deploy = { command: ['sleep', '600'] }
    const render = { 'shop/app': 'app.json', 'shop/app/plain': 'plain.json' }
    expect(await change(secret, { deploy: { ...deploy, render } })).toMatchObject({ code: 0 })
    const { pid } = state().report
    expect(await change(secret, { deploy: { ...deploy, ...rest } })).toMatchObject({ code: 0 })
    await eventually(() => existsSync(srv('app.json'))).toBe(false)
    expect([existsSync(srv('plain.json')), state().report.pid]).toEqual([true, pid])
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
