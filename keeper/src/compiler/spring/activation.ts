/** Decides which profiles are active for a process, and so which documents of a file count, and in which order. */

import { groupBy } from '../../base/lists.js'
import type { Issue } from '../text/finding.js'
import { type ProfileCondition, profileRule, unlikeSpring } from './conditions.js'
import { holds, namesIn } from './expression.js'
import { indexPattern, itemsOf, type Property } from './keys.js'

export interface SpringDocument {
  /** Its JSON pointer in the file. */
  readonly at: string
  /** The document's properties, except those that state its condition. */
  readonly properties: readonly Property[]
  readonly condition?: ProfileCondition
}

/** The rule id of doubts about processes without the label `env`. They are dropped where every process has it. */
export const withoutEnvRule = 'overlay/without-env'

const groupPrefix = 'spring.profiles.group'
const defaultProfile = 'default'

const withField = ({ properties }: SpringDocument, field: string): Property[] =>
  properties.filter((one) => one.field === field)

/** `spring.profiles.group.prod[0]` and `spring.profiles.group[prod]` belong to the group `prod`. */
const groupOf = ({ name }: Property): string =>
  name
    .replace(indexPattern, '')
    .slice(groupPrefix.length + 1)
    .replace(/\]$/, '')

/** The profiles of a file. The label `env` stands for `--spring.profiles.active`. */
export class Activation {
  readonly #documents: readonly SpringDocument[]
  /** The profiles that every process has. */
  readonly #included: readonly string[]
  /** Profile → the profiles that it activates. */
  readonly #groups = new Map<string, readonly string[]>()
  /** Before Spring Boot 2.4, the order of the profiles counts before the order of the documents. */
  readonly #isLegacy: boolean

  constructor(documents: readonly SpringDocument[]) {
    this.#documents = documents
    this.#isLegacy = documents.every(({ condition }) => condition?.isLegacy ?? true)
    const includesOf = (document: SpringDocument): string[] =>
      withField(document, 'spring.profiles.include').flatMap(itemsOf)
    this.#included = documents
      .filter(({ condition }) => !condition)
      .reverse()
      .flatMap(includesOf)
    for (const { properties } of documents) {
      const members = properties.filter(({ field }) => field.startsWith(`${groupPrefix}.`))
      for (const [name, group] of groupBy(members, groupOf)) this.#groups.set(name, group.flatMap(itemsOf))
    }
    // Before Spring Boot 2.4 a profile's document includes other profiles, as a group does since.
    for (const document of documents) {
      const included = includesOf(document)
      for (const name of included.length > 0 ? plainNames(document) : [])
        this.#groups.set(name, [...(this.#groups.get(name) ?? []), ...included])
    }
  }

