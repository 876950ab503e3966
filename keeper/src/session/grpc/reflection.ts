import { createRequire } from 'node:module'
import type {
  handleBidiStreamingCall,
  MethodDefinition,
  Server,
  ServiceDefinition,
  UntypedServiceImplementation,
} from '@grpc/grpc-js'
import { fileDescriptors } from '@keeper/proto'

const require = createRequire(import.meta.url)

/** Each version of the service has this one method. */
const paths = ['v1', 'v1alpha'].map((version) => `/grpc.reflection.${version}.ServerReflection/ServerReflectionInfo`)

interface Method extends MethodDefinition<unknown, unknown> {
  readonly handle: handleBidiStreamingCall<unknown, unknown>
}

/** The library's methods by path, with the descriptors that protoc made. */
function loadMethods(): ReadonlyMap<string, Method> {
  const { ReflectionService } = require('@grpc/reflection') as typeof import('@grpc/reflection')
  const fileDescriptorProtos = fileDescriptors.map((file) => Buffer.from(file, 'base64'))
  // The library takes a package definition, and reads only the file descriptors of its types.
  const all = { format: 'Protocol Buffer 3 EnumDescriptorProto', type: {}, fileDescriptorProtos } as const
  const methods = new Map<string, Method>()
  new ReflectionService({ all }).addToServer({
    addService(service: ServiceDefinition, handlers: UntypedServiceImplementation) {
      for (const [name, method] of Object.entries(service))
        methods.set(method.path, { ...method, handle: handlers[name] as Method['handle'] })
    },
  })
  return methods
}

/** Serves gRPC's server reflection. It is loaded at its first call, because it would take a fifth of a keeper's start. */
export function addReflection(server: Server): void {
  let methods: ReadonlyMap<string, Method> | undefined
  for (const path of paths) {
    const method = (): Method => {
      methods ??= loadMethods()
      return methods.get(path) as Method
    }
    const handle: Method['handle'] = (call) => method().handle(call)
    server.register(
      path,
      handle,
      (response) => method().responseSerialize(response),
      (bytes) => method().requestDeserialize(bytes),
      'bidi',
    )
  }
}
