import assert from 'node:assert'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { argumentsOf, blocksFor } from '../../test/docs/tested-blocks.js'
import { keeperCommand } from '../../test/harness/command-line.js'
import { RunningCommand } from '../../test/harness/running-command.js'
import { writeTree } from '../../test/harness/tree.js'
import { newFolder } from '../../test/zookeeper/servers.js'

/** How each chat refuses a message, accepts one, and where its text is. */
const chats = {
  slack: { refusal: [429, 'rate_limited'], success: [200, 'ok'], textOf: (body) => body.text },
  feishu: {
    refusal: [200, '{"code":11232,"msg":"frequency limited"}'],
    success: [200, '{"code":0,"msg":"success"}'],
    textOf: (body) => body.msg_type === 'text' && body.content.text,
  },
}

const [command, accessLines] = blocksFor('docs/operating/chat.md', import.meta.filename)

test.each([
  ['slack', 'without'],
  ['feishu', 'with'],
])('a problem and its end reach %s after a refusal, %s an access file', async (format, access) => {
  const { refusal, success, textOf } = chats[format]
  const texts = []
  const chat = createServer(async (request, response) => {
    const [status, answer] = texts.push(textOf(await json(request))) === 1 ? refusal : success
    response.writeHead(status).end(answer)
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void chat.close().closeAllConnections())
  await once(chat, 'listening')

  const [folder, endpoint] = [await newFolder(), await freeAddress()]
  const [serve] = argumentsOf([command], {
    data: join(folder, 'data'),
    'chat.mjs': join(import.meta.dirname, 'chat.mjs'),
  })
  const keeper = new RunningCommand([...serve, '--listen-client', endpoint, '--listen-http', '127.0.0.1:0'], {
    CHAT_WEBHOOK: `http://127.0.0.1:${chat.address().port}/hook`,
    CHAT_FORMAT: format,
    ...(access === 'with' && { KEEPER_TOKEN_FILE: join(folder, 'chat.token') }),
  })
  onTestFinished(() => keeper.kill())
  let token = ''
  const run = (...args) => keeperCommand(args, { KEEPER_ENDPOINTS: endpoint, KEEPER_TOKEN: token })
  const publish = async (max) =>
    run('apply', await writeTree(join(folder, 'config'), { 'push/room.yaml': `max: ${max}\n` }), '--now')
  await keeper.says('ready')
  if (access === 'with') {
    const create = async (name) => (await run('token', 'create', name)).stdout.trim()
    await writeTree(folder, { 'chat.token': await create('chat') })
    token = await create('admin')
    await writeTree(folder, { 'config/_keeper/access.yaml': `${accessLines}\n- { who: 'token:admin', may: [all] }\n` })
    await publish(0)
  }
  await expect.poll(async () => (await run('ps')).stdout).toContain('_keeper/strategies')
  await publish(1)
  const room = await Keeper.join({
    cluster: 'push',
    role: 'room',
    instance: 'room-1',
    endpoints: [endpoint],
    stateDir: false,
    ...(token && { token }),
    logger: silentLogger,
  })
  onTestFinished(() => room.leave())
  await room.config('push/room', { validate: ({ max }) => assert(max < 10) })

  await publish(10)
  const opened = expect.stringMatching(/^Problem: 1 of 1 processes refuses push.room.* \(rejected push.room, since 20/)
  await expect.poll(() => texts).toEqual([opened, opened])
  await publish(2)
  await expect.poll(() => texts.at(-1)).toMatch(/^Resolved: 1 of 1 processes refuses push.room/)
})
