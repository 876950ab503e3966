import { KeeperError } from '../../base/errors.js'
import type { Logger } from '../../base/logger.js'
import { readNamespaces, readRecords } from '../../model/read.js'
import type { MemberSettings } from '../../model/records.js'
import type { Member } from '../../node/types.js'
import {
  type Announced,
  announced,
  commonest,
  type Disagreement,
  disagreements,
  isCommon,
  labelFlags,
  labelsOrNone,
  lacking,
} from './disagreements.js'
import { readMembers } from './records.js'

export interface AgreementOptions {
  readonly member: Member
  readonly logger: Logger
  /** This member's name, and how it was started. */
  readonly name: string
  readonly settings: MemberSettings
}

/**
 * Checks that all keepers were started with compatible settings. Each stores its settings in its member record.
 * `keeper status` shows the differences, and operations that a difference would make harmful are refused.
 *
 * To *seal* a secret is to encrypt it, and to *open* it is to decrypt it. `sealingKeys` holds the ids of a member's
 * keys. A member's `labels` come from `keeper serve --label`, and select the overlays of the configs it publishes.
 */
export class Agreement {
  readonly #options: AgreementOptions
  /** The texts of the disagreements that the last `logChanges` found. */
  #logged: readonly string[] = []

  constructor(options: AgreementOptions) {
    this.#options = options
  }

  get settings(): MemberSettings {
    return this.#options.settings
  }

  disagreements(): Disagreement[] {
    return disagreements(this.#members())
  }

  /** Throws E_SECRET_KEY if a member lacks the key that this one encrypts with, and so could not serve a new secret. */
  requireOpenable(): void {
    // A member encrypts with its first key. Its other keys only decrypt.
    const [key] = this.settings.sealingKeys
    const without = key === undefined ? [] : lacking(this.#members(), key)
    if (key === undefined || without.length === 0) return
    const [names, one] = [without.join(', '), without[0]]
    const what = `${names} lacked the key ${key} at the last start, and could not decrypt what this keeper encrypts`
    const remedy = `start ${names} with a key file that has this key, or, should it not come back, \`keeper member remove ${one}\``
    const text = `${what}: ${remedy}`
    throw new KeeperError('E_SECRET_KEY', text, { key, members: without })
  }

  /** Returns why this member must not publish; undefined if more members have its labels than any other labels. */
  labelMismatch(): KeeperError | undefined {
    const { labels } = this.settings
    const members = this.#members()
    if (isCommon(labels, members)) return undefined
    const others = members.filter(({ settings }) => labelsOrNone(settings.labels) !== labelsOrNone(labels))
    const text = others.map(({ name, settings }) => `${name} with ${labelsOrNone(settings.labels)}`).join(', ')
    const why = `this keeper was started with labels ${labelsOrNone(labels)} and publishes nothing, because at least as many keepers share other labels: ${text}`
    // A member with the most common of the other labels, as the example in the advice.
    const [common] = commonest(others)
    const remedy =
      common &&
      `start this one with ${labelFlags(common.settings.labels)}, as ${common.name}, or ${common.name} with ${labelFlags(labels)}`
    return new KeeperError('E_SETTINGS_DIFFER', `${why}; ${remedy}`)
  }

  /** Returns an error if stored secrets need a key that only other members have. This member is then not ready. */
  notReady(): KeeperError | undefined {
    // Maps the id of each key that this member lacks to a member that has it.
    const others = new Map(
      this.#members().flatMap(({ name, settings }) => settings.sealingKeys.map((key) => [key, name])),
    )
    for (const key of this.settings.sealingKeys) others.delete(key)
    if (others.size === 0) return undefined
    const { store } = this.#options.member
    const undecryptable = readNamespaces(store).flatMap((namespace) =>
      readRecords(store, namespace, 'secret').filter(({ record }) => others.has(record.sealed.key)),
    )
    const [first] = undecryptable
    if (!first) return undefined
    const { key } = first.record.sealed
    const text = `${undecryptable.length} secrets cannot be decrypted here: key ${key} is at ${others.get(key)}`
    return new KeeperError('E_SECRET_KEY', text, { key })
  }

  /** Logs each new disagreement, and logs once when all are resolved. */
  logChanges(): void {
    const { logger } = this.#options
    const found = this.disagreements()
    for (const { code, text } of found) {
      // The error is created only to look up the advice (`fix`) for its code.
      const { kind } = new KeeperError(code, text)
      if (!this.#logged.includes(text))
        logger.warn({ code, fix: kind.fix }, `the keepers were started with different options: ${text}`)
    }
    if (found.length === 0 && this.#logged.length > 0) logger.info({}, 'the options of the keepers agree again')
    this.#logged = found.map(({ text }) => text)
  }

  /** Each member's name and settings. This member's come from its options, because its record may be outdated. */
  #members(): Announced[] {
    const { member, name, settings } = this.#options
    const others = announced(readMembers(member.store)).filter((one) => one.name !== name)
    return [...others, { name, settings }].sort((a, b) => (a.name < b.name ? -1 : 1))
  }
}
