/**
 * The service definitions for grpc-js. Each message type is loaded at its first use, and without proto-loader, because
 * loading all types, or its descriptors of them, would take half the CPU time of a CLI command.
 */

import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import protobuf from 'protobufjs/light.js'
import { type DescriptorNode, messageForm, once, partsOf } from './descriptor-parts.js'
import { listDecoders } from './gen/list-decoders.js'

const typesIn = ({ fields = {}, nested = {} }: DescriptorNode): string[] => [
  ...Object.values(fields).map(({ type }) => type.replace(/\..*/, '')),
  ...Object.values(nested).flatMap(typesIn),
]

/** Loads one message type with only the types that it needs. */
function loadType(packageName: string, typeName: string): protobuf.Type {
  const parts = partsOf(packageName)
  const needed = new Set([typeName])
  const nested: Record<string, DescriptorNode> = {}
  // The loop also visits the names that it adds, so it finds indirect dependencies too.
  for (const name of needed) {
    const part = parts[name]
    if (!part) continue
    nested[name] = part
    for (const type of typesIn(part)) needed.add(type)
  }
  return protobuf.Root.fromJSON({ nested } as protobuf.INamespace).lookupType(typeName)
}

interface MessageCodec {
  encode(value: object): Buffer
  decode(bytes: Buffer): object
}

function codecOf(packageName: string, typeName: string): MessageCodec {
  const type = once(() => loadType(packageName, typeName))
  return {
    encode: (value) => type().encode(type().fromObject(value)).finish() as Buffer,
    decode: listDecoders[typeName] ?? ((bytes) => type().toObject(type().decode(bytes), messageForm)),
  }
}

function service(packageName: string, name: string): ServiceDefinition {
  const methods = Object.entries(partsOf(packageName)[name]?.methods ?? {}).map(([method, signature]) => {
    const request = codecOf(packageName, signature.requestType)
    const response = codecOf(packageName, signature.responseType)
    const lazy: MethodDefinition<object, object> = {
      path: `/${packageName}.${name}/${method}`,
      originalName: method.replace(/^./, (first) => first.toLowerCase()),
      requestStream: signature.requestStream ?? false,
      responseStream: signature.responseStream ?? false,
      requestSerialize: request.encode,
      requestDeserialize: request.decode,
      responseSerialize: response.encode,
      responseDeserialize: response.decode,
    }
    return [method, lazy]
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