  /** The profiles that may get other documents than a profile which the file does not name. */
  get names(): ReadonlySet<string> {
    const named = this.#documents.flatMap(({ condition }) => condition?.alternatives.flatMap(namesIn) ?? [])
    return new Set([...named, ...this.#groups.keys()])
  }

  /** The profiles that a group or `include` activates, as often as the file lists them. */
  get members(): readonly string[] {
    return [...this.#included, ...[...this.#groups.values()].flat()]
  }

  /** The documents that count with these profiles, the weakest first. */
  documentsFor(profiles: readonly string[]): SpringDocument[] {
    const active = this.#expanded(profiles)
    const counting = this.#documents.filter(
      ({ condition }) => condition?.alternatives.some((one) => holds(one, active)) ?? true,
    )
    return this.#isLegacy ? inLegacyOrder(counting, active) : counting
  }

  /**
   * Warns if the file chooses profiles for a process without `env`, because an overlay cannot tell that process from one with another
   * `env`. `inFiles` has the profiles with overlays.
   */
  withoutEnv(inFiles: ReadonlySet<string>): Issue[] {
    const active = this.#setting('spring.profiles.active')
    if (active.length === 0 && this.#included.length > 0) return []
    const setting = active.length > 0 ? active : this.#setting('spring.profiles.default')
    const names = setting.length > 0 ? setting.flatMap(itemsOf) : [defaultProfile]
    const [plain, chosen] = [this.documentsFor([]), this.documentsFor(names)]
    const hasProfiles = inFiles.size > 0 || this.#documents.some(({ condition }) => condition)
    const isUnknown = hasProfiles && names.some(isPlaceholder)
    if (isSameOrder(plain, chosen) && !isUnknown && !setting.flatMap(itemsOf).some((name) => inFiles.has(name)))
      return []
    const changed = chosen.find((one, at) => one !== plain[at] && one.condition) ?? plain.find((one) => one.condition)
    const anchor = setting[0]?.anchor ?? changed?.condition?.anchor ?? ''
    const message = `Spring activates ${names.join(', ')} for a process that names no profile, and Keeper goes by the label env alone: list the environments in the settings, start the keeper with --label env=…, delete that choice`
    return [unlikeSpring('slip', { rule: withoutEnvRule, anchor, message })]
  }

  /** Finds members of groups and of `include` that only Spring or Maven could fill in. */
  unknownMembers(): Issue[] {
    if (!this.#documents.some(({ condition }) => condition)) return []
    return this.#documents
      .flatMap(({ properties }) => properties)
      .filter(({ field }) => field === 'spring.profiles.include' || field.startsWith(`${groupPrefix}.`))
      .filter((property) => itemsOf(property).some(isPlaceholder))
      .map(({ name, anchor }) =>
        unlikeSpring('slip', {
          rule: profileRule,
          anchor,
          message: `Keeper does not fill in the placeholder in ${name}, so it activates no profile: write the profile's name`,
        }),
      )
  }

  /**
   * Finds a document whose condition has an operator, and that competes with a document of another profile. Spring Boot 2.3 has no
   * stable order for the two.
   */
  unsureOrder(): Issue[] {
    const hasOperator = ({ condition }: SpringDocument): boolean =>
      condition?.alternatives.some(({ kind }) => kind !== 'profile') ?? false
    if (!this.#isLegacy || !this.#documents.some(hasOperator)) return []
    for (const profiles of [[], ...[...this.names].map((name) => [name])]) {
      const setters = this.documentsFor(profiles)
        .filter(({ condition }) => condition)
        .flatMap((document) => document.properties.map((property) => ({ document, property })))
      for (const some of groupBy(setters, ({ property }) => property.field).values()) {
        const first = some.find(({ document }) => hasOperator(document))
        if (!first || some.every(({ document }) => document === first.document)) continue
        const message = `two profiles' documents set ${first.property.name}, and Spring Boot before 2.4 may order one with !, & or | otherwise: set the key in one of them, or write spring.config.activate.on-profile`
        return [unlikeSpring('slip', { rule: profileRule, anchor: first.property.anchor, message })]
      }
    }
    return []
  }

  /** The properties of the last document without a condition that sets `field`. */
  #setting(field: string): Property[] {
    const written = this.#documents.map((document) => (document.condition ? [] : withField(document, field)))
    return written.findLast((properties) => properties.length > 0)?.filter((one) => itemsOf(one).length > 0) ?? []
  }

  /** Each profile is followed by the members of its group. A profile counts once, so a cycle ends. */
  #expanded(profiles: readonly string[]): ReadonlySet<string> {
    const active = new Set<string>()
    const pending = [...this.#included, ...profiles].reverse()
    for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
      if (active.has(name)) continue
      active.add(name)
      for (const member of this.#groups.get(name)?.toReversed() ?? []) pending.push(member)
    }
    return active
  }
}

/**
 * The order of Spring Boot 2.3: the documents without a condition, then those of each active profile. Of documents that
 * count by an operator, the first wins. They follow those without a condition, or all if there are none.
 */
function inLegacyOrder(documents: readonly SpringDocument[], active: ReadonlySet<string>): SpringDocument[] {
  const plain = documents.filter(({ condition }) => !condition)
  const byName = groupBy(
    documents.flatMap((document) => plainNames(document).map((name) => ({ name, document }))),
    ({ name }) => name,
  )
  const named = [...active].flatMap((name) => byName.get(name)?.map(({ document }) => document) ?? [])
  // A document for two active profiles counts at its last place.
  const once = new Set(named.toReversed())
  const ordered = [...once].reverse()
  const byOperator = documents.filter((one) => one.condition && !once.has(one)).reverse()
  return plain.length > 0 ? [...plain, ...byOperator, ...ordered] : [...ordered, ...byOperator]
}

export const isSameOrder = (a: readonly SpringDocument[], b: readonly SpringDocument[]): boolean =>
  a.length === b.length && a.every((one, at) => one === b[at])

const isPlaceholder = (name: string): boolean => /\$\{|^@.*@$/.test(name)

/** The profiles that a document's condition lists outside of any operator. */
const plainNames = ({ condition }: SpringDocument): string[] =>
  condition?.alternatives.flatMap((one) => (one.kind === 'profile' ? [one.name] : [])) ?? []
