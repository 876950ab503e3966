/** The tables of docs/performance.md: which figure of which bench stands in which cell. */

import { newestRelease } from '../../harness/older-keeper.js'
import type { Client } from '../crowd/messages.js'
import type { SubjectName } from '../subjects/cluster.js'

/**
 * How a bench gets its rounds. `own`: it takes medians by itself. `inTurn`: it runs three times. `atOnce`: it mostly waits, so
 * its three runs share that time. `slow`: it runs once, and three times only if that is asked for.
 */
export type Rounds = 'own' | 'inTurn' | 'atOnce' | 'slow'

export interface Row {
  readonly label: string
  /** The arguments of `npm run bench --`. */
  readonly run: string
  readonly rounds: Rounds
  /** Matches the path of one number in the bench's JSON. `$` stands for each column's subject. */
  readonly path: string
  /** For the subjects whose path differs. */
  readonly paths?: Partial<Record<Subject, string>>
  readonly unit?: string
  /** Converts the bench's number into the unit. */
  readonly times?: number
  /** Significant digits, if not two below 10 and three above. */
  readonly digits?: number
  /** The subjects that have this figure, if not all. */
  readonly only?: readonly Subject[]
  /** The row's label in the README, if it stands there too. Rows with the same one fill one line. */
  readonly headline?: string
  /** Stands in the README beside each figure of the row. */
  readonly caveat?: string
}

export interface Table {
  readonly title: string
  readonly intro: string
  readonly subjects: readonly Subject[]
  readonly rows: readonly Row[]
}

export type Subject = SubjectName

type Figure = readonly [label: string, path: string, unit?: string, more?: Partial<Row>]

const rowsOf = (run: string, rounds: Rounds, ...figures: Figure[]): Row[] =>
  figures.map(([label, path, unit = '', more]) => ({ label, run, rounds, path, unit, ...more }))

const withRelease = `--keeper ${newestRelease.version}`
const keeperOnly = { only: ['keeper'] } as const
const withEtcd = { only: ['keeper', 'etcd'] } as const
const seconds = { times: 1e-3 }
const megabytes = { times: 1e-6 }
const percent = { times: 100 }

/** Keeper's confirmed change, and the peers' bare watch with the members, changes and value of `plan`. */
function reachOf(sessions: number, headline: string): Row[] {
  const count = sessions.toLocaleString('en')
  return [
    ...rowsOf(`plan --sessions ${sessions}`, 'own', [
      `\`apply\` until ${count} processes have confirmed`,
      'confirmedMs',
      'ms',
      { ...keeperOnly, headline },
    ]),
    ...rowsOf(`push --reach 3 --sessions ${sessions} --only etcd,zookeeper --updates 5 --bytes 500 --rounds 3`, 'own', [
      `a write until ${count} bare watches have the value`,
      'reports $ lastMs',
      'ms',
      { only: ['etcd', 'zookeeper'], headline, caveat: 'bare watch, confirms nothing' },
    ]),
  ]
}

const changes: Table = {
  title: 'A change reaches its processes',
  intro:
    'Three members, a value of 500 bytes, and the first five changes after the joins. Each process is a session with a connection of ' +
    'its own. Keeper publishes a directory of 1,000 configs after its `plan`, and waits until each Node SDK has confirmed. The peers do ' +
    'less: they write one key, and their lean clients confirm nothing. ZooKeeper’s event has no value, so its time includes a read.',
  subjects: ['keeper', 'etcd', 'zookeeper'],
  rows: [
    ...reachOf(300, 'a change reaches 300 processes, and all confirm it'),
    ...reachOf(3_000, 'the same for 3,000 processes'),
  ],
}

const fanOut: Table = {
  title: 'What a delivery costs',
  intro:
    'One server, 3,000 sessions and a value of 1 KB. Keeper’s sessions use the Node SDK, and the others lean clients. Cold is the first ' +
    'update on a fresh server. Warm are those after 37 updates. etcd’s times and memory are those of a bare watch. For its CPU, each ' +
    'session confirms by a put.',
  subjects: ['keeper', 'release', 'etcd', 'floor'],
  rows: [
    ...rowsOf(
      `push --updates 10 --rounds 3 ${withRelease}`,
      'own',
      ['cold: from the request to the median callback', 'reports $ coldP50Ms', 'ms'],
      ['cold: to the last callback', 'reports $ coldLastMs', 'ms'],
      [
        'cold: server CPU for each confirmed delivery',
        'reports $ coldCpuPerDeliveryUs',
        'µs',
        { paths: { etcd: 'reports etcd-ack coldCpuPerDeliveryUs' } },
      ],
      ['warm: from the request to the median callback', 'reports $ p50Ms', 'ms'],
      ['warm: to the last callback', 'reports $ lastMs', 'ms'],
      [
        'warm: server CPU for each confirmed delivery',
        'reports $ cpuPerDeliveryUs',
        'µs',
        {
          paths: { etcd: 'reports etcd-ack cpuPerDeliveryUs' },
          headline: 'server CPU for each confirmed delivery, warm',
        },
      ],
      ['server memory for each session', 'reports $ memoryPerSessionKb', 'KB'],
    ),
    ...rowsOf(`push --idle --sessions 0 --only keeper,etcd,floor --settle 60 ${withRelease}`, 'atOnce', [
      'an idle server without sessions',
      'reports $ alonePercent',
      '% of a core',
    ]),
  ],
}

