/** Caches the compiler's results on disk. A file that is missing, damaged or from another version is ignored. */

import { createHash, hash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { limits } from '../../../../base/limits.js'
import { version } from '../../../../base/version.js'
import type { SavedUnits } from '../config/compiler.js'

const sumBytes = 32

export function readCache(file: string): SavedUnits | undefined {
  try {
    const bytes = readFileSync(file)
    const body = bytes.subarray(sumBytes)
    if (!sumOf(body).equals(bytes.subarray(0, sumBytes))) return undefined
    const units: SavedUnits = deserialize(body)
    // Copy each blob. As a view, it would keep the whole file in memory, and send all of it to the other thread.
    for (const { result } of units.values())
      for (const [name, view] of result.blobs) (result.blobs as Map<string, Uint8Array>).set(name, new Uint8Array(view))
    return units
  } catch {
    return undefined
  }
}

export function writeCache(file: string, units: SavedUnits): void {
  try {
    const body = serialize(units)
    rmSync(file, { force: true })
    const { bavail, bsize } = statfsSync(dirname(file))
    // Leave the last free disk space to the Raft log.
    if (bavail * bsize - body.length > 2 * limits.diskLowBytes)
      writeFileSync(file, Buffer.concat([sumOf(body), body]), { mode: 0o600 })
  } catch {
    // The next start compiles everything.
  }
}

/** A fingerprint of the compiler's code. It is taken at load, because an upgrade may replace the files later. */
const codeSum = ((): string => {
  const root = dirname(import.meta.dirname)
  const names = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.js'))
  const sums = names.sort().map((name) => hash('sha256', readFileSync(join(root, name))))
  return JSON.stringify([version, process.version, limits, sums])
})()

const sumOf = (body: Uint8Array): Buffer => createHash('sha256').update(codeSum).update(body).digest()
