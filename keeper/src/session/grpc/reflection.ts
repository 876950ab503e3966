import type { Server } from '@grpc/grpc-js'
import { ReflectionService } from '@grpc/reflection'
import { fileDescriptors } from '@keeper/proto'

/** Serves gRPC's server reflection, v1 and v1alpha, with the descriptors that protoc made. */
export function addReflection(server: Server): void {
  const fileDescriptorProtos = fileDescriptors.map((file) => Buffer.from(file, 'base64'))
  // The library takes a package definition, and reads only the file descriptors of its types.
  const all = { format: 'Protocol Buffer 3 EnumDescriptorProto', type: {}, fileDescriptorProtos } as const
  new ReflectionService({ all }).addToServer(server)
}