const keys: Table = {
  title: 'Keys',
  intro:
    'Three members, values of 256 bytes, and 256 closed loops in 8 processes. Keeper’s use the Node SDK, and the others lean clients. ' +
    'ZooKeeper’s linearizable read is `sync`, then `getData`. One writer alone is a fresh process at the leader of a fresh cluster. ' +
    'Cold are its first 300 writes. Warm are 2,000 writes after 10,000 more. Each system has its default timeouts, and single gaps ' +
    'differ by a factor of two or more. `scale` has one member. `pauses` has values of 100 bytes. Keeper’s SDK reads those keys in ' +
    'pages, and etcd’s client in one request. A delete is atomic, so its pause grows with its keys.',
  subjects: ['keeper', 'release', 'etcd', 'zookeeper'],
  rows: [
    ...rowsOf(
      `writes --warm-once --warmup 30 --seconds 4 --rounds 9 ${withRelease}`,
      'own',
      ['writes a second', '$ put median perSecond', '', { headline: 'writes a second' }],
      ['their p99', '$ put median p99Ms', 'ms'],
      ['CPU of all members for each', '$ put median serverCpuUs', 'µs'],
    ),
    ...rowsOf(
      `writes --alone leader --cold-calls 300 --warmup-calls 10000 --warm-calls 2000 ${withRelease}`,
      'own',
      ['one writer alone, cold: p50', '$ put coldP50Ms', 'ms', { headline: 'latency of a single writer, cold' }],
      ['cold: p99', '$ put coldP99Ms', 'ms'],
      ['warm: p50', '$ put warmP50Ms', 'ms', { headline: 'the same, warm' }],
      ['warm: p99', '$ put warmP99Ms', 'ms'],
    ),
    ...rowsOf(`reads --linearizable --warm-once --warmup 15 --seconds 3 ${withRelease}`, 'own', [
      'linearizable reads a second',
      '$ get median perSecond',
      '',
      { headline: 'linearizable reads a second' },
    ]),
    ...rowsOf(
      `failover ${withRelease}`,
      'own',
      [
        'longest gap in writes: leader killed',
        '$ kill medianMs',
        'ms',
        { headline: 'longest gap in writes after the leader is killed' },
      ],
      ['leader hangs', '$ hang medianMs', 'ms'],
      ['leader stopped as planned', '$ stop medianMs', 'ms'],
    ),
    ...rowsOf(
      'scale --keys 300000 --seconds 1',
      'slow',
      ['300,000 keys: resident memory', '$ residentMegabytes', 'MB', withEtcd],
      ['time to serve after a restart', '$ restartMs', 's', { ...seconds, ...withEtcd }],
    ),
    ...rowsOf(
      'pauses',
      'inTurn',
      [
        'longest wait of a writer while another client reads 100,000 keys',
        '$ a read of .* longestWriteMs',
        'ms',
        withEtcd,
      ],
      ['while it deletes them', '$ their delete longestWriteMs', 'ms', withEtcd],
      ['while their history is compacted', '$ a compaction.* longestWriteMs', 'ms', withEtcd],
    ),
  ],
}

/** The floor has only the lean client. */
const joinOf = (client: Client, label: string, figure: string, unit: string, more: Partial<Row> = {}): Figure => [
  label,
  `join $ ${client} medians ${figure}`,
  unit,
  { paths: { floor: `join floor lean medians ${figure}` }, ...more },
]

const leanOnes = { only: ['keeper', 'etcd', 'zookeeper', 'floor'] } as const
/** The kernel's count of dials would include those between etcd's members. */
const exceptEtcd = { only: ['keeper', 'release', 'zookeeper', 'floor'] } as const
const nodeOnes = { only: ['keeper', 'release', 'floor'] } as const

