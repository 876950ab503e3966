// Writes the codecs of all messages as TypeScript. They read and write the same plain objects as proto-loader with the
// options of proto/src/definition.ts.
import protobuf from 'protobufjs'

/** The messages that the SDK uses. Each has exports of its own, so that a bundler can leave the others out. */
const ofSessions = ['ClientFrame', 'ServerFrame', 'ConfigChange', 'Push', 'Status', 'KvWatchResponse']
const scalars = {
  uint32: { type: 0, write: (value) => `writer.varint(${value} >>> 0)`, read: 'reader.varint()', zero: '0' },
  int32: { type: 0, long: 'int64', read: '(reader.varint() | 0)', zero: '0' },
  sint32: { type: 0, write: (value) => `writer.sint32(${value})`, read: 'reader.sint32()', zero: '0' },
  int64: { type: 0, long: 'int64', read: 'reader.int64()', zero: "'0'" },
  double: { type: 1, write: (value) => `writer.double(${value})`, read: 'reader.double()', zero: '0' },
  bool: { type: 0, write: (value) => `writer.byte(${value} ? 1 : 0)`, read: 'reader.boolean()', zero: 'false' },
  uint64: {
    type: 0,
    long: 'uint64',
    write: (value) => `if (!writer.uint64(${value})) writer.byte(0)`,
    read: 'reader.uint64()',
    zero: "'0'",
  },
  fixed64: { type: 1, long: 'fixed64', read: 'reader.fixed64()', zero: "'0'" },
  sfixed64: { type: 1, long: 'fixed64', read: 'reader.sfixed64()', zero: "'0'" },
  string: { type: 2, write: (value) => `writer.string(${value})`, read: 'reader.string()', zero: "''" },
  bytes: { type: 2, write: (value) => `writer.bytes(${value})`, read: 'reader.bytes()', zero: 'noBytes' },
}

/** Every message that one of these may hold. */
function reachable(roots) {
  const found = new Map()
  const visit = (type) => {
    if (found.has(type.fullName)) return
    found.set(type.fullName, type)
    for (const field of type.fieldsArray)
      if (field.resolve().resolvedType instanceof protobuf.Type) visit(field.resolvedType)
  }
  roots.forEach(visit)
  return [...found.values()].sort((a, b) => a.name.localeCompare(b.name))
}

function enumsOf(types) {
  const found = new Map()
  for (const type of types)
    for (const { resolvedType } of type.fieldsArray)
      if (resolvedType instanceof protobuf.Enum) found.set(identifier(resolvedType), resolvedType)
  return [...found.values()]
}

/** Compare.Target → Compare_Target */
const identifier = (type) => type.fullName.replace(/^.*\.v1\./, '').replaceAll('.', '_')

const tagOf = (field, type) => (field.id << 3) | type
const writeTag = (field, type) => {
  const tag = tagOf(field, type)
  return tag < 0x80 ? `writer.byte(${tag})` : `writer.varint(${tag})`
}

function writeField(field) {
  const value = `message.${field.name}`
  if (field.map) return writeMap(field, value)
  const { resolvedType } = field
  const one = (item, indent) => {
    if (resolvedType instanceof protobuf.Type)
      return [
        'const before = writer.size',
        `write${identifier(resolvedType)}(writer, ${item})`,
        'writer.varint(writer.size - before)',
        writeTag(field, 2),
      ]
        .map((line) => indent + line)
        .join('\n')
    return `${indent}${scalars[field.type].write(item)}\n${indent}${writeTag(field, scalars[field.type].type)}`
  }
  if (isPacked(field))
    return `  if (${value}?.length) {
    const before = writer.size
    for (const item of ${value}.toReversed()) ${scalars[field.type].write('item')}
    writer.varint(writer.size - before)
    ${writeTag(field, 2)}
  }`
  if (field.repeated)
    return `  if (${value}) for (let at = ${value}.length - 1; at >= 0; at--) {\n    const item = ${value}[at] as NonNullable<(typeof ${value})[number]>\n${one('item', '    ')}\n  }`
  if (resolvedType instanceof protobuf.Type) return `  if (${value} != null) {\n${one(value, '    ')}\n  }`
  // A field of a oneof, or an optional one, is written also when it is zero.
  if (resolvedType instanceof protobuf.Enum)
    return `  if (${value} != null) {\n    const number = typeof ${value} === 'number' ? ${value} : (${identifier(resolvedType)}Numbers[${value}] ?? 0)\n    ${field.partOf ? '' : 'if (number !== 0) '}{\n      writer.varint(number)\n      ${writeTag(field, 0)}\n    }\n  }`
  const scalar = scalars[field.type]
  if (!scalar) throw new Error(`${field.fullName}: ${field.type} is not supported`)
  if (scalar.long && !field.partOf)
    return `  if (${value} != null && writer.${scalar.long}(${value})) ${writeTag(field, scalar.type)}`
  // NaN is falsy, but no zero.
  const isNotZero = field.type === 'double' ? `${value} != null && ${value} !== 0` : value
  const there = field.partOf ? `${value} != null` : scalar.type === 2 ? `${value}?.length` : isNotZero
  return `  if (${there}) {\n${one(value, '    ')}\n  }`
}

