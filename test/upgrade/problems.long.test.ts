import { expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { describeReleases, Site } from './site.js'

describeReleases((_release, built) => {
  test('`status --check` fails while one of its keepers is a member, whichever keeper is asked', async () => {
    const { cluster } = (await Site.begin(built(), 3, 'released')).deployment
    const check = (name) => keeperCommand(['status', '--check', '--endpoints', cluster.process(name).endpoint])
    const upgrade = (name) => cluster.kill(name, 'SIGTERM').then(() => cluster.start(name, { program: undefined }))
    const soon = (name) => expect.poll(() => check(name), { timeout: 30_000, interval: 500 })
    expect(await check('n1')).toMatchObject({ code: 1, stdout: expect.stringContaining('keeps no list of problems') })
    await upgrade('n1')
    await soon('n1').toMatchObject({ code: 1, stdout: expect.stringContaining('reports no problems: n2, n3') })
    for (const name of ['n2', 'n3']) await upgrade(name)
    await soon('n1').toMatchObject({ code: 0 })
  })
})
