/** The tables of docs/performance.md: which figure of which bench stands in which cell. */

export interface Row {
  readonly label: string
  /** The arguments of `npm run bench --`. */
  readonly run: string
  /** Matches the path of one number in the bench's JSON. `$` stands for each column's subject. */
  readonly path: string
  readonly unit?: string
  /** Converts the bench's number into the unit. */
  readonly times?: number
  /** The subjects that have this figure, if not all. */
  readonly only?: readonly Subject[]
  /** The row's label in the README, if it stands there too. */
  readonly headline?: string
}

export interface Table {
  readonly title: string
  readonly intro: string
  readonly subjects: readonly Subject[]
  readonly rows: readonly Row[]
}

export type Subject = 'keeper' | 'etcd' | 'zookeeper'

type Figure = readonly [label: string, path: string, unit?: string, more?: Partial<Row>]

const rowsOf = (run: string, ...figures: Figure[]): Row[] =>
  figures.map(([label, path, unit = '', more]) => ({ label, run, path, unit, ...more }))

const all: readonly Subject[] = ['keeper', 'etcd', 'zookeeper']
const keeperOnly = { only: ['keeper'] } as const
const seconds = { times: 1e-3 }
const megabytes = { times: 1e-6 }
const percent = { times: 100 }

const changes: Table = {
  title: 'A change reaches its processes',
  intro:
    'Each process is a session with a connection of its own. The first rows have three keepers and a directory of 1,000 configs. The others ' +
    'have one server and a value of 1 KB. There, etcd sends it by a watch, and each session confirms it by a put.',
  subjects: ['keeper', 'etcd'],
  rows: [
    ...rowsOf('plan --sessions 300', [
      '`apply` until 300 processes have confirmed',
      'confirmedMs',
      'ms',
      { ...keeperOnly, headline: 'a change reaches 300 processes, and all confirm it' },
    ]),
    ...rowsOf('plan --sessions 3000', [
      '`apply` until 3,000 processes have confirmed',
      'confirmedMs',
      'ms',
      { ...keeperOnly, headline: 'the same for 3,000 processes' },
    ]),
    ...rowsOf(
      'push --updates 10 --warmup 6',
      ['from the request to the last of 3,000 callbacks', 'reports $(, watch only)? lastMs', 'ms'],
      [
        'server CPU for each confirmed delivery',
        'reports $(, each session writes its ack)? cpuPerDeliveryUs',
        'µs',
        { headline: 'server CPU for each confirmed delivery' },
      ],
      ['server memory for each session', 'reports $(, watch only)? memoryPerSessionKb', 'KB'],
    ),
  ],
}

const keys: Table = {
  title: 'Keys',
  intro:
    'Three members, values of 256 bytes, and 256 closed loops in 8 processes. ZooKeeper’s linearizable read is `sync`, then `getData`. ' +
    'A single writer waits for several synced writes and event loops in a row. `scale` has one member. A delete is atomic, so its pause grows with its keys.',
  subjects: all,
  rows: [
    ...rowsOf(
      'writes --warmup 35 --seconds 5',
      ['writes a second', '$ put median perSecond', '', { headline: 'writes a second' }],
      ['their p99', '$ put median p99Ms', 'ms'],
      ['CPU of all members for each', '$ put median serverCpuUs', 'µs'],
      ['one writer alone, p50', '$ put median aloneAtLeaderMs', 'ms', { headline: 'latency of a single writer' }],
    ),
    ...rowsOf('reads --linearizable --warmup 15 --seconds 5', [
      'linearizable reads a second',
      '$ get median perSecond',
      '',
      { headline: 'linearizable reads a second' },
    ]),
    ...rowsOf(
      'failover --watch 6',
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
      ['300,000 keys: resident memory', '$ residentMegabytes', 'MB', { only: ['keeper', 'etcd'] }],
      ['time to serve after a restart', '$ restartMs', 's', { ...seconds, only: ['keeper', 'etcd'] }],
    ),
    ...rowsOf(
      'pauses',
      [
        'longest wait of a writer while another client reads 100,000 keys',
        'a read of .* longestWriteMs',
        'ms',
        keeperOnly,
      ],
      ['while it deletes them', 'their delete longestWriteMs', 'ms', keeperOnly],
      ['while their history is compacted', 'a compaction.* longestWriteMs', 'ms', keeperOnly],
    ),
  ],
}

