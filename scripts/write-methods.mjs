// The table of all gRPC methods as a type, from which proto/src/methods.ts derives the types of calls.
import protobuf from 'protobufjs'

/** @returns {protobuf.Service[]} */
const servicesIn = (space) =>
  space instanceof protobuf.Service ? [space] : (space.nestedArray ?? []).flatMap(servicesIn)

/** @param {protobuf.Method} method */
function kindOf({ requestStream, responseStream }) {
  if (requestStream) return responseStream ? 'bidi' : 'clientStream'
  return responseStream ? 'serverStream' : 'unary'
}

/** @param {protobuf.Type} message */
const typeOf = ({ fullName, name }, suffix = '') => `import('.${fullName.replaceAll('.', '/')}.js').${name}${suffix}`

/** @param {protobuf.Method} method */
const lineOf = (method) =>
  `    ${method.name}: { kind: '${kindOf(method)}'; request: ${typeOf(method.resolvedRequestType)}; response: ${typeOf(method.resolvedResponseType, '__Output')} }\n`

/**
 * @param {protobuf.Root} root
 * @returns {string}
 */
export function methodsOf(root) {
  const services = servicesIn(root).map(
    ({ name, methodsArray }) => `  ${name.toLowerCase()}: {\n${methodsArray.map(lineOf).join('')}  }\n`,
  )
  return `/** Each method, by the short name of its service. */\nexport interface Methods {\n${services.join('')}}\n`
}
