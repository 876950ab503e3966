import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { hostname } from 'node:os'
import { expect, test } from 'vitest'
import { ownName } from './own-name.js'

/** Another process that takes a name, and tells it. */
async function another(role) {
  const module = new URL('../../dist/edge/own-name.js', import.meta.url)
  const code = `import(${JSON.stringify(module)}).then(async ({ ownName }) => {
    console.log(await ownName(${JSON.stringify({ namespace: 'default', cluster: 'push', role })}))
    setInterval(() => {}, 1000)
  })`
  const child = spawn(process.execPath, ['-e', code], { stdio: ['ignore', 'pipe', 'inherit'] })
  const [name] = await once(child.stdout, 'data')
  const end = async () => {
    child.kill('SIGKILL')
    await once(child, 'exit')
  }
  return { name: String(name).trim(), end }
}

test('processes of a role on one machine have names of their own, and the next process gets a free one again', async () => {
  const role = `room-${process.pid}`
  const first = await another(role)
  const second = await another(role)
  const other = await another(`${role}-b`)
  try {
    expect([first.name, second.name, other.name]).toEqual([hostname(), `${hostname()}-2`, hostname()])
    await first.end()
    const own = { namespace: 'default', cluster: 'push', role }
    expect(await ownName(own)).toBe(hostname())
    expect(await ownName(own)).toBe(hostname())
  } finally {
    await Promise.all([second.end(), other.end()])
  }
})
