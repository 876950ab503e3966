/**
 * The service definitions for grpc-js. Each message type is loaded at its first use, and without proto-loader, because
 * loading all types, or its descriptors of them, would take half the CPU time of a CLI command.
 */

import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import protobuf from 'protobufjs/light.js'
import { type DescriptorNode, messageForm, once, partsOf } from './descriptor-parts.js'

const typesIn = ({ fields = {}, nested = {} }: DescriptorNode): string[] => [
  ...Object.values(fields).map(({ type }) => type.replace(/\..*/, '')),
  ...Object.values(nested).flatMap(typesIn),
]

/** Loads one message type with only the types that it needs. */
function loadType(packageName: string, typeName: string): protobuf.Type {
  const parts = partsOf(packageName)
  const needed = new Set([typeName])
  // The loop also visits the names that it adds, so it finds indirect dependencies too.
  for (const name of needed) for (const type of typesIn(parts[name] ?? {})) needed.add(type)
  const nested = Object.fromEntries(Object.entries(parts).filter(([name]) => needed.has(name)))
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
    decode: (bytes) => type().toObject(type().decode(bytes), messageForm),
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

/** The services by their short names. */
export const services = {
  sessions: service('keeper.v1', 'Sessions'),
  configs: service('keeper.v1', 'Configs'),
  changes: service('keeper.v1', 'Changes'),
  rollouts: service('keeper.v1', 'Rollouts'),
  control: service('keeper.v1', 'Control'),
  deploy: service('keeper.v1', 'Deploy'),
  stacks: service('keeper.v1', 'Stacks'),
  cluster: service('keeper.v1', 'Cluster'),
  members: service('keeper.v1', 'Members'),
  access: service('keeper.v1', 'Access'),
  secrets: service('keeper.v1', 'Secrets'),
  snapshots: service('keeper.v1', 'Snapshots'),
  kv: service('keeper.v1', 'Kv'),
  telemetry: service('keeper.v1', 'Telemetry'),
  operations: service('keeper.v1', 'Operations'),
  problems: service('keeper.v1', 'Problems'),
  zookeeper: service('keeper.v1', 'ZooKeeper'),
  health: service('grpc.health.v1', 'Health'),
} as const
