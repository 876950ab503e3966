/**
 * An agent on a host whose tools are BusyBox's, or uutils'. The agent and its programs have a mount namespace, where
 * a folder of such tools replaces /usr/bin and /bin. BUSYBOX and UUTILS_COREUTILS name other builds than Debian's.
 */

import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'vitest'
import { exists, signal } from '../../agent/src/system/proc.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const keeper = join(import.meta.dirname, '../../keeper/bin/keeper.js')
const { BUSYBOX = '/bin/busybox', UUTILS_COREUTILS = '/usr/bin/coreutils' } = process.env
const mayMount = spawnSync('unshare', ['--mount', 'true']).status === 0
const linesOf = (file, ...args) => execFileSync(file, args, { encoding: 'utf8' }).trim().split('\n')

/** Each set has one program with many names, and takes other tools from this machine. */
const toolSets = {
  BusyBox: {
    program: BUSYBOX,
    names: () => [...linesOf(BUSYBOX, '--list').filter((name) => name !== 'grep'), 'busybox'],
    others: {},
    // `grep -z` is an option of the build, which Debian has chosen.
    scripts: { grep: '#!/bin/sh\ncase $1 in -*z*) exit 2 ;; esac\nexec /usr/bin/busybox grep "$@"\n' },
  },
  uutils: {
    program: UUTILS_COREUTILS,
    names: () => 'cat chmod chown cp dd env mkdir mkfifo mv readlink rm seq sleep stat timeout tr'.split(' '),
    // The other tests have dash.
    others: { sh: 'bash', setsid: 'setsid', grep: 'grep', getent: 'getent' },
    scripts: {},
  },
}

/** Writes a program that runs `keeper` with only these tools. */
function keeperWith(folder, { program, names, others, scripts }) {
  const bin = join(folder, 'bin')
  fs.mkdirSync(bin)
  fs.copyFileSync(program, join(bin, 'tools'))
  for (const name of new Set(names())) fs.linkSync(join(bin, 'tools'), join(bin, name))
  for (const [name, own] of Object.entries(others))
    fs.copyFileSync(linesOf('sh', '-c', `command -v ${own}`)[0], join(bin, name))
  for (const [name, text] of Object.entries(scripts)) fs.writeFileSync(join(bin, name), text, { mode: 0o755 })
  fs.writeFileSync(join(bin, 'node'), '')
  const places = [...new Set(['/usr/bin', '/bin'].map((one) => fs.realpathSync(one)))]
  const mounts = places.map((place) => `mount --rbind "$0" ${place}`).reverse()
  const script = `mount --bind "$1" "$0/node" && ${mounts.join(' && ')} && shift && PATH=/usr/bin exec node "$@"`
  return ['--mount', 'sh', '-c', script, bin, process.execPath, keeper]
}

const programs = {
  'srv/app/.hidden': 'hidden\n',
  'srv/app/sub/page': 'page\n',
  'config/shop/files.json': '{ "text": "rendered\\n" }',
}
const sh = (script, more = {}) => ({ deploy: { command: ['sh', '-c', script], user: 'nobody', ...more } })

