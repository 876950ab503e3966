import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { isBelow } from '../permissions/bindings.js'
import { DiskBudget, UnpackFolder } from './tree.js'

test('random links are refused exactly when the kernel follows one of them out', async () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'keeper-tree-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const random = seededRandom(33)
  const pick = (all) => all[random.below(all.length)]
  const seen = { inside: 0, out: 0 }
  for (let round = 0; round < 150; round++) {
    const links = ['x', 'd/y'].map((path) => [path, [0, 1, 2].map(() => pick(['..', '.', 'd', 'x', 'y'])).join('/')])
    const real = join(folder, `real-${round}`)
    mkdirSync(join(real, 'd'), { recursive: true })
    const tree = new UnpackFolder(join(folder, `tree-${round}`), new DiskBudget(folder))
    for (const [path, target] of links) {
      symlinkSync(target, join(real, path))
      tree.link(path, target)
    }
    let ends: string[]
    try {
      ends = links.map(([path]) => realpathSync.native(join(real, path)))
    } catch {
      // A link that dangles or circles leads nowhere.
      continue
    }
    const isInside = ends.every((end) => isBelow(real, end))
    seen[isInside ? 'inside' : 'out']++
    if (isInside) await tree.finish()
    else await expect(tree.finish(), JSON.stringify(links)).rejects.toThrow('leads out')
  }
  expect(Math.min(seen.inside, seen.out)).toBeGreaterThan(0)
})
