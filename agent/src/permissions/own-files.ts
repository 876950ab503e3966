import { chmod, chown, mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import type { User } from './allow-list.js'
import { removeTree, runAs } from './as-user.js'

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
    // The copy of root is as open as its source, because a daemon such as nginx drops to another user.
    if (user.uid === 0) await chmod(work, ((await from.stat()).mode & 0o755) | 0o700)
    return work
  } catch (cause) {
    await removeTree(work)
    throw new Error(`cannot copy the artefact for this process: ${reasonOf(cause)}`, { cause })
  } finally {
    await from.close()
  }
}
