import { checkObject, invalidArgument, shown } from '../arguments.js'
import { keeperLimits } from './keeper-limits.js'
import { unsupported } from './refusals.js'

/** What the test keeper reads of a role file. Time limits are in milliseconds. */
export interface RoleFile {
  readonly slots?: number
  readonly whenCutOff?: 'stop' | 'keep'
  readonly start?: number
  readonly drain?: number
  readonly stop?: number
}

export const ROLES_PREFIX = '_keeper/roles/'
const ACCESS_FILE = '_keeper/access'
const timeLimitMsMax = 86_400_000

/** The feature that a config turns on in a real keeper and that the test keeper lacks. */
function missingFeature(name: string, value: unknown): string | undefined {
  if (name === ACCESS_FILE) return 'access rules'
  return name.startsWith(ROLES_PREFIX) && Object.hasOwn(value ?? {}, 'rollout') ? 'rollouts' : undefined
}

const warned = new Set<string>()

/** Warns once for each unsupported feature. It does not throw, because a test may use its production directory. */
export function warnOfMissingFeatures(configs: readonly (readonly [name: string, value: unknown])[]): void {
  for (const feature of configs.flatMap(([name, value]) => missingFeature(name, value) ?? [])) {
    if (!warned.has(feature)) process.emitWarning(unsupported(feature).message, { code: 'E_UNSUPPORTED' })
    warned.add(feature)
  }
}

/** Checks a value that a test publishes under one of Keeper's own names. Throws E_INVALID_ARGUMENT, E_UNSUPPORTED. */
export function checkOwnConfig(name: string, value: unknown): void {
  const feature = missingFeature(name, value)
  if (feature) throw unsupported(feature)
  if (!name.startsWith(ROLES_PREFIX)) return
  checkObject(name, value)
  for (const [key, given] of Object.entries(value as object)) {
    if (!['slots', 'whenCutOff', 'start', 'drain', 'stop'].includes(key)) throw unsupported(`\`${key}\` in a role file`)
    if (typeof given === 'string' && key !== 'whenCutOff') throw unsupported('units in a role file outside `directory`')
    const max = key === 'slots' ? keeperLimits.slotsMax : timeLimitMsMax
    const fits = key === 'whenCutOff' ? ['stop', 'keep'].includes(given) : isWhole(given, max)
    const expected = key === 'whenCutOff' ? 'stop or keep' : `a number from 1 to ${max}`
    if (!fits) throw invalidArgument(`${name}: ${key} is ${shown(given)}: expected ${expected}`)
  }
}

const isWhole = (value: unknown, max: number): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max
