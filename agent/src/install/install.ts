/** From the source of an artefact to a checked folder. It blocks, and changes the effective user, so only the installer runs it. */

import { existsSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileNameOf, isTarName, isUrl } from '../wanted.js'
import { formatOf } from './formats.js'
import type { Installed, Job } from './job.js'
import { copyLocal } from './local.js'
import { Room, Tree } from './tree.js'

export interface Copied {
  readonly sum: string
  readonly isFolder: boolean
  readonly isPublic: boolean
}

/** Rejects with a reason for people. */
export async function install(job: Job, onProgress: (text: string) => void): Promise<Installed> {
  const { artefact, work } = job
  const name = fileNameOf(artefact)
  const room = new Room(work)
  const copy = new Tree(join(work, 'copy'), room)
  const { sum, isFolder, isPublic } = isUrl(artefact.from)
    ? await (await import('./download.js')).download(job, copy, onProgress)
    : await copyLocal(job, copy)
  if (artefact.sha256 !== undefined && sum !== artefact.sha256.toLowerCase())
    throw new Error(`its sha256 is ${sum}, not ${artefact.sha256}`)
  const tree = (!isFolder && !artefact.staysFile && (await unpacked(job, join(copy.root, name), room))) || copy
  await tree.finish()
  const beside = join(tree.root, name)
  // A program may open the archive itself, although its command does not name it.
  if (tree !== copy && !isTarName(name) && !tree.has(name) && !existsSync(beside)) {
    await copy.finish()
    renameSync(join(copy.root, name), beside)
  }
  if (tree !== copy) rmSync(copy.root, { recursive: true })
  return { folder: tree.root, isPublic }
}

/** Undefined for a file that is no archive. */
async function unpacked({ artefact, work, user }: Job, file: string, room: Room): Promise<Tree | undefined> {
  const format = formatOf(file)
  const tree = new Tree(join(work, 'unpacked'), room)
  if (format && (await (await import('./unpack.js')).unpack({ file, format, user }, tree))) return tree
  if (isTarName(fileNameOf(artefact))) throw new Error('it is no tar or zip archive')
  return undefined
}
