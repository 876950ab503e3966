import { parseArgs } from 'node:util'
import type { ProcessStack__Output } from '@keeper/proto'
import { Deployment } from '../harness/deployment.js'
import { Hanging } from '../harness/hanging.js'
import { residentBytes } from '../harness/keeper-process.js'
import { commonOptions, give, median, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- stacks [OPTIONS]

Takes stacks of one process that hangs in six ways, through a real keeper. Then processes exit during a capture. It fails when a
process crashes or stays paused, or a stack lacks the function. It also gives the memory of a resting process with and without stacks.

  --captures N      in all (500)
  --exits N         processes that exit during a capture (20)
  --output json     the figures as JSON instead of the table`

type Figures = Record<string, number>

const ways = ['spin', 'allocate', 'wait', 'backtrack', 'starve', 'breakpoint']

export async function stacksBench(argv: readonly string[]): Promise<void> {
  const { json, output, help: wantsHelp } = commonOptions
  const own = { captures: { type: 'string', default: '500' }, exits: { type: 'string', default: '20' } } as const
  const { values } = parseArgs({ args: [...argv], options: { json, output, help: wantsHelp, ...own } })
  if (values.help) return console.log(help)
  const [captureCount, exitCount] = [positive('captures', values.captures), positive('exits', values.exits)]
  const site = await Deployment.begin(1)
  try {
    const figures = {
      ...(await captures(site, captureCount)),
      ...(await exits(site, exitCount)),
      ...(await rest(site)),
    }
    const rows = Object.entries(figures).map(([what, value]) => [what, String(Number(value.toFixed(1)))])
    await give(values, table([`NODE ${process.versions.node}`, 'FIGURE'], rows), figures)
  } finally {
    await site.end()
  }
}

const take = async ({ client }: Deployment, target: string): Promise<ProcessStack__Output | undefined> =>
  (await client.call('stacks', 'Take', { target })).stacks[0]

async function captures(site: Deployment, count: number): Promise<Figures> {
  const hung = new Hanging(site.folder, 'hung', site.env)
  const times: number[] = []
  try {
    for (const [at, way] of ways.entries()) {
      progress(way)
      await hung.hang(way)
      while (times.length < (count * (at + 1)) / ways.length) {
        const beganMs = performance.now()
        const stack = await take(site, 'hung')
        if (!stack?.threads[0]?.frames.some(({ name }) => name === way))
          throw new Error(`capture ${times.length} lacks ${way}: ${JSON.stringify(stack)}\n${hung.said}`)
        times.push(performance.now() - beganMs)
      }
      await hung.release()
      await hung.says(`goes on after ${way}`)
      await pause(1_000)
    }
    return { 'captures that name the function': times.length, 'a capture, median ms': median(times) }
  } finally {
    await hung.end()
  }
}

async function exits(site: Deployment, count: number): Promise<Figures> {
  progress('exits')
  for (let round = 0; round < count; round++) {
    const name = `exits-${round}`
    const one = new Hanging(site.folder, name, site.env)
    try {
      await one.hang('exit')
      await take(site, name)
      const takeOn = async (): Promise<void> => {
        while ((await take(site, name))?.kind === 'blocked');
      }
      takeOn().catch(() => {})
      await pause(round * 7)
      await one.release()
      const ending = await Promise.race([one.exited, pause(10_000)])
      if (ending?.[0] !== 7) throw new Error(`expected exit code 7, got ${ending ?? 'no exit'}\n${one.said}`)
    } finally {
      await one.end()
    }
  }
  return { 'exits during captures with their own code': count }
}

async function rest(site: Deployment): Promise<Figures> {
  progress('at rest')
  const megabytes = async (stacks: string): Promise<number> => {
    const all = [0, 1, 2].map((n) => new Hanging(site.folder, `${stacks}-${n}`, { ...site.env, KEEPER_STACKS: stacks }))
    try {
      await Promise.all(all.map((one) => one.says('joined')))
      await pause(20_000)
      return median(await Promise.all(all.map(({ child }) => residentBytes(child.pid ?? 0)))) / 1e6
    } finally {
      await Promise.all(all.map((one) => one.end()))
    }
  }
  const [off, on] = await Promise.all([megabytes('off'), megabytes('on')])
  return { 'at rest without stacks, MB': off, 'at rest with stacks, MB': on }
}
