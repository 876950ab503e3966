/**
 * Follows docs/operating/production.md with the tutorial's files, on hosts with systemd and without Node. Then it adds a
 * host, renews, restores, and gives install.sh bad input.
 */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { stepsOf } from '../docs/blocks.js'
import { textOf, tutorial } from '../docs/pages.js'
import { blocksFor } from '../docs/tested-blocks.js'
import { until } from '../harness/keeper-process.js'
import { SystemdHosts } from '../harness/systemd-hosts.js'
import { toolSets } from '../harness/tool-sets.js'
import { writeTree } from '../harness/tree.js'
import {
  archiveName,
  archiveTop,
  bootsHosts,
  forThisMachine,
  packageName,
  packSdk,
  packThisTree,
  writeChecksum,
  writeVariant,
} from './archives.js'
import { Fleet, keepers } from './fleet.js'
import { installMs } from './packages.js'

const blocks = blocksFor('docs/operating/production.md', import.meta.filename).map(forThisMachine)
const [install, access, packService, role, deploy, change, undo, endHold] = blocks
const [add, backup, restore] = blocksFor('docs/operating/keepers.md', import.meta.filename)
const [renew] = blocksFor('docs/operating/certificates.md', import.meta.filename)
/** The files of the tutorial, as it leaves them. */
const tutorialFiles = Object.fromEntries(
  stepsOf(textOf(tutorial)).flatMap((step) => (step.kind === 'file' ? [[step.path, step.text]] : [])),
)
const all = [1, 2, 3, 4, 5, 6]
const INSTALL_MS_MAX = 30_000

test('the page has the blocks that the hosts follow', () => {
  expect(blocks).toHaveLength(8)
  expect(install).toContain(archiveName)
})

