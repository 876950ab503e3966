import { createHash } from 'node:crypto'
import { WAVE_KEY_CHARS, type Wave } from '../../model/waves.js'
import type { SiteClient } from '../sites/sites.js'

/** What goes to the sites: a directory, or the value of a secret. */
export interface WaveChange {
  /** The source or the secret, as `subjectOf` names it. */
  readonly subject: string
  /** The prefix of the change's id. It is the same in every run. */
  readonly key: string
  readonly author: string
  /** Tries the change at one site, and writes nothing. Rejects if the site would refuse it. */
  check(context: SiteClient, needsUndo: boolean, leftOut: string[]): Promise<Checked>
}

/** The result of the check at a site that would accept the change. */
export interface Checked {
  readonly revision: number
  /** True if the site has these files, or this value. */
  readonly isLive: boolean
  /** What would change, for people. */
  readonly names: readonly string[]
  /** The guards that would park it. */
  readonly guards: readonly string[]
  /** The configs that holds keep out of the waves. */
  readonly leftOut?: readonly string[]
  /** The configs of `leftOut` that differ from their files at this site. */
  readonly differing?: readonly string[]
  /** The configs of `leftOut` whose change is not live at this site. */
  readonly waiting?: readonly string[]
  /** Publishes it. It is safe to repeat. */
  publish(wave: Wave): Promise<void>
}

/** Hashes the parts. Each is prefixed with its length, so that no two lists give the same input. */
export function keyOf(parts: Iterable<string | Uint8Array>): string {
  const hash = createHash('sha256')
  for (const part of parts) hash.update(`${Buffer.byteLength(part)}:`).update(part)
  return hash.digest('hex').slice(0, WAVE_KEY_CHARS)
}

/** The id prefix of the undos that take a change back. A second run concludes from such an undo that the change has failed. */
export const takeBackKey = (id: string): string => keyOf(['take back', id])
