/** The versions on a host: which one is linked, which ones run, and which ones can go. */

import { mkdir, readdir, readFile, readlink, rename, rm, symlink } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { syncFolder } from '../../base/platform.js'
import { COMMAND, PREVIOUS, VERSIONS } from './layout.js'

/** The commands that the two links lead to. */
export interface Links {
  readonly current: string | undefined
  readonly previous: string | undefined
}

/** Stands for each version that does not lie below `VERSIONS`, such as the one that install.sh of 0.12.0 installed. */
const ELSEWHERE = 'the version that npm installed'

/** The name of the version that holds a file. */
export const versionOf = (path: string): string =>
  (path.startsWith(`${VERSIONS}/`) && path.slice(VERSIONS.length + 1).split('/')[0]) || ELSEWHERE

/** The version that a process runs. Undefined if it has ended. */
export async function versionOfProcess(pid: number): Promise<string | undefined> {
  const commandLine = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')
  if (commandLine === '') return undefined
  return versionOf(commandLine.split('\0').find((word) => word.startsWith(`${VERSIONS}/`)) ?? '')
}

const targetOf = (link: string): Promise<string | undefined> =>
  readlink(link).then(
    (target) => resolve(dirname(link), target),
    () => undefined,
  )

export const readLinks = async (): Promise<Links> => ({
  current: await targetOf(COMMAND),
  previous: await targetOf(PREVIOUS),
})

/** Each link changes by one rename, so the command works at every moment. */
export async function writeLinks({ current, previous }: Links): Promise<void> {
  await writeLink(PREVIOUS, previous)
  await writeLink(COMMAND, current)
}

async function writeLink(link: string, target: string | undefined): Promise<void> {
  if (target === undefined) return rm(link, { force: true })
  const draft = `${link}.new`
  await mkdir(dirname(link), { recursive: true })
  await rm(draft, { force: true })
  await symlink(target, draft)
  await rename(draft, link)
  await syncFolder(dirname(link))
}

/** Removes the versions that no link leads to and no process runs from. Returns their names. */
export async function pruneVersions(): Promise<string[]> {
  const { current = '', previous = '' } = await readLinks()
  const used = new Set<string | undefined>([versionOf(current), versionOf(previous)])
  for (const pid of (await readdir('/proc')).map(Number).filter(Number.isInteger))
    used.add(await versionOfProcess(pid)).add(versionOf((await targetOf(`/proc/${pid}/exe`)) ?? ''))
  const unused = (await readdir(VERSIONS).catch(() => [])).filter((name) => !used.has(name))
  for (const name of unused) {
    // install.sh trusts a folder that has the name of a version, so half a folder must not keep that name.
    const doomed = join(VERSIONS, `${name}.removed`)
    await rename(join(VERSIONS, name), doomed)
    await rm(doomed, { recursive: true, force: true })
  }
  return unused
}
