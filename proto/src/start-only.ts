/**
 * The rules of `ConfigChange.start_only`. A rule is a JSON Pointer in which `*` stands for any key or index. It covers
 * all that lies below it. A rule that begins with `!` is an exception. The first rule that covers a key decides.
 */

/** The rules by which every key is start-only. */
export const ALL_KEYS: readonly string[] = ['']

/** The most keys in `HeldConfig.restart_for`. */
export const RESTART_KEYS_MAX = 100

interface Rule {
  readonly isException: boolean
  /** Escaped as in a JSON Pointer. */
  readonly steps: readonly string[]
}

const ruleOf = (text: string): Rule => ({ isException: text.startsWith('!'), steps: text.split('/').slice(1) })

/** Puts rules in order: longer pointers first, then names before `*`, and an exception after its opposite. */
export function sortedRules(rules: Iterable<string>): string[] {
  const wildcards = ({ steps }: Rule): number => steps.filter((step) => step === '*').length
  return [...new Set(rules)]
    .map((text) => ({ text, ...ruleOf(text) }))
    .sort(
      (a, b) =>
        b.steps.length - a.steps.length || wildcards(a) - wildcards(b) || Number(a.isException) - Number(b.isException),
    )
    .map(({ text }) => text)
}

type Members = Readonly<Record<string, unknown>>

const membersOf = (value: unknown): Members => (typeof value === 'object' && value !== null ? (value as Members) : {})

const memberOf = (members: Members, key: string): unknown => (Object.hasOwn(members, key) ? members[key] : undefined)

/** Compares two values that have no members. */
const isSameLeaf = (a: unknown, b: unknown): boolean =>
  a === b || (membersOf(a) === a && membersOf(b) === b && Array.isArray(a) === Array.isArray(b))

/** The start-only keys whose values differ, as JSON Pointers in the order of their keys; at most RESTART_KEYS_MAX. */
export function startOnlyChanges(before: unknown, after: unknown, rules: readonly string[]): string[] {
  const found: string[] = []
  /** `open` has the rules that cover `path`, or something below it. */
  const compare = (a: unknown, b: unknown, path: readonly string[], open: readonly Rule[]): void => {
    if (a === b || found.length === RESTART_KEYS_MAX || open.every(({ isException }) => isException)) return
    const [left, right] = [membersOf(a), membersOf(b)]
    const keys = [...new Set([...Object.keys(left), ...Object.keys(right)])].sort()
    for (const key of keys) {
      const step = key.replaceAll('~', '~0').replaceAll('/', '~1')
      const below = open.filter(({ steps }) => [undefined, '*', step].includes(steps[path.length]))
      compare(memberOf(left, key), memberOf(right, key), [...path, step], below)
    }
    if (keys.length > 0 || isSameLeaf(a, b)) return
    if (open.find(({ steps }) => steps.length <= path.length)?.isException === false)
      found.push(path.map((step) => `/${step}`).join(''))
  }
  compare(before, after, [], rules.map(ruleOf))
  return found
}

/** The keys that concern a program which gets only these parts of a config. All are JSON Pointers. */
export const keysWithin = (keys: readonly string[], parts: readonly string[]): readonly string[] =>
  keys.filter((key) => parts.some((part) => part === '/' || `${key}/`.startsWith(`${part}/`)))
