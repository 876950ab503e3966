/**
 * The file that `keeper plan --out` writes and `keeper apply` reads. It holds the plan and the exact source files. The
 * format is JSON lines: a header, one line for each file, and a SHA-256 of all earlier lines.
 */

import { createHash } from 'node:crypto'
import { open, rename, rm, stat } from 'node:fs/promises'
import type { ApplyHeader } from '@keeper/proto'
import { attempt } from '../../base/attempt.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readInput } from '../../base/read-input.js'
import type { SourceTree } from '../../compiler/types.js'

const FORMAT = 1

export interface PlanFile {
  readonly header: ApplyHeader
  readonly tree: SourceTree
  /** Shown to the user. */
  readonly directory: string
  readonly madeAt: string
}

/** Replaces `path` atomically. Only the owner can read the file, because it holds the source files. */
export async function writePlanFile(path: string, { header, tree, directory, madeAt }: PlanFile): Promise<void> {
  const lines = [
    JSON.stringify({ keeperPlan: FORMAT, madeAt, directory, header }),
    ...tree.files.map((file) =>
      JSON.stringify({ path: file.path, base64: Buffer.from(file.bytes).toString('base64') }),
    ),
  ]
  const hash = createHash('sha256')
  const temporary = `${path}.${process.pid}.tmp`
  const file = await open(temporary, 'wx', 0o600)
  try {
    for (const line of lines) {
      hash.update(`${line}\n`)
      await file.writeFile(`${line}\n`)
    }
    await file.writeFile(`${JSON.stringify({ sha256: hash.digest('hex') })}\n`)
    await file.close()
    await rename(temporary, path)
  } catch (error) {
    await file.close().catch(() => {})
    await rm(temporary, { force: true })
    throw error
  }
}

/** `keeper apply` takes a file for a plan, and anything else for a directory. */
export const isPlanFile = async (path: string): Promise<boolean> =>
  (await stat(path).catch(() => undefined))?.isFile() === true

/** Rejects with E_INVALID_ARGUMENT if the file is not a plan, is truncated or was modified. */
export async function readPlanFile(path: string): Promise<PlanFile> {
  const text = (await readInput(path, limits.planFileBytesMax)).toString()
  // `end` is the line break before the last line, which holds the checksum.
  const end = text.lastIndexOf('\n', text.length - 2)
  const body = text.slice(0, end + 1)
  const [head, ...files] = body
    .split('\n')
    .slice(0, -1)
    .map((line) => parsed(path, line))
  if (head?.keeperPlan === undefined) throw noPlan(path, 'it is not a plan: `keeper plan DIR --out FILE` makes one')
  if (head.keeperPlan !== FORMAT) throw noPlan(path, `it has format ${String(head.keeperPlan)}: make it again`)
  const { sha256 } = parsed(path, text.slice(end + 1))
  if (sha256 !== createHash('sha256').update(body).digest('hex')) throw noPlan(path, 'it is cut, or was changed')
  return {
    header: head.header as ApplyHeader,
    directory: String(head.directory),
    madeAt: String(head.madeAt),
    tree: {
      files: files.map((file) => ({ path: String(file.path), bytes: Buffer.from(String(file.base64), 'base64') })),
      problems: [],
    },
  }
}

function parsed(path: string, line: string): Record<string, unknown> {
  const value: unknown = attempt(() => JSON.parse(line))
  if (typeof value === 'object' && value !== null) return value as Record<string, unknown>
  throw noPlan(path, 'it is not a plan: `keeper plan DIR --out FILE` makes one')
}

const noPlan = (path: string, why: string): KeeperError =>
  new KeeperError('E_INVALID_ARGUMENT', `cannot read the plan ${path}: ${why}`, { path })
