import type { CompileOutput, Diagnostic } from '../compile/types.js'
import { digestOf } from '../records/digest.js'
import type { PublishView } from '../types.js'

/**
 * Reports each config whose files differ from the live value, although the change set does not touch it. That happens
 * after an undo, because a source proposes only what has changed since its own last publish.
 * `reported` lists the configs that the change set writes, or reports as held.
 */
export function driftDiagnostics(
  view: PublishView,
  { ok, configs }: CompileOutput,
  reported: readonly { readonly name: string }[],
): Diagnostic[] {
  const skipped = new Set(reported.map(({ name }) => name))
  return (ok ? configs : []).flatMap((config): Diagnostic[] => {
    const { name } = config
    const live = skipped.has(name) ? undefined : view.config(name)?.record
    if (!live || (!live.removed && digestOf(live) === digestOf(config))) return []
    const compare = `see \`keeper diff ${name} --live DIR\``
    const diagnostic = { rule: 'source/differs', file: '' } as const
    if (view.hold(name)) {
      const message = `${name} is held, and its files are not live: ${compare}; \`keeper apply DIR --release ${name}\` publishes them`
      return [{ ...diagnostic, severity: 'warning', message }]
    }
    if (live.removed) return []
    const message = `${name} differs from its files, whose next change overwrites it: ${compare}`
    return [{ ...diagnostic, severity: 'note', message }]
  })
}
