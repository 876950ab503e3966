/** Calls between services: one connection to each peer, many calls at a time on it, and a bound on those that wait. */

import { createServer, type Server } from 'node:net'
import type { Instance, Labels, Peers } from '@keeper/sdk'
import { Channel, dial } from './channel.js'
import type { Calls } from './protocol.js'

type Method = keyof Calls
type Args<M extends Method> = Parameters<Calls[M]>[0]
type Result<M extends Method> = ReturnType<Calls[M]>
type Handlers = { readonly [M in Method]?: (args: Args<M>) => Result<M> | Promise<Result<M>> }
type Request = { readonly id: number; readonly method: Method; readonly args: unknown }
type Reply = { readonly id: number; readonly result?: unknown; readonly error?: string }

/** A live config: each call reads the current value. */
interface Limits {
  readonly value: { readonly callTimeoutMs: number; readonly openCallsMax: number }
}

interface Connection {
  readonly channel: Channel<Reply, Request>
  readonly open: Map<number, (reply: Omit<Reply, 'id'>) => void>
}

const BUFFER_MAX = 16 * 2 ** 20

export class Rpc {
  readonly #limits: Limits
  readonly #near: Labels
  readonly #connections = new Map<string, Connection>()
  #lastId = 0

  /** `near`: the labels of the peers that `any` prefers. */
  constructor(limits: Limits, near: Labels = {}) {
    this.#limits = limits
    this.#near = near
  }

  /** Rejects when the peer fails, is late or has too many open calls. A call that was late may still take effect. */
  async call<M extends Method>(
    peer: Pick<Instance, 'addresses'> | undefined,
    method: M,
    args: Args<M>,
  ): Promise<Result<M>> {
    const address = peer?.addresses.rpc
    if (address === undefined) throw new Error(`${method}: no process serves it`)
    const { callTimeoutMs, openCallsMax } = this.#limits.value
    const { channel, open } = this.#connections.get(address) ?? this.#connect(address)
    if (open.size >= openCallsMax) throw new Error(`${method} at ${address}: too many open calls`)
    const id = ++this.#lastId
    const timer = setTimeout(() => open.get(id)?.({ error: `no answer in ${callTimeoutMs} ms` }), callTimeoutMs)
    channel.send({ id, method, args })
    const { result, error } = await new Promise<Omit<Reply, 'id'>>((resolve) => open.set(id, resolve))
    clearTimeout(timer)
    open.delete(id)
    if (error !== undefined) throw new Error(`${method} at ${address}: ${error}`)
    return result as Result<M>
  }

  /** Calls a near process of a role, and a second one if that fails. The call must be safe to repeat. */
  any<M extends Method>(peers: Peers, key: string, method: M, args: Args<M>): Promise<Result<M>> {
    const [first, second] = peers.pickMany(2, { key, near: this.#near })
    const result = this.call(first, method, args)
    return second ? result.catch(() => this.call(second, method, args)) : result
  }

  /** A server that answers each call as soon as its handler ends, in any order. */
  server(handlers: Handlers): Server {
    return createServer((socket) => {
      let running = 0
      const answer = async (id: number, method: Method, args: unknown): Promise<void> => {
        try {
          if (++running > this.#limits.value.openCallsMax) throw new Error('too many open calls')
          if (!Object.hasOwn(handlers, method)) throw new Error('unknown method')
          channel.send({ id, result: await handlers[method]?.(args as never) })
        } catch (error) {
          channel.send({ id, error: (error as Error).message })
        } finally {
          running--
        }
      }
      const channel = new Channel<Request, Reply>(socket, BUFFER_MAX, ({ id, method, args }) =>
        answer(id, method, args),
      )
    })
  }

  #connect(address: string): Connection {
    const open: Connection['open'] = new Map()
    const channel = new Channel<Reply, Request>(dial(address), BUFFER_MAX, (reply) => open.get(reply.id)?.(reply))
    channel.socket.on('close', () => {
      this.#connections.delete(address)
      for (const settle of open.values()) settle({ error: 'the connection closed' })
    })
    this.#connections.set(address, { channel, open })
    return { channel, open }
  }
}
