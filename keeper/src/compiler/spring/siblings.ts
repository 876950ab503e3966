/** Finds files that Spring merges, and that are separate configs in Keeper. */

import { posix } from 'node:path'
import type { ConfigResults } from '../config/result.js'
import { storedFormatOf } from '../formats/parse.js'
import { keeperFolder } from '../source/naming.js'
import type { Diagnostic } from '../types.js'
import { unlikeSpring } from './conditions.js'
import { commonName, isSpringFormat, type SpringFacts } from './unread.js'

/** A file that ends with one of these names is meant for an environment, even if no key shows that it is Spring's. */
const usualProfiles: readonly string[] = ['dev', 'development', 'staging', 'prod', 'production']

/** Spring reads these files itself. They name no application. */
const ownNames = /^(?:application|bootstrap)/

interface Sibling {
  readonly name: string
  /** Of its base file. */
  readonly path: string
  readonly spring: SpringFacts | undefined
}

export function siblingWarnings(results: ConfigResults, environments: readonly string[]): Diagnostic[] {
  const siblingOf = (name: string): Sibling | undefined => {
    const result = results.get(name)?.result
    const file = result?.config?.files[0]
    const fits = file && isSpringFormat(storedFormatOf(file)) && !name.startsWith(`${keeperFolder}/`)
    return fits ? { name, path: file.path, spring: result.spring } : undefined
  }
  const profiles = new Set([...usualProfiles, ...environments])
  const warnings = new Map<string, Diagnostic>()
  const warn = (file: string, message: string, isSprings: boolean): void => {
    const issue = { rule: 'spring/sibling', line: 1, column: 1, message }
    warnings.set(file, { severity: 'warning', ...(isSprings ? unlikeSpring('reading', issue) : issue), file })
  }
  for (const [name, { result }] of results) {
    const own = result?.spring || name.includes('-') ? siblingOf(name) : undefined
    if (!own) continue
    const base = baseOf(own, profiles, siblingOf)
    const common = own.spring && siblingOf(posix.join(posix.dirname(name), commonName))
    if (base !== undefined) {
      const overlay = `${posix.basename(base)}@env=${name.slice(base.length + 1)}${posix.extname(own.path)}`
      warn(
        own.path,
        `this file is a config of its own, but Spring lays it over ${base}: if it is a profile, name it ${overlay}`,
        (own.spring ?? siblingOf(base)?.spring) !== undefined,
      )
    } else if (common && !ownNames.test(posix.basename(name)))
      warn(
        common.path,
        `this file is a config of its own, but Spring Cloud merges it into the others of its folder: move it to _shared/ and take its values with \${ref:_shared/${commonName}#/pointer}`,
        // Apollo has an `application.properties` beside its other namespaces, and merges none of them.
        !common.path.endsWith('.properties') || own.spring?.application !== undefined,
      )
  }
  return [...warnings.values()]
}

/** The name of the config of which `own` is a profile: `shop/api` for `shop/api-prod`. */
function baseOf(
  own: Sibling,
  profiles: ReadonlySet<string>,
  siblingOf: (name: string) => Sibling | undefined,
): string | undefined {
  const start = own.name.lastIndexOf('/') + 1
  for (let end = own.name.indexOf('-', start); end >= 0; end = own.name.indexOf('-', end + 1)) {
    const name = own.name.slice(0, end)
    const base = siblingOf(name)
    const isProfile = profiles.has(own.name.slice(end + 1))
    if (name.slice(start) === commonName && (base || isProfile)) return name
    const application = own.spring?.application
    const isOtherApplication = application !== undefined && application !== base?.spring?.application
    if (base && (isProfile || ((base.spring ?? own.spring) && !isOtherApplication))) return name
  }
  return undefined
}
