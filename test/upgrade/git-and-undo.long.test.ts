import { expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { Origin } from '../harness/git.js'
import { withFolder } from '../harness/keeper-process.js'
import { releaseOf } from '../harness/older-keeper.js'
import { describeReleases, newKeyFile, Site } from './site.js'

const files = (till: number, gate: number) => ({
  'shop/till.yaml': `n: ${till}\npassword: \${secret:redis}\n`,
  'shop/gate.yaml': `n: ${gate}\n`,
})

describeReleases(
  (_release, built) => {
    test('what a released keeper has published is protected and undone, and its rotation is not skipped', () =>
      withFolder(async (folder) => {
        const site = await Site.begin(built(), 1, 'released', ['--secret-key-file', await newKeyFile(folder)])
        const keeper = async (...args: string[]) => {
          const { code, stdout, stderr } = await keeperCommand(args, site.deployment.env)
          return `${code} ${stdout}${stderr}`
        }
        const origin = new Origin(folder)
        const first = origin.clone('first').commit(files(1, 1)).push()
        const second = origin.clone('second')
        await site.putSecret('redis', 'one')
        await site.run('apply --source git', first.config)
        await site.run('apply --source git', first.commit(files(2, 2)).config)
        await site.putSecret('redis', 'two')
        await site.restartAsNew('n1')
        expect(await keeper('apply', second.commit(files(1, 5)).config, '--source', 'git')).toMatch(/^4 .*never seen/s)
        expect(await keeper('undo')).toMatch(/^4 .*the secret redis changed after/s)
        expect(await keeper('undo', 'shop/gate')).toMatch(/^0 .*which stay: shop\/till/s)
      }))
  },
  [releaseOf('0.12.0')],
)