const isPacked = (field) => field.repeated && scalars[field.type]?.type === 0

function writeMap(field, value) {
  if (field.keyType !== 'string' || !(field.type === 'string' || field.resolvedType instanceof protobuf.Type))
    throw new Error(`${field.fullName}: the codecs have only maps from strings to strings or messages`)
  const item = field.resolvedType
    ? `write${identifier(field.resolvedType)}(writer, item)\n    writer.varint(writer.size - before)`
    : 'writer.string(item)'
  return `  if (${value}) for (const [key, item] of Object.entries(${value}).reverse()) {
    const before = writer.size
    ${item}
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    ${writeTag(field, 2)}
  }`
}

const typeOf = (field) =>
  field.resolvedType instanceof protobuf.Type ? 2 : field.resolvedType ? 0 : field.map ? 2 : scalars[field.type].type
const zeroOf = (field) => {
  if (field.map) return '{}'
  if (field.repeated) return '[]'
  if (field.partOf) return 'undefined'
  if (field.resolvedType instanceof protobuf.Enum) return `'${Object.keys(field.resolvedType.values)[0]}'`
  return field.resolvedType ? 'null' : scalars[field.type].zero
}

function readField(field, message) {
  const { resolvedType } = field
  const type = `${identifier(message)}__Output['${field.name}']`
  if (field.map && resolvedType)
    return `readMessageEntry(reader, reader.inner(end), ${field.name}, read${identifier(resolvedType)})`
  if (field.map) return `readEntry(reader, reader.inner(end), ${field.name})`
  let read = scalars[field.type]?.read
  if (resolvedType instanceof protobuf.Type) read = `read${identifier(resolvedType)}(reader, reader.inner(end))`
  if (resolvedType instanceof protobuf.Enum) read = `${identifier(resolvedType)}Of(reader.varint())`
  if (field.repeated) return `${local(field.name)}.push(${read})`
  const oneof = field.partOf ? `; ${field.partOf.name} = '${field.name}'` : ''
  return `${local(field.name)} = ${read}${resolvedType ? ` as ${type}` : ''}${oneof}`
}

/** `delete` is a word of the language. */
const local = (name) => (name === 'delete' ? 'delete_' : name)

function kindOf(field, message) {
  const type = `${identifier(message)}__Output['${field.name}']`
  if (field.repeated || field.map) return `: Mutable<${type}>`
  if (field.type === 'bytes' && !field.partOf) return ': Buffer'
  return field.resolvedType || field.partOf ? `: ${type} | undefined` : ''
}

function readMessage(type) {
  const name = identifier(type)
  const fields = [...type.fieldsArray].sort((a, b) => a.id - b.id)
  const oneofs = type.oneofsArray
  const declare = [
    ...fields.map(
      (field) =>
        `  ${field.repeated || field.map ? 'const' : 'let'} ${local(field.name)}${kindOf(field, type)} = ${zeroOf(field)}`,
    ),
    ...oneofs.map((oneof) => `  let ${oneof.name}: ${name}__Output['${oneof.name}'] | undefined`),
  ]
  const cases = fields.flatMap((field) => [
    `      case ${tagOf(field, typeOf(field))}: ${readField(field, type)}; break`,
    ...(isPacked(field)
      ? [
          `      case ${tagOf(field, 2)}: readPacked(reader, reader.inner(end), ${field.name}, () => ${scalars[field.type].read}); break`,
        ]
      : []),
  ])
  const all = [
    ...fields.map(({ name }) => (local(name) === name ? name : `${name}: ${local(name)}`)),
    ...oneofs.map(({ name }) => name),
  ]
  return `function read${name}(reader: WireReader, end: number): ${name}__Output {
${declare.join('\n')}
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
${cases.join('\n')}
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { ${all.join(', ')} } as ${name}__Output
}`
}

