/**
 * Recognizes a function in the profiles of different builds. The console's browser code imports this file.
 *
 * A Go function has a unique name. A JavaScript function has only a place, which moves with each edit and each build
 * folder. So its file is paired first, and then the functions within the file.
 */

import { groupBy } from '../lists.js'
import { isGo, isRuntime, keyOf, type Sampled, type StackFrame } from './ranking.js'

const ANONYMOUS = '(anonymous)'
/** With more possible pairs than this for one name in one file, only functions at the same place are paired. */
const PAIRS_MAX = 10_000

/** A JavaScript function. `neighbours` are the names of its callers and callees. */
interface Placed {
  readonly frame: StackFrame
  readonly neighbours: ReadonlySet<string>
}

/** A function of the profile that is being added, with its indexes in that profile's `frames`. */
type Given = Placed & { readonly indexes: readonly number[] }

/** The functions of one file, by their numbers. */
type KnownFile = Map<number, Placed>

/** The functions of several profiles, each once. */
export class Functions {
  /** By number. A function has the place that it has in the first profile that contains it. */
  readonly frames: StackFrame[] = []
  readonly #ofGo = new Map<string, number>()
  /** A file has an entry for each path under which it was seen. */
  readonly #files = new Map<string, KnownFile>()

  /** Adds the functions of a profile. Returns the number of each of its frames. */
  add(profile: Pick<Sampled, 'frames' | 'stacks'>): number[] {
    const numbers = profile.frames.map((frame) => (isGo(frame) ? this.#addGo(frame) : 0))
    const files = groupBy(scriptFunctionsOf(profile), ({ frame }) => frame[1])
    this.#pairFiles([...files.keys()])
    for (const [path, given] of files) {
      const known: KnownFile = this.#files.get(path) ?? new Map()
      this.#files.set(path, known)
      const paired = pairFunctions(known, given)
      for (const one of given) {
        const number = paired.get(one) ?? this.frames.length
        this.frames[number] ??= one.frame
        known.set(number, one)
        for (const at of one.indexes) numbers[at] = number
      }
    }
    return numbers
  }

  #addGo([full, file, line]: StackFrame): number {
    // The type arguments of a generic function spell out whole structs, and change with their fields.
    const name = full.replace(/\[.*\]/s, '[...]')
    const number = this.#ofGo.get(name) ?? this.frames.length
    this.#ofGo.set(name, number)
    this.frames[number] ??= [name, file, line]
    return number
  }

  /** Gives each new path the known file that it is in another build, if there is one. */
  #pairFiles(paths: readonly string[]): void {
    const added = paths.filter((path) => !this.#files.has(path))
    if (added.length === 0) return
    const taken = new Set(paths.map((path) => this.#files.get(path)))
    // If some of the program's files have stayed, two folders are two builds only if they differ in their numbers.
    const hasStayed = paths.some((path) => this.#files.has(path) && isOwnPath(path))
    const known = groupBy([...this.#files], ([path]) => partsOf(path).at(-1))
    const pairs = added.flatMap((path) => {
      const others = known.get(partsOf(path).at(-1)) ?? []
      if (others.length * added.length > PAIRS_MAX * 10) return []
      return others
        .filter(([other]) => !hasStayed || withoutNumbers(other) === withoutNumbers(path))
        .map(([other, file]) => ({ path, file, shared: sharedEnd(partsOf(path), partsOf(other)) }))
    })
    for (const { path, file } of pairs.sort((a, b) => b.shared - a.shared)) {
      if (taken.has(file) || this.#files.has(path)) continue
      taken.add(file)
      this.#files.set(path, file)
    }
  }
}

const isOwnPath = (path: string): boolean => !isRuntime(['', path, 0]) && !path.includes('node_modules')

/** The parts of a path, without the hash that a bundler puts into a name such as `main-3F2AKQ7Z.js`. */
const partsOf = (path: string): string[] => path.replace(/[.-](?=\w*[\dA-Z])\w{6,64}(?=\.[cm]?js$)/, '').split(/[\\/]/)

const withoutNumbers = (path: string): string =>
  partsOf(path)
    .map((part) => (/\d/.test(part) ? '' : part))
    .join('/')

/** How many parts two paths share at their ends. */
function sharedEnd(a: readonly string[], b: readonly string[]): number {
  let count = 0
  while (count < a.length && a.at(-1 - count) === b.at(-1 - count)) count++
  return count
}

function scriptFunctionsOf({ frames, stacks }: Pick<Sampled, 'frames' | 'stacks'>): Given[] {
  const found = new Map<string, { frame: StackFrame; neighbours: Set<string>; indexes: number[] }>()
  const functionAt = frames.map((frame, at) => {
    if (isGo(frame)) return undefined
    const one = found.get(keyOf(frame)) ?? { frame, neighbours: new Set<string>(), indexes: [] }
    found.set(keyOf(frame), one)
    one.indexes.push(at)
    return one
  })
  for (const [stack] of found.size > 0 ? stacks : [])
    for (let depth = 1; depth < stack.length; depth++) {
      const [callee, caller] = [functionAt[stack[depth - 1] ?? -1], functionAt[stack[depth] ?? -1]]
      if (!callee || !caller) continue
      callee.neighbours.add(caller.frame[0])
      caller.neighbours.add(callee.frame[0])
    }
  return [...found.values()]
}

interface Pair {
  readonly given: Given
  readonly known: Placed
  readonly number: number
  /** By how many lines the function has moved. */
  readonly shift: number
  readonly hasSameColumn: boolean
  /** True if both profiles have as many functions of that name, and this is the same one in the order of lines. */
  readonly isInOrder: boolean
}

/**
 * Returns the number of the known function that each given one is. An edit moves all functions below it by the same
 * number of lines, so among functions of one name, the pairs whose shift most other pairs share come first.
 */
function pairFunctions(file: KnownFile, all: readonly Given[]): Map<Given, number> {
  const knownByName = groupBy(
    [...file].sort(([, a], [, b]) => byPlace(a, b)),
    ([, { frame }]) => frame[0],
  )
  const pairs = [...groupBy(all.toSorted(byPlace), ({ frame }) => frame[0])].flatMap(([name, some]) => {
    const others = knownByName.get(name) ?? []
    const places = some.length * others.length > PAIRS_MAX && groupBy(others, ([, { frame }]) => lineAndColumn(frame))
    return some.flatMap((given, at) =>
      (places ? (places.get(lineAndColumn(given.frame)) ?? []) : others).map(
        ([number, known]): Pair => ({
          given,
          known,
          number,
          shift: given.frame[2] - known.frame[2],
          hasSameColumn: given.frame[3] === known.frame[3],
          isInOrder: some.length === others.length && others[at]?.[0] === number,
        }),
      ),
    )
  })
  const lastUnmovedLine = pairs.reduce(
    (last, { given: { frame }, shift, isInOrder }) =>
      shift === 0 && isInOrder && frame[0] !== ANONYMOUS ? Math.max(last, frame[2]) : last,
    0,
  )
  const likely = pairs.filter((pair) => pair.given.frame[0] !== ANONYMOUS || mayBeSame(pair, lastUnmovedLine))
  const votes = groupBy(likely, ({ shift }) => shift)
  const votesOf = ({ shift }: Pair): number => votes.get(shift)?.length ?? 0
  const isSure = (pair: Pair): boolean => pair.isInOrder && (pair.shift === 0 || votesOf(pair) > 1)
  likely.sort(
    (a, b) =>
      Number(b.hasSameColumn) - Number(a.hasSameColumn) ||
      Number(isSure(b)) - Number(isSure(a)) ||
      votesOf(b) - votesOf(a) ||
      Math.abs(a.shift) - Math.abs(b.shift),
  )
  const [paired, taken] = [new Map<Given, number>(), new Set<number>()]
  for (const { given, number } of likely) {
    if (paired.has(given) || taken.has(number)) continue
    paired.set(given, number)
    taken.add(number)
  }
  return paired
}

const byPlace = ({ frame: a }: Placed, { frame: b }: Placed): number => a[2] - b[2] || (a[3] ?? 0) - (b[3] ?? 0)

const lineAndColumn = ([, , line, column]: StackFrame): string => `${line}:${column}`

/**
 * Whether two anonymous functions may be one. A profile lacks those that it did not sample, so one at another place
 * must have kept its column or its line, and a caller or callee. It has not moved if a function below it has not.
 */
function mayBeSame({ given, known, shift, hasSameColumn }: Pair, lastUnmovedLine: number): boolean {
  if (shift === 0 && hasSameColumn) return true
  if (shift !== 0 && (!hasSameColumn || given.frame[2] < lastUnmovedLine)) return false
  const isAlone = given.neighbours.size + known.neighbours.size === 0
  return isAlone || [...given.neighbours].some((name) => known.neighbours.has(name))
}
