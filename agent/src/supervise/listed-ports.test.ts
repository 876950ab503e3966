import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, test } from 'vitest'
import { reachOf } from '../system/reach.js'
import { tcpListeners } from '../system/sockets.js'
import { judgePorts } from './listed-ports.js'

// 192.0.2.0/24 and 2001:db8::/32 are for documentation, so this machine has none of them. Nothing connects to them.
test.for([
  ['0.0.0.0', '192.0.2.7', 'reachable'],
  ['::', '192.0.2.7', 'reachable'],
  ['10.0.0.7', '192.0.2.7', 'reachable'],
  ['10.0.0.7', 'h7.example', 'reachable'],
  ['127.0.0.1', 'localhost', 'reachable'],
  ['::1', '0:0::1', 'reachable'],
  ['127.0.0.1', '192.0.2.7', 'unreachable'],
  ['127.0.1.1', 'h7.example', 'unreachable'],
  ['::1', '127.0.0.1', 'unreachable'],
  ['10.0.0.7', '127.0.0.2', 'unreachable'],
  ['0.0.0.0', '2001:db8::7', 'unreachable'],
])('a socket on %s, listed at %s, is %s', ([host, listed, is]) => {
  expect(reachOf([{ host, port: 80 }], listed, 80).is).toBe(is)
})

test.runIf(process.platform === 'linux').for(['127.0.0.2', '::ffff:127.0.0.2'])(
  'the address of a real socket on %s is read',
  async (host, { onTestFinished }) => {
    const server = createServer().listen(0, host)
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    expect(await tcpListeners()).toContainEqual(
      expect.objectContaining({ host: '127.0.0.2', port: server.address().port }),
    )
  },
)

test.for([
  ['a release that moves to loopback is at fault, until it is undone', 'a:0.0.0.0 b:127.0.0.1! b:127.0.0.1! a:0.0.0.0'],
  ['a reload that moves to loopback is at fault', 'a:0.0.0.0 a:127.0.0.1!'],
  ['a start without a socket forgets nothing', 'a:0.0.0.0 b: b:127.0.0.1!'],
  ['a port that was always on loopback is no fault', 'a:127.0.0.1 b:127.0.0.1'],
  ['the undo of a release that opened a port is no fault', 'a:127.0.0.1 b:0.0.0.0 a:127.0.0.1 c:127.0.0.1'],
  ['a mended mistake is found when it returns', 'a:127.0.0.1 b:0.0.0.0 c:127.0.0.1!'],
  ['a renamed port may move to loopback', 'a:0.0.0.0 b:127.0.0.1:admin'],
])('%s', ([, story]) => {
  const saved = {}
  for (const step of story.split(' ')) {
    const [version, host, name = 'http'] = step.replace('!', '').split(':')
    const launch = { order: { program: { command: [version] } }, ports: { [name]: 80 }, address: '192.0.2.7' }
    const fault = judgePorts(saved, launch, host ? [{ host, port: 80 }] : [], () => {})
    expect(fault !== undefined, step).toBe(step.endsWith('!'))
  }
})
