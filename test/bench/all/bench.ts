/** Runs every bench that docs/performance.md cites, one after the other. */

import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { cpus, totalmem, type } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { runBench } from '../against.js'
import { commonOptions, progress, UsageError } from '../report.js'
import { etcdVersion } from '../subjects/etcd.js'
import { zooKeeperVersion } from '../subjects/zookeeper.js'
import { headlines, performancePage, type Sitting, section } from './page.js'
import { tables } from './tables.js'

const help = `npm run bench -- all [--write] [--keep FILE]

Measures every figure of docs/performance.md as the median of three rounds, and prints that page. It takes over an hour, and
needs an idle machine with etcd, ZooKeeper, Go and Chromium. The first etcd on the PATH counts; ZOOKEEPER_HOME names an unpacked
release of ZooKeeper in place of Debian's.

  --write       writes docs/performance.md and the README's table
  --keep FILE   saves the numbers after each bench, and skips the benches that the file has already

Example:
  npm run bench -- all --write --keep /tmp/figures.json`

const root = join(import.meta.dirname, '../../..')
const rounds = 3
/** These benches take their three rounds by themselves, and alternate between the systems. */
const hasOwnRounds = (run: string): boolean => /^(?:writes|reads|failover|crowd|zookeeper)\b/.test(run)
/** These print JSON as their last line without being asked. */
const printsJson = (run: string): boolean => /^(?:push|edit|large)\b/.test(run)

export async function allBench(argv: readonly string[]): Promise<void> {
  const options = { write: { type: 'boolean' }, keep: { type: 'string' }, help: commonOptions.help } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const { keep } = values
  const sitting: Sitting = keep && existsSync(keep) ? JSON.parse(await readFile(keep, 'utf8')) : await newSitting()
  for (const table of tables) {
    for (const { run } of table.rows) {
      if (sitting.runs[run]) continue
      sitting.runs[run] = await measure(run)
      if (keep) await writeFile(keep, JSON.stringify(sitting))
    }
    console.error(section(table, sitting))
  }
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
    titles: { keeper: `Keeper ${version}`, etcd: `etcd ${etcd}`, zookeeper: `ZooKeeper ${zooKeeper}` },
    runs: {},
  }
}

async function measure(run: string): Promise<Record<string, number>[]> {
  const argv = [...run.split(' '), ...(printsJson(run) ? [] : ['--output', 'json'])]
  const results: Record<string, number>[] = []
  while (results.length < (hasOwnRounds(run) ? 1 : rounds)) {
    progress(`${new Date().toISOString()} npm run bench -- ${run}`)
    const numbers = Object.fromEntries(await runBench(root, argv))
    if (numbers.troubled) throw new Error(`${run}: ${numbers.troubled} sessions failed to join or were lost`)
    results.push(numbers)
  }
  return results
}
