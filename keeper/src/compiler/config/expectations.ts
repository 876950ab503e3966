import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { inAudience, variantFor } from '../../model/audience.js'
import { diffValues } from '../diff/diff.js'
import { locate } from '../formats/locate.js'
import { oneDocument } from '../formats/parse.js'
import { parseYaml } from '../formats/yaml.js'
import { mergePatch } from '../overlays/overlays.js'
import { isCertain } from '../refs/placeholders.js'
import { type ConfigSchema, SchemaCompiler } from '../schema/schema.js'
import { canonicalText } from '../text/canonical.js'
import { type Finding, type Issue, inFile } from '../text/finding.js'
import { at, child, copy, isObject, type Json, type JsonObject, shown } from '../text/json.js'
import { decodeSource, sourceText } from '../text/text.js'
import type { CompileOutput, Diagnostic, SourceFile, SourceTree } from '../types.js'
import { testsSchema } from './expectations-schema.js'

export interface TestReport {
  readonly run: number
  readonly failed: number
  /** One or more for each test that failed, at its place in its file. */
  readonly diagnostics: readonly Diagnostic[]
}

interface ConfigTest {
  readonly name?: string
  readonly config: string
  readonly as: Readonly<Record<string, string>>
  /** Laid over the effective value like an overlay, before the schema checks it. */
  readonly set?: Json
  readonly expect?: Json
  readonly expectError?: string | { readonly rule?: string; readonly pointer?: string }
}

/**
 * Runs the tests of `_keeper/tests/*.yaml` against a tree that compiled. A test says which value, or which error, a
 * process with certain labels gets. `files` are the test files, with the paths that messages should show.
 */
export function runConfigTests(files: readonly SourceFile[], tree: SourceTree, output: CompileOutput): TestReport {
  const runner = new TestRunner(tree, output)
  const reports = files.map((file) => runner.runFile(file))
  const sum = (pick: (report: TestReport) => number) => reports.reduce((total, report) => total + pick(report), 0)
  return {
    run: sum(({ run }) => run),
    failed: sum(({ failed }) => failed),
    diagnostics: reports.flatMap(({ diagnostics }) => diagnostics),
  }
}

/** The value that a process gets, or the errors that `expectError` can name. */
type Outcome =
  { readonly value: Json } | { readonly errors: readonly { readonly rule: string; readonly pointer: string }[] }

class TestRunner {
  readonly #schemas = new SchemaCompiler()
  readonly #shape = this.#schemas.compile(JSON.stringify(testsSchema)).schema as ConfigSchema
  readonly #tree: SourceTree
  readonly #output: CompileOutput

  constructor(tree: SourceTree, output: CompileOutput) {
    this.#tree = tree
    this.#output = output
  }

  runFile(file: SourceFile): TestReport {
    const decoded = decodeSource(file.bytes)
    if ('issue' in decoded) return broken(file, '', [decoded.issue])
    const parsed = oneDocument(parseYaml(decoded.text))
    if (parsed.value === undefined) return broken(file, decoded.text, parsed.issues)
    const { value, faults } = this.#shape.check(copy(parsed.value))
    if (faults.length > 0) return broken(file, decoded.text, faults)
    const tests = value as unknown as readonly ConfigTest[]
    const issues = tests.map((test, index) => this.#run(test, child('', index)))
    return {
      run: tests.length,
      failed: issues.filter((found) => found.length > 0).length,
      diagnostics: placed(file, decoded.text, issues.flat()),
    }
  }

  #run(test: ConfigTest, pointer: string): Issue[] {
    const hasOneExpectation = (test.expect === undefined) !== (test.expectError === undefined)
    if (!hasOneExpectation)
      return [{ rule: 'test/shape', pointer, message: 'a test has expect, or expectError, and not both' }]
    const outcome = this.#outcome(test)
    const found =
      test.expectError === undefined ? valueFaults(test, pointer, outcome) : errorFaults(test, pointer, outcome)
    const who = test.name === undefined ? test.config : `${test.config}, ${test.name}`
    return found.map((issue) => ({ ...issue, message: `${who}: ${issue.message}` }))
  }

