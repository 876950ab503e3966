import type { PutSecretResponse__Output, SecretChange__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { touchLines } from './touches.js'

/** `secret redis/password, version 3`. */
export const secretText = ({ name, version }: Pick<SecretChange__Output, 'name' | 'version'>): string =>
  `secret ${name}, ${version === '0' ? 'removed' : `version ${version}`}`

/** Notes on a value that went out without `--rollout`: the restarts, and the steps that it skipped. */
export function atOnceNotes(
  name: string,
  { touches, skippedSteps }: PutSecretResponse__Output,
  siteOption: string,
): string[] {
  const lines = touchLines(touches)
  if (lines.length + skippedSteps.length === 0) return []
  const steps = skippedSteps.length > 0 ? `the steps of ${briefList(skippedSteps)}` : 'the steps of a role’s `rollout`'
  const advice = `the value goes to all processes at once; --rollout sends it by ${steps}`
  return [...lines, `${advice} · to take it back: keeper undo ${name}${siteOption}`].map((line) => `note · ${line}`)
}