const crowds: Table = {
  title: 'Many processes at once',
  intro:
    'Three members. Each session registers, reads a config and watches it. Lean clients send the least that this needs. The Go clients ' +
    'are Keeper’s SDK, clientv3 and go-zookeeper with their defaults, and the rows from the peak memory on use them. The floor always has ' +
    'the lean client. For the rows at rest, one cluster of each kind rests beside the others, and the CPU is the median of three spans. ' +
    'A round with a failed join or a lost session fails the measurement.',
  subjects: ['keeper', 'release', 'etcd', 'zookeeper', 'floor'],
  rows: [
    ...rowsOf(
      `crowd --clients lean,go,node --scenes join ${withRelease}`,
      'own',
      joinOf('lean', '2,000 join at once, lean clients', 'allMs', 's', { ...seconds, ...leanOnes }),
      joinOf('lean', 'server CPU for each lean join', 'serverCpuMs', 'ms', leanOnes),
      joinOf('node', '2,000 join at once, Node SDK', 'allMs', 's', { ...seconds, ...nodeOnes }),
      joinOf('node', 'connections for each in Node', 'dialsEach', '', { ...nodeOnes, digits: 3 }),
      joinOf('go', '2,000 join at once, Go clients', 'allMs', 's', {
        ...seconds,
        headline: '2,000 Go processes join at once',
      }),
      joinOf('go', 'connections for each in Go', 'dialsEach', '', { ...exceptEtcd, digits: 3 }),
      joinOf('go', 'server CPU for each join in Go', 'serverCpuMs', 'ms'),
      joinOf('go', 'peak memory of the three servers', 'peakMb', 'MB'),
    ),
    ...rowsOf(
      `crowd --scenes rest --together --rounds 1 --settle 45 --rest 60 --memory-after 120 ${withRelease}`,
      'slow',
      ['at rest with 2,000: CPU of the three servers', 'rest $ medians serverCpuPercent', '% of a core'],
      ['their memory two minutes after the joins', 'rest $ medians residentMb', 'MB'],
    ),
    ...rowsOf('crowd --tls --sessions 1000 --scenes join --only keeper,etcd,floor', 'own', [
      '1,000 join over TLS',
      'join $ medians allMs',
      's',
      { ...seconds, only: ['keeper', 'etcd', 'floor'] },
    ]),
    ...rowsOf(
      'crowd --only keeper,floor --sessions 10000 --scenes join --deadline 180 --rounds 1',
      'slow',
      ['10,000 join at once', 'join $ medians allMs', 's', { ...seconds, only: ['keeper', 'floor'] }],
      ['median wait of a command meanwhile', 'join $ medians operatorP50Ms', 's', { ...seconds, ...keeperOnly }],
    ),
    ...rowsOf('crowd --only keeper --sessions 3000 --scenes kill-leader', 'own', [
      'the leader is killed under 3,000: all are back',
      'kill-leader $ medians allBackMs',
      's',
      { ...seconds, ...keeperOnly },
    ]),
  ],
}

const zooKeeper: Table = {
  title: 'ZooKeeper’s protocol',
  intro: 'One client program against three members of each system, with values of 100 bytes.',
  subjects: ['keeper', 'zookeeper'],
  rows: rowsOf(
    'zookeeper --warm 6 --seconds 2',
    'own',
    ['creates a second', 'create $.* perSecond'],
    ['sets a second', 'set $.* perSecond'],
    ['gets a second', 'get $.* perSecond'],
    ['1,000 watchers: events with a read, a second', 'watch $.* perSecond'],
  ),
}

const configs: Table = {
  title: 'Configs',
  intro: 'One keeper, or its compiler alone.',
  subjects: ['keeper'],
  rows: [
    ...rowsOf('edit --edits 20', 'own', ['from saving one of 3,000 files to the callback', 'reports 1 p50Ms', 'ms']),
    ...rowsOf(
      'compile --edits 3',
      'slow',
      ['compile 10,000 configs', 'coldMs', 's', seconds],
      ['one changed file among them', 'a plain config p50Ms', 'ms'],
      ['a changed value that all reference', 'what every config takes of it p50Ms', 'ms'],
    ),
    ...rowsOf(
      'large --changed 1 --more 1',
      'slow',
      ['a JSON list of 8 MB: peak memory of the keeper', 'all peakBytes', 'MB', megabytes],
      ['one changed line: sent to each process', 'all reports 0 wireBytesPerSession', 'bytes'],
    ),
    ...rowsOf('polls --kib 1', 'inTurn', [
      'from starting `apply` until 3,000 long polls are answered',
      'alike lastMs',
      'ms',
    ]),
  ],
}