  #outcome({ config: name, as, set }: ConfigTest): Outcome {
    const config = this.#output.configs.find((one) => one.name === name)
    if (!config) return failed('E_NOT_FOUND')
    if (!inAudience(config.audience, as)) return failed('E_NOT_IN_AUDIENCE')
    const bytes = this.#output.blobs.get(variantFor(config, as)?.hash ?? '')
    const value: Json = bytes ? parseExact(decodeText(bytes)) : null
    return set === undefined ? { value } : this.#checked(name, mergePatch(value, set))
  }

  #checked(name: string, value: Json): Outcome {
    const file = this.#tree.files.find(({ path }) => path === `${name}.schema.json`)
    const schema = file && this.#schemas.compile(sourceText(file.bytes)).schema
    if (!schema) return { value }
    const checked = schema.check(copy(value))
    const faults = checked.faults.filter((fault) => isCertain(fault, at(checked.value, fault.pointer)))
    return faults.length > 0 ? { errors: faults } : { value: checked.value }
  }
}

const failed = (rule: string): Outcome => ({ errors: [{ rule, pointer: '' }] })

const errorText = ({ rule, pointer }: { rule: string; pointer: string }): string =>
  pointer ? `${rule} at ${pointer}` : rule

/** Does each key name a value by its pointer? Otherwise the whole value is expected. */
const isByPointer = (expected: Json): expected is JsonObject =>
  isObject(expected) && Object.keys(expected).length > 0 && Object.keys(expected).every((key) => /^(?:\/|$)/.test(key))

function valueFaults({ expect: expected = null }: ConfigTest, test: string, outcome: Outcome): Issue[] {
  const pointer = child(test, 'expect')
  if ('errors' in outcome) {
    const message = `expected a value, got ${outcome.errors.map(errorText).join(', ')}`
    return [{ rule: 'test/error', pointer, message }]
  }
  if (!isByPointer(expected)) return wholeFaults(expected, outcome.value, pointer)
  return Object.entries(expected).flatMap(([key, wanted]) => {
    const got = at(outcome.value, key)
    if (got !== undefined && canonicalText(got) === canonicalText(wanted)) return []
    const message = `${key}: expected ${shown(wanted)}, got ${shown(got)}`
    return [{ rule: 'test/value', pointer: child(pointer, key), message }]
  })
}

const wholeFaults = (expected: Json, value: Json, pointer: string): Issue[] =>
  diffValues(expected, value).map(({ pointer: path, before, after }) => ({
    rule: 'test/value',
    // `before` is the expected value. An unexpected key has no place in the test, so the issue points at `expect`.
    pointer: before === undefined ? pointer : pointer + path,
    message: `${path || 'the value'}: expected ${shown(before)}, got ${shown(after)}`,
  }))

function errorFaults({ expectError = '' }: ConfigTest, test: string, outcome: Outcome): Issue[] {
  const wanted = typeof expectError === 'string' ? { rule: expectError } : expectError
  const fits = ({ rule, pointer }: { rule: string; pointer: string }) =>
    (wanted.rule ?? rule) === rule && (wanted.pointer ?? pointer) === pointer
  if ('errors' in outcome && outcome.errors.some(fits)) return []
  const got = 'errors' in outcome ? outcome.errors.map(errorText).join(', ') : 'a value'
  const message = `expected the error ${errorText({ rule: wanted.rule ?? 'any', pointer: wanted.pointer ?? '' })}, got ${got}`
  return [{ rule: 'test/error', pointer: child(test, 'expectError'), message }]
}

function broken(file: SourceFile, text: string, issues: readonly Issue[]): TestReport {
  return { run: 0, failed: 0, diagnostics: placed(file, text, issues) }
}

function placed({ path }: SourceFile, text: string, issues: readonly Issue[]): Diagnostic[] {
  const findings: Finding[] = inFile(path, issues)
  return locate(findings, () => (text === '' ? undefined : { text, format: 'yaml' }))
}