function writeMessage(type) {
  const name = identifier(type)
  const fields = [...type.fieldsArray].sort((a, b) => b.id - a.id).map(writeField)
  const [writer, message] = fields.length > 0 ? ['writer', 'message'] : ['_writer', '_message']
  return `function write${name}(${writer}: WireWriter, ${message}: ${name}): void {\n${fields.join('\n')}\n}`
}

function writeEnum(type) {
  const name = identifier(type)
  const numbers = Object.entries(type.values)
  return `const ${name}Numbers: Record<string, number> = { ${numbers.map(([key, value]) => `${key}: ${value}`).join(', ')} }
const ${name}Names: Record<number, string> = { ${numbers.map(([key, value]) => `${value}: '${key}'`).join(', ')} }
const ${name}Of = (number: number): string | number => ${name}Names[number] ?? number`
}

/** The requests and responses of all methods below a namespace. */
const calledIn = (namespace) => [
  ...(namespace.methodsArray ?? []).flatMap((method) => [method.resolvedRequestType, method.resolvedResponseType]),
  ...(namespace.nestedArray ?? []).flatMap(calledIn),
]

const functionsOf = (type) => [`write${identifier(type)}`, `read${identifier(type)}`]
const helpers = [
  'decode',
  'encode',
  'type MessageCodec',
  'type Mutable',
  'noBytes',
  'readEntry',
  'readMessageEntry',
  'readPacked',
]

/** A file with the codecs of `types`, and then `exported`. It imports those of `shared` that it calls. */
function fileOf(types, shared, exported) {
  const code = [
    ...enumsOf(types).map(writeEnum),
    ...types.flatMap((type) => [writeMessage(type), readMessage(type)]),
    exported,
  ].join('\n\n')
  const words = new Set(code.match(/\w+/g))
  const importOf = (names, path) => {
    const used = names.filter((name) => words.has(name.replace('type ', '')))
    return used.length > 0 ? `import { ${used.join(', ')} } from '${path}'\n` : ''
  }
  const typesOf = ({ name, fullName }) =>
    `import type { ${name}, ${name}__Output } from '.${fullName.replaceAll('.', '/')}.js'`
  return `// Generated from the .proto files by \`npm run generate\`.
${types.map(typesOf).join('\n')}
${importOf(helpers, '../wire-codec.js')}import type { WireReader } from '../wire-reader.js'
import type { WireWriter } from '../wire-writer.js'
${importOf(shared.flatMap(functionsOf), './session-codecs.js')}
${code}
`
}

/** The texts of two files in proto/src/gen, by name. The SDK's codecs stand apart, because a source map holds whole files. */
export function codecsOf(root) {
  const called = [...new Set(calledIn(root))]
  const shared = reachable(ofSessions.map((name) => root.lookupType(`keeper.v1.${name}`)))
  const others = reachable(called).filter((type) => !shared.includes(type))
  const forSessions = ofSessions.flatMap((name) => [
    `export const encode${name} = (message: ${name}): Buffer => encode(write${name}, message)`,
    `export const decode${name} = (bytes: Uint8Array): ${name}__Output => decode(read${name}, bytes)`,
  ])
  const forCalls = `/** The requests and responses of all methods. */
export const messageCodecs: Readonly<Record<string, MessageCodec>> = {
${called.map(({ name }) => `  ${name}: { write: write${name}, read: read${name} },`).join('\n')}
}`
  return {
    'session-codecs.ts': fileOf(
      shared,
      [],
      [...forSessions, `export { ${shared.flatMap(functionsOf).join(', ')} }`].join('\n'),
    ),
    'codecs.ts': fileOf(others, shared, forCalls),
  }
}
