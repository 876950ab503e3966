/** The state folder of a release's SDK opens in this tree's. The programs are the conformance drivers of both. */

import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { go } from '../harness/go.js'
import { saved } from '../sdk-conformance/cases/starting.js'
import { twoRuns } from '../sdk-conformance/cases/two-runs.js'
import { watching } from '../sdk-conformance/cases/watching.js'
import { Scene } from '../sdk-conformance/scene.js'
import { sdks } from '../sdk-conformance/sdks.js'
import { describeReleases, Site } from './site.js'

/** The first build of the Go driver compiles gRPC. */
const buildMs = 600_000

const drivers = {
  node: async (folder) => [process.execPath, join(folder, 'driver.mjs')],
  go: async (folder) => [await go(['tool', '-n', 'driver'], folder)],
}

describeReleases((_release, built) => {
  let site
  beforeAll(async () => {
    site = await Site.open(built(), 1, 'new')
    return () => site.end()
  }, buildMs)

  for (const { name, isThere, build } of sdks)
    test.runIf(isThere)(
      `a process with the ${name} SDK takes its newest good value`,
      { timeout: buildMs },
      async (context) => {
        const { cluster, folder } = site.deployment
        const old = { name: 'old', command: await drivers[name](join(built().folder, 'test/sdk-conformance', name)) }
        const sdk = { name, command: await build(folder) }
        const scene = new Scene(cluster.endpoints, folder)
        context.onTestFinished(() => scene.end())
        const [reaching, noKeeper] = await twoRuns(scene)
        // The release keeps the value of its start beside a pushed one.
        const { room, revision: started } = await watching(scene, old, { room: { n: 1 } }, reaching)
        await saved(scene, started)
        const revision = await scene.publish({ room: { n: 2 } })
        await saved(scene, revision)
        await room.kill()

        const alone = await scene.join(sdk, 'room/a', noKeeper)
        const watched = await alone.ask('watch', { name: scene.name('room') })
        expect(watched).toMatchObject({ value: { n: 2 }, revision, from: 'last-good' })
      },
    )
})
