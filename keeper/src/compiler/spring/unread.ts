/** Finds what Spring does with a config's files, and Keeper does not. Other configs are not checked for it. */

import { posix } from 'node:path'
import { groupBy } from '../../base/lists.js'
import { hasWideComma } from '../formats/causes.js'
import { documentsRule, type Format, firstOfEachKind } from '../formats/parse.js'
import { documentPointer } from '../formats/yaml.js'
import type { When } from '../overlays/combinations.js'
import { isDelete } from '../overlays/overlays.js'
import { eachTemplate } from '../refs/placeholders.js'
import { type Finding, type Issue, inFile } from '../text/finding.js'
import { isArray, isObject, type Json } from '../text/json.js'
import type { Doubt } from '../types.js'
import { Activation, type SpringDocument } from './activation.js'
import { conditionOf, isCondition, profileRule, unlikeSpring } from './conditions.js'
import { holds } from './expression.js'
import { byField, indexPattern, isIndexed, isSpringKey, type Property, propertiesOf, wordsOf } from './keys.js'

/** A base or an overlay file. */
export interface WrittenFile {
  readonly path: string
  readonly format: Format
  readonly documents: readonly Json[]
  /** The merged documents. */
  readonly value: Json
  readonly when: When
}

/** Present for a config that is Spring's. */
export interface SpringFacts {
  /** Its `spring.application.name`. */
  readonly application?: string
}

/** Spring's name for the config of any application. */
export const commonName = 'application'

export const isSpringFormat = (format: Format | undefined): boolean =>
  format === 'yaml' || format === 'properties' || format === 'properties-flat'

