/** The tables in which Keeper stands beside etcd, ZooKeeper or the floor. */

import type { Client } from '../crowd/messages.js'
import { type Figure, keeperOnly, type Row, rowsOf, seconds, type Table, withEtcd, withRelease } from './rows.js'

/** One value at so many Go processes. */
function confirmedBy(sessions: number, headline: string): Row[] {
  const count = sessions.toLocaleString('en')
  return rowsOf(
    `fleet --sessions ${sessions} ${withRelease}`,
    'own',
    [`one value until ${count} processes have confirmed`, '$ medians confirmedMs', 'ms', { headline }],
    [`until the last of ${count} callbacks; for etcd a bare watch`, '$ medians lastCallbackMs', 'ms'],
    [`CPU of the servers until ${count} have confirmed`, '$ medians serversCpuMs', 'ms'],
  )
}

const withoutEtcd = { only: ['keeper', 'release'] } as const
const wholeApply = 'the whole `keeper apply --wait` of one edit among 1,000 configs, for 1,000 processes'

const changes: Table = {
  title: 'A change reaches its processes',
  intro:
    'Three members, a value of 500 bytes, and the first five changes after the joins. Each process uses Keeper’s Go SDK or etcd’s ' +
    'clientv3, on a connection of its own. Keeper checks and publishes the value, and waits as `apply --wait` does. Each of etcd’s ' +
    'clients confirms by a put, and its publisher watches those keys. For the bare watch nobody confirms. Commands are whole ' +
    'processes. The servers’ CPU includes heartbeats and samples during that time.',
  subjects: ['keeper', 'release', 'etcd'],
  rows: [
    ...confirmedBy(300, 'one value, until 300 Go processes have confirmed it'),
    ...confirmedBy(3_000, 'the same for 3,000'),
    ...rowsOf(
      `fleet --only keeper --sessions 1000 --scenes apply ${withRelease}`,
      'own',
      [wholeApply, '$ medians applyMs', 'ms', { ...withoutEtcd, headline: wholeApply }],
      ['the keepers’ CPU meanwhile', '$ medians applyCpuMs', 'ms', withoutEtcd],
      ['`keeper plan` of such an edit', '$ medians planMs', 'ms', withoutEtcd],
    ),
    ...rowsOf(
      `fleet --only keeper --scenes lists --changes 3 ${withRelease}`,
      'own',
      ...['ps', 'ledger', 'status', 'discover'].map(
        (name): Figure => [`\`keeper ${name}\` with 3,000 processes`, `$ medians ${name}Ms`, 'ms', withoutEtcd],
      ),
    ),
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
      `push --only keeper,floor,etcd,etcd-ack --updates 10 --rounds 3 ${withRelease}`,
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
      `writes --warmup 30 ${withRelease}`,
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
    ...rowsOf(`reads --linearizable --warmup 10 --seconds 5 ${withRelease}`, 'own', [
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

export const besidePeers: readonly Table[] = [changes, fanOut, keys, crowds, zooKeeper]
