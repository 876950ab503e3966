/** Turns a profile into the tree for the flame graph and its table. Amounts and order match `keeper profile`. */

import { type ComparedFunction, comparable, rankGrowth } from '../base/profile/comparison.js'
import { frameOf, keyOf, outsideRuntime, placeOf, unitOf } from '../base/profile/ranking.js'
import type { Stacks } from '../features/console/types.js'

export interface FunctionTime extends ComparedFunction {
  /** The function's source location; empty for native code. */
  readonly place: string
}

/** A node of the call tree: one function under one chain of callers. */
export interface Call {
  /** The function that is called. */
  readonly of: FunctionTime
  readonly parent: Call | undefined
  readonly children: Map<FunctionTime, Call>
  readonly depth: number
  /** The node's left edge in the flame graph, in the unit of `total`. */
  start: number
  /** The amount spent in this call and its callees: in this profile, and in the baseline profile. */
  total: number
  totalBefore: number
}

export interface CallTree {
  readonly root: Call
  /** All nodes in breadth-first order. */
  readonly calls: readonly Call[]
  /** The program's own functions come first, ordered by how much their cost grew from the baseline. */
  readonly functions: readonly FunctionTime[]
}

const zero = { self: 0, total: 0, cost: 0 }
const rootFunction: FunctionTime = { name: '', file: '', line: 0, place: '', own: false, ...zero, before: zero }

const newCall = (of: FunctionTime, parent?: Call): Call => ({
  of,
  parent,
  children: new Map(),
  depth: parent ? parent.depth + 1 : 0,
  start: 0,
  total: 0,
  totalBefore: 0,
})

export function callTreeOf(profile: Stacks, before: Stacks = { ...profile, frames: [], stacks: [] }): CallTree {
  const [earlier, later] = comparable(outsideRuntime(before), outsideRuntime(profile))
  const functions = rankGrowth([earlier, later]).map((one) => ({ ...one, place: placeOf(frameOf(one)) }))
  const byKey = new Map(functions.map((one) => [keyOf(frameOf(one)), one]))
  const root = newCall(rootFunction)
  const add = (one: Stacks, field: 'total' | 'totalBefore'): void => {
    const known = one.frames.map((frame) => byKey.get(keyOf(frame)))
    for (const [stack, value] of one.stacks) {
      const amount = value / unitOf(one)
      let parent = root
      root[field] += amount
      // A stack lists the innermost frame first, and the tree starts at the outermost.
      for (const of of stack.flatMap((frame) => known[frame] ?? []).reverse()) {
        const call = parent.children.get(of) ?? newCall(of, parent)
        parent.children.set(of, call)
        call[field] += amount
        parent = call
      }
    }
  }
  add(later, 'total')
  add(earlier, 'totalBefore')
  const calls = [root]
  // A breadth-first walk: the loop also visits the children that it appends.
  for (const call of calls) {
    let { start } = call
    for (const child of calleesOf(call)) {
      child.start = start
      start += child.total
      calls.push(child)
    }
  }
  return { root, calls, functions }
}

/** Returns the children of a node, the most expensive first. */
export const calleesOf = ({ children }: Call): Call[] =>
  [...children.values()].filter(({ total }) => total > 0).sort((a, b) => b.total - a.total)

export const matches = ({ name, place }: FunctionTime, search: string): boolean =>
  `${name} ${place}`.toLowerCase().includes(search.toLowerCase())
