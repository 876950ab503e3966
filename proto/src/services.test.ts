import { expect, test } from 'vitest'
import { definition } from './definition.js'
import { services } from './services.js'

/** A value for every field, down to `depth` messages. */
function filled({ field, nestedType = [] }, depth) {
  const entries = field.flatMap(({ name, type, typeName, label }) => {
    const short = typeName.split('.').at(-1)
    const inner = nestedType.find((one) => one.name === short) ?? definition[`keeper.v1.${short}`]?.type
    if (inner?.options?.mapEntry || (type === 'TYPE_MESSAGE' && (depth === 0 || !inner))) return []
    const value = type === 'TYPE_MESSAGE' ? filled(inner, depth - 1) : type === 'TYPE_BYTES' ? Buffer.from('a') : 1
    return [[name, label === 'LABEL_REPEATED' ? [value] : value]]
  })
  return Object.fromEntries(entries)
}

test.each(Object.entries(services))(
  'the methods of %s read and write as those of the whole definition',
  (_, service) => {
    const whole = definition[Object.values(service)[0].path.split('/')[1]]
    expect(Object.keys(service)).toEqual(Object.keys(whole))
    for (const [name, method] of Object.entries(service)) {
      const { path, originalName, requestStream, responseStream } = whole[name]
      expect(method).toMatchObject({ path, originalName, requestStream, responseStream })
      for (const side of ['request', 'response']) {
        const value = filled(whole[name][`${side}Type`].type, 3)
        const bytes = whole[name][`${side}Serialize`](value)
        expect(method[`${side}Serialize`](value), path).toEqual(bytes)
        expect(method[`${side}Deserialize`](bytes), path).toEqual(whole[name][`${side}Deserialize`](bytes))
      }
    }
  },
)
