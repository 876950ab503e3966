import { expect, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { buildRelease, isInClone, lastReleaseBefore } from '../harness/older-keeper.js'
import { World } from '../sites/world.js'

const release = lastReleaseBefore(sinceVersion.wayBack)

test.skipIf(noCertificates() || !isInClone(release))(
  'waves pass a site that records no end, and knows no revert',
  async ({ onTestFinished }) => {
    const { program } = await buildRelease(release)
    const world = await World.begin({ old: { program }, bj: {}, sh: {} }, { waves: ['old', 'bj', 'sh'] })
    onTestFinished(() => world.end())
    const apply = (...more: string[]) => world.run(...world.applyAll, ...more)
    await world.write({ max: 1 })
    expect(await apply()).toMatchObject({ code: 0, stderr: '' })
    await world.populate(1)

    await world.publish({ max: 2, refusedAt: 'sh' }, '--skip', 'sh')
    expect([(await apply()).code, ...(await world.live())]).toEqual([5, 2, 2, 1])

    await world.write({ max: 3 })
    const running = world.start(...world.applyAll, '--release-corrected', '--watch', '10m')
    await until('the watch', () => running.stderr.includes('watching old'))
    await world.write({ max: 4 })
    expect(await apply('--only-revert')).toMatchObject({ code: 1, stderr: expect.stringContaining('keeper undo') })
    expect(await world.live()).toEqual([3, 2, 1])
  },
)