const repository: Table = {
  title: 'A repository',
  intro:
    'Whole commands, with the release on the same Node. Each config has 26 values and its own schema, and many have overlays and ' +
    'references. The keeper has four more sources. Far is a round trip of 100 ms, without loss or TCP’s slow start.',
  subjects: ['keeper', 'release'],
  rows: [
    ...rowsOf(
      `repository --scenes check,waves ${withRelease}`,
      'own',
      ['300 configs: `check`, the first run', '$ firstCheckMs', 's', seconds],
      ['`check` after one edit', '$ checkOfEditMs', 's', seconds],
      ['`apply --site all` of one edit, at three far sites', '$ applyAtSitesMs', 's', seconds],
    ),
    ...rowsOf(
      `repository --configs 3000 --scenes plan ${withRelease}`,
      'own',
      ['3,000 configs: the first `apply`', '$ firstApplyMs', 's', seconds],
      ['`plan` of another source meanwhile', '$ planBesideFirstMs', 's', seconds],
      ['`plan` after that of another source', '$ planAfterOtherMs', 's', seconds],
      ['`plan` of one edit, near', '$ nearPlanMs', 's', seconds],
      ['`plan` of one edit, far', '$ farPlanMs', 's', seconds],
      ['`apply` of one edit, near', '$ applyMs', 's', seconds],
      ['`apply` of a value that 1,500 configs reference', '$ applyOfSharedMs', 's', seconds],
      ['peak memory of the keeper', '$ peakMb', 'MB'],
    ),
  ],
}

const control: Table = {
  title: 'Roles, rollouts and the console',
  intro: 'Three keepers. The browser runs on the same machine.',
  subjects: ['keeper'],
  rows: [
    ...rowsOf(
      'control --rounds 1',
      'slow',
      ['discovery drops a killed instance', 'no longer picked value', 'ms'],
      ['a killed holder’s slot passes on, with a TTL of 3 s', 'TTL 3 s value', 's', seconds],
      ['1,000 instances answer a command', 'answered by 1000 value', 'ms'],
    ),
    ...rowsOf(
      'rollout --watch 1',
      'slow',
      ['a config that 2 of 30 processes refuse is back everywhere', 'medianBackMs', 'ms'],
      ['the leader during ten steps through 3,000 processes', 'rolloutCores', '% of a core', percent],
    ),
    ...rowsOf(
      'console --seconds 3',
      'slow',
      ['the console shows the problems of 3,000 processes', 'first page, ms', 'ms'],
      ['and their count', 'fine processes, ms', 'ms'],
    ),
    ...rowsOf('access', 'inTurn', ['a permission check with 1,000 lines', 'cpuMicroseconds', 'µs']),
  ],
}

const sites: Table = {
  title: 'Sites',
  intro: 'Nine single keepers with TLS, access files and two services each. A round trip to each takes 100 ms.',
  subjects: ['keeper'],
  rows: rowsOf('sites', 'own', ['`keeper status` of one site', 'oneMs', 'ms'], ['of all nine', 'allMs', 'ms']),
}

const sdks: Table = {
  title: 'SDKs and agents',
  intro:
    'One keeper. The memory of an SDK is that above the same program without it. A restart includes 500 ms of backoff.',
  subjects: ['keeper'],
  rows: [
    ...rowsOf(
      'telemetry --only sdk --settle 45 --seconds 30',
      'atOnce',
      ['the Node SDK at rest', 'sdk cores', '% of a core', percent],
      ['its memory', 'sdk bytes', 'MB', megabytes],
    ),
    ...rowsOf('telemetry --only keeper --settle 10 --seconds 10', 'slow', [
      'a keeper with 3,000 processes of 16 metrics',
      'keeper cores',
      '% of a core',
      percent,
    ]),
    ...rowsOf(
      'stacks --captures 60 --exits 2',
      'own',
      ['a Node process at rest', 'without stacks, MB', 'MB'],
      ['with stacks on', 'with stacks, MB', 'MB'],
    ),
    ...rowsOf(
      'go --seconds 20',
      'atOnce',
      ['memory of the Go SDK after 20 s', 'default bytes', 'MB', megabytes],
      ['with `CGO_ENABLED=0` and `-tags grpcnotrace`', 'small bytes', 'MB', megabytes],
    ),
    ...rowsOf(
      'agent --seconds 5',
      'slow',
      ['an agent with 50 processes', 'agent with 50 started processes, MB', 'MB'],
      ['from `kill -9` until a standby is active', 'holder is active, median ms', 'ms'],
      ['until the process runs again', 'process runs, median ms', 'ms'],
      ['requests refused while 30 processes restart under 200 a second', 'requests refused'],
    ),
  ],
}

export const tables: readonly Table[] = [
  changes,
  fanOut,
  keys,
  crowds,
  zooKeeper,
  configs,
  repository,
  control,
  sites,
  sdks,
]
