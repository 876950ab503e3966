/** The tables of docs/performance.md: which figure of which bench stands in which cell. */

import { besidePeers } from './beside-peers.js'
import { type Figure, keeperOnly, megabytes, percent, rowsOf, seconds, type Table, withRelease } from './rows.js'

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

const distance: Table = {
  title: 'Large messages over a distance',
  intro:
    'Three keepers. A figure is the time that a round trip of 100 ms adds, in round trips. Each client is new, so its handshake counts.',
  subjects: ['keeper'],
  rows: rowsOf(
    'far --only status,plan,apply,node,go,snapshot,profile,replicate',
    'own',
    ['`keeper status`, a small answer', 'status roundTrips'],
    ['`plan` uploads 1.2 MB', 'plan roundTrips'],
    ['`apply` uploads a value of 8 MB', 'apply roundTrips'],
    ['a Node process joins and gets it', 'node roundTrips'],
    ['a Go process', 'go roundTrips'],
    ['`snapshot save` of all that', 'snapshot roundTrips'],
    ['a process sends a profile of 1.7 MB', 'profile roundTrips'],
    ['a leader replicates 8 MB to far followers', 'replicate roundTrips'],
  ),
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
      'watch',
      'slow',
      ['the leader of 3,000 processes during a watch', 'watchCores', '% of a core', percent],
      ['at rest', 'restCores', '% of a core', percent],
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

const soak: Table = {
  title: 'Memory over time',
  intro:
    'Three keepers with full histories, and 100 processes. Twice a second a process is replaced and a config is published. Each open watch remembers the processes that have left during it, so the heap grows with the square of this rate.',
  subjects: ['keeper'],
  rows: rowsOf(
    'soak',
    'own',
    ['the largest keeper’s heap in minutes 10 to 15', 'halfway heapMb', 'MB'],
    ['in minutes 25 to 30', 'last heapMb', 'MB'],
    ['its buffers in minutes 10 to 15', 'halfway buffersMb', 'MB'],
    ['in minutes 25 to 30', 'last buffersMb', 'MB'],
  ),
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

/** A figure of a bench that measures in pairs with the newest release. */
const paired = (label: string, path: string, unit: string): Figure => [
  label,
  `${path} own`,
  unit,
  { paths: { release: `${path} released` } },
]

const starts: Table = {
  title: 'Starts and picks',
  intro: 'One keeper. The Node SDK is the package that users install. Its memory is what it adds to a process.',
  subjects: ['keeper', 'release'],
  rows: [
    ...rowsOf('commands', 'own', paired('the whole `keeper kv get`', 'kv get job/leader wallMs', 'ms')),
    ...rowsOf(
      'sdk',
      'own',
      paired('the Node SDK: CPU from `import` to a first config', 'imported firstConfigCpuMs', 'ms'),
      paired('its resident memory then', 'imported memoryMb', 'MB'),
      paired('CPU of `discover` among 3,000', 'role discoverCpuMs', 'ms'),
      paired('`pick(key)`', 'role pickMicros', 'µs'),
      paired('`pickMany(3, { key })`', 'role pickManyMicros', 'µs'),
    ),
  ],
}

/** The rows of the small and the large input. */
const chore = (name: string, small: string, large: string, more = {}): Figure[] =>
  Object.entries({ small, large }).map(([size, label]) => [
    label,
    `${name} ${size} wallMs`,
    's',
    { ...seconds, paths: { floor: `${name} ${size} floorWallMs` }, ...more },
  ])

const chores: Table = {
  title: 'Artefacts, TLS, imports, files and logs',
  intro:
    'Whole commands and real agents. Here the floor of an artefact is `curl`, `sha256sum`, `tar` or `unzip`, and `sync`. That of TLS is ' +
    'the same command without it. That of an import is `keeper check` of its result, which it includes. That of a rendered file is ' +
    '`keeper exec` without one, and that of a log is a pipe to `cat`.',
  subjects: ['keeper', 'floor'],
  rows: rowsOf(
    'chores --rounds 1',
    'slow',
    ...chore('tar', 'a tar archive of 500 files of 10 KB, until its process runs', 'a tar archive of 5,000'),
    ...chore('zip', 'a zip archive of 500', 'a zip archive of 5,000'),
    ...chore('tls', '`keeper get` of 500 bytes over TLS', 'of 8 MB'),
    ...chore('nacos', '`keeper import nacos` of 100 files', 'of 1,000 files'),
    ...chore('consul', '`keeper import consul` of 1,000 keys', 'of 10,000 keys'),
    ...chore('filled', '`keeper exec` renders 100 values', '10,000 values'),
    ...chore('list', 'a list of 10 instances', 'a list of 3,000'),
    ...chore('logWrite', 'a process prints 4 MB, until they are masked', 'it prints 40 MB'),
    ...chore('logRead', '`keeper logs` of 4 MB', 'of 40 MB', keeperOnly),
  ),
}

const scraped = (label: string, what: string): Figure => [
  label,
  `agent with 50 programs, ${what}, % of a core`,
  '% of a core',
]

const scraping: Table = {
  title: 'Scraping',
  intro:
    'One agent with 50 programs, whose pages have 5,000 series each. The role’s `errors` select a tenth of the series, or all.',
  subjects: ['keeper'],
  rows: rowsOf(
    'agent --only scrape --seconds 30',
    'slow',
    scraped('the agent without scraping', 'not scraped'),
    scraped('a tenth is selected', 'usual series'),
    scraped('all are selected', 'dense series'),
  ),
}

export const tables: readonly Table[] = [
  ...besidePeers,
  configs,
  repository,
  distance,
  control,
  soak,
  sites,
  sdks,
  starts,
  chores,
  scraping,
]
