import { encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { within } from '../../model/audience.js'
import type { ConfigOverlay, Selector } from '../../model/records/config.js'
import { locate } from '../formats/locate.js'
import { formatOf } from '../formats/parse.js'
import { listFaults } from '../lists/values.js'
import { audienceText } from '../overlays/audience.js'
import { combinations } from '../overlays/combinations.js'
import { mergePatch } from '../overlays/overlays.js'
import { isCertain, secretsOf } from '../refs/placeholders.js'
import type { BoundRefs, Resolved } from '../refs/resolve.js'
import { unitsIn } from '../schema/convert.js'
import { int64Faults } from '../schema/int64.js'
import type { SchemaFault } from '../schema/messages.js'
import type { ConfigSchema } from '../schema/schema.js'
import { startOnlyRules } from '../schema/start-only.js'
import { deployFaults } from '../source/deploy-schema.js'
import { expectFaults, withExpectHint } from '../source/expect-schema.js'
import { filesOf } from '../source/group.js'
import { keeperFolder } from '../source/naming.js'
import { withPlaceHint } from '../source/role-files.js'
import { canonicalText, hashOf, sha256 } from '../text/canonical.js'
import { doubt, type Finding, inFile } from '../text/finding.js'
import { at, copy, type Json } from '../text/json.js'
import type { CompiledConfig } from '../types.js'
import { type Blame, blame, originsIn, type ReferenceOrigin } from './blame.js'
import type { TreeContext } from './context.js'
import type { ConfigReader, ReadFile } from './read-config.js'
import { bindRefs, type Referenced } from './references.js'
import type { ConfigResult, ConfigWithBlobs } from './result.js'

/**
 * Compiles one config: lays the overlays over the base, resolves the references, checks the values and hashes them. The
 * result has all errors, not only the first.
 */
export function compileConfig(reader: ConfigReader, context: TreeContext, referenced: Referenced): ConfigResult {
  const findings: Finding[] = [...reader.findings]
  const { refs, isBlocked } = bindRefs(reader, context, referenced, findings)
  const variants =
    reader.base && !reader.isSchemaBroken
      ? new Variants(reader, reader.base, context, refs, originsIn(referenced.results), findings)
      : undefined
  const values = variants?.values() ?? []
  const diagnostics = locate(findings, (file) => reader.textOf(file))
  if (!variants || isBlocked || findings.some(({ severity }) => severity === 'error'))
    return { blobs: new Map(), diagnostics }
  return { ...assemble(reader, variants, values), diagnostics, ...(reader.spring && { spring: reader.spring }) }
}

/** The value for processes that match exactly these overlays (indices, ascending). */
interface VariantValue {
  readonly overlays: readonly number[]
  readonly value: Json
}

/** Computes a config's variants: one value for each combination of overlays. Adds their errors to `findings`. */
class Variants {
  readonly audience: Selector
  /** The config's own overlays, then the overlays of other configs that change a referenced value. */
  readonly overlays: readonly ConfigOverlay[]
  readonly #reader: ConfigReader
  readonly #base: ReadFile
  readonly #context: TreeContext
  readonly #refs: BoundRefs
  readonly #originOf: ReferenceOrigin
  readonly #findings: Finding[]
  readonly #blame: Blame

  constructor(
    reader: ConfigReader,
    base: ReadFile,
    context: TreeContext,
    refs: BoundRefs,
    originOf: ReferenceOrigin,
    findings: Finding[],
  ) {
    this.#reader = reader
    this.#base = base
    this.#context = context
    this.#refs = refs
    this.#originOf = originOf
    this.#findings = findings
    this.audience = within(context.settings.audienceOf(reader.group.name), context.labels)
    const own = reader.overlays.map(({ file, at, when }): ConfigOverlay => {
      return { file: file.path, ...(at !== '' && { at }), when }
    })
    this.overlays = [...own, ...refs.overlays]
    this.#blame = blame(base, reader.overlays, reader.group.schemas[0]?.file.path, reader.schema?.source)
  }

  values(): VariantValue[] {
    const whens = this.overlays.map(({ when }) => when)
    const sets = combinations(whens, this.#readers())
    if (!sets) {
      this.#reportTooMany()
      return []
    }
    this.#reportUnreachable(new Set(sets.flat()))
    this.#context.onProgress(this.#base.file.path)
    const { group, schema } = this.#reader
    return sets.map((overlays) => {
      const value = this.#valueFor(overlays)
      this.#findings.push(...this.#blame(overlays, int64Faults(group.name, schema?.source ?? {}, value)))
      if (!group.name.startsWith(keeperFolder)) this.#findings.push(...this.#blame(overlays, listFaults(value)))
      return { overlays, value }
    })
  }

  /** Returns the labels that a reader may have: the audience's, with `env` limited to the declared environments. */
  #readers(): Pick<Selector, 'labels'> {
    const { settings, labels } = this.#context
    if (settings.environments.length === 0 || Object.hasOwn(labels, 'env')) return this.audience
    return { labels: { env: settings.environments, ...this.audience.labels } }
  }

  #valueFor(set: readonly number[]): Json {
    const { overlays, schema, refs } = this.#reader
    const merged = set.reduce<Json>((value, index) => {
      const overlay = overlays[index]
      // An index beyond the config's own overlays belongs to a referenced config, and only affects `resolve`.
      return overlay ? mergePatch(value, overlay.value) : value
    }, this.#base.value)
    if (refs.length === 0) return schema ? this.#checked(schema, copy(merged), set) : merged
    // The schema runs twice. The first run fills in defaults, which may contain references. The second run converts the
    // referenced values to the schema's units, and checks them.
    const filled = schema ? schema.fill(copy(merged)) : copy(merged)
    const resolved = this.#refs.resolve(filled, set)
    this.#findings.push(...this.#blame(set, resolved.faults.map(faultOfRef)))
    return schema ? this.#checked(schema, resolved.value, set, resolved) : resolved.value
  }

  #checked(schema: ConfigSchema, draft: Json, set: readonly number[], resolved?: Resolved): Json {
    const { value, faults } = schema.check(draft)
    // `isCertain` drops the faults that may vanish once a secret or a process placeholder is filled in.
    const { name } = this.#reader.group
    const known = faults
      .filter((fault) => isCertain(fault, at(value, fault.pointer)))
      .flatMap((fault) => (resolved ? this.#throughRef(fault, resolved, set) : fault))
      .map((fault) => withPlaceHint(name, withExpectHint(name, fault)))
    if (resolved)
      known.push(...this.#unitFaults(schema, value, resolved).flatMap((one) => this.#throughRef(one, resolved, set)))
    if (known.length === 0) known.push(...deployFaults(name, value), ...expectFaults(name, value))
    this.#findings.push(...this.#blame(set, known))
    return value
  }

  /** A reference takes the bare number, which means something else in another unit. */
  #unitFaults(schema: ConfigSchema, value: Json, resolved: Resolved): SchemaFault[] {
    const brought = this.#refs.unitsIn(resolved)
    return (brought.size === 0 ? [] : unitsIn(schema.source, value)).flatMap(([pointer, unit]) => {
      const other = brought.get(pointer) ?? unit
      const message = `the referenced number is in ${other}, and this schema says ${unit}: give both schemas one unit`
      const fault = { ...doubt('slip', { rule: 'ref/unit', message }), pointer, schemaPointer: '', isContainer: false }
      return other === unit ? [] : [fault]
    })
  }

  /** Moves a fault in a referenced value to the reference. Drops it if the reference was not resolved. */
  #throughRef(fault: SchemaFault, { refTexts, unknown }: Resolved, set: readonly number[]): SchemaFault[] {
    const refPointer = [...refTexts.keys()].find((one) => fault.pointer === one || fault.pointer.startsWith(`${one}/`))
    if (refPointer === undefined) return [fault]
    if (unknown.has(refPointer)) return []
    const text = refTexts.get(refPointer) ?? ''
    const labels = Object.assign({}, ...set.map((index) => this.overlays[index]?.when))
    // A missing property has no place in the file, but the object that lacks it has.
    const place = fault.anchor?.startsWith(refPointer) ? fault.anchor : fault.pointer
    const origin = this.#originOf(text, place.slice(refPointer.length), labels)
    const { side: _, ...rest } = fault
    return [{ ...rest, anchor: refPointer, message: `${fault.message} (from ${text}${origin ? `, ${origin}` : ''})` }]
  }

  #reportTooMany(): void {
    const ofOthers = this.#refs.overlays.length
    const others = ofOthers > 0 ? `, ${ofOthers} of them of what it refers to,` : ''
    const labels = [...new Set(this.overlays.flatMap(({ when }) => Object.keys(when)))].join(', ')
    const advice = `split the config so that each part depends on fewer of the labels ${labels}, or name labels that go together in one \`when\` of ${this.#reader.group.name}.overlays.yaml`
    const message = `${this.overlays.length} overlays${others} make too many combinations, more than ${limits.overlayCombinationsMax}: ${advice}`
    this.#findings.push(...inFile(this.#base.file.path, [{ rule: 'limit/overlay-combinations', message }]))
  }

  #reportUnreachable(reached: ReadonlySet<number>): void {
    this.#reader.overlays.forEach(({ file, at }, index) => {
      if (reached.has(index)) return
      const message = `no process can match this overlay: the config is for ${audienceText(this.audience)}`
      this.#findings.push({
        severity: 'warning',
        rule: 'overlay/unreachable',
        file: file.path,
        ...(at !== '' && { pointer: at }),
        message,
      })
    })
  }
}

