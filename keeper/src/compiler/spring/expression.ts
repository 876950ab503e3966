/** Spring's profile expressions: `prod`, `!prod`, `dev | test`, `prod & (eu | us)`. */

import { limits } from '../../base/limits.js'
import { checkLabel } from '../overlays/overlay-list.js'

export type Expression =
  | { readonly kind: 'profile'; readonly name: string }
  | { readonly kind: 'not'; readonly operand: Expression }
  | { readonly kind: 'all' | 'any'; readonly operands: readonly Expression[] }

/** True for a name that can be a value of the label `env`, and is no placeholder. */
export const isProfileName = (name: string): boolean =>
  /^[^\s=${}()&|!]+$/.test(name) && checkLabel('env', name, '').length === 0

/** Undefined for a malformed text. As in Spring, `&` beside `|` needs parentheses, and those at the end may be unpaired. */
export function parseExpression(text: string): Expression | undefined {
  const tokens = (text.match(/[()&|!]|[^()&|!]+/g) ?? []).map((token) => token.trim()).filter((token) => token !== '')
  let next = 0

  function operand(depth: number): Expression | undefined {
    const token = tokens[next++] ?? ''
    if (depth > limits.nestingDepthMax) return undefined
    if (token !== '!' && token !== '(') return isProfileName(token) ? { kind: 'profile', name: token } : undefined
    const inner = token === '!' ? operand(depth + 1) : chain(depth + 1)
    if (token === '!') return inner && { kind: 'not', operand: inner }
    return (tokens[next++] ?? ')') === ')' ? inner : undefined
  }

  function chain(depth: number): Expression | undefined {
    const operands = [operand(depth)]
    const operator = tokens[next] === '&' ? '&' : '|'
    while (operands.at(-1) && tokens[next] === operator) {
      next++
      operands.push(operand(depth))
    }
    if (operands.length === 1) return operands[0]
    return operands.every((one) => one !== undefined) ? { kind: operator === '&' ? 'all' : 'any', operands } : undefined
  }

  const expression = chain(0)
  return tokens.slice(next).every((token) => token === ')') ? expression : undefined
}

export function holds(expression: Expression, active: ReadonlySet<string>): boolean {
  if (expression.kind === 'profile') return active.has(expression.name)
  if (expression.kind === 'not') return !holds(expression.operand, active)
  const isTrue = (one: Expression): boolean => holds(one, active)
  return expression.kind === 'all' ? expression.operands.every(isTrue) : expression.operands.some(isTrue)
}

export function namesIn(expression: Expression): string[] {
  if (expression.kind === 'profile') return [expression.name]
  return expression.kind === 'not' ? namesIn(expression.operand) : expression.operands.flatMap(namesIn)
}
