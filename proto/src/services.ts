/**
 * The service definitions for grpc-js. Each method loads its own message types at its first use, because loading all
 * types would take half the CPU time of a CLI command.
 */

import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import { fromJSON, type PackageDefinition } from '@grpc/proto-loader'
import { descriptor } from './gen/descriptor.js'

/** A package, service, message or enum of the descriptor. */
interface DescriptorNode {
  readonly nested?: Readonly<Record<string, DescriptorNode>>
  readonly fields?: Readonly<Record<string, { readonly type: string }>>
  readonly methods?: Readonly<Record<string, Signature>>
}

interface Signature {
  readonly requestType: string
  readonly responseType: string
  readonly requestStream?: boolean
  readonly responseStream?: boolean
}

const options = { longs: String, enums: String, bytes: Buffer, defaults: true, oneofs: true }
const load = (part: DescriptorNode): PackageDefinition =>
  fromJSON(structuredClone(part) as Parameters<typeof fromJSON>[0], options)

const partsOf = (packageName: string): Readonly<Record<string, DescriptorNode>> =>
  packageName.split('.').reduce<DescriptorNode | undefined>((part, name) => part?.nested?.[name], descriptor)?.nested ??
  {}

function once<Value>(make: () => Value): () => Value {
  let value: Value | undefined
  return () => (value ??= make())
}

const typesIn = ({ fields = {}, nested = {} }: DescriptorNode): string[] => [
  ...Object.values(fields).map(({ type }) => type.replace(/\..*/, '')),
  ...Object.values(nested).flatMap(typesIn),
]

/** Loads one method with only the types that it needs, by wrapping it in a dummy service named `Only`. */
function loadMethod(packageName: string, signature: Signature): MethodDefinition<object, object> {
  const parts = partsOf(packageName)
  const needed = new Set([signature.requestType, signature.responseType])
  // The loop also visits the names that it adds, so it finds indirect dependencies too.
  for (const name of needed) for (const type of typesIn(parts[name] ?? {})) needed.add(type)
  const types = Object.fromEntries(Object.entries(parts).filter(([name]) => needed.has(name)))
  const { Only } = load({ nested: { ...types, Only: { methods: { signature } } } })
  return (Only as ServiceDefinition).signature as MethodDefinition<object, object>
}

function service(packageName: string, name: string): ServiceDefinition {
  const methods = Object.entries(partsOf(packageName)[name]?.methods ?? {}).map(([method, signature]) => {
    const loaded = once(() => loadMethod(packageName, signature))
    const lazy: MethodDefinition<object, object> = {
      path: `/${packageName}.${name}/${method}`,
      originalName: method.replace(/^./, (first) => first.toLowerCase()),
      requestStream: signature.requestStream ?? false,
      responseStream: signature.responseStream ?? false,
      requestSerialize: (value) => loaded().requestSerialize(value),
      requestDeserialize: (bytes) => loaded().requestDeserialize(bytes),
      responseSerialize: (value) => loaded().responseSerialize(value),
      responseDeserialize: (bytes) => loaded().responseDeserialize(bytes),
    }
    return [method, lazy]
  })
  return Object.fromEntries(methods)
}

const whole = once(() => load(descriptor))

/** Every message, enum and service, by full name. The first access to any of them loads all. */
export const definition: PackageDefinition = {}
for (const packageName of ['keeper.v1', 'grpc.health.v1'])
  for (const name of Object.keys(partsOf(packageName)).map((part) => `${packageName}.${part}`))
    Object.defineProperty(definition, name, { enumerable: true, get: () => whole()[name] })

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
