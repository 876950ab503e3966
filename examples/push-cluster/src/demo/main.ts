/** `npm run push-cluster`: starts the cluster and its phones, and plays scenes. */

import { spawnSync } from 'node:child_process'
import { createInterface } from 'node:readline'
import { parseArgs } from 'node:util'
import { until } from './ask.js'
import { Cluster } from './cluster.js'
import { measurements, type Scene, scenes } from './scenes.js'
import { World } from './world.js'

const playable = new Map(Object.entries({ ...scenes, ...measurements }))
const menuLine = ([name, { title }]: [string, { title: string }]): string => `  ${name.padEnd(16)}${title}`
const menu = [...[...playable].map(menuLine), menuLine(['all', { title: 'the first eight' }])].join('\n')

const usage = `Usage: npm run push-cluster -- [--phones 2000] [--rate 200] [--go] [--keep] [SCENE...]

Starts a push cluster on this machine. With scenes, it plays them and ends. Without, it reads their names from its input.

  --phones N      simulated phones, 100 to 5000
  --rate N        unicasts a second, 1 to 5000
  --go            two of the four rooms are Go programs; needs Go 1.27 or newer
  --keep          leaves the folder with the logs behind

Scenes:
${menu}

Examples:
  npm run push-cluster
  npm run push-cluster -- kill-register
  npm run push-cluster -- --phones 200 all
  npm run push-cluster -- --go new-version`

function scenesOf(names: readonly string[]): [string, Scene][] {
  return names.flatMap((name): [string, Scene][] => {
    if (name === 'all') return Object.entries(scenes)
    const scene = playable.get(name)
    if (!scene) throw new Error(`there is no scene "${name}". These are the scenes:\n${menu}`)
    return [[name, scene]]
  })
}

function numberOf(option: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  throw new Error(`--${option}: expected ${min} to ${max}, got "${text}"`)
}

function quit(code: number, message: string): never {
  console[code === 0 ? 'log' : 'error'](message)
  process.exit(code)
}

function readOptions(): { phones: number; rate: number; go: boolean; keep: boolean; wanted: [string, Scene][] } {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        phones: { type: 'string', default: '2000' },
        rate: { type: 'string', default: '200' },
        go: { type: 'boolean', default: false },
        keep: { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h' },
      },
    })
    if (values.help) quit(0, usage)
    const [phones, rate] = [numberOf('phones', values.phones, 100, 5_000), numberOf('rate', values.rate, 1, 5_000)]
    return { phones, rate, go: values.go, keep: values.keep, wanted: scenesOf(positionals) }
  } catch (error) {
    quit(2, (error as Error).message)
  }
}

const { phones, rate, go, keep, wanted } = readOptions()
if (process.platform !== 'linux') quit(1, 'the push cluster needs Linux, because the agents do')
if (spawnSync('redis-server', ['--version']).error) quit(1, 'redis-server is missing: apt-get install redis-server')
if (go && spawnSync('go', ['version']).error) quit(1, '--go needs the command go on the PATH')

const cluster = new Cluster(go)
const world = new World()
process.on('exit', () => cluster.stop(keep))
// Ctrl-C is the usual end without scenes. With scenes, it must not look like their success.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(wanted.length > 0 ? 1 : 0))
process.stdout.on('error', () => process.exit(1))

async function start(): Promise<void> {
  console.log(`# Three keepers and two agents start in ${cluster.folder}`)
  await cluster.start()
  await world.join(cluster.endpoints)
  const hosts = (): Promise<{ state: string }[]> => cluster.rows('host list')
  await until('both agents are up', async () => (await hosts()).filter(({ state }) => state === 'up').length === 2, 200)
  await cluster.show('apply config --reason first')
  console.log(`\n# The agents start Redis and the services, and ${phones} phones connect`)
  await world.start(phones, rate)
  await cluster.show('ps cluster=push')
  console.log(`
console     http://${cluster.members[0]?.http}/
center      http://${world.active('center')[0]?.addresses.http}/status
dispatcher  http://${world.active('dispatcher')[0]?.addresses.http}/routes?user=user-7&region=south&network=mobile
configs     ${cluster.path('config')}
keepers     export KEEPER_ENDPOINTS=${cluster.endpoints.join(',')}
${phones} phones are connected, and get ${rate} unicasts a second`)
}

/** Plays a scene under traffic, and says whether it went as expected. */
async function play([name, scene]: [string, Scene]): Promise<boolean> {
  console.log(`\n# ${name}: ${scene.title}`)
  const [beganMs, dropsBefore] = [performance.now(), world.drops]
  try {
    let outcome = ''
    const { acknowledged, missing, failed, p99Ms } = await world.count(async () => {
      outcome = await scene.play(cluster, world)
      await world.whole()
    })
    const drops = world.drops - dropsBefore
    const seconds = (performance.now() - beganMs) / 1_000
    console.log(
      `${acknowledged} unicasts acknowledged in ${seconds.toFixed(1)} s, ${Math.round(acknowledged / seconds)} a second · ` +
        `${missing} lost · ${failed} not acknowledged · delivery p99 ${Math.round(p99Ms)} ms · ${drops} connections dropped`,
    )
    if (missing > 0) throw new Error('acknowledged unicasts were lost')
    if (drops > 0 && !scene.dropsPhones) throw new Error('phones lost their connections')
    console.log(`ok ${name}: ${outcome}`)
    return true
  } catch (error) {
    console.log(`failed ${name}: ${(error as Error).message}`)
    return false
  }
}

await start().catch(async (error: Error) => {
  await cluster.show('ps').catch(() => {})
  quit(1, `the cluster did not start: ${error.message}\n--keep leaves its logs behind`)
})
for (const scene of wanted) if (!(await play(scene))) process.exit(1)
if (wanted.length > 0) process.exit(0)

const prompt = '→ type the name of a scene; Ctrl-C ends the cluster'
console.log(`\n${menu}\n${prompt}`)
for await (const line of createInterface({ input: process.stdin })) {
  try {
    for (const scene of scenesOf(line.match(/\S+/g) ?? [])) await play(scene)
  } catch (error) {
    console.log((error as Error).message)
  }
  console.log(`\n${prompt}`)
}
