/**
 * Compares a released type with its changed form, member by member. The compiler's assignability does not suffice: it
 * misses a removed option and a narrowed parameter of a method, and refuses every class that has a private member.
 */

import ts from 'typescript'
import { TypeReader } from './type-reader.js'

/** A program gets a result from the SDK, so it may only narrow. It passes an argument, so that may only widen. */
type Flow = 'result' | 'argument'

const opposite: Readonly<Record<Flow, Flow>> = { result: 'argument', argument: 'result' }

/** Programs cannot name the parameter of this constructor: they call `Keeper.join`. */
const internalConstructors: ReadonlySet<string> = new Set(['Keeper'])

interface Pair<Item> {
  readonly before: Item
  readonly after: Item
  readonly flow: Flow
  /** Its place for people, such as `Kv.get(options)`. */
  readonly path: string
}

/** Each method gives one line for each break. */
export class Comparison {
  readonly #checker: ts.TypeChecker
  readonly #read: TypeReader
  /** The breaks by released and changed type. A pair in progress has none, which ends the recursion. */
  readonly #known: Record<Flow, Map<ts.Type, Map<ts.Type, string[]>>> = { result: new Map(), argument: new Map() }

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker
    this.#read = new TypeReader(checker)
  }

  ofModules(name: string, before: ts.Symbol, after: ts.Symbol): string[] {
    // The values come first, because they show whether an exported type is a result or an argument.
    const values = this.#exports(name, this.#read.values(before), this.#read.values(after), (path, old, next) =>
      this.#types({ before: this.#read.typeOf(old), after: this.#read.typeOf(next), flow: 'result', path }),
    )
    const types = this.#exports(name, this.#read.types(before), this.#read.types(after), (path, old, next) =>
      this.#declarations(path, old, next),
    )
    return [...values, ...types]
  }

  #exports(
    module: string,
    before: ReadonlyMap<string, ts.Symbol>,
    after: ReadonlyMap<string, ts.Symbol>,
    compare: (name: string, before: ts.Symbol, after: ts.Symbol) => string[],
  ): string[] {
    return [...before].flatMap(([name, old]) => {
      const next = after.get(name)
      return next ? compare(name, old, next) : `${name}: ${module} does not export it`
    })
  }

  #declarations(path: string, old: ts.Symbol, next: ts.Symbol): string[] {
    const before = this.#checker.getDeclaredTypeOfSymbol(old)
    const after = this.#checker.getDeclaredTypeOfSymbol(next)
    const isUsedAs = (flow: Flow): boolean =>
      [...this.#known[flow].keys()].some((type) => type.aliasSymbol === old || type.symbol === old)
    const used = (['result', 'argument'] as const).filter(isUsedAs)
    const flows: readonly Flow[] = used.length > 0 ? used : ['result']
    return [
      ...this.#typeParameters(path, this.#read.typeParameters(old), this.#read.typeParameters(next)),
      ...flows.flatMap((flow) => this.#types({ before, after, flow, path })),
    ]
  }

  #typeParameters(path: string, before: readonly ts.Type[], after: readonly ts.Type[]): string[] {
    const needed = (all: readonly ts.Type[]): number => all.filter((type) => !type.getDefault()).length
    if (after.length < before.length || needed(after) > needed(before))
      return [`${path}: it takes another number of type arguments`]
    return before.flatMap((old, at) =>
      this.#types({
        before: this.#read.constraintOf(old),
        after: this.#read.constraintOf(after[at] as ts.Type),
        flow: 'argument',
        path: `${path}<${old.symbol.name}>`,
      }),
    )
  }

  #types(pair: Pair<ts.Type>): string[] {
    const { before, after } = pair
    if (before === after) return []
    // A program gets instances of such a class only from the SDK, so it never has to supply a new member.
    const flow = this.#read.hasPrivateMembers(before) ? 'result' : pair.flow
    const known = this.#known[flow].get(before) ?? new Map<ts.Type, string[]>()
    this.#known[flow].set(before, known)
    const found = known.get(after)
    if (found) return found
    known.set(after, [])
    const breaks = this.#byKind({ ...pair, flow })
    known.set(after, breaks)
    return breaks
  }

  #byKind(pair: Pair<ts.Type>): string[] {
    const { before, after, flow } = pair
    const [given, wanted] = flow === 'result' ? [after, before] : [before, after]
    if (wanted.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown | ts.TypeFlags.Void)) return []
    if (after.flags & ts.TypeFlags.Any) return this.#mismatch(pair)
    if (before.isUnion() || after.isUnion()) return this.#unions(pair)
    if (this.#read.isDeferred(before)) {
      const isSame = this.#read.definitionOf(before) === this.#read.definitionOf(after)
      return isSame || this.#checker.isTypeAssignableTo(given, wanted) ? [] : this.#mismatch(pair)
    }
    if (this.#read.isOwnObject(before) && this.#read.isOwnObject(after))
      return this.#objects({ ...pair, path: this.#read.nameOf(before) ?? pair.path })
    if (this.#read.isSameContainer(given, wanted)) return this.#typeArguments(pair)
    return this.#checker.isTypeAssignableTo(given, wanted) ? [] : this.#mismatch(pair)
  }

  #mismatch({ before, after, flow, path }: Pair<ts.Type>): string[] {
    const change = flow === 'result' ? 'programs get' : 'programs must pass'
    return [`${path}: ${change} ${this.#read.textOf(after)} instead of ${this.#read.textOf(before)}`]
  }

  /** Each alternative that may be given must fit one that is wanted. */
  #unions(pair: Pair<ts.Type>): string[] {
    const before = this.#read.alternativesOf(pair.before)
    const after = this.#read.alternativesOf(pair.after)
    const choices =
      pair.flow === 'result'
        ? after.map((next) => before.map((old) => ({ ...pair, before: old, after: next })))
        : before.map((old) => after.map((next) => ({ ...pair, before: old, after: next })))
    return choices.flatMap((candidates) => {
      if (candidates.some((one) => one.before === one.after || this.#types(one).length === 0)) return []
      const objects = candidates.filter(
        (one) => this.#read.isOwnObject(one.before) && this.#read.isOwnObject(one.after),
      )
      return fewest(objects.map((one) => this.#types(one))) ?? this.#mismatch(pair)
    })
  }

  #typeArguments(pair: Pair<ts.Type>): string[] {
    const after = this.#read.typeArguments(pair.after)
    return this.#read
      .typeArguments(pair.before)
      .flatMap((before, at) => this.#types({ ...pair, before, after: after[at] as ts.Type }))
  }

  #objects(pair: Pair<ts.Type>): string[] {
    const { Call, Construct } = ts.SignatureKind
    const kinds = internalConstructors.has(pair.path) ? [Call] : [Call, Construct]
    return [...this.#members(pair), ...this.#indexes(pair), ...kinds.flatMap((kind) => this.#overloads(pair, kind))]
  }

  #members(pair: Pair<ts.Type>): string[] {
    const { flow } = pair
    const before = this.#read.publicMembers(pair.before)
    const after = this.#read.publicMembers(pair.after)
    const isRequired = (member?: ts.Symbol): boolean => !!member && !(member.flags & ts.SymbolFlags.Optional)
    const breaks: string[] = []
    for (const [key, old] of before) {
      const path = `${pair.path}.${this.#checker.symbolToString(old)}`
      const next = after.get(key)
      if (!next) breaks.push(`${path}: removed`)
      else if (flow === 'result' && isRequired(old) && !isRequired(next)) breaks.push(`${path}: became optional`)
      else if (flow === 'result' || isRequired(old) || !isRequired(next))
        breaks.push(...this.#types({ before: this.#read.typeOf(old), after: this.#read.typeOf(next), flow, path }))
    }
    if (flow === 'argument')
      for (const [key, next] of after)
        if (isRequired(next) && !isRequired(before.get(key)))
          breaks.push(`${pair.path}.${this.#checker.symbolToString(next)}: became required`)
    return breaks
  }

  #indexes({ before, after, flow, path }: Pair<ts.Type>): string[] {
    return this.#checker.getIndexInfosOfType(before).flatMap((old) => {
      const next = this.#checker.getIndexInfosOfType(after).find(({ keyType }) => keyType === old.keyType)
      if (!next) return `${path}[key]: removed`
      return this.#types({ before: old.type, after: next.type, flow, path: `${path}[key]` })
    })
  }

  /** Each released signature must have a changed one that stands in for it. */
  #overloads(pair: Pair<ts.Type>, kind: ts.SignatureKind): string[] {
    const candidates = this.#checker.getSignaturesOfType(pair.after, kind)
    return this.#checker
      .getSignaturesOfType(pair.before, kind)
      .flatMap(
        (before) =>
          fewest(candidates.map((after) => this.#signatures({ ...pair, before, after }))) ??
          `${pair.path}: cannot be called`,
      )
  }

  #signatures({ before, after, flow, path }: Pair<ts.Signature>): string[] {
    const breaks = this.#typeParameters(path, before.typeParameters ?? [], after.typeParameters ?? [])
    for (const [at, old] of before.parameters.entries()) {
      const next = after.parameters[at]
      const place = { flow: opposite[flow], path: `${path}(${old.name})` }
      if (!next) breaks.push(`${place.path}: removed`)
      else breaks.push(...this.#types({ ...place, before: this.#read.typeOf(old), after: this.#read.typeOf(next) }))
    }
    // A callback of a program may ignore a new argument. A call cannot leave one out.
    if (flow === 'result')
      for (const [at, next] of after.parameters.entries())
        if (this.#read.isRequiredParameter(next) && !this.#read.isRequiredParameter(before.parameters[at]))
          breaks.push(`${path}(${next.name}): became required`)
    const results = { before: before.getReturnType(), after: after.getReturnType() }
    return [...breaks, ...this.#types({ ...results, flow, path: `${path}()` })]
  }
}

/** The breaks of the candidate that fits best; undefined without a candidate. */
const fewest = (candidates: readonly string[][]): string[] | undefined =>
  candidates.toSorted((a, b) => a.length - b.length)[0]