for (const [name, tools] of Object.entries(toolSets))
  describe.skipIf(!mayMount || !fs.existsSync(tools.program)).concurrent(`with the tools of ${name}`, () => {
    test('an agent keeps logs, exit codes, copies, data and slots', async ({ expect, onTestFinished }) => {
      const site = await Deployment.begin(1)
      onTestFinished(() => site.end())
      await writeTree(site.folder, programs)
      fs.symlinkSync('nowhere', join(site.folder, 'srv/app/link'))
      // The data of another user, with a link to a file outside.
      const data = join(site.folder, 'h1/data/shop,files,files-0')
      await writeTree(data, { 'sub/old': 'old\n' })
      fs.symlinkSync(join(site.folder, 'srv/app/.hidden'), join(data, 'link'))
      // A folder in its place makes a log unwritable.
      const blocked = join(site.folder, 'h1/processes/shop,blocked,blocked-0/log')
      const withTools = keeperWith(site.folder, tools)
      const options = ['--name', 'h1', '--data-dir', 'h1', '--allow-user', 'nobody', '--allow-dir', 'srv']
      const env = { ...process.env, ...site.env, KEEPER_TTL_MS: '6000', KEEPER_STATE_DIR: join(site.folder, 'state') }
      site.agents.set('h1', spawn('unshare', [...withTools, 'agent', ...options], { cwd: site.folder, env }))
      const log = async (one) => (await site.keeper('logs', one, '--lines', '100000')).stdout
      const reasons = async (role) => (await site.placements(`shop/${role}`)).map(({ reason }) => reason).join()
      const said = 'cat .hidden sub/page conf; readlink link; ulimit -n; cat {data}/sub/old'
      const escapes = `trap '' TERM; (setsid sleep 600 & echo "escaped $!"); exec sleep 600`
      await site.apply({
        floods: sh('seq 100000; exec sleep 600', { logs: { size: 100_000, keep: 20 } }),
        exits: sh('[ -e {data}/ran ] && exec sleep 600; echo > {data}/ran; echo why; exit 137', { data: true }),
        blocked: sh(
          'until [ -e go ]; do sleep 0.1; done; seq 1000000; echo > {data}/on; while sleep 0.1; do echo later; done',
          { data: true },
        ),
        dies: sh('kill -KILL $$'),
        greedy: sh('true', { limits: { openFiles: 2 ** 30 } }),
        files: sh(`${said}; echo new > {data}/sub/old && echo written; exec sleep 600`, {
          artefact: { from: 'app' },
          render: { 'shop/files#/text': 'conf' },
          limits: { openFiles: 123 },
          data: true,
        }),
        wrapped: { slots: 1 },
        holds: { slots: 1, stop: '1s', ...sh(escapes, { render: {} }) },
      })

      const numbers = Array.from({ length: 100_000 }, (_, at) => `${at + 1}\n`).join('')
      await expect.poll(async () => (await log('floods-0')).endsWith(numbers)).toBe(true)
      expect(fs.existsSync(join(site.folder, 'h1/processes/shop,floods,floods-0/log.2'))).toBe(true)
      // The second run is silent, and its end must leave the lines of the first.
      await expect.poll(() => log('exits-0')).toMatch(/\nwhy\n.*exit code 137.*started pid/s)
      await site.keeper('stop', 'exits-0')
      await expect.poll(() => log('exits-0')).toMatch(/\nwhy\n.*exit code 137.*killed by SIGTERM/s)
      await expect.poll(() => reasons('dies')).toContain('killed by SIGKILL')
      await expect.poll(() => log('greedy-0')).toMatch(/openFiles is 1073741824, but the agent may open only \d+/)
      await expect.poll(() => log('files-0')).toContain('\nhidden\npage\nrendered\nnowhere\n123\nold\nwritten\n')
      const owners = [join(data, 'link'), join(site.folder, 'srv/app/.hidden')].map((one) => fs.lstatSync(one).uid)
      expect(owners).toEqual([fs.statSync(data).uid, 0])

      await expect.poll(() => log('blocked-0')).toContain('started pid')
      fs.rmSync(blocked)
      fs.mkdirSync(blocked)
      fs.writeFileSync(join(site.folder, 'srv/go'), '')
      await expect.poll(() => fs.existsSync(join(data, '../shop,blocked,blocked-0/on'))).toBe(true)
      fs.rmdirSync(blocked)
      await expect.poll(() => log('blocked-0')).toMatch(/lines are lost above.*\nlater\n/s)

      await expect.poll(() => log('holds-0')).toContain('escaped')
      await expect.poll(() => site.scripts('guard')).toHaveLength(1)
      const pids = [...(await log('holds-0')).matchAll(/(?:pid|escaped) (\d+)/g)].map(([, pid]) => Number(pid))
      await site.killAgent('h1')
      expect(pids.slice(-2).map(exists)).toEqual([true, true])
      await expect.poll(() => pids.filter(exists)).toEqual([])

      // `keeper exec` passes a signal on, and takes the tree of a slot's holder along when it is killed.
      const command = `trap 'echo got' USR1 USR2; sh -c 'trap "" USR2; echo $$; exec sleep 600' & until wait; do :; done`
      const args = [...withTools, 'exec', '--as', 'cluster=shop,role=wrapped,instance=w-0', '--', 'sh', '-c', command]
      const wrapper = spawn('unshare', args, { env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
      onTestFinished(() => void signal(-wrapper.pid, 'SIGKILL'))
      const nextLine = async () => String((await once(wrapper.stdout, 'data'))[0]).trim()
      const sleeper = Number(await nextLine())
      signal(-wrapper.pid, 'SIGUSR2')
      expect(await nextLine()).toBe('got')
      signal(wrapper.pid, 'SIGUSR1')
      expect([await nextLine(), exists(sleeper)]).toEqual(['got', true])
      wrapper.kill('SIGKILL')
      await expect.poll(() => exists(sleeper)).toBe(false)
    })
  })
