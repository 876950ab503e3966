/** Deploys ten processes, updates them, and publishes a broken version that goes back. `--stay` keeps all running. */

import { once } from 'node:events'
import { copyFile, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Machine } from './machine.js'
import { startTraffic, type Tally } from './traffic.js'

const COUNT = 10

const roleFile = (version: string): string => `away: 3
rollout: { watch: 2s }
deploy:
  count: ${COUNT}
  artefact: { from: ${version} }
  command: [node, web.mjs]
  ports: { http: 19000-19999 }
`

const machine = new Machine()
const interrupted = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interrupted.abort())
process.stdout.on('error', () => interrupted.abort())

/** Makes an artefact, and names it in the role file. */
async function release(version: string, page?: string): Promise<void> {
  const [artefact, roles] = [
    join(machine.folder, 'releases', version),
    join(machine.folder, 'config/_keeper/roles/shop'),
  ]
  for (const folder of [artefact, roles]) await mkdir(folder, { recursive: true })
  await copyFile(join(import.meta.dirname, 'web.js'), join(artefact, 'web.mjs'))
  if (page !== undefined) await writeFile(join(artefact, 'page.txt'), page)
  await writeFile(join(roles, 'web.yaml'), roleFile(version))
}

/** Waits until `count` rows of a command are as wanted. */
async function until(
  command: string,
  count: number,
  isWanted: (row: Record<string, unknown>) => unknown,
): Promise<void> {
  const deadline = performance.now() + 120_000
  while ((await machine.rows<Record<string, unknown>>(command)).filter(isWanted).length < count) {
    if (performance.now() > deadline) throw new Error(`keeper ${command} does not show what this example waits for`)
    await sleep(500, undefined, { signal: interrupted.signal })
  }
}

const allRun = (wanted: string): Promise<void> =>
  until('ps shop/web', COUNT, ({ up, version }) => up && version === wanted)

let stopTraffic: (() => Promise<Tally>) | undefined
try {
  console.log(`# Three keepers and two agents start in ${machine.folder}`)
  await machine.start()
  await until('host list', 2, ({ state }) => state === 'up')
  await machine.show('host list')

  console.log(`\n# config/_keeper/roles/shop/web.yaml\n${roleFile('web-1.0').trimEnd()}`)
  await release('web-1.0', 'Hello')
  await machine.show('apply config')
  await allRun('web-1.0')
  await machine.show('ps shop/web')

  console.log('\n# Version 1.1 goes to one process, then to the rest, while requests arrive')
  stopTraffic = await startTraffic(machine.endpoints, 50)
  await release('web-1.1', 'Hello again')
  await machine.show('plan config')
  await machine.show('apply config --wait 100%')

  console.log('\n# Version 1.2 lacks a file. The first process exits, and the change goes back')
  await release('web-1.2')
  await machine.show('apply config --wait 100%', 5)
  await allRun('web-1.1')
  await machine.show('logs web-0 --lines 24')
  await machine.show('ps shop/web')
  const { answered, refused } = await stopTraffic()
  console.log(`\n# ${answered} requests were answered, ${refused} refused`)

  if (process.argv.includes('--stay') && !interrupted.signal.aborted) {
    console.log(
      `\n# All runs until Ctrl-C. In another terminal:\nexport KEEPER_ENDPOINTS=${machine.endpoints.join(',')}`,
    )
    await once(interrupted.signal, 'abort')
  }
} catch (error) {
  if (!interrupted.signal.aborted) throw error
} finally {
  await stopTraffic?.()
  await machine.stop()
}
