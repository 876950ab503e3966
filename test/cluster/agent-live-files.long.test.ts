/** A crash changes no file: real programs through outages and deadly changes, under an agent and `keeper exec`. */

import { existsSync, readFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { describe, test } from 'vitest'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { ends, scene } from './files-scene.js'

// Its text names a database. A start fails while the file `NAME.down` exists, and a reload does not look.
const client = `const fs = require('fs')
  const read = () => JSON.parse(fs.readFileSync('app.json', 'utf8')).text
  let text = read()
  fs.appendFileSync('starts', text + '\\n')
  if (fs.existsSync(text + '.down')) process.exit(1)
  process.on('SIGHUP', () => { text = read() })
  require('http').createServer((_, answer) => answer.end(text)).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')`

async function clientScene(expect) {
  const all = await scene(expect)
  const { site, srv, port } = all
  await writeTree(site.folder, { 'srv/app.cjs': client })
  const starts = () => (existsSync(srv('starts')) ? readFileSync(srv('starts'), 'utf8').trim().split('\n') : [])
  const verify = `sh -c 'grep -qF $(curl -fsS 127.0.0.1:${port} || echo none) ${srv('app.json')}'`
  const exec = () => {
    const files = ['--render', `shop/app=${srv('app.json')}`, '--signal', 'HUP', '--up', `${port}/`, '--timeout', '5s']
    const program = ['sh', '-c', `cd ${srv('')}; exec node app.cjs`]
    const env = { ...site.env, KEEPER_STATE_DIR: srv('state'), KEEPER_PORT_HTTP: String(port) }
    const options = ['--as', 'cluster=shop,role=app,instance=app-0', ...files, '--verify', verify]
    const command = new RunningCommand(['exec', ...options, '--', ...program], env)
    ends.push(() => command.kill())
    return command
  }
  return { ...all, starts, exec }
}

describe.concurrent('in an outage of its new database, a program gets the old one', () => {
  test.for(['signal', 'restart'])('at no start under an agent, with onChange: %s', async (onChange, { expect }) => {
    const { site, srv, base, change, answer, eventually, ledger, starts } = await clientScene(expect)
    const deploy = { ...base, ...(onChange === 'signal' ? { signal: 'HUP' } : { onChange }) }
    expect(await change({ text: 'old' }, { rollout: { watch: '1s' }, deploy })).toMatchObject({ code: 0 })
    expect(await change({ text: 'new' })).toMatchObject({ code: 0 })
    await Promise.all([writeFile(srv('new.down'), ''), rm(srv('starts'))])
    expect(await site.keeper('restart', 'app-0', '--no-wait')).toMatchObject({ code: 0 })
    await eventually(() => starts().length).toBeGreaterThan(3)
    expect(await ledger()).not.toContain('1/1 applied')
    await rm(srv('new.down'))
    await eventually(answer).toBe('new')
    await eventually(ledger).toContain('1/1 applied')
    expect(new Set(starts())).toEqual(new Set(['new']))
  })

  test('at no start of keeper exec', async ({ expect }) => {
    const { srv, publish, change, answer, eventually, ledger, starts, exec } = await clientScene(expect)
    await publish({ text: 'old' })
    const first = exec()
    await eventually(ledger).toContain('1/1 applied')
    expect(await change({ text: 'new' })).toMatchObject({ code: 0 })
    await writeFile(srv('new.down'), '')
    await first.kill()
    for (const _start of [1, 2, 3]) expect(await exec().ended()).toBe(1)
    await rm(srv('new.down'))
    exec()
    await eventually(answer).toBe('new')
    await eventually(ledger).toContain('1/1 applied')
    expect(starts()).toEqual(['old', 'new', 'new', 'new', 'new'])
  })
})

describe.concurrent('a file with which no start succeeds', () => {
  test.for([
    ['a process', {}],
    ['the holder of a slot', { slots: 1 }],
  ])('fails the rollout of %s, which is then up with the old file', async ([, role], { expect }) => {
    const { srv, base, change, answer, eventually, ledger } = await clientScene(expect)
    await writeFile(srv('deadly.down'), '')
    const deploy = { ...base, onChange: 'restart' }
    expect(await change({ text: 'one' }, { ...role, rollout: { watch: '2s' }, deploy })).toMatchObject({ code: 0 })
    expect(await change({ text: 'deadly' })).toEqual({ code: 5, text: expect.stringContaining('went back') })
    await eventually(answer).toBe('one')
    await eventually(ledger).toContain('1/1 applied')
  })

  test('stays while it is live, and its undo does not wait for the backoff', async ({ expect }) => {
    const { site, srv, base, change, publish, answer, eventually, ledger, state, starts } = await clientScene(expect)
    await writeFile(srv('deadly.down'), '')
    expect(await change({ text: 'one' }, { deploy: { ...base, signal: 'HUP' } })).toMatchObject({ code: 0 })
    await site.keeper('stop', 'app-0', '--wait')
    await publish({ text: 'deadly' })
    await site.keeper('start', 'app-0')
    // The backoff after this exit is 16 s.
    await eventually(() => state().report).toMatchObject({ state: 'backoff', restarts: 6 })
    const { generation } = state().order
    expect(await ledger()).not.toContain('1/1 applied')
    expect(await site.keeper('undo', '--yes')).toMatchObject({ code: 0 })
    await eventually(answer).toBe('one')
    // A new generation shows that the keepers have ended the backoff.
    expect(state().report.generation).not.toBe(generation)
    expect(starts()).toEqual(['one', ...Array(6).fill('deadly'), 'one'])
  })
})

describe.concurrent('without keepers, a program starts with the files that it was last up with', () => {
  test('under an agent, and is restarted for the live ones when they answer', async ({ expect }) => {
    const { site, srv, base, change, publish, answer, eventually, ledger, starts } = await clientScene(expect)
    expect(await change({ text: 'old' }, { deploy: { ...base, onChange: 'restart' } })).toMatchObject({ code: 0 })
    await writeFile(srv('new.down'), '')
    await publish({ text: 'new' })
    await eventually(starts).toContain('new')
    await site.cluster.kill('n1', 'SIGKILL')
    await eventually(answer).toBe('old')
    await rm(srv('new.down'))
    await site.cluster.start('n1')
    await eventually(answer).toBe('new')
    await eventually(ledger).toContain('1/1 applied')
  })

  test('under keeper exec, and reloads the live ones when they answer', async ({ expect }) => {
    const { site, srv, publish, answer, eventually, ledger, starts, exec } = await clientScene(expect)
    await publish({ text: 'old' })
    const first = exec()
    await eventually(ledger).toContain('1/1 applied')
    await first.kill()
    await writeFile(srv('new.down'), '')
    await publish({ text: 'new' })
    expect(await exec().ended()).toBe(1)
    await site.cluster.kill('n1', 'SIGKILL')
    exec()
    await eventually(answer).toBe('old')
    await site.cluster.start('n1')
    await eventually(answer).toBe('new')
    await eventually(ledger).toContain('1/1 applied')
    expect(starts()).toEqual(['old', 'new', 'old'])
  })
})
