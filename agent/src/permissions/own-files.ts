/** Sets the permissions in the agent's data folder, and makes a process's private copy of an artefact. */

import { chmod, chown, lstat, mkdir, open, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { claimCopies, closeSharedCopies } from '../artefacts/artefacts.js'
import { wantedBy } from '../artefacts/wanted.js'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Saved } from '../state/saved-state.js'
import { folderOf } from '../state/state-file.js'
import type { AllowList, User } from './allow-list.js'
import { removeTree, runAs } from './as-user.js'
import { roleOfName } from './bindings.js'

export const workFolderOf = (nameFolder: string): string => join(nameFolder, 'work')

/**
 * Copies the content of descriptor 3. An old `cp` of uutils puts `folder/.` in a subfolder, and its `-a` fails for
 * files of another owner. BusyBox has only `-a`.
 */
const copyScript = /* sh */ `from=/proc/self/fd/3
[ -r $from/. ] || { echo 'its user may not read it' >&2; exit 1; }
how=--preserve=mode,timestamps,links
cp $how --help >/dev/null 2>&1 || how=-a
set --
for file in "$from"/* "$from"/.[!.]* "$from"/..?*; do
  if [ -e "$file" ] || [ -L "$file" ]; then set -- "$@" "$file"; fi
  if [ $# -ge ${limits.filesPerCopyMax} ]; then cp -RP $how "$@" . || exit; set --; fi
done
[ $# = 0 ] || cp -RP $how "$@" .`

/** Copies an artefact into an instance's folder. It copies as the user, who could swap source files meanwhile. */
export async function makeWorkFolder(artefact: string, nameFolder: string, user: User): Promise<string> {
  const work = workFolderOf(nameFolder)
  const from = await open(artefact)
  try {
    await removeTree(work)
    await mkdir(nameFolder, { recursive: true, mode: 0o711 })
    await mkdir(work, 0o700)
    await chown(work, user.uid, user.gid)
    const failure = await runAs(user, work, copyScript, { descriptor: from.fd })
    if (failure) throw new Error(/No space left/.test(failure) ? 'the disk is full' : failure)
    await chmod(work, ((await from.stat()).mode & 0o755) | 0o700)
    // The copy is private, even if an older agent left the source readable by all.
    if (user.uid !== 0) await chmod(work, 0o700)
    return work
  } catch (cause) {
    await removeTree(work)
    throw new Error(`cannot copy the artefact for this process: ${reasonOf(cause)}`, { cause })
  } finally {
    await from.close()
  }
}

/** Lets users traverse the agent's folders, but not list them. It also restricts what an older agent left open. */
export async function closeDataFolder(dataDir: string, allowed: AllowList, states: readonly Saved[]): Promise<void> {
  const [processes, artefacts] = [join(dataDir, 'processes'), join(dataDir, 'artefacts')]
  await mkdir(artefacts, { recursive: true })
  for (const folder of [processes, artefacts]) await chmod(folder, 0o711)
  const launches = new Map(states.map(({ order, started }) => [folderOf(dataDir, order.path), started?.launch]))
  for (const folder of (await readdir(processes)).map((name) => join(processes, name))) {
    if (!(await stat(folder)).isDirectory()) continue
    await chmod(folder, 0o711)
    for (const name of await readdir(folder)) if (/^log(?:\.\d+)?$/.test(name)) await chmod(join(folder, name), 0o600)
    const [work, launch] = [workFolderOf(folder), launches.get(folder)]
    // The work folder of a program that runs as root keeps its mode.
    if (!(await lstat(work).catch(() => undefined))?.isDirectory() || launch?.user.uid === 0) continue
    if (launch?.cwd === work) await chown(work, launch.user.uid, -1)
    await chmod(work, 0o700)
  }
  const programs = states.flatMap(({ order, started }) => [order.program, started?.launch.order.program ?? []].flat())
  await closeSharedCopies(
    artefacts,
    allowed,
    programs.flatMap((program) => wantedBy(program) ?? []),
  )
  // The report has the version of the last start. The order may have a newer one, which has not run.
  const ran = states.flatMap(({ order, started, report: { version } }) => {
    const { program } = started?.launch.order ?? order
    const hasRun = program.version !== undefined && version !== ''
    return (hasRun && wantedBy({ ...program, version }, roleOfName(order.path))) || []
  })
  const withVersion = ran.filter(({ version }) => version !== undefined)
  // On a full disk the agent must start all the same.
  await claimCopies(artefacts, allowed, withVersion).catch(() => {})
}
