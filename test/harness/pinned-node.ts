/** The versions of Node that benches and long tests run on. Each is fetched once, and verified as the archive for hosts does it. */

import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { extract } from 'tar'

const root = join(import.meta.dirname, '../..')
const cache = join(root, 'node_modules/.cache/keeper-nodes')

export interface NodePin {
  readonly version: string
  /** Of the npm package, by processor. */
  readonly integrity: Readonly<Record<string, string>>
}

export const productionNode: NodePin = JSON.parse(readFileSync(join(root, 'scripts/host-archive/node.json'), 'utf8'))

/** The figures of the releases up to 0.12.0 were taken on it. */
export const oldestNode: NodePin = {
  version: '20.20.2',
  integrity: {
    x64: 'sha512-PeHQM8wAdmHtZA1mBocygZxs5LiUWtsJezQTkBd0iY987KpGrD1O2tVEydvMZiuXceRanxt7rjTnDEBwOPujoQ==',
    arm64: 'sha512-LCXJnNTFiyGuYBw2gZSI5OBFMbkjAPt8sqD/NKrWoE2QmDgSubTqFng6GaNJ9EJ8HpxBMGcWWpbbcs4Vo+CnGg==',
  },
}

/** The path of that Node's program. Tests measure nothing, so they get the running Node and need no download. */
export async function pinnedNode(pin: NodePin): Promise<string> {
  if (process.env.VITEST || process.versions.node === pin.version) return process.execPath
  const folder = join(cache, `${pin.version}-${process.arch}`)
  if (!existsSync(folder)) await addToCache(pin, folder)
  return join(folder, 'bin/node')
}

/** The folder appears by one rename, so no process sees half a program. */
async function addToCache({ version, integrity }: NodePin, folder: string): Promise<void> {
  const name = `node-linux-${process.arch}`
  console.error(`fetching ${name}@${version}`)
  await mkdir(cache, { recursive: true })
  const draft = await mkdtemp(`${folder}.draft-`)
  try {
    const quiet = ['--prefer-offline', '--ignore-scripts', '--loglevel=error']
    execFileSync('npm', ['pack', `${name}@${version}`, '--pack-destination', draft, ...quiet], { cwd: root })
    const file = join(draft, `${name}-${version}.tgz`)
    if (`sha512-${createHash('sha512').update(readFileSync(file)).digest('base64')}` !== integrity[process.arch])
      throw new Error(`${name}@${version} does not match its pinned integrity: check npm's registry and cache`)
    await extract({ file, cwd: draft, strict: true }, ['package/bin/node'])
    if (!existsSync(folder)) await rename(join(draft, 'package'), folder)
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}
