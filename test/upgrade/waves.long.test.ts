/** Waves and restarts between this tree and 0.14.0, whose keepers store no verdicts. */

import { expect, onTestFinished, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { releases } from '../harness/older-keeper.js'
import { World } from '../sites/world.js'
import { describeReleases } from './site.js'

async function begin(program: string): Promise<World> {
  const world = await World.begin({ a: {}, old: { program } }, { waves: ['a', 'old'] })
  onTestFinished(() => world.end())
  await world.publish({ max: 1 })
  await world.populate(2)
  return world
}

describeReleases(
  (_release, built) => {
    test.skipIf(noCertificates()).each(['new', 'old'])(
      'the %s command line sends waves through both',
      async (which) => {
        const { program } = built()
        const world = await begin(program)
        const apply = async (room) => {
          await world.write(room)
          const args = [...world.applyAll, '--watch', '2s']
          return keeperCommand(args, { KEEPER_SITES: world.file }, which === 'old' ? program : undefined)
        }
        expect(await apply({ max: 2 })).toMatchObject({
          code: 0,
          stdout: expect.stringMatching(/a .*2\/2 applied · good for 2 s\n.*old .*2\/2 applied · good for 2 s\n/),
        })
        expect(await apply({ max: 3, refusedAt: 'old' })).toMatchObject({
          code: 5,
          stdout: expect.stringContaining('taken back at a, old'),
        })
        await world.allHave(2)
        await world.publish({ max: 2 })
        expect((await apply({ max: 4, refusedAt: 'a' })).code).toBe(5)
        await world.allHave(2)
      },
    )

    test.skipIf(noCertificates())('its keepers watch for as long as the command asks', async () => {
      const world = await begin(built().program)
      await world.write({ max: 2 })
      const running = world.start(...world.applyAll, '--skip', 'a', '--watch', '10m')
      await until('the watch', () => running.stderr.includes('watching old'))
      for (const one of world.site('old').processes) one.health(() => world.site('old').rooms[0].value.max !== 2)
      expect([await running.ended(), await world.live()]).toEqual([5, [1, 1]])
    })

    test.skipIf(noCertificates())('a restart at its keepers is ordered, and its result is unknown', async () => {
      const world = await begin(built().program)
      await world.write({ max: 1 }, { '_keeper/roles/push/web.yaml': 'deploy: { command: [/bin/true] }\n' })
      await world.site('old').command('apply', world.dir, '--source', 'config')
      await until('the instance', async () => (await world.site('old').command('ps')).includes('web-0'))
      expect(await world.run('restart', 'push/web', '--site', 'old')).toMatchObject({
        code: 6,
        stdout: expect.not.stringContaining('has restarted'),
        stderr: expect.stringContaining('the restart is ordered, but its result is unknown'),
      })
    })
  },
  releases.filter(({ version }) => version === '0.14.0'),
)
