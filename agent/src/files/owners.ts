/** A rendered file has one owner on its host, because any two instances may come to need different contents. */

import { realpathSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { attempt } from '../errors.js'
import type { Host } from '../host.js'
import type { Launch, Saved } from '../state/saved-state.js'
import { type FileLocks, RENDERED_BY_OTHERS } from './locks.js'
import { requireInReach, targetsOf } from './rendered.js'
import { ownFileAdvice } from './shared-paths.js'

/** As `Saved.ownFiles`, for the files of this launch. */
export const filesOf = (launch: Launch): Record<string, string> =>
  Object.fromEntries(targetsOf(launch).map(({ file, written }) => [file, written]))

/** The write reports a folder that cannot be opened. */
const realOf = (file: string): string => attempt(() => join(realpathSync(dirname(file)), basename(file))) ?? file

/** Makes the instance the owner of the files of `launch`. Rejects if one of them has another owner. */
export async function claimFiles(host: Host, saved: Saved, launch: Launch, locks: FileLocks): Promise<void> {
  const wanted = filesOf(launch)
  // A process keeps the files that it runs with.
  const kept = saved.started ? saved.ownFiles : undefined
  const claims = new Map(Object.keys(wanted).flatMap((file) => (kept?.[file] ? [] : [[realOf(file), file]])))
  // A role that may not write a file must not claim it, because that would block its owner.
  for (const [real, file] of claims) requireInReach(host, launch, dirname(file), dirname(real))
  for (const other of claims.size > 0 ? host.states().filter((one) => one !== saved) : []) {
    const file = Object.keys(other.ownFiles ?? {})
      .map((one) => claims.get(realOf(one)))
      .find((one) => one !== undefined)
    if (file === undefined) continue
    saved.ownFiles = kept
    throw new Error(`${file} is a file of ${other.order.path}: ${ownFileAdvice(wanted[file] ?? file)}`)
  }
  saved.ownFiles = { ...kept, ...wanted }
  const taken = (await locks.hold(saved.ownFiles)).find((file) => !kept?.[file])
  if (taken === undefined) return
  saved.ownFiles = kept
  throw new Error(`${taken}: ${RENDERED_BY_OTHERS}`)
}
