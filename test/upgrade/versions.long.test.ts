/** The lists, the status and the page show which keepers and agents an upgrade has reached. */

import { expect, onTestFinished, test } from 'vitest'
import { version } from '../../keeper/src/base/version.js'
import { chromiumPath, launchBrowser, visit } from '../console/browser.js'
import { keeperCommand } from '../harness/command-line.js'
import { describeReleases, eventually, outputOf, Site } from './site.js'

const thisProgram = new URL('../../keeper/bin/keeper.js', import.meta.url).pathname

describeReleases((_release, built) => {
  test('each version shows during an upgrade, and the release’s save counts as a backup after it', async () => {
    const site = await Site.begin(built(), 3, 'released')
    const { deployment } = site
    const { cluster } = deployment
    const run = (words: string) => keeperCommand(words.split(' '), { KEEPER_ENDPOINTS: cluster.endpoints[0] })
    const rows = async (words: string) =>
      (await run(`${words} --output json`)).stdout.split('\n').flatMap((line) => (line ? JSON.parse(line) : []))
    const keepers = async () => (await rows('member list')).map(({ runningVersion }) => runningVersion)
    const agents = async () => (await rows('host list')).map((host) => host.version)
    const old = built().listedVersion

    await expect.poll(async () => new Set(await keepers()).has(''), eventually).toBe(false)
    expect((await run('member list')).stderr).toBe('')
    await site.restartAsNew('n1')
    await expect.poll(keepers, eventually).toEqual([version, old, old])
    const note = `mixed versions · ${old} on keepers n2, n3 · ${version} on keeper n1\n`
    expect(await run('member list')).toMatchObject({ stdout: expect.stringContaining(version), stderr: note })
    expect((await run('status')).stdout).toContain(note)
    expect(await site.run('member list')).toContain(version)
    const saved = await run(`snapshot save --out ${site.path('mixed')} --output json`)
    expect([JSON.parse(outputOf(saved)).recorded, saved.stderr]).toEqual([true, ''])

    await site.restartAsNew('n2')
    await cluster.kill('n3', 'SIGKILL')
    await expect.poll(keepers, eventually).toEqual([version, version, ''])
    expect(await run('member list')).toMatchObject({ stdout: expect.stringMatching(/n3 .* unknown +away/), stderr: '' })
    await cluster.start('n3', { program: undefined })
    await expect.poll(keepers, eventually).toEqual([version, version, version])

    let saves = 0
    const afterSave = async () => {
      await site.run('snapshot save', site.path(`saved-${saves++}`))
      return (await rows('status'))[0].lastBackupMs
    }
    await expect.poll(afterSave, eventually).toBeGreaterThan(0)

    await Promise.all([deployment.startAgent('h1'), deployment.startAgent('h2', [], {}, thisProgram)])
    await expect.poll(agents, eventually).toEqual([old, version])
    const hosts = await run('host list')
    expect(hosts.stdout.split('\n').map((line) => line.split(' ').at(-1))).toEqual(['VERSION', old, version, ''])
    expect(hosts.stderr).toBe(`mixed versions · ${old} on agent h1 · ${version} on keepers n1, n2, n3; agent h2\n`)
    expect((await run('member list')).stderr).toBe(hosts.stderr)
    expect(await rows('status')).toMatchObject([{ mixedVersions: true }])

    if (chromiumPath) {
      const browser = await launchBrowser()
      onTestFinished(() => browser.close())
      const tab = await visit(browser, cluster.process('n1').ready.http)
      for (const view of ['', 'hosts']) {
        await tab.go(view)
        if (view === 'hosts') await tab.shows(old, 'td')
        await tab.shows('The versions are mixed.')
        await tab.shows(`Version ${old}: agent h1`)
        await tab.shows(`Version ${version}: keepers n1, n2, n3 · agent h2`)
        await tab.fitsPhone(`versions-${view || 'now'}`)
      }
      expect(tab.faults).toEqual([])
    }

    await deployment.killAgent('h1', 'SIGTERM')
    await expect.poll(agents, eventually).toEqual(['', version])
    await deployment.startAgent('h1', [], {}, thisProgram)
    await expect.poll(agents, eventually).toEqual([version, version])
    expect((await run('host list')).stderr).toBe('')
    expect((await run('status')).stdout).not.toContain('mixed')
  })
})
