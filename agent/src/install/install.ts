/** Installs an artefact into a verified folder. It blocks and changes the effective user, so it runs in a child. */

import { existsSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileNameOf, isTarName, isUrl } from '../artefacts/wanted.js'
import { formatOf } from './formats.js'
import type { Installed, InstallJob } from './job.js'
import { copyLocal } from './local.js'
import { DiskBudget, UnpackFolder } from './tree.js'

/** Copies or downloads the artefact, verifies it and unpacks it. Rejects with a human-readable reason. */
export async function install(job: InstallJob, onProgress: (text: string) => void): Promise<Installed> {
  const { artefact, work } = job
  const name = fileNameOf(artefact)
  const budget = new DiskBudget(work)
  const copy = new UnpackFolder(join(work, 'copy'), budget)
  const { sum, isFolder, isPublic } = isUrl(artefact.from)
    ? await (await import('./download.js')).download(job, copy, onProgress)
    : await copyLocal(job, copy)
  if (artefact.sha256 !== undefined && sum !== artefact.sha256.toLowerCase())
    throw new Error(`its sha256 is ${sum}, not ${artefact.sha256}`)
  const tree = (!isFolder && !artefact.staysFile && (await unpacked(job, join(copy.root, name), budget))) || copy
  await tree.finish()
  const beside = join(tree.root, name)
  // Keep the archive beside its contents, because a program may open it without naming it in its command.
  if (tree !== copy && !isTarName(name) && !tree.has(name) && !existsSync(beside)) {
    await copy.finish()
    renameSync(join(copy.root, name), beside)
  }
  if (tree !== copy) rmSync(copy.root, { recursive: true })
  return { folder: tree.root, isPublic }
}

/** Unpacks an archive into a new tree. Returns undefined if the file is not an archive. */
async function unpacked(
  { artefact, work, user }: InstallJob,
  file: string,
  budget: DiskBudget,
): Promise<UnpackFolder | undefined> {
  const format = formatOf(file)
  const tree = new UnpackFolder(join(work, 'unpacked'), budget)
  if (format && (await (await import('./unpack.js')).unpack({ file, format, user }, tree))) return tree
  if (isTarName(fileNameOf(artefact))) throw new Error('it is not a tar or zip archive')
  return undefined
}