const faultOfRef = (fault: Resolved['faults'][number]): SchemaFault => ({
  ...fault,
  schemaPointer: '',
  isContainer: false,
})

function assemble(
  { group, refs, schema: compiled, base, overlays: own }: ConfigReader,
  { audience, overlays }: Variants,
  values: readonly VariantValue[],
): ConfigWithBlobs {
  const blobs = new Map<string, Uint8Array>()
  const hashes = new Map<string, string>()
  const variants = values.map(({ overlays, value }) => {
    const text = canonicalText(value)
    let hash = hashes.get(text)
    if (hash === undefined) {
      const bytes = encodeText(text)
      hash = sha256(bytes)
      hashes.set(text, hash)
      blobs.set(hash, bytes)
    }
    const documents = overlays.map((index) => own[index]?.documents).findLast(Boolean) ?? base?.documents
    return { overlays, hash, ...(documents && { documents }) }
  })
  const files = filesOf(group).map(({ file, format }) => {
    const hash = hashOf(file.bytes)
    blobs.set(hash, file.bytes)
    return { path: file.path, hash, ...(format !== formatOf(file.path) && { format }) }
  })
  const [schema] = group.schemas
  const refNames = [...new Set(refs.map(({ ref }) => ref.name))].sort()
  const secrets = secretsOf(values.map(({ value }) => value))
  const startOnly = schema && compiled ? startOnlyRules(compiled.source) : []
  const config: CompiledConfig = {
    name: group.name,
    audience,
    files,
    ...(schema && { schemaHash: hashOf(schema.file.bytes) }),
    overlays,
    variants,
    ...(refNames.length > 0 && { refs: refNames }),
    ...(secrets.length > 0 && { secrets }),
    ...(startOnly.length > 0 && { startOnly }),
  }
  return { config, blobs }
}
