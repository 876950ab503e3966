import type { ServiceDefinition } from '@grpc/grpc-js'
import { fromJSON, type PackageDefinition } from '@grpc/proto-loader'
import { descriptor } from './gen/descriptor.js'

/** Every message, enum and service, as gRPC's libraries take it. */
export const definition: PackageDefinition = fromJSON(structuredClone(descriptor) as Parameters<typeof fromJSON>[0], {
  longs: String,
  enums: String,
  bytes: Buffer,
  defaults: true,
  oneofs: true,
})

const service = (name: string): ServiceDefinition => definition[name] as ServiceDefinition

/** The services by their short names. */
export const services = {
  sessions: service('keeper.v1.Sessions'),
  configs: service('keeper.v1.Configs'),
  changes: service('keeper.v1.Changes'),
  rollouts: service('keeper.v1.Rollouts'),
  control: service('keeper.v1.Control'),
  deploy: service('keeper.v1.Deploy'),
  cluster: service('keeper.v1.Cluster'),
  members: service('keeper.v1.Members'),
  access: service('keeper.v1.Access'),
  secrets: service('keeper.v1.Secrets'),
  snapshots: service('keeper.v1.Snapshots'),
  kv: service('keeper.v1.Kv'),
  telemetry: service('keeper.v1.Telemetry'),
  operations: service('keeper.v1.Operations'),
  problems: service('keeper.v1.Problems'),
  zookeeper: service('keeper.v1.ZooKeeper'),
  health: service('grpc.health.v1.Health'),
} as const
