/** Finds breaking changes in the types of @keeper/sdk and @keeper/sdk/testing. It reads the sources of both trees. */

import { join } from 'node:path'
import ts from 'typescript'
import { Comparison } from './type-comparison.js'

const root = join(import.meta.dirname, '../..')

const entries: Readonly<Record<string, string>> = {
  '@keeper/sdk': 'sdk/src/index.ts',
  '@keeper/sdk/testing': 'sdk/src/testing/index.ts',
}

/** The SDK's imports of other workspaces. Each tree must get its own, and needs no build. */
const workspaces: Readonly<Record<string, string>> = {
  '@keeper/proto': 'proto/src/index.ts',
  '@keeper/proto/wire': 'proto/src/wire.ts',
}

const options: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget.ES2025,
  lib: ['lib.es2025.d.ts'],
  module: ts.ModuleKind.NodeNext,
  types: ['node'],
  typeRoots: [join(root, 'node_modules/@types')],
}

export function sdkBreaks(released: string, changed: string): string[] {
  const program = programOf(released, changed)
  const checker = program.getTypeChecker()
  const moduleOf = (tree: string, path: string): ts.Symbol | undefined => {
    const file = program.getSourceFile(join(tree, path))
    return file && checker.getSymbolAtLocation(file)
  }
  const comparison = new Comparison(checker)
  const breaks = Object.entries(entries).flatMap(([name, path]) => {
    const before = moduleOf(released, path)
    const after = moduleOf(changed, path)
    if (!before || !after) throw new Error(`${path}, the entry of ${name}, is missing`)
    return comparison.ofModules(name, before, after)
  })
  return [...new Set(breaks)]
}

/** One program holds both trees, so they share the types of the language and of Node. */
function programOf(released: string, changed: string): ts.Program {
  const host = ts.createCompilerHost(options)
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone
  const cache = ts.createModuleResolutionCache(root, (name) => name, options)
  host.resolveModuleNameLiterals = (literals, from) =>
    literals.map(({ text }) => {
      const workspace = workspaces[text]
      // The release lies below this tree, so it is tested first.
      const tree = from.startsWith(released) ? released : changed
      if (workspace) return { resolvedModule: { resolvedFileName: join(tree, workspace), extension: ts.Extension.Ts } }
      // The SDK's types name no package, so those of the generated gRPC code are not read.
      if (!text.startsWith('.') && !from.endsWith('.d.ts')) return { resolvedModule: undefined }
      return ts.resolveModuleName(text, from, options, host, cache)
    })
  const files = [released, changed].flatMap((tree) => Object.values(entries).map((path) => join(tree, path)))
  return ts.createProgram(files, options, host)
}
