/**
 * Compiles an edit within the source of its config. It compiles only the edited configs, their dependents, and the
 * configs that those reference. So no other config changes, and an error in another config does not stop the edit.
 */

import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { renderTargetsOf } from '../../../compiler/render/targets.js'
import { formatsIn } from '../../../compiler/source/named-formats.js'
import { nameOf } from '../../../compiler/source/naming.js'
import { isError } from '../../../compiler/text/finding.js'
import type { CompileOutput, Diagnostic, SourceFile, SourceTree } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { plainName, SETTINGS_CONFIG } from '../../../model/sources.js'
import type { Rights } from '../../../session/rights.js'
import { sourceFinder } from '../records/owners.js'
import type { EditRequest } from '../requests.js'
import type { PublishView } from '../types.js'
import { reach, withDependents } from './dependents.js'
import { byPath, filesOf } from './edit.js'
import { renamed } from './own-files.js'

/** The live configs of one source, by plain name: the name without the source qualifier that the store may add. */
type Scope = ReadonlyMap<string, ConfigRecord>

interface Edit extends Pick<EditRequest, 'name' | 'files' | 'compile'> {
  readonly rights?: Rights | undefined
  /** `files` are all files of a stored revision, so a live file that is not among them is deleted. */
  readonly isStored?: boolean
}

/**
 * Compiles an edit. Returns the configs that it may change, by their names in the store. A new reference to a config
 * that the client may not read is an error, like one to a config that does not exist. Throws E_INVALID_ARGUMENT for a
 * file of no live config of the source, and E_PERMISSION for one that the client may not read.
 */
export async function compileEdit(view: PublishView, request: Edit): Promise<CompileOutput> {
  const { files, rights, compile } = request
  const scope = scopeOf(view, request.name)
  const configOf = configFinder(view, scope)
  const edited = new Set(files.map(({ path }) => editedBy(path, configOf(path), scope, request)))
  const mayRead = (name: string): boolean =>
    scope.has(name) && (rights?.may('read', scope.get(name)?.name ?? '') ?? true)
  const mayReadFile = (path: string): boolean => mayRead(configOf(path) ?? '')
  const rendered = [...scope.values()].flatMap((record) => renderTargetsOf(record, (hash) => view.blob(hash)))
  const treeOf = (names: Iterable<string>, replacing: readonly SourceFile[]): SourceTree => {
    const live = [...names, SETTINGS_CONFIG]
      .flatMap((name) => scope.get(name) ?? [])
      .filter(({ name }) => !(request.isStored && replacing.length > 0 && name === request.name))
      .flatMap((one) => filesOf(view, one))
    const all = new Map([...live, ...replacing].map((file) => [file.path, file]))
    const edits = new Set(request.isStored ? [] : replacing.map(({ path }) => path))
    const stored = [...all.keys()].filter((path) => !edits.has(path))
    return { files: [...all.values()].sort(byPath), problems: [], stored, rendered }
  }
  // Compiled without their targets, the files report their references as missing and reveal no value.
  const alone = await compile(treeOf(edited, files))
  const refs = alone.diagnostics.flatMap(({ missingRef }) => missingRef?.name ?? [])
  const refusal = (found: readonly Diagnostic[]): CompileOutput => ({
    ...alone,
    diagnostics: visibleDiagnostics(found, edited, mayReadFile),
  })
  // `code` means that the compiler exceeded a limit and gave no result.
  if (alone.code !== undefined) return refusal(alone.diagnostics)
  if (alone.diagnostics.filter(isError).length >= limits.diagnosticsMax - 1) {
    // The diagnostics were truncated, so `refs` is incomplete. Assume that the edit refers to every config.
    if (![...scope.keys()].every(mayRead)) return refusal(alone.diagnostics)
    for (const name of scope.keys()) refs.push(name)
  }
  if (!refs.every(mayRead)) {
    // The live files are compiled in the same way, to find the references that existed before the edit.
    const forbidden = newRefs(await compile(treeOf(edited, [])), alone).filter(({ name }) => !mayRead(name))
    if (forbidden.length > 0) return refusal(forbidden.map(({ diagnostic }) => diagnostic))
  }
  const storedName = (name: string): string => scope.get(name)?.name ?? name
  const changing = new Set([...withDependents([...edited].map(storedName), [...scope.values()])].map(plainName))
  const needed = reach([...changing, ...refs], (name) => scope.get(name)?.refs ?? [])
  const output = needed.size === edited.size ? alone : await compile(treeOf(needed, files))
  const configs = output.configs.filter(({ name }) => changing.has(name))
  const stored = renamed({ ...output, configs }, new Map([...scope].map(([name, record]) => [name, record.name])))
  return { ...stored, diagnostics: visibleDiagnostics(output.diagnostics, edited, mayReadFile) }
}

/** The live configs in the source of a config. */
export function scopeOf(view: PublishView, edited: string): Scope {
  const sourceOf = sourceFinder(view)
  const source = sourceOf(edited)
  const own = view
    .configs()
    .flatMap(({ record }) => (!record.removed && sourceOf(record.name) === source ? record : []))
  // After a rollback, a source may have a file under both its plain and its qualified name. The edited one wins.
  const ordered = [...own, ...own.filter(({ name }) => name === edited)]
  return new Map(ordered.map((record) => [plainName(record.name), record]))
}

/** Returns a function that gives the plain name of the config that a file is part of, by the live settings. */
function configFinder(view: PublishView, scope: Scope): (path: string) => string | undefined {
  const settings = scope.get(SETTINGS_CONFIG)
  const formats = formatsIn(settings && filesOf(view, settings)[0]?.bytes)
  return (path) => {
    const naming = nameOf(path, formats)
    if (naming.kind === 'settings') return SETTINGS_CONFIG
    return 'name' in naming ? naming.name : undefined
  }
}

function editedBy(path: string, found: string | undefined, scope: Scope, { name, rights }: Edit): string {
  const config = found ?? path
  const record = scope.get(config)
  rights?.require('read', record?.name ?? config)
  if (record) return config
  throw new KeeperError('E_INVALID_ARGUMENT', `${path} is not a file of a live config in the source of ${name}`, {
    path,
  })
}

/** The references that only `after` has. An existing reference reveals nothing new to the client. */
function newRefs(before: CompileOutput, after: CompileOutput): { name: string; diagnostic: Diagnostic }[] {
  const known = new Set(before.diagnostics.map(({ missingRef }) => JSON.stringify(missingRef)))
  return after.diagnostics.flatMap((diagnostic) => {
    const { missingRef } = diagnostic
    return missingRef && !known.has(JSON.stringify(missingRef)) ? [{ name: missingRef.name, diagnostic }] : []
  })
}

/** Hides diagnostics of files that the client may not read, because they could quote them. Adds one generic error. */
function visibleDiagnostics(
  all: readonly Diagnostic[],
  edited: ReadonlySet<string>,
  mayReadFile: (path: string) => boolean,
): Diagnostic[] {
  const isReadable = ({ file }: Diagnostic): boolean => file === '' || mayReadFile(file)
  // Only part of the source is compiled, so warnings that the settings name missing configs are usually false.
  const relevant = all.filter(({ rule }) => rule !== 'settings/unused' || edited.has(SETTINGS_CONFIG))
  const readable = relevant.filter(isReadable)
  if (!relevant.some((one) => isError(one) && !isReadable(one))) return readable
  const message = 'with this edit, a config of the source that you may not read has an error'
  return [...readable, { severity: 'error', rule: 'edit/hidden', file: '', message }]
}
