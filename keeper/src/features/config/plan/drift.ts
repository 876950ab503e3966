import type { Diagnostic } from '../../../compiler/types.js'
import type { FilesState, HeldName, PublishView } from '../types.js'

/** Reports each config whose unchanged files differ from what is live. `held` lists those that are reported as held. */
export function driftDiagnostics(
  view: PublishView,
  { files, held = [] }: { readonly files?: FilesState | undefined; readonly held?: readonly HeldName[] },
): Diagnostic[] {
  const reported = new Set([
    ...held.map(({ name }) => name),
    ...(files?.waiting ?? []).filter((name) => !view.hold(name)),
  ])
  const differing = (files?.differing ?? []).filter((name) => !reported.has(name))
  return [
    ...differing.map((name) =>
      view.hold(name) ? heldWarning(name) : note(`${name} differs from its files: ${compare(name)}`),
    ),
    ...(files?.toCommit ?? []),
    ...(files?.advice ? [warning(files.advice)] : []),
    ...(files?.restored ?? []).map((name) =>
      note(`${name} differs from its files and is not held, so the files replace it`),
    ),
  ]
}

const compare = (name: string): string => `see \`keeper diff ${name} --live DIR\``

const note = (message: string): Diagnostic => ({ severity: 'note', rule: 'source/differs', file: '', message })

const warning = (message: string): Diagnostic => ({ ...note(message), severity: 'warning' })

const heldWarning = (name: string): Diagnostic =>
  warning(
    `${name} is held, and its files are not live: ${compare(name)}; commit what is live, or publish the files with \`keeper apply DIR --release ${name}\``,
  )
