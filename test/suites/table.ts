/** The suites that `.ci/run` knows. Each test file is in exactly one, and each suite takes under 15 minutes on 2 cores. */

import { aloneFiles, long, longFiles, testFiles } from './files.js'
import { interopCommands, type Need } from './needs.js'

export interface Suite {
  readonly about: string
  readonly needs?: readonly Need[]
  readonly files?: readonly string[]
  /** Shell commands that run on the Node of the PATH. All else runs on the Node of production. */
  readonly commandsOnOwnNode?: readonly string[]
  readonly commands?: readonly string[]
  /** `--full` adds them, with a new number in place of `$SEED`. */
  readonly commandsWithNewSeeds?: readonly string[]
  /** A busy machine cannot fail it. So its tests have no timeout, and its commands run at once. */
  readonly onlyComputes?: true
  readonly env?: Readonly<Record<string, string>>
}

const readmeTest = 'npm install && npm test'
const raftWorlds = 'npx tsx test/sim/run-bundled.ts test/sim/main.ts'
const fleetWorlds = 'npx tsx test/sim/run-bundled.ts test/sim/fleet/main.ts --keep-going'
const randomWalks = 'keeper/src/{session/hub/random-walk,store/model,compiler/config/incremental}'
const bootedHosts = 'test/install/{production,upgrading}'

