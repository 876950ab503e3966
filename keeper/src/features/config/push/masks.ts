/**
 * Builds each process's mask, which redacts secrets from the text that the process reports. It covers only the secret
 * values that the process could receive. Otherwise the process could use the redaction to test a guess of a secret.
 */

import { Mask } from '@keeper/agent/mask'
import { asKeeperError, type KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import type { Labels } from '../../../model/audience.js'
import { countRecords, readRecord } from '../../../model/read.js'
import type { RetiredValue } from '../../../model/records/secret.js'
import type { Member } from '../../../node/types.js'
import { type RecordChange, watchRecords } from '../../../runtime/record-watch.js'
import type { Masking } from '../../../session/wire/free-text.js'
import { SecretUses, type Use } from './secret-uses.js'
import { formsOf, type SecretValues } from './secret-values.js'

interface SecretValue extends RetiredValue {
  readonly secret: string
}

interface MaskDeps {
  readonly member: Member
  readonly secrets: SecretValues
}

const FOREVER = Number.POSITIVE_INFINITY

export class Masks {
  readonly #deps: MaskDeps
  readonly #byNamespace = new Map<string, NamespaceMasks>()

  constructor(deps: MaskDeps) {
    this.#deps = deps
  }

  /** Returns the mask for a process that has, or had, these labels. Undefined if it could receive no secret. */
  of(namespace: string, ...labels: readonly Labels[]): Masking {
    return this.#in(namespace)?.of(labels)
  }

  /**
   * The secret values in the configs of such a process, now or at any time from `sinceWallMs` on. Values that cannot be
   * decrypted are left out.
   */
  present(namespace: string, labels: Labels, sinceWallMs: number = FOREVER): readonly string[] {
    return this.#in(namespace)?.present(labels, sinceWallMs) ?? []
  }

  close(): void {
    for (const masks of this.#byNamespace.values()) masks.close()
  }

  /** Returns the masks of a namespace, or undefined if it never had a secret. */
  #in(namespace: string): NamespaceMasks | undefined {
    const known = this.#byNamespace.get(namespace)
    if (known) return known
    const { store } = this.#deps.member
    if (!(['secret', 'retired'] as const).some((kind) => countRecords(store, namespace, kind) > 0)) return undefined
    const masks = new NamespaceMasks(this.#deps, namespace)
    this.#byNamespace.set(namespace, masks)
    return masks
  }
}

class NamespaceMasks {
  readonly close: () => void
  readonly #deps: MaskDeps
  readonly #namespace: string
  readonly #uses: SecretUses
  readonly #byLabels = new Map<string, Masking>()
  readonly #present = new Map<string, readonly string[]>()
  /** The processes of a role share one mask. */
  readonly #byValues = new Map<string, Masking>()

  constructor(deps: MaskDeps, namespace: string) {
    this.#deps = deps
    this.#namespace = namespace
    this.#uses = new SecretUses(deps.member.store, namespace)
    const kinds = ['config', 'secret', 'retired', 'rollout'] as const
    this.close = watchRecords(deps.member, namespace, kinds, (change) => this.#changed(change))
  }

  of(labels: readonly Labels[]): Masking {
    return cached(this.#byLabels, JSON.stringify(labels), limits.maskedProcessesMax, () => {
      const values = labels
        .flatMap((one) => this.#uses.of(one))
        .flatMap((use) => this.#valuesOf(use.secret).filter((value) => overlaps(value, use)))
      // Each encryption has its own nonce, so the nonce identifies a value without decrypting it.
      const distinct = new Map(values.map((value) => [value.sealed.nonce, value]))
      const key = [...distinct.keys()].sort().join()
      return cached(this.#byValues, key, limits.masksMax, () => this.#maskOf([...distinct.values()]))
    })
  }

  present(labels: Labels, sinceWallMs: number): readonly string[] {
    return cached(this.#present, JSON.stringify([labels, sinceWallMs]), limits.maskedProcessesMax, () => {
      const uses = this.#uses.of(labels).filter(({ untilMs, isLogin }) => untilMs >= sinceWallMs && !isLogin)
      const values = uses
        .flatMap((use) => this.#valuesOf(use.secret).filter((value) => overlaps(value, use)))
        .filter(({ untilWallMs }) => untilWallMs >= sinceWallMs)
      const distinct = [...new Map(values.map((value) => [value.sealed.nonce, value])).values()]
      const current = distinct.filter(({ untilWallMs }) => untilWallMs === FOREVER)
      const former = distinct.filter((value) => !current.includes(value)).sort((a, b) => a.untilWallMs - b.untilWallMs)
      return [...former.slice(-limits.agentFormerValuesMax), ...current]
        .map((value) => this.#decrypt(value))
        .flatMap((text) => (typeof text === 'string' ? formsOf(text) : []))
    })
  }

  #changed({ kind, path }: RecordChange): void {
    this.#byLabels.clear()
    this.#present.clear()
    // An empty `kind` means that the whole store was replaced.
    if (kind === '' || kind === 'config') this.#uses.changed(kind === '' ? undefined : path)
    if (kind === 'secret') this.#byValues.clear()
  }

  #valuesOf(secret: string): SecretValue[] {
    const { store } = this.#deps.member
    const present = readRecord(store, this.#namespace, 'secret', secret)
    const current = present && {
      sealed: present.record.sealed,
      fromWallMs: present.record.wallMs,
      untilWallMs: FOREVER,
      revisions: [present.modRevision, FOREVER] as const,
    }
    return [
      ...(readRecord(store, this.#namespace, 'retired', secret)?.record.values ?? []),
      ...(current ? [current] : []),
    ].map((value) => ({ ...value, secret }))
  }

  /**
   * Builds the mask for these values. Returns an error if a current value cannot be decrypted here, because another
   * keeper may have sent it. A former value that cannot be decrypted is skipped, because its key may be gone for good.
   */
  #maskOf(values: readonly SecretValue[]): Masking {
    const texts: string[] = []
    for (const value of values) {
      const text = this.#decrypt(value)
      if (typeof text === 'string') texts.push(...formsOf(text))
      else if (value.untilWallMs === FOREVER) return text
    }
    return texts.length > 0 ? new Mask(texts) : undefined
  }

  #decrypt({ secret, sealed }: SecretValue): string | KeeperError {
    try {
      return this.#deps.secrets.unseal(this.#namespace, secret, sealed).text
    } catch (thrown) {
      return asKeeperError(thrown)
    }
  }
}

/** True if a value was current during a use. The times cover a rollout, and the revisions a clock that stepped back. */
function overlaps({ fromWallMs, untilWallMs, revisions }: SecretValue, use: Use): boolean {
  if (fromWallMs <= use.untilMs && untilWallMs >= use.fromMs) return true
  return revisions !== undefined && revisions[0] <= use.untilRevision && revisions[1] >= use.fromRevision
}

function cached<Made>(known: Map<string, Made>, key: string, sizeMax: number, make: () => Made): Made {
  if (!known.has(key) && known.size >= sizeMax) known.clear()
  return getOrInsert(known, key, make)
}
