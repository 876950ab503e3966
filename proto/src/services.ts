/** The service definitions for grpc-js. They use the generated codecs, because protobufjs compiles its own at each start. */

import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import { once, partsOf } from './descriptor-parts.js'
import { messageCodecs } from './gen/codecs.js'
import { decode, encode, type MessageCodec } from './wire-codec.js'

function service(packageName: string, name: string): ServiceDefinition {
  const methods = Object.entries(partsOf(packageName)[name]?.methods ?? {}).map(([method, signature]) => {
    const request = messageCodecs[signature.requestType] as MessageCodec
    const response = messageCodecs[signature.responseType] as MessageCodec
    const definition: MethodDefinition<object, object> = {
      path: `/${packageName}.${name}/${method}`,
      originalName: method.replace(/^./, (first) => first.toLowerCase()),
      requestStream: signature.requestStream ?? false,
      responseStream: signature.responseStream ?? false,
      requestSerialize: (value) => encode(request.write, value, 'truncated'),
      requestDeserialize: (bytes) => decode(request.read, bytes),
      responseSerialize: (value) => encode(response.write, value, 'truncated'),
      responseDeserialize: (bytes) => decode(response.read, bytes),
    }
    return [method, definition]
  })
  return Object.fromEntries(methods)
}

const fullNames = {
  sessions: ['keeper.v1', 'Sessions'],
  configs: ['keeper.v1', 'Configs'],
  changes: ['keeper.v1', 'Changes'],
  rollouts: ['keeper.v1', 'Rollouts'],
  control: ['keeper.v1', 'Control'],
  deploy: ['keeper.v1', 'Deploy'],
  stacks: ['keeper.v1', 'Stacks'],
  cluster: ['keeper.v1', 'Cluster'],
  members: ['keeper.v1', 'Members'],
  access: ['keeper.v1', 'Access'],
  secrets: ['keeper.v1', 'Secrets'],
  snapshots: ['keeper.v1', 'Snapshots'],
  kv: ['keeper.v1', 'Kv'],
  telemetry: ['keeper.v1', 'Telemetry'],
  operations: ['keeper.v1', 'Operations'],
  problems: ['keeper.v1', 'Problems'],
  zookeeper: ['keeper.v1', 'ZooKeeper'],
  health: ['grpc.health.v1', 'Health'],
} as const

/** The services by their short names. Each is built at its first use. */
export const services = {} as Readonly<Record<keyof typeof fullNames, ServiceDefinition>>
for (const [short, [packageName, name]] of Object.entries(fullNames))
  Object.defineProperty(services, short, { enumerable: true, get: once(() => service(packageName, name)) })
