import { plainly, wrongUsage } from '../harness/tool-options.js'
import { accessBench } from './access.js'
import { againstBench } from './against.js'
import { ageBench } from './age.js'
import { agentBench } from './agent.js'
import { allBench } from './all/bench.js'
import { choresBench } from './chores/bench.js'
import { commandsBench } from './commands.js'
import { compileBench } from './compile.js'
import { consoleBench } from './console.js'
import { controlBench } from './control.js'
import { crowdBench } from './crowd/bench.js'
import { editBench } from './edit.js'
import { failoverBench } from './failover.js'
import { farBench } from './far.js'
import { fleetBench } from './fleet/bench.js'
import { goBench } from './go.js'
import { largeBench } from './large.js'
import { onProductionNode } from './on-production-node.js'
import { pausesBench } from './pauses.js'
import { pollsBench } from './polls.js'
import { profileTool } from './profile.js'
import { profilesBench } from './profiles.js'
import { pushBench } from './push/bench.js'
import { isUsageError } from './report.js'
import { repositoryBench } from './repository/bench.js'
import { rolloutBench } from './rollout.js'
import { scaleBench } from './scale.js'
import { sdkBench } from './sdk.js'
import { sitesBench } from './sites.js'
import { slowBench } from './slow.js'
import { soakBench } from './soak.js'
import { stacksBench } from './stacks.js'
import { telemetryBench } from './telemetry.js'
import { watchBench } from './watch.js'
import { readsBench, writesBench } from './writes.js'
import { zooKeeperBench } from './zookeeper.js'

const benches: Record<string, (argv: readonly string[]) => Promise<void>> = {
  all: allBench,
  push: pushBench,
  access: accessBench,
  age: ageBench,
  agent: agentBench,
  chores: choresBench,
  polls: pollsBench,
  crowd: crowdBench,
  commands: commandsBench,
  sdk: sdkBench,
  compile: compileBench,
  console: consoleBench,
  edit: editBench,
  large: largeBench,
  far: farBench,
  fleet: fleetBench,
  repository: repositoryBench,
  rollout: rolloutBench,
  watch: watchBench,
  scale: scaleBench,
  pauses: pausesBench,
  sites: sitesBench,
  slow: slowBench,
  soak: soakBench,
  failover: failoverBench,
  control: controlBench,
  telemetry: telemetryBench,
  profiles: profilesBench,
  stacks: stacksBench,
  go: goBench,
  profile: profileTool,
  against: againstBench,
  writes: writesBench,
  reads: readsBench,
  zookeeper: zooKeeperBench,
}

const help = `npm run bench -- NAME [OPTIONS]

  all        every figure of docs/performance.md, in one sitting
  writes     writes a second of three members, beside etcd and ZooKeeper
  reads      reads a second, linearizable and not, beside the same
  zookeeper  create, set, get and 1,000 watchers by ZooKeeper's protocol, beside ZooKeeper
  failover   the longest gap in writes when the leader is killed, hangs or is stopped; --calm: none without a fault
  push       fan-out of a config to real sockets, cold and warm, beside etcd and a floor; --busy: on a busy machine; --idle: sessions at rest
  access     the permission check of one request
  agent      an agent at rest, a process that crashes, and 30 that restart under requests
  chores     artefacts, TLS, imports, rendered files and logs, small and large, each beside a floor
  polls      thousands of HTTP long polls, answered by one change
  crowd      thousands of sessions join at once and rest, beside ZooKeeper and etcd; their keepers die
  age        what a publish, the timeline and the status cost after thousands of publishes
  commands   the time of \`keeper kv get\` and five other commands, beside the newest release
  sdk        the Node SDK's first config, its memory and its picks among 3,000, beside the newest release
  sites      the time of \`keeper status\` for nine keeper clusters, beside that for one
  compile    10,000 configs with overlays and references: all of them, and one changed file
  edit       from saving a file to the callback in a process
  console    the first view of the web page with 3,000 processes, and what open pages cost a keeper
  large      a value of megabytes of which a line changes
  far        the round trips that each kind of large message takes
  fleet      a change until thousands of Go processes have confirmed it, beside etcd; whole commands meanwhile
  repository check, plan and apply of 300 or 3,000 configs with schemas, beside other sources, near and far
  rollout    the way back after a refusal, and the leader during ten steps
  watch      the leader while it watches a change without steps
  scale      memory, restart and event-loop delay of a member full of keys, beside etcd
  control    roles, slots, discovery and commands with thousands of instances
  pauses     how long other clients wait while one deletes, reads or compacts many keys
  slow       one subscriber that reads nothing
  soak       a keeper's heap and buffers during 30 minutes of joins, publishes and rotations
  telemetry  what samples and profiles cost a process
  profiles   what they cost a Go process with 200,000 goroutines, and the merge of a role's day
  stacks     500 stacks of a hung process, and the memory that stacks cost at rest
  go         CPU and memory of the Go SDK at rest
  profile    what takes the time in .cpuprofile files
  against    any of these in this tree and in an earlier commit, as ratios

Each has a --help of its own. Peers are those of Debian: apt-get install etcd-server zookeeper
Benches run on the Node of scripts/host-archive/node.json, which npm fetches once. BENCH_NODE names another program.

Examples:
  npm run bench -- writes
  npm run bench -- failover --only keeper --faults kill,stop
  npm run bench -- reads --output json > reads.json`

const asksForHelp = (word: string): boolean => word === '--help' || word === '-h'

const [name = '', ...argv] = process.argv.slice(2)
const bench = benches[name]
if (bench) {
  const run = (): Promise<void> => bench(argv).catch(refuse)
  await (argv.some(asksForHelp) ? run() : onProductionNode(run))
} else {
  if (asksForHelp(name)) console.log(help)
  else wrongUsage('bench', name === '' ? `name one of ${Object.keys(benches).join(', ')}` : `no bench '${name}'`)
}

/** What was asked wrongly is told in a line; what goes wrong shows where. */
function refuse(error: unknown): void {
  if (!isUsageError(error)) throw error
  wrongUsage('bench', plainly((error as Error).message), name)
}
