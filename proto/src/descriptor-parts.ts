import { descriptor } from './gen/descriptor.js'

/** A package, service, message or enum of the descriptor. */
export interface DescriptorNode {
  readonly nested?: Readonly<Record<string, DescriptorNode>>
  readonly methods?: Readonly<Record<string, Signature>>
}

export interface Signature {
  readonly requestType: string
  readonly responseType: string
  readonly requestStream?: boolean
  readonly responseStream?: boolean
}

/** The services, messages and enums of a package, by their short names. */
export const partsOf = (packageName: string): Readonly<Record<string, DescriptorNode>> =>
  packageName.split('.').reduce<DescriptorNode | undefined>((part, name) => part?.nested?.[name], descriptor)?.nested ??
  {}

/** Makes a value at its first use. */
export function once<Value>(make: () => Value): () => Value {
  let value: Value | undefined
  return () => (value ??= make())
}