const crowds: Table = {
  title: 'Many processes at once',
  intro:
    'Three members. Keeper’s sessions use the Go SDK with its defaults, read a config and call `run`. The other systems have lean clients that ' +
    'register, read and watch. A round with a failed join or a lost session fails the measurement.',
  subjects: all,
  rows: [
    ...rowsOf(
      'crowd --settle 5 --rest 10',
      [
        '2,000 join at once: all have joined',
        'join $ medians allMs',
        's',
        { ...seconds, headline: '2,000 processes join at once' },
      ],
      ['server CPU for each join', 'join $ medians serverCpuMs', 'ms'],
      ['afterwards: CPU of the three servers', 'rest $ medians serverCpuPercent', '% of a core'],
      ['their memory', 'rest $ medians residentMb', 'MB'],
    ),
    ...rowsOf('crowd --tls --sessions 1000 --scenes join --only keeper,etcd', [
      '1,000 join over TLS',
      'join $ medians allMs',
      's',
      { ...seconds, only: ['keeper', 'etcd'] },
    ]),
    ...rowsOf(
      'crowd --only keeper --sessions 10000 --scenes join --deadline 180',
      ['10,000 join at once', 'join $ medians allMs', 's', { ...seconds, ...keeperOnly }],
      ['median wait of a command meanwhile', 'join $ medians operatorP50Ms', 's', { ...seconds, ...keeperOnly }],
    ),
    ...rowsOf('crowd --only keeper --sessions 3000 --scenes kill-leader', [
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
    'zookeeper --warm 6',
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
    ...rowsOf('edit --edits 20', ['from saving one of 3,000 files to the callback', 'reports 1 p50Ms', 'ms']),
    ...rowsOf(
      'compile --edits 3',
      ['compile 10,000 configs', 'coldMs', 's', seconds],
      ['one changed file among them', 'a plain config p50Ms', 'ms'],
      ['a changed value that all reference', 'what every config takes of it p50Ms', 'ms'],
    ),
    ...rowsOf(
      'large --changed 1 --more 1',
      ['a JSON list of 8 MB: peak memory of the keeper', 'all peakBytes', 'MB', megabytes],
      ['one changed line: sent to each process', 'all reports 0 wireBytesPerSession', 'bytes'],
    ),
    ...rowsOf('polls --kib 1', ['from starting `apply` until 3,000 long polls are answered', 'alike lastMs', 'ms']),
  ],
}

const control: Table = {
  title: 'Roles, rollouts and the console',
  intro: 'Three keepers. The browser runs on the same machine.',
  subjects: ['keeper'],
  rows: [
    ...rowsOf(
      'control --rounds 1',
      ['discovery drops a killed instance', 'no longer picked value', 'ms'],
      ['a killed holder’s slot passes on, with a TTL of 3 s', 'TTL 3 s value', 's', seconds],
      ['1,000 instances answer a command', 'answered by 1000 value', 'ms'],
    ),
    ...rowsOf(
      'rollout --watch 1',
      ['a config that 2 of 30 processes refuse is back everywhere', 'medianBackMs', 'ms'],
      ['the leader during ten steps through 3,000 processes', 'rolloutCores', '% of a core', percent],
    ),
    ...rowsOf(
      'console --seconds 3',
      ['the console shows the problems of 3,000 processes', 'first page, ms', 'ms'],
      ['and their count', 'fine processes, ms', 'ms'],
    ),
    ...rowsOf('access', ['a permission check with 1,000 lines', 'cpuMicroseconds', 'µs']),
  ],
}

const sdks: Table = {
  title: 'SDKs and agents',
  intro:
    'One keeper. The memory of an SDK is that above the same program without it. A restart includes 500 ms of backoff.',
  subjects: ['keeper'],
  rows: [
    ...rowsOf(
      'telemetry --seconds 30 --turns 2',
      ['the Node SDK at rest', 'sdk cores', '% of a core', percent],
      ['its memory', 'sdk bytes', 'MB', megabytes],
      ['a keeper with 3,000 processes of 16 metrics', 'keeper cores', '% of a core', percent],
    ),
    ...rowsOf(
      'stacks --captures 60 --exits 2',
      ['a Node process at rest', 'without stacks, MB', 'MB'],
      ['with stacks on', 'with stacks, MB', 'MB'],
    ),
    ...rowsOf(
      'go --seconds 20',
      ['memory of the Go SDK after 20 s', 'default bytes', 'MB', megabytes],
      ['with `CGO_ENABLED=0` and `-tags grpcnotrace`', 'small bytes', 'MB', megabytes],
    ),
    ...rowsOf(
      'agent --seconds 5',
      ['an agent with 50 processes', 'agent with 50 started processes, MB', 'MB'],
      ['from `kill -9` until a standby is active', 'holder is active, median ms', 'ms'],
      ['until the process runs again', 'process runs, median ms', 'ms'],
      ['requests refused while 30 processes restart under 200 a second', 'requests refused'],
    ),
  ],
}

export const tables: readonly Table[] = [changes, keys, crowds, zooKeeper, configs, control, sdks]
