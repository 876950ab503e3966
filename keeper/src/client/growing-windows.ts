/**
 * Gives the command line's connections receive windows that grow, and ends those that fall silent. grpc-js offers only a
 * fixed window, and its keepalive ends a call whose ping waits behind data on a slow link. It has no public way to reach
 * a connection either, so this file wraps `http2.connect`, and recognises its own connections by a mark in their options.
 */

import http2, { type ClientHttp2Session, type ClientSessionOptions } from 'node:http2'
import type { ChannelOptions } from '@grpc/grpc-js'
import { ReceiveWindow } from '@keeper/proto/wire'
import { limits } from '../base/limits.js'

/** The mark is a value of `maxSessionMemory`. It is effectively unlimited, like the default of grpc-js, and no other caller uses it. */
const MARK = Number.MAX_SAFE_INTEGER - 1

let isWrapped = false

export function growingWindows(): ChannelOptions {
  if (!isWrapped) wrapConnect()
  isWrapped = true
  return { 'grpc-node.max_session_memory': MARK }
}

function wrapConnect(): void {
  const { connect } = http2
  http2.connect = ((authority: string, options?: ClientSessionOptions, listener?: () => void): ClientHttp2Session => {
    const session = connect(authority, options, listener)
    if (options?.maxSessionMemory !== MARK) return session
    countAnswers(session)
    endWhenSilent(session)
    return session
  }) as typeof connect
}

function countAnswers(session: ClientHttp2Session): void {
  const window = new ReceiveWindow(session, limits.answerWindowBytesMax)
  const request = session.request.bind(session)
  session.request = (...args) =>
    request(...args).on('data', (chunk: Buffer) => window.received(chunk.length, performance.now()))
}

/** A host that has lost power never closes its connections. Any byte from it counts as the answer to a ping. */
function endWhenSilent(session: ClientHttp2Session): void {
  let bytesRead = 0
  let silentMs = 0
  const timer = setInterval(() => {
    if (session.destroyed || session.connecting) return
    silentMs = session.socket.bytesRead > bytesRead ? 0 : silentMs + limits.commandPingMs
    bytesRead = session.socket.bytesRead
    if (silentMs >= limits.commandSilenceMs) session.destroy(new Error('the keeper is silent'))
    else if (!session.closed) session.ping(() => {})
  }, limits.commandPingMs).unref()
  session.once('close', () => clearInterval(timer))
}
