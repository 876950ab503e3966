/** A profile as the flame graph and its table need it. All times are shares of one core, as in `keeper profile`. */

import type { Stacks } from '../features/console/types.js'

export interface FunctionTime {
  readonly name: string
  /** `file:line`; empty for native code. */
  readonly place: string
  self: number
  /** With all that it calls. */
  total: number
  selfBefore: number
}

/** A function at one place in the tree. */
export interface Call {
  readonly of: FunctionTime
  readonly parent: Call | undefined
  readonly children: Map<FunctionTime, Call>
  readonly depth: number
  /** Its left edge in the flame graph. */
  start: number
  total: number
  totalBefore: number
}

export interface CallTree {
  readonly root: Call
  /** Level by level, from left to right. */
  readonly calls: readonly Call[]
  /** The greatest own time first. */
  readonly functions: readonly FunctionTime[]
}

const newFunction = (name: string, place: string): FunctionTime => ({ name, place, self: 0, total: 0, selfBefore: 0 })

const newCall = (of: FunctionTime, parent?: Call): Call => ({
  of,
  parent,
  children: new Map(),
  depth: parent ? parent.depth + 1 : 0,
  start: 0,
  total: 0,
  totalBefore: 0,
})

export function callTreeOf(profile: Stacks, before?: Stacks): CallTree {
  const functions = new Map<string, FunctionTime>()
  const root = newCall(newFunction('', ''))

  /** Each stack as its calls from the innermost to the root, with its share. */
  function* pathsOf({ frames, stacks, durationMs }: Stacks): Generator<[Call[], number]> {
    const known = frames.map(([name, file, line]) => {
      const place = file && `${file}:${line}`
      const found = functions.get(`${name} ${place}`) ?? newFunction(name, place)
      functions.set(`${name} ${place}`, found)
      return found
    })
    for (const [stack, us] of stacks) {
      const path = [root]
      let parent = root
      for (const of of stack.flatMap((frame) => known[frame] ?? []).reverse()) {
        const call = parent.children.get(of) ?? newCall(of, parent)
        parent.children.set(of, call)
        path.push(call)
        parent = call
      }
      yield [path.reverse(), us / Math.max(1, durationMs * 1_000)]
    }
  }

  for (const [path, share] of pathsOf(profile)) {
    for (const call of path) call.total += share
    // A recursive function counts once.
    for (const of of new Set(path.map((call) => call.of))) of.total += share
    if (path[0]) path[0].of.self += share
  }
  for (const [path, share] of before ? pathsOf(before) : []) {
    for (const call of path) call.totalBefore += share
    if (path[0]) path[0].of.selfBefore += share
  }
  const calls = [root]
  for (const call of calls) {
    let { start } = call
    for (const child of calleesOf(call)) {
      child.start = start
      start += child.total
      calls.push(child)
    }
  }
  return { root, calls, functions: [...functions.values()].sort((a, b) => b.self - a.self) }
}

/** The widest first. */
export const calleesOf = ({ children }: Call): Call[] =>
  [...children.values()].filter(({ total }) => total > 0).sort((a, b) => b.total - a.total)

export const matches = ({ name, place }: FunctionTime, search: string): boolean =>
  `${name} ${place}`.toLowerCase().includes(search.toLowerCase())
