import type { Diagnostic } from '../compile/types.js'
import type { FilesState, HeldName, PublishView } from '../types.js'

/** Reports each config whose unchanged files differ from what is live. `held` lists those that are reported as held. */
export function driftDiagnostics(
  view: PublishView,
  { files, held = [] }: { readonly files?: FilesState | undefined; readonly held?: readonly HeldName[] },
): Diagnostic[] {
  const reported = new Set(held.map(({ name }) => name))
  return (files?.differing ?? [])
    .filter((name) => !reported.has(name))
    .map((name): Diagnostic => {
      const compare = `see \`keeper diff ${name} --live DIR\``
      const diagnostic = { rule: 'source/differs', file: '' } as const
      if (!view.hold(name))
        return { ...diagnostic, severity: 'note', message: `${name} differs from its files: ${compare}` }
      const message = `${name} is held, and its files are not live: ${compare}; revert them in git, or publish them with \`keeper apply DIR --release ${name}\``
      return { ...diagnostic, severity: 'warning', message }
    })
}