const table = {
  static: {
    about: 'types, linters, generated files, breaking changes',
    needs: ['actionlint', 'apidiff', 'protoc', 'releases', 'shellcheck'],
    files: long('test/shell-scripts'),
    commands: [
      'npm run types',
      'npm run lint',
      'npm run generate -- --check',
      'npm run breaking',
      'go -C test/go tool actionlint',
    ],
  },
  quick: {
    about: '`npm test`, on your Node and on that of production',
    files: [testFiles, `!${longFiles}`, `!${aloneFiles}`],
    commandsOnOwnNode: [readmeTest],
  },
  go: {
    about: 'the Go SDK with the race detector, and the checks of all Go code',
    needs: ['goChecks', 'protoc'],
    commands: ['scripts/check-go.sh'],
  },
  modules: {
    about: 'the slow tests of single modules of the keeper and the SDK',
    needs: ['java', 'python', 'redis', 'shells', 'ssh'],
    files: long('{proto,keeper,sdk}/src/**/*', `!${randomWalks}`),
  },
  storage: {
    about: 'kills, bad and full disks, snapshots, backups',
    needs: ['faults'],
    files: long('test/cluster/{backup,disk,disk-full,faults,full-member,kill,rebuilt,retries,sick-disk,snapshot}'),
    commands: ['npx tsx test/cluster/torture.ts --kills 20'],
  },
  cluster: {
    about: 'members, elections, links, clocks, limits',
    needs: ['faults'],
    files: long(
      'test/cluster/{agreement,bad-input,bad-peers,clocks,descriptors,everywhere,hanging,lagging-keeper}',
      'test/cluster/{large-requests,limits,links,members,new-cluster,quorum,rolling,serve,slow-link,slow-name}',
    ),
  },
  configs: {
    about: 'from a file to a process; the command line; generated types',
    needs: ['go'],
    files: long(
      'test/cluster/{as-written,cli,config-road,daily,diffs,first-publish,sources,spellings,start-only}',
      'test/types/*',
    ),
  },
  access: {
    about: 'TLS, tokens, secrets, teams and their git checkouts',
    files: long('test/cluster/{access,certificate-chains,secret-changes,secret-delivery,secrets,tls}', 'test/teams/*'),
  },
  sdks: {
    about: 'both SDKs and gRPC tools against real keepers; slots, discovery, strategies',
    needs: ['balancers', 'grpcTools', 'protoc', 'releases'],
    files: long(
      'test/{contract,grpc,sdk-conformance}/*',
      'test/cluster/{callers,deadly-values,expiry,holding,strategies}',
    ),
  },
  agents: {
    about: 'agents and `keeper exec` with real programs',
    needs: ['archivers', 'balancers', 'go', 'python', 'redis', 'releases', 'toolSets'],
    files: long('agent/src/**/*', 'test/cluster/{agent*,exec*,jobs,programs,rendered-syntax,safe-defaults}'),
  },
  rollouts: {
    about: 'health, `--wait`, rollouts, scaling',
    needs: ['balancers', 'chromium', 'go', 'python'],
    files: long('test/cluster/{errors,existing-service,expect,health,rollout*,scale,touches,verdict,wait,way-back}'),
  },
  diagnosis: {
    about: 'problems, metrics, profiles, stacks, the console',
    needs: ['balancers', 'chromium', 'go', 'prometheus'],
    files: long(
      'test/cluster/{evidence,problems,stacks,telemetry}',
      'test/{console,profiles}/*',
      'examples/monitoring/*',
    ),
  },
  sites: {
    about: 'several keeper clusters, waves, the pipeline',
    needs: ['chromium', 'releases'],
    files: long('test/sites/*', 'examples/ci/*'),
  },
  zookeeper: {
    about: "ZooKeeper's protocol, the bridge, moves and imports",
    needs: ['etcd', 'java', 'prometheus', 'zookeeper'],
    files: long('test/zookeeper/*', 'test/cluster/import'),
  },
  interop: {
    about: 'Kafka, Patroni and other programs that were written for ZooKeeper',
    needs: ['interop', 'java', 'postgres', 'python'],
    commands: [interopCommands.interop],
  },
  'solr-hbase': {
    about: "SolrCloud and HBase on the keepers' ZooKeeper ports",
    needs: ['java', 'solrAndHbase'],
    commands: [interopCommands.solrAndHbase],
  },
  upgrade: {
    about: 'the data of every release, the clients of the newest, and the refusal of older ones',
    needs: ['chromium', 'go', 'releases'],
    files: long('test/upgrade/*'),
  },
  install: {
    about: 'the packages with npm, pnpm and Yarn; the archive and its scripts',
    needs: ['shellcheck', 'toolSets'],
    files: long('test/install/*', `!${bootedHosts}`),
  },
  hosts: {
    about: 'the pages on production and upgrading, on hosts with systemd',
    needs: ['releases', 'systemd', 'toolSets'],
    files: long(bootedHosts, 'examples/production/*'),
  },
  manual: {
    about: 'the commands of the manual, and the examples',
    needs: ['archivers', 'balancers', 'go', 'java', 'postgres', 'python', 'redis'],
    files: long('test/docs/*', 'examples/{deployment,go-service,push-cluster,quickstart}/*'),
  },
  tools: {
    about: 'the benchmarks, the harness and this runner',
    needs: ['apidiff', 'etcd', 'releases', 'zookeeper'],
    files: long('test/{bench,breaking,harness,suites}/**/*', 'test/reporters'),
  },
  raft: {
    about: "consensus, disks and the store in virtual time; etcd's transcripts",
    needs: ['go'],
    onlyComputes: true,
    files: long('test/sim/{,disk/}*', 'test/conformance/*', randomWalks),
    commands: [`${raftWorlds} --from 1 --seeds 75`, `${raftWorlds} --from 76 --seeds 75`],
    commandsWithNewSeeds: [`${raftWorlds} --from $SEED --seeds 25`],
  },
  scenarios: {
    about: 'policies, crowds and sick keepers in virtual time',
    onlyComputes: true,
    files: long('test/sim/{ailing,changes,crowd,errors,files,fleet}/**/*'),
  },
  fleet: {
    about: 'random worlds with all features, in virtual time',
    onlyComputes: true,
    commands: [`${fleetWorlds} --from 1 --seeds 50`, `${fleetWorlds} --from 51 --seeds 50`],
    commandsWithNewSeeds: [`${fleetWorlds} --from $SEED --seeds 15`],
  },
  mutants: {
    about: 'planted bugs, which the simulations must find',
    onlyComputes: true,
    files: long('test/mutants/*'),
    commands: ['npx tsx test/mutants/main.ts --quick'],
  },
} satisfies Record<string, Suite>

export const suites: Readonly<Record<keyof typeof table, Suite>> = table

/** What each change must pass, within 20 minutes on 2 cores. It has nothing that the suites lack. */
export const gate: Readonly<Record<string, Suite>> = {
  static: suites.static,
  readme: { about: "the README's test command", commandsOnOwnNode: [readmeTest] },
  go: suites.go,
  modules: suites.modules,
  promises: {
    about: 'the releases, the tutorial, and a real case for each part of docs/reference/guarantees.md',
    needs: ['go', 'releases'],
    files: long(
      'test/upgrade/{agent,agent-folder,clients,data,go-sdk,old-clusters,rolling,sdk-state}',
      'test/docs/tutorial',
      'test/cluster/{access,config-road,health,kill}',
    ),
  },
}

/** The quick tests of the agent, which needs Linux. All long tests need it, too. */
export const linuxOnly: readonly string[] = ['agent/src/*/*.test.ts']
