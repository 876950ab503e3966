/** Runs every bench that docs/performance.md cites, one after the other. */

import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { cpus, totalmem, type } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { newestRelease } from '../../harness/older-keeper.js'
import { runBench } from '../against.js'
import { commonOptions, progress, UsageError } from '../report.js'
import { sum } from '../subjects/cluster.js'
import { etcdVersion } from '../subjects/etcd.js'
import { nodeOf } from '../subjects/release.js'
import { zooKeeperVersion } from '../subjects/zookeeper.js'
import { table } from '../table.js'
import { headlines, performancePage, type Sitting, section } from './page.js'
import type { Row } from './rows.js'
import { tables } from './tables.js'

const help = `npm run bench -- all [--write] [--keep FILE]

Measures every figure of docs/performance.md, and prints that page and the time that each bench took. It takes over an hour,
and needs an idle machine with etcd, ZooKeeper, Go and Chromium. The first etcd on the PATH counts; ZOOKEEPER_HOME names an
unpacked release of ZooKeeper in place of Debian's. After a bench that fails, the others still run, and no page is made.

  --write        writes docs/performance.md and the README's table
  --keep FILE    saves the numbers after each bench, and skips the benches that the file has already
  --all-rounds   three rounds also for the slow benches, which the page marks with "one round". It adds about 25 minutes.

Example:
  npm run bench -- all --write --keep /tmp/figures.json`

const root = join(import.meta.dirname, '../../..')
const rounds = 3
/** These print JSON as their last line without being asked. */
const printsJson = (run: string): boolean => /^(?:edit|large)\b/.test(run)

export async function allBench(argv: readonly string[]): Promise<void> {
  const options = {
    write: { type: 'boolean' },
    keep: { type: 'string' },
    'all-rounds': { type: 'boolean' },
    help: commonOptions.help,
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const { keep } = values
  const sitting: Sitting = keep && existsSync(keep) ? JSON.parse(await readFile(keep, 'utf8')) : await newSitting()
  const failures: string[] = []
  for (const one of tables) {
    for (const [run, row] of new Map(one.rows.map((row) => [row.run, row]))) {
      const wanted = row.rounds === 'own' || (row.rounds === 'slow' && !values['all-rounds']) ? 1 : rounds
      try {
        await measure(row, wanted, sitting)
        if (keep) await writeFile(keep, JSON.stringify(sitting))
        console.error(section({ ...one, rows: one.rows.filter((other) => other.run === run) }, sitting))
      } catch (error) {
        failures.push(`${run}: ${(error as Error).message}`)
        progress(`FAILED ${failures.at(-1)}`)
      }
    }
  }
  const times = [...Object.entries(sitting.seconds), ['all', sum(Object.values(sitting.seconds))] as const]
  console.error(
    table(
      ['SECONDS', 'BENCH'],
      times.map(([run, seconds]) => [seconds.toFixed(0), run]),
    ),
  )
  if (failures.length > 0)
    throw new Error(`${failures.join('\n')}\nWith the same --keep FILE, only what is missing runs again.`)
  const page = performancePage(tables, sitting)
  console.log(page)
  if (!values.write) return
  await writeFile(join(root, 'docs/performance.md'), page)
  const readme = await readFile(join(root, 'README.md'), 'utf8')
  const figures = /(?<=<!-- figures -->\n).*(?=<!-- end of figures -->)/s
  await writeFile(join(root, 'README.md'), readme.replace(figures, `\n${headlines(tables, sitting)}\n\n`))
}

async function newSitting(): Promise<Sitting> {
  const [etcd, zooKeeper] = [etcdVersion(), zooKeeperVersion()]
  if (!etcd || !zooKeeper) throw new UsageError('install etcd and ZooKeeper: apt-get install etcd-server zookeeper')
  const { version } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'))
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB`
  return {
    machine: `${cpus().length} cores (${cpus()[0]?.model}), ${memory}, ${type()}, Node ${process.versions.node}`,
    titles: {
      keeper: `Keeper ${version}`,
      release: `release ${newestRelease.version} on Node ${Number.parseInt(nodeOf(newestRelease).version, 10)}`,
      floor: 'floor',
      etcd: `etcd ${etcd}`,
      zookeeper: `ZooKeeper ${zooKeeper}`,
    },
    runs: {},
    seconds: {},
  }
}

/** Adds runs of the row's bench to the sitting, until it has so many. */
async function measure({ run, rounds: how }: Row, wanted: number, sitting: Sitting): Promise<void> {
  const results = [...(sitting.runs[run] ?? [])]
  const began = performance.now()
  while (results.length < wanted) {
    const length = how === 'atOnce' ? wanted - results.length : 1
    results.push(...(await Promise.all(Array.from({ length }, () => runOnce(run)))))
  }
  sitting.runs[run] = results
  sitting.seconds[run] = (sitting.seconds[run] ?? 0) + (performance.now() - began) / 1_000
  progress(`${sitting.seconds[run].toFixed(0)} s for ${run}`)
}

async function runOnce(run: string): Promise<Record<string, number>> {
  progress(`${new Date().toISOString()} npm run bench -- ${run}`)
  const argv = [...run.split(' '), ...(printsJson(run) ? [] : ['--output', 'json'])]
  const numbers = Object.fromEntries(await runBench(root, argv))
  if (numbers.troubled) throw new Error(`${numbers.troubled} sessions failed to join or were lost`)
  return numbers
}
