import { fromJSON, type PackageDefinition } from '@grpc/proto-loader'
import { once, partsOf } from './descriptor-parts.js'
import { descriptor } from './gen/descriptor.js'

const messageForm = { longs: String, enums: String, bytes: Buffer, defaults: true, oneofs: true }

const whole = once(() => fromJSON(structuredClone(descriptor) as Parameters<typeof fromJSON>[0], messageForm))

/** Every message, enum and service, by full name. The first access to any of them loads all. */
export const definition: PackageDefinition = {}
for (const packageName of ['keeper.v1', 'grpc.health.v1'])
  for (const name of Object.keys(partsOf(packageName)).map((part) => `${packageName}.${part}`))
    Object.defineProperty(definition, name, { enumerable: true, get: () => whole()[name] })