/** `${server.port:8080}`. Shells and log4j write a default after `:-`. */
const dottedWithDefault = /\$\{[a-z][\w-]*\.[\w.-]+:(?!-)/

function isSprings({ path, format, documents }: WrittenFile): boolean {
  if (!isSpringFormat(format)) return false
  let isFound = posix.basename(path).split(/[-.@]/)[0] === commonName
  for (const document of documents.filter(isObject)) {
    isFound ||= isObject(document.spring) || Object.keys(document).some(isSpringKey)
    eachTemplate(document, (text) => {
      isFound ||= dottedWithDefault.test(text)
    })
  }
  return isFound
}

/** Checks the files of one config. `envs` has each `env` that an overlay is for. */
export function springFindings(
  base: WrittenFile,
  overlays: readonly WrittenFile[],
  envs: ReadonlySet<string>,
): { spring?: SpringFacts; findings: Finding[] } {
  const files = [base, ...overlays].filter(({ format }) => isSpringFormat(format))
  if (!files.some(isSprings)) return { findings: files.flatMap((file) => inFile(file.path, replacedValues(file))) }
  const activation = new Activation(documentsOf(base))
  const members = new Set(activation.members)
  const fields = byField(propertiesOf(base.value, ''))
  const findings = files.flatMap((file) => {
    const documents = eachDocument(file)
    const all = documents.flat()
    const issues = [
      ...(file === base
        ? [...activation.withoutEnv(envs), ...activation.unknownMembers(), ...activation.unsureOrder()]
        : [...keysBeside(fields, file), ...memberInFile(members, file)]),
      ...(documents.length === 1 ? conditionAlone(all, file) : []),
      ...documents.flatMap(keysTwice),
      ...all.flatMap(unreadKey),
      ...firstPlaceholder(all),
    ]
    return inFile(file.path, firstOfEachKind(issues))
  })
  const application = fields.get('spring.application.name')?.[0]?.value
  return { spring: typeof application === 'string' ? { application } : {}, findings }
}

const eachDocument = ({ documents }: WrittenFile): Property[][] =>
  documents.map((document, index) => propertiesOf(document, documentPointer(index)))

const documentsOf = (file: WrittenFile): SpringDocument[] =>
  eachDocument(file).flatMap((properties, index): SpringDocument[] => {
    const at = documentPointer(index)
    const conditions = properties.filter(isCondition)
    if (conditions.length === 0 || file.documents.length === 1) return [{ at, properties }]
    const condition = conditionOf(conditions)
    return 'alternatives' in condition ? [{ at, properties, condition }] : []
  })

const atKey = (kind: Doubt, { anchor }: Property, rule: string, message: string): Issue =>
  unlikeSpring(kind, { rule, anchor, side: 'key', message })

/** In a file that is not Spring's, a key in two documents may belong to two separate records. */
function replacedValues(file: WrittenFile): Issue[] {
  if (file.documents.length === 1) return []
  const earlier = new Set<string>()
  for (const properties of eachDocument(file)) {
    const again = properties.find(({ field }) => earlier.has(field))
    if (again) {
      const message = `the documents of a file are merged, so ${again.name} replaces an earlier value: delete that value, give each document its own file`
      return [atKey('reading', again, documentsRule, message)]
    }
    for (const { field } of properties) earlier.add(field)
  }
  return []
}

const separatorHint = ' (#--- needs a line without an indent, and without a comment before or after it)'

/** The only document of a file is the config, and every process gets it whatever its condition says. */
function conditionAlone(properties: readonly Property[], { when, format }: WrittenFile): Issue[] {
  const conditions = properties.filter(isCondition)
  const condition = conditionOf(conditions)
  const [first] = conditions
  const own = when.env === undefined ? undefined : new Set([when.env])
  if (!first || (own && 'alternatives' in condition && condition.alternatives.some((one) => holds(one, own)))) return []
  const message = `Keeper does not follow ${first.name} in a file with one document: delete it, put a document without it first${format === 'yaml' ? '' : separatorHint}`
  return [atKey('slip', first, profileRule, message)]
}

/** Finds two spellings of one value in a document. `db1-1` and `db-11` stay two keys, as in a map. */
function keysTwice(properties: readonly Property[]): Issue[] {
  return [...groupBy(properties, ({ name }) => wordsOf(name)).values()].flatMap((same) => {
    const itemOf = ({ name }: Property): string => indexPattern.exec(name)?.[0] ?? ''
    const values = same.every(isIndexed) ? [...groupBy(same, itemOf).values()] : [same]
    return values.flatMap(([first, second]) => {
      const message = `Spring takes this key and ${first?.anchor} for one, and Keeper keeps both: delete one, write the keys of a map as "[key]"`
      return second ? [atKey('reading', second, 'spring/key', message)] : []
    })
  })
}

/** An overlay file is a merge patch, so it replaces only what it spells as the base does. */
function keysBeside(base: ReadonlyMap<string, readonly Property[]>, overlay: WrittenFile): Issue[] {
  const written = byField(eachDocument(overlay).flat())
  return [...byField(propertiesOf(overlay.value, ''))].flatMap(([field, own]) => {
    const anchors = new Set(own.map(({ anchor }) => anchor))
    const kept = base.get(field)?.find(({ anchor }) => !anchors.has(anchor))
    const place = written.get(field)?.findLast(({ value }) => !isDelete(value))
    if (!kept || !place) return []
    const message = `${place.name} does not replace ${kept.anchor} of the base, as it would in Spring: write the key as the base does, and a list as a whole under a schema that says array`
    return [atKey('slip', place, 'spring/key', message)]
  })
}

function memberInFile(members: ReadonlySet<string>, { when: { env } }: WrittenFile): Issue[] {
  if (env === undefined || !members.has(env)) return []
  const message = `a group or include activates ${env}, but only a process with env=${env} gets this file: make it a document of the base file, with spring.config.activate.on-profile`
  return [unlikeSpring('slip', { rule: profileRule, anchor: '', message })]
}

const profileField = /^spring\.(?:profiles|config\.activate)\b/
const importField = /^spring\.(?:config\.import|cloud\.nacos\.config\.(?:shared|extension)configs)$/

function unreadKey(property: Property): Issue[] {
  const { name, field, value } = property
  if (importField.test(field) && value !== null && value !== '') {
    const message = `Keeper does not follow ${name}, so the config lacks those values: copy them here, take them with \${ref:CONFIG#/pointer}`
    return [atKey('reading', property, 'spring/import', message)]
  }
  if (textsIn(value).some((text) => text.startsWith('{cipher}')))
    return [atKey('reading', property, 'spring/cipher', `only Spring Cloud decrypts ${name}: write \${secret:NAME}`)]
  if (profileField.test(field) && textsIn(value).some(hasWideComma))
    return [atKey('slip', property, profileRule, 'a full-width comma separates no profiles: write a plain comma')]
  const message = `Spring makes a list of ${name}, and Keeper keeps one text: write a key with an index for each item`
  return name.endsWith('[]') ? [atKey('reading', property, 'spring/key', message)] : []
}

function textsIn(value: Json): string[] {
  if (typeof value === 'string') return [value]
  return isArray(value) || isObject(value) ? Object.values(value).flatMap(textsIn) : []
}

/** Spring's `${key:default}` and Maven's `@key@`. */
const placeholder = /\$\{(?!ref:|secret:)[^{}]+\}|(?<![\w@])@[a-z][\w.-]*@(?![\w@])/i

/**
 * Finds only the first placeholder, because some files have hundreds. It is no `Doubt`, because every other parser reads it as text
 * too.
 */
function firstPlaceholder(properties: readonly Property[]): Issue[] {
  const first = properties.find(({ value }) => textsIn(value).some((text) => placeholder.test(text)))
  const message =
    'Keeper leaves the placeholders of Spring and Maven as text. Spring fills in its own from a rendered file; for other readers write the value, or ${ref:CONFIG#/pointer}'
  return first ? [{ severity: 'warning', rule: 'spring/placeholder', anchor: first.anchor, message }] : []
}
