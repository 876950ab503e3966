/** Runs programs that were written for ZooKeeper against three keepers, and kills the leader under each. */

import { withFolder } from '../harness/keeper-process.js'
import { toolOptions, wrongUsage } from '../harness/tool-options.js'
import { hbase } from './hbase.js'
import { kafka, kafkaWithSasl } from './kafka.js'
import { curator, goZookeeper, kazoo } from './libraries.js'
import { patroni } from './patroni.js'
import { type Scenario, Site } from './site.js'
import { solr } from './solr.js'

const help = `npm run interop [-- NAME... OPTIONS]

Runs programs that were written for ZooKeeper against three keepers, and kills the leader while each is at work.
The first run installs pinned versions into node_modules/.cache/keeper-interop. Exit 1 if a program fails.

  NAME           needs
  kazoo          Python with venv
  curator        a JDK, Maven
  go-zookeeper   Go
  patroni        Python with venv, PostgreSQL's server
  kafka          a JDK, Maven
  kafka-sasl     the same; the broker has a JAAS login and zookeeper.set.acl=true
  solr           a JDK, Maven
  hbase          a JDK, Maven

  --quick        neither waits out the session timeout nor restarts the killed keeper; by default runs the first three
  --set-up       only installs

Examples:
  npm run interop
  npm run interop -- --quick
  npm run interop -- patroni kafka`

const libraries = { kazoo, curator, 'go-zookeeper': goZookeeper }
const scenarios: Record<string, Scenario> = { ...libraries, patroni, kafka, 'kafka-sasl': kafkaWithSasl, solr, hbase }

const { values, positionals } = toolOptions({
  name: 'interop',
  help,
  options: { quick: { type: 'boolean', default: false }, 'set-up': { type: 'boolean', default: false } },
  positionals: Number.POSITIVE_INFINITY,
})
const named = positionals.map((name) => name.toLowerCase())
for (const name of named)
  if (!Object.hasOwn(scenarios, name))
    wrongUsage('interop', `no program ${name}; there are ${Object.keys(scenarios).join(', ')}`)
const names = named.length > 0 ? named : Object.keys(values.quick ? libraries : scenarios)

const interrupted = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interrupted.abort())
// A closed pipe or terminal must not end this process before its programs.
process.stdout.on('error', () => interrupted.abort())

/** Gives the versions that ran. */
async function run(scenario: Scenario): Promise<string> {
  const check = await scenario()
  if (values['set-up']) return 'installed'
  return withFolder(async (folder) => {
    interrupted.signal.throwIfAborted()
    const site = new Site(folder, values.quick)
    interrupted.signal.onabort = () => site.interrupt()
    try {
      return await check(site)
    } catch (error) {
      if (!interrupted.signal.aborted) console.log(site.logs())
      throw error
    } finally {
      await site.end()
    }
  })
}

const rows: string[] = []
let failed = 0
for (const name of names) {
  console.log(name)
  const began = performance.now()
  const result = await run(scenarios[name] as Scenario).catch((error: Error) => {
    console.log(`  FAILED: ${interrupted.signal.aborted ? 'interrupted' : error.message}`)
    failed++
    return 'FAILED'
  })
  rows.push(`${name.padEnd(13)}${((performance.now() - began) / 1_000).toFixed(0).padStart(4)} s  ${result}`)
  if (interrupted.signal.aborted) break
}
console.log(`\n${rows.join('\n')}`)
if (!values['set-up']) console.log(`${rows.length - failed} passed, ${failed} failed`)
process.exitCode = failed > 0 || interrupted.signal.aborted ? 1 : 0
