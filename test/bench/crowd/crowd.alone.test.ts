/** The bench runs keepers as shipped, with their short election timeout, so this file runs alone. */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withScratch } from '../subjects/scratch.js'
import { crowdBench } from './bench.js'

test.each(['go', 'node'])('a crowd with the %s SDK joins over TLS, and outlives the leader', (sdk) =>
  withScratch(async (folder) => {
    const file = join(folder, 'figures.json')
    const options = `--only keeper --sdk ${sdk} --tls --sessions 300 --rounds 1 --scenes join,kill-leader`
    await crowdBench([...options.split(' '), '--json', file])
    const [joined, killed] = JSON.parse(await readFile(file, 'utf8')).measured
    expect(joined.medians).toMatchObject({ joined: 300, failed: 0, operatorFailed: 0 })
    expect(killed.medians).toMatchObject({ away: 0, lost: 0 })
    expect(killed.medians.moved).toBeGreaterThan(0)
  }),
)

test('lean crowds of a keeper and of the floor rest at the same time', () =>
  withScratch(async (folder) => {
    const file = join(folder, 'figures.json')
    const size = '--sessions 10 --processes 1 --rounds 1 --settle 0.1 --rest 0.1'
    await crowdBench([
      ...`--only keeper,floor --clients lean --scenes rest --together ${size}`.split(' '),
      '--json',
      file,
    ])
    const { measured } = JSON.parse(await readFile(file, 'utf8'))
    const medians = { joined: 10, away: 0, lost: 0, residentMb: expect.any(Number) }
    expect(measured).toMatchObject([
      { what: 'rest keeper', medians },
      { what: 'rest floor', medians },
    ])
  }))