describe.runIf(bootsHosts)('on hosts with systemd', { timeout: 400_000 }, () => {
  let hosts: SystemdHosts
  let fleet: Fleet
  const inHome = (name: string) => join(hosts.home, name)
  const versionsOn = async (host: number) => (await hosts.on(host, 'ls /opt/keeper/versions')).split('\n')
  const stateOf = async (host: number) => [
    await fleet.pidOf(host),
    await hosts.on(host, 'readlink /usr/local/bin/keeper; ls /opt/keeper /etc/keeper; keeper --version'),
  ]

  beforeAll(async () => {
    hosts = new SystemdHosts()
    fleet = new Fleet(hosts)
    await Promise.all([packThisTree(hosts.home), packSdk(hosts.home)])
    await writeTree(hosts.home, { ...tutorialFiles, '.npmrc': 'offline=true\n' })
    await hosts.type(`sha256sum -c ${archiveName}.sha256; tar -xzf ${archiveName}`)
    hosts.link('keeper', inHome(`${archiveTop}/bin/keeper`))
    // Each family of tools gets a keeper and an agent.
    for (const host of all) await hosts.add(host, { tools: toolSets[(host - 1) % toolSets.length] })
  }, installMs)
  afterAll(() => hosts?.close(), installMs)

  test('the hosts have no Node, no npm and no route out', async () => {
    for (const host of all)
      expect(await hosts.on(host, 'command -v node || command -v npm || ip route show default')).toBe('')
  })

  test('the page leads to a closed cluster with the service of the tutorial', async () => {
    const output = await hosts.type(install, 'BusyBox')
    expect(output.match(/^install.sh: \S+ runs .*/gm)).toEqual([
      expect.stringMatching(/keeper.service .* waits for its peers 10.0.0.2 .*, 10.0.0.3 /),
      expect.stringMatching(/keeper.service .* waits for its peers 10.0.0.3 /),
      expect.stringMatching(/keeper.service .* is ready$/),
      ...Array(2).fill(expect.stringMatching(/keeper-agent.service .* once you publish an access file/)),
    ])
    await expect(fleet.admin('keeper kv put job early')).rejects.toThrow(/E_UNAUTHENTICATED|E_PERMISSION/)
    await hosts.type(access)
    await hosts.type(packService)
    await writeTree(inHome('config'), { '_keeper/roles/push/room.yaml': role })
    await fleet.follow(deploy)
    for (const host of [4, 5]) expect(await fleet.programsOn(host)).toHaveLength(1)
    for (const host of [1, 2, 3, 4, 5]) expect(await hosts.on(host, 'ls -d /tmp/tmp.* 2>/dev/null || :')).toBe('')
  })

  test('the token of the pipeline changes the config and undoes that, without a restart and without other rights', async () => {
    const programs = () => Promise.all([4, 5].map((host) => fleet.programsOn(host)))
    const before = await programs()
    for (const block of [change, undo, endHold]) await fleet.follow(block)
    expect(await programs()).toEqual(before)
    await expect(fleet.admin('keeper kv put job early --token-file ci.token')).rejects.toThrow(/E_PERMISSION/)
  })

  test('a program does not get the Node of its agent', async () => {
    for (const host of [4, 5])
      for (const pid of await fleet.programsOn(host))
        expect(await hosts.on(host, `cat /proc/${pid}/environ`)).not.toContain('/opt/keeper')
  })

  test('a host is added in under 30 s, and its agent is connected', async () => {
    await fleet.admin(add)
    const startMs = performance.now()
    await fleet.copy(6, [`${archiveName}*`], 'h3')
    const ran = await fleet.install(6, archiveName)
    const tookMs = performance.now() - startMs
    console.log(`copying and installing a host took ${(tookMs / 1000).toFixed(1)} s`)
    expect(ran).toEqual({ code: 0, output: expect.stringMatching(/and is connected\n$/) })
    expect(tookMs).toBeLessThan(INSTALL_MS_MAX)
    expect(await fleet.admin('keeper host list')).toMatch(/^h3 +up/m)
  })

  test('renewing certificates, or installing the same archive, restarts nothing and keeps the options', async () => {
    const pids = await Promise.all(all.map((host) => fleet.pidOf(host)))
    const certificates = await hosts.on(1, 'echo "# mine" >> /etc/keeper/keeper.yaml; cat /etc/keeper/backup.pem')
    const output = await hosts.type(renew, 'uutils')
    expect(output.match(/ and is (?:ready|connected)$/gm), output).toHaveLength(all.length)
    expect(await hosts.on(1, 'cat /etc/keeper/backup.pem')).not.toBe(certificates)
    expect(await hosts.on(1, 'tail -n 1 /etc/keeper/keeper.yaml')).toBe('# mine')
    for (const host of [1, 2, 3, 4]) await fleet.copy(host, [`${archiveName}*`])
    expect(await fleet.install(1, archiveName)).toMatchObject({ code: 0 })
    expect(await Promise.all(all.map((host) => fleet.pidOf(host)))).toEqual(pids)
  })

  test('each keeper has a backup timer, and its backup restores the cluster', async () => {
    await fleet.admin('keeper kv put job saved')
    for (const host of [2, 3])
      await hosts.on(host, 'systemctl start keeper-backup; test -s /var/lib/keeper-backup/latest.snapshot')
    for (const host of keepers) await hosts.on(host, 'systemctl is-active keeper-backup.timer')
    await fleet.admin(`${backup}\nkeeper kv put job lost\n${restore}`)
    await fleet.untilKeepersReady()
    expect(await fleet.admin('keeper kv get job')).toBe('saved\n')
  })

  test('a keeper, its timer, an agent and its program come back after a reboot', async () => {
    await Promise.all([2, 5].map((host) => hosts.reboot(host)))
    await fleet.untilKeepersReady()
    await fleet.eventually(
      'test "$(keeper ps | grep -c "room-.* healthy")" = 2; keeper host list | grep "10.0.0.5 *up"',
    )
    expect(await hosts.on(2, 'systemctl is-active keeper-backup.timer')).toBe('active')
  })

  test('bad input changes nothing, with each family of tools', async () => {
    const archive = readFileSync(inHome(archiveName))
    const other = process.arch === 'x64' ? 'arm64' : 'x64'
    for (const name of ['cut', 'unsigned', 'damaged'])
      writeFileSync(inHome(`bad-${name}`), archive.subarray(0, 2 ** 20))
    await hosts.type(`cp ${archiveName}.sha256 bad-cut.sha256; cp ${archiveName} bad-sum; echo 0 > bad-sum.sha256
        mkdir keeper-9-linux-${other}; tar -czf bad-arch keeper-9-linux-${other}; echo text > bad-text`)
    for (const name of ['damaged', 'arch', 'text']) writeChecksum(inHome(`bad-${name}`))
    const reasons = {
      'bad-cut': 'does not match its checksum',
      'bad-sum': 'holds no SHA-256 checksum',
      'bad-unsigned': 'bad-unsigned.sha256 is missing',
      'bad-damaged': 'cannot unpack',
      'bad-arch': `is for ${other}, and this host is ${process.arch}`,
      'bad-text': 'is not an archive of Keeper',
      'bad-nothing': 'there is no file',
      [packageName]: 'needs node and npm on the PATH: use keeper-VERSION-linux-ARCH.tar.gz',
      '--back': 'no version before',
    }
    for (const host of keepers) {
      await fleet.copy(host, ['bad-*', packageName])
      const before = await stateOf(host)
      for (const [word, reason] of Object.entries(reasons))
        expect(await fleet.install(host, word)).toEqual({ code: 1, output: expect.stringContaining(reason) })
      expect(await stateOf(host)).toEqual(before)
      expect(await versionsOn(host)).toHaveLength(1)
    }
  })

  test('a full disk changes nothing', async () => {
    await writeVariant(hosts.home, 'next', '// another build')
    for (const host of [1, 2, 3, 4]) await fleet.copy(host, ['next*'])
    const before = await stateOf(1)
    for (const [folder, reason] of [
      ['/opt/keeper/versions', 'is too full'],
      ['/etc/keeper', 'cannot write /etc/keeper/'],
    ]) {
      await hosts.on(1, `mkdir /small; mount -t tmpfs -o size=128k tmpfs /small`)
      if (folder === '/etc/keeper') await hosts.on(1, 'cp -a /etc/keeper/. /small; cat /dev/zero > /small/full || :')
      // Only install.sh sees the small disk.
      const script = `unshare --mount sh -c 'mount --bind /small ${folder}; sh cluster/*/install.sh next'`
      expect(await hosts.attemptOn(1, script)).toEqual({ code: 1, output: expect.stringContaining(reason) })
      expect(await hosts.on(1, 'find /small -name "*.new" -o -size 0 -type f; umount /small; rmdir /small')).toBe('')
    }
    expect(await stateOf(1)).toEqual(before)
  })

  test('an install that is killed leaves the old version running, and the next one finishes', async () => {
    const [pid, programs] = [await fleet.pidOf(4), await fleet.programsOn(4)]
    const killedAt = (condition: string, path = '$PATH') =>
      hosts.on(
        4,
        `PATH=${path} setsid sh cluster/*/install.sh next >/dev/null 2>&1 &
          until ${condition}; do kill -0 $!; sleep 0.02; done; kill -9 -$!; flock /run/keeper-install.lock true`,
      )
    await killedAt('[ -d /opt/keeper/draft/*/lib ]')
    expect(await versionsOn(4)).toHaveLength(1)
    // This systemctl holds the install between the change of the link and the restart.
    const holding = '#!/bin/sh\n[ "$1" != restart ] || { : > /root/held; sleep 60; }\nexec /usr/bin/systemctl "$@"\n'
    writeFileSync(hosts.pathOn(4, '/root/systemctl'), holding, { mode: 0o755 })
    await killedAt('[ -e /root/held ]', '/root:$PATH')
    expect(await fleet.pidOf(4)).toBe(pid)
    expect(await fleet.install(4, '')).toEqual({ code: 0, output: expect.stringContaining('does not run') })
    expect(await fleet.pidOf(4)).toBe(pid)

    const adopted = `is connected, with ${programs.length} of ${programs.length} processes adopted`
    expect(await fleet.install(4, 'next')).toEqual({ code: 0, output: expect.stringContaining(adopted) })
    expect(await fleet.pidOf(4)).not.toBe(pid)
    expect(await fleet.programsOn(4)).toEqual(programs)
    expect(await hosts.on(4, 'ls /opt/keeper')).toBe('previous\nversions')
  })

  test('a version that does not get ready is taken back, and the journal says why', async () => {
    const crash = `if (/^(serve|agent)$/.test(process.argv[2])) throw new Error('a planted fault')`
    await writeVariant(hosts.home, 'broken', crash)
    const programs = await fleet.programsOn(4)
    for (const host of [2, 4]) {
      await fleet.copy(host, ['broken*'])
      const node = await fleet.nodeOf(host)
      const ran = await fleet.install(host, 'broken')
      expect(ran).toEqual({ code: 1, output: expect.stringMatching(/a planted fault.*This host runs \S+ again/s) })
      expect(await fleet.nodeOf(host)).toBe(node)
    }
    expect(await fleet.programsOn(4)).toEqual(programs)
  })

  test('an interrupted install is taken back by the next, and an interrupted --back keeps its direction', async () => {
    // This systemctl kills the install after its restart.
    const killing = '#!/bin/sh\n/usr/bin/systemctl "$@" || exit\n[ "$1" != restart ] || kill -9 0\n'
    writeFileSync(hosts.pathOn(4, '/root/systemctl'), killing, { mode: 0o755 })
    const killed = (words: string) => hosts.attemptOn(4, `PATH=/root:$PATH setsid -w sh cluster/*/install.sh ${words}`)
    const node = await fleet.nodeOf(4)
    expect((await killed('--back')).code).not.toBe(0)
    expect(await fleet.install(4, '--back')).toMatchObject({ code: 0 })
    expect(await fleet.nodeOf(4)).not.toBe(node)
    expect(await fleet.install(4, '--back')).toMatchObject({ code: 0 })

    expect((await killed('broken')).code).not.toBe(0)
    const ran = await fleet.install(4, 'broken')
    expect(ran).toEqual({ code: 1, output: expect.stringMatching(/a planted fault.*This host runs \S+ again/s) })
    expect(await fleet.nodeOf(4)).toBe(node)
  })

  test('a fault in the options restarts nothing, and a checksum may have another form', async () => {
    const pid = await fleet.pidOf(1)
    await hosts.on(
      1,
      'cp /etc/keeper/keeper.yaml good.yaml; echo "SHA256 (a) = $(tr a-f A-F < next.sha256)" > sum; mv sum next.sha256',
    )
    for (const [line, reason] of [
      ['clientCertAuht: true', 'unknown option'],
      ['clientCrlFile: /no.pem', 'does not exist'],
    ]) {
      await hosts.on(1, `echo '${line}' >> /etc/keeper/keeper.yaml`)
      expect(await fleet.install(1, 'next')).toEqual({ code: 1, output: expect.stringContaining(reason) })
      await hosts.on(1, 'cp good.yaml /etc/keeper/keeper.yaml')
    }
    expect(await fleet.pidOf(1)).toBe(pid)
  })

  test('a version is removed only when no link leads to it and nothing runs from it', async () => {
    await writeVariant(hosts.home, 'third', '// a third build')
    await fleet.copy(4, ['third*'])
    const first = await hosts.on(4, 'readlink /opt/keeper/previous')
    const node = first.replace('bin/keeper', 'node/bin/node')
    await hosts.on(4, `systemd-run --unit=user ${node} -e 'setInterval(() => {}, 1000)'`)
    expect((await fleet.install(4, 'third')).output.match(/removed the unused version/g)).toHaveLength(1)
    await hosts.on(4, `${first} --version; systemctl stop user`)
    expect((await fleet.install(4, 'third')).output).toContain(`removed the unused version ${first.split('/')[4]}`)
    expect(await versionsOn(4)).toHaveLength(2)
  })

  test('a keeper that the quorum needs is not restarted', async () => {
    const before = await stateOf(1)
    await hosts.on(3, 'systemctl stop keeper')
    const ran = await fleet.install(1, 'next')
    expect(ran).toEqual({ code: 1, output: expect.stringMatching(/no write reaches 10.0.0.3.*E_QUORUM_AT_RISK/) })
    expect(await stateOf(1)).toEqual(before)
    // A keeper of a formed cluster does not wait for all founders, so its install waits until it is ready.
    await hosts.on(2, 'systemctl stop keeper')
    expect(await fleet.install(2, '')).toEqual({ code: 0, output: expect.stringMatching(/is ready\n$/) })
    // The keeper that is down costs no quorum.
    expect(await fleet.install(3, 'next')).toEqual({ code: 0, output: expect.stringMatching(/is ready\n$/) })
  })

  test('two hosts that upgrade at the same moment take turns, and leave no token', async () => {
    await hosts.on(2, 'sh cluster/*/install.sh next; sh cluster/*/install.sh --back')
    const tokens = () => fleet.admin('keeper token list | grep -c valid')
    const before = await tokens()
    // This systemctl holds the first host in its turn, so that the other one meets it however late it comes.
    const holding =
      '#!/bin/sh\n[ "$1" != restart ] || until [ -e /root/go ]; do sleep 0.1; done\nexec /usr/bin/systemctl "$@"\n'
    const pair = [1, 2]
    const installs = pair.map((host) => {
      writeFileSync(hosts.pathOn(host, '/root/systemctl'), holding, { mode: 0o755 })
      writeFileSync(hosts.pathOn(host, '/root/said'), '')
      return hosts.attemptOn(
        host,
        `trap 'cat /root/said' EXIT; PATH=/root:$PATH sh cluster/*/install.sh next >/root/said 2>&1`,
      )
    })
    const waits = (host: number) => readFileSync(hosts.pathOn(host, '/root/said'), 'utf8').includes('it is the turn of')
    try {
      await until('a host that waits for its turn', () => pair.some(waits))
    } finally {
      for (const host of pair) writeFileSync(hosts.pathOn(host, '/root/go'), '')
    }
    const both = await Promise.all(installs)
    expect(both).toEqual(Array(2).fill({ code: 0, output: expect.stringContaining('and is ready') }))
    expect(both.filter(({ output }) => output.includes('it is the turn of'))).toHaveLength(1)
    expect(await tokens()).toBe(before)
    expect(await fleet.admin('keeper kv get _keeper --prefix')).toBe('')
  })

  test('a cluster of two restarts only with --force, and a host may be keeper and agent', async () => {
    await fleet.admin('keeper member remove 10.0.0.3')
    await fleet.admin('keeper init add cluster --agents 10.0.0.1; keeper apply cluster/admin/access --source access')
    await fleet.copy(1, [])
    expect(await fleet.install(1, '')).toEqual({ code: 0, output: expect.stringContaining('is connected') })
    const pid = await fleet.pidOf(1)
    const refused = await fleet.install(1, '--back')
    expect(refused).toEqual({ code: 1, output: expect.stringMatching(/a cluster of 2 .*--force/) })
    expect(await fleet.pidOf(1)).toBe(pid)
    const forced = await fleet.install(1, '--back --force')
    expect(forced).toEqual({ code: 0, output: expect.stringMatching(/is connected.*and is ready/s) })
    expect(await fleet.pidOf(1)).not.toBe(pid)
  })
})
