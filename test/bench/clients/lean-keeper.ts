/** The least that a process must say to have a config and to be discovered. It never times out and never reconnects. */

import { randomUUID } from 'node:crypto'
import type { ClientHttp2Session } from 'node:http2'
import { type ClientFrame, clientFrame, type Push__Output, serverFrame } from '@keeper/proto/wire'
import { prefixed } from '../../../sdk/src/edge/message-reader.js'
import { onMessages, openStream } from './grpc-stream.js'
import { attachPath, configName } from './room.js'

/** The bit of `Hello.features` without which a busy keeper refuses the hello. */
const acceptsQueued = 8

/**
 * Joins as `push/room/room-INDEX`. Resolves when the session has its config, and the keeper has answered its report of
 * being active. `onValue` gets each value, which is then acked. The connection closes when the session's stream ends.
 */
export function joinLean(
  connection: ClientHttp2Session,
  index: number,
  onValue?: (value: Buffer) => void,
): Promise<void> {
  const stream = openStream(connection, attachPath)
  const send = (frame: ClientFrame): void => void stream.write(prefixed(clientFrame.encode(frame)))
  const name = { cluster: 'push', role: 'room', instance: `room-${index}` }
  const identity = { ...name, incarnation: randomUUID(), addresses: { main: '10.0.0.1:9000' } }
  send({ hello: { protocol: 1, features: acceptsQueued, identity, subscriptions: [configName], attempt: 1 } })

  function begin(heartbeatIntervalMs: number): void {
    send({ life: { state: 'LIFE_STATE_ACTIVE' } })
    let sequence = 0
    const timer = setInterval(() => send({ heartbeat: { sequence: ++sequence } }), heartbeatIntervalMs)
    stream.on('close', () => clearInterval(timer))
  }

  function apply({ storeEpoch, revision, changes }: Push__Output): void {
    for (const { value } of changes) onValue?.(value)
    send({ acks: { acks: [{ storeEpoch, revision, state: 'ACK_STATE_APPLIED', atUnixMs: Date.now() }] } })
  }

  return new Promise((resolve, reject) => {
    const awaited = new Set(['push', 'assignment'])
    onMessages(stream, (message) => {
      const { kind = '', welcome, push, goodbye } = serverFrame.decode(message)
      if (welcome) begin(welcome.heartbeatIntervalMs)
      if (push) apply(push)
      if (goodbye) reject(new Error(goodbye.status?.code))
      if (awaited.delete(kind) && awaited.size === 0) resolve()
    })
    stream.on('error', reject).on('end', () => stream.close())
    stream.on('close', () => {
      connection.close()
      reject(new Error('the keeper ended the stream'))
    })
  })
}
