/** The typed handles of the Go SDK: `var Room = keeper.Config[PushRoom]("push/room")`. */

import { invalidArgument } from '../../base/errors.js'
import { type NameFor, pascal } from './go-schema.js'

/** The module that sdk/go/go.mod declares. */
export const goSdkModule: string = 'example.com/keeper'

export interface GoConfig {
  readonly name: string
  readonly typeName: string
}

/**
 * Returns the declaration of each config's handle, by config name. A handle is named after its config without the
 * cluster. If that name collides with another handle or a type, each of those handles gets its long name. So a new
 * config never takes over a name that a program already uses.
 */
export function goHandles(
  configs: readonly GoConfig[],
  types: readonly string[],
  nameFor: NameFor,
): Map<string, string> {
  const claims = new Map<string, number>()
  for (const wanted of [...types, ...configs.flatMap((config) => [shortName(config), longName(config)])])
    claims.set(wanted, (claims.get(wanted) ?? 0) + 1)
  return new Map(
    configs.map((config) => {
      const handle = nameFor(claims.get(shortName(config)) === 1 ? shortName(config) : longName(config))
      const name = JSON.stringify(config.name)
      const comment = `// ${handle} is the handle of config ${name}.`
      return [config.name, `${comment}\nvar ${handle} = keeper.Config[${config.typeName}](${name})`]
    }),
  )
}

const shortName = ({ name }: GoConfig): string => pascal(name.slice(name.indexOf('/') + 1))
const longName = ({ typeName }: GoConfig): string => `${typeName}Config`

/** The import of the SDK under the name `keeper`. Throws E_INVALID_ARGUMENT when `module` is no module path. */
export function sdkImport(module: string): string {
  if (!/^\w[\w.~-]*(?:\/[\w~-][\w.~-]*)*$/.test(module))
    throw invalidArgument(
      `${JSON.stringify(module)} is not a Go module path: give --sdk-module the path in the SDK's go.mod, such as ${goSdkModule}`,
    )
  return module.endsWith('/keeper') ? `"${module}"` : `keeper "${module}"`
}
