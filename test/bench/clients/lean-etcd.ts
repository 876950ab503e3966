import type { ClientHttp2Session } from 'node:http2'
import { join } from 'node:path'
import { loadSync, type ServiceDefinition } from '@grpc/proto-loader'
import { prefixed } from '../../../sdk/src/edge/message-reader.js'
import { onMessages, openStream } from './grpc-stream.js'

const etcd = loadSync(join(import.meta.dirname, 'etcd.proto'), { longs: String })

export interface EtcdAnswer {
  readonly header?: { readonly revision: string }
  /** The keys of a range, and of its delete. */
  readonly count?: string
  readonly deleted?: string
  /** Of a lease. */
  readonly id?: string
  /** Of a watch. */
  readonly events?: readonly { readonly kv: { readonly value: Buffer } }[]
}

export interface EtcdCall {
  /** Resolves with the first message. */
  readonly answer: Promise<EtcdAnswer>
  /** Repeats the request if the stream is still open. */
  sendAgain(): boolean
}

/** Calls `SERVICE/METHOD` of etcd. `each` gets every message. */
export function callEtcd(
  connection: ClientHttp2Session,
  name: string,
  request: object,
  each?: (answer: EtcdAnswer) => void,
): EtcdCall {
  const [service, methodName] = name.split('/') as [string, string]
  const method = (etcd[`etcdserverpb.${service}`] as ServiceDefinition)[methodName] as ServiceDefinition[string]
  const stream = openStream(connection, method.path)
  const framed = prefixed(method.requestSerialize(request))
  if (method.requestStream) stream.write(framed)
  else stream.end(framed)
  const answer = new Promise<EtcdAnswer>((resolve, reject) => {
    const unanswered = (): void => reject(new Error(`etcd did not answer ${name}`))
    stream.on('error', reject).on('close', unanswered)
    onMessages(stream, (message) => {
      const decoded = method.responseDeserialize(message) as EtcdAnswer
      stream.off('close', unanswered)
      resolve(decoded)
      each?.(decoded)
    })
  })
  const sendAgain = (): boolean => {
    const isOpen = stream.readable && stream.writable
    if (isOpen) stream.write(framed)
    return isOpen
  }
  return { answer, sendAgain }
}
