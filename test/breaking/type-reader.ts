/** Answers questions about types that the compiler's API leaves to its caller. */

import ts from 'typescript'

const hidden = ts.ModifierFlags.Private | ts.ModifierFlags.Protected

function isPrivate({ valueDeclaration }: ts.Symbol): boolean {
  if (!valueDeclaration) return false
  const name = ts.getNameOfDeclaration(valueDeclaration)
  return (!!name && ts.isPrivateIdentifier(name)) || (ts.getCombinedModifierFlags(valueDeclaration) & hidden) !== 0
}

const hasObjectFlag = (type: ts.Type, flags: ts.ObjectFlags): boolean =>
  (type.flags & ts.TypeFlags.Object) !== 0 && ((type as ts.ObjectType).objectFlags & flags) !== 0

/** The SDK is read from its sources, so a declaration file belongs to the language, Node or a package. */
const isForeign = (symbol: ts.Symbol | undefined): boolean =>
  symbol?.declarations?.some((one) => one.getSourceFile().isDeclarationFile) ?? true

export class TypeReader {
  readonly #checker: ts.TypeChecker

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker
  }

  /** The values that a module exports. A class behind `export type` is not among them. */
  values(module: ts.Symbol): Map<string, ts.Symbol> {
    return this.#byName(this.typeOf(module).getProperties(), ts.SymbolFlags.Value)
  }

  /** The types that a module exports. */
  types(module: ts.Symbol): Map<string, ts.Symbol> {
    return this.#byName(this.#checker.getExportsOfModule(module), ts.SymbolFlags.Type)
  }

  #byName(exported: readonly ts.Symbol[], meaning: ts.SymbolFlags): Map<string, ts.Symbol> {
    const found = new Map<string, ts.Symbol>()
    for (const symbol of exported) {
      const target = symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol
      // An export whose file is missing resolves to a symbol without a declaration.
      if (target.declarations && target.flags & meaning) found.set(symbol.name, target)
    }
    return found
  }

  typeOf(symbol: ts.Symbol): ts.Type {
    return this.#checker.getTypeOfSymbol(symbol)
  }

  publicMembers(type: ts.Type): Map<ts.__String, ts.Symbol> {
    const members = type.getProperties().filter((member) => !isPrivate(member))
    return new Map(members.map((member) => [member.escapedName, member]))
  }

  hasPrivateMembers(type: ts.Type): boolean {
    return this.isOwnObject(type) && type.getProperties().some(isPrivate)
  }

  /** False for a parameter that is optional, a rest parameter, or missing. */
  isRequiredParameter(parameter: ts.Symbol | undefined): boolean {
    const node = parameter?.valueDeclaration
    return !!node && ts.isParameter(node) && !node.dotDotDotToken && !this.#checker.isOptionalParameter(node)
  }

  /** The type parameters of a class, an interface or an alias. */
  typeParameters({ declarations = [] }: ts.Symbol): ts.Type[] {
    const nodes = ts.getEffectiveTypeParameterDeclarations(declarations[0] as ts.DeclarationWithTypeParameters)
    return nodes.map((node) => this.#checker.getTypeAtLocation(node))
  }

  constraintOf(typeParameter: ts.Type): ts.Type {
    return typeParameter.getConstraint() ?? this.#checker.getUnknownType()
  }

  alternativesOf(type: ts.Type): readonly ts.Type[] {
    return type.isUnion() ? type.types : [type]
  }

  /** True for a type that has no members until a program gives its type arguments, such as `DeepReadonly<T>`. */
  isDeferred(type: ts.Type): boolean {
    if (type.isIntersection()) return type.types.some((part) => this.isDeferred(part))
    if (type.flags & ts.TypeFlags.InstantiableNonPrimitive || type.flags & ts.TypeFlags.Index) return true
    const isEmpty = type.getProperties().length === 0 && this.#checker.getIndexInfosOfType(type).length === 0
    return hasObjectFlag(type, ts.ObjectFlags.Mapped) && isEmpty
  }

  /** True for an object or a function whose members the SDK declares or picks. */
  isOwnObject(type: ts.Type): boolean {
    if (type.isIntersection()) return type.types.every((part) => part.flags & ts.TypeFlags.Object)
    if (hasObjectFlag(type, ts.ObjectFlags.Mapped)) return true
    return (type.flags & ts.TypeFlags.Object) !== 0 && !isForeign(type.symbol)
  }

  /** True if only the type arguments decide whether `given` fits `wanted`, as for two promises. */
  isSameContainer(given: ts.Type, wanted: ts.Type): boolean {
    if (![given, wanted].every((type) => hasObjectFlag(type, ts.ObjectFlags.Reference))) return false
    if (given.symbol?.name === 'Array' && wanted.symbol?.name === 'ReadonlyArray') return true
    return (given as ts.TypeReference).target === (wanted as ts.TypeReference).target
  }

  typeArguments(container: ts.Type): readonly ts.Type[] {
    return this.#checker.getTypeArguments(container as ts.TypeReference)
  }

  /** The name of a class, an interface or an alias of the SDK. */
  nameOf(type: ts.Type): string | undefined {
    const named = ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias
    return [type.aliasSymbol, type.symbol].find((symbol) => symbol && symbol.flags & named && !isForeign(symbol))?.name
  }

  /** A short form for people. */
  textOf(type: ts.Type): string {
    return this.#checker.typeToString(type, undefined, ts.TypeFormatFlags.InTypeAlias)
  }

  /** The whole text of a type, without the file that declares it. */
  definitionOf(type: ts.Type): string {
    return this.#checker.typeToString(type, undefined, ts.TypeFormatFlags.InTypeAlias | ts.TypeFormatFlags.NoTruncation)
  }
}
