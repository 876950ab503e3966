/**
 * Keeps each unicast in Redis until its phone acknowledges it. The hash `unread:USER` holds the texts by id.
 * `resends:USER` counts how often they were loaded since the last acknowledgement.
 */

import { Redis } from 'ioredis'
import { endpointOf } from '../shared/channel.js'
import type { Mailbox, Message } from '../shared/protocol.js'
import { keeper, linger, listen, rpc, warn } from '../shared/service.js'

/** One load gives at most so many messages of a user, and of all users. The next load gives more. */
const USER_PAGE = 20
const PAGE = 200

const SAVE = `
  if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 1 then return 1 end
  if redis.call('HLEN', KEYS[1]) >= tonumber(ARGV[3]) then return 0 end
  return redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])`

const ACK = `if redis.call('HDEL', KEYS[1], ARGV[1]) == 1 then redis.call('DEL', KEYS[2]) end`

/** Gives the index of each user with messages, and their ids and texts: none for a user that is cut off. */
const LOAD = `
  local found, count = {}, 0
  for at = 1, #KEYS, 2 do
    if count < ${PAGE} and redis.call('EXISTS', KEYS[at]) == 1 then
      local fields = {}
      if redis.call('INCR', KEYS[at + 1]) <= tonumber(ARGV[1]) then
        redis.call('PEXPIRE', KEYS[at + 1], ARGV[2])
        fields = redis.call('HRANDFIELD', KEYS[at], ${USER_PAGE}, 'WITHVALUES')
      end
      count = count + #fields / 2
      table.insert(found, { (at - 1) / 2, fields })
    end
  end
  return found`

const config = await keeper.config('push/saver')
const servers = await keeper.discover('push/redis')
let connected: { readonly address: string; readonly client: Redis } | undefined

/** Follows Redis to a new port. While discovery lists none, the last one stays. */
function redis(): Redis {
  const address = servers.pick('redis')?.addresses.tcp
  if (address !== undefined && address !== connected?.address) {
    connected?.client.disconnect()
    const client = new Redis({ enableAutoPipelining: true, maxRetriesPerRequest: 1, ...endpointOf(address) })
    connected = { address, client: client.on('error', warn) }
  }
  if (!connected) throw new Error('push/redis is not active')
  return connected.client
}

const keysOf = (user: string): [string, string] => [`unread:${user}`, `resends:${user}`]

async function save({ user, message }: { user: string; message: Message }): Promise<boolean> {
  return (await redis().eval(SAVE, 2, ...keysOf(user), message.id, message.text, config.value.unreadMax)) === 1
}

async function load({ users }: { users: readonly string[] }): Promise<Mailbox[]> {
  const { resendsMax, cutOffMs } = config.value
  const keys = users.flatMap(keysOf)
  const found = (await redis().eval(LOAD, keys.length, ...keys, resendsMax, cutOffMs)) as [number, string[]][]
  return found.map(([index, fields]) => ({
    user: users[index] ?? '',
    messages: fields.flatMap((id, at) => (at % 2 === 0 ? [{ id, text: fields[at + 1] ?? '' }] : [])),
    isCutOff: fields.length === 0,
  }))
}

const server = rpc.server({
  'saver.save': save,
  'saver.load': load,
  'saver.ack': async ({ user, id }) => void (await redis().eval(ACK, 2, ...keysOf(user), id)),
  'saver.count': ({ user }) => redis().hlen(keysOf(user)[0]),
})

await listen('rpc', server)
// Keeper calls a `start` that fails again, so a saver becomes active only when Redis answers.
keeper.run({ start: () => redis().ping(), drain: linger })
