/** Role files, `_keeper/roles/<cluster>/<role>.yaml`, which say how a role runs. */

import { encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { BRIDGE_CONFIG } from '../../model/bridge.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import { rolloutSchema } from '../../model/rollout/schema.js'
import type { SchemaFault } from '../schema/messages.js'
import { accessSchema } from './access-file.js'
import { bridgeSchema } from './bridge-file.js'
import { deployProperties } from './deploy-schema.js'
import { errorsSchema, expectSchema } from './expect-schema.js'
import type { GroupFile } from './group.js'

export const rolesFolder = '_keeper/roles/'

const timeLimit = (description: string) => ({
  type: 'integer',
  unit: 'ms',
  minimum: 1,
  maximum: 86_400_000,
  description,
})

/** `npm run docs` writes the reference of the role file from this schema and its descriptions. */
export const roleSchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    slots: {
      type: 'integer',
      minimum: 1,
      maximum: limits.slotsMax,
      description:
        'How many instances are active; the others stand by. A change restarts all holders. Default: all ' +
        'are active.',
    },
    ...deployProperties,
    onChange: {
      enum: ['restart'],
      description:
        'The program reads its configs only at its start, so every change needs a restart. For single keys, mark them ' +
        'in the config’s schema.',
    },
    rollout: rolloutSchema,
    takeBack: {
      type: 'boolean',
      description:
        'With `false`, a change that reaches this role never goes back by itself. If processes fail, it stays, and ' +
        'a problem opens. Use it for a change such as the move of a database. Default: true.',
    },
    errors: errorsSchema,
    expect: expectSchema,
    whenCutOff: {
      enum: ['stop', 'keep'],
      description:
        'What a slot’s holder does when it reaches no keeper. With `keep` there may be two holders. ' +
        'Default: stop.',
    },
    profile: {
      type: 'string',
      pattern: '^(?:off|[1-9][0-9]?%|100%)$',
      description:
        'The share of processes that keepers profile every 5 minutes, as `5%`, or `off`. Default: one ' + 'process.',
    },
    start: timeLimit('The time limit for `start`, or for a program to be up. Progress restarts it. Default: 60s.'),
    drain: timeLimit('The time limit for `drain`. Progress restarts it. Default: 30s.'),
    stop: timeLimit(
      'The time limit for `stop`, or from the stop signal to SIGKILL. Progress restarts it. Default: ' + '15s.',
    ),
  },
}

/** If a role file has a key at the wrong level, adds the right level to the message. */
export function withPlaceHint(name: string, fault: SchemaFault): SchemaFault {
  const [, inDeploy, key = ''] = /^(\/deploy)?\/(\w+)$/.exec(fault.pointer) ?? []
  const { properties } = inDeploy ? roleSchema : (deployProperties.deploy as { properties: object })
  if (!name.startsWith(rolesFolder) || fault.side !== 'key' || !Object.hasOwn(properties, key)) return fault
  return { ...fault, message: `${fault.message}: move it ${inDeploy ? 'to the top level' : 'below deploy'}` }
}

const schemaFile = (path: string, content: object): GroupFile => ({
  file: { path, bytes: encodeText(JSON.stringify(content)) },
  format: 'json',
})
const roleSchemaFile = schemaFile(`${rolesFolder}role.schema.json`, roleSchema)
const schemaFilesByName: ReadonlyMap<string, GroupFile> = new Map([
  [ACCESS_CONFIG, schemaFile(`${ACCESS_CONFIG}.schema.json`, accessSchema)],
  [BRIDGE_CONFIG, schemaFile(`${BRIDGE_CONFIG}.schema.json`, bridgeSchema)],
])

/** The built-in schema of a role file, the access file or the bridge file. Undefined for any other config. */
export const builtInSchema = (name: string): GroupFile | undefined =>
  name.startsWith(rolesFolder) ? roleSchemaFile : schemaFilesByName.get(name)
