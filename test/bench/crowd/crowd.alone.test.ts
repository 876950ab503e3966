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
