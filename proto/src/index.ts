/**
 * @keeper/proto: the wire protocol of keepers, the SDK and other programs. Messages are plain objects, with types
 * generated from the .proto files. 64-bit integers are decoded as decimal strings, so that they lose no precision.
 */

export { type ChannelSecurity, channelSecurity } from './channel-security.js'
export { definition } from './definition.js'
export { fileDescriptors } from './gen/file-descriptors.js'
export type * from './methods.js'
export { fromPlain, toPlain } from './plain.js'
export { services } from './services.js'
export * from './wire.js'
