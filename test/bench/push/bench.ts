import { parseArgs } from 'node:util'
import { commonOptions, give, inTurn, medianOfEach, positive, progress, releaseHelp, releaseOption } from '../report.js'
import { serverTls } from '../subjects/cluster.js'
import { withScratch } from '../subjects/scratch.js'
import { table } from '../table.js'
import { renderIdle, runIdle } from './idle.js'
import { type PushReport, runPush, type Subject } from './run.js'
import { type Pairing, pairings, startSubject } from './subjects.js'

const help = `npm run bench -- push [OPTIONS]

One server fans updates out to sessions on real sockets in other processes. It reports the latency, the server's CPU for each
delivery with its ack, and its memory for each idle session. Cold is the first update after all have joined a fresh server.
Warm are the updates after the warm-up.

Subjects:
  keeper            with the Node SDK
  floor             a bare node:http2 server with a keeper's frames, and lean clients that ack
  etcd              a bare watch, with lean clients
  etcd-ack          each session also writes its ack, which is what a ledger needs
  zookeeper         a bare watch and the read that it needs, with lean clients
  keeper-types      the sessions report their type as the Go SDK does

  --only NAMES      subjects, separated by commas (the first four)
${releaseHelp}
  --types           the same as --only keeper,keeper-types
  --rounds N        the figures are medians; the order of the subjects reverses with each round (1)
  --sessions N      (3000)
  --processes N     that share the sessions (2)
  --bytes N         of the value (1000)
  --warmup N        updates before the warm ones, with the cold one (37)
  --updates N       warm updates (40)
  --pace MS         between the warm updates (500)
  --busy N          N programs that only use a processor run beside the warm updates. LOST counts how often a session lost
                    its server, CURRENT the sessions that heard of the last update.
  --idle            no updates: the server's CPU without a session, and with all of them at rest, in % of a core.
                    With --sessions 0 the servers of a round rest at the same time.
  --settle S        with --idle: seconds before each measurement (15)
  --rest S          with --idle: seconds of each measurement (20)
  --pin             keeps the server on one core and the sessions on another
  --tls             over TLS
  --node-flags=...  for the keepers
  --output json     only the line of JSON that follows the table; --json does the same

Examples:
  npm run bench -- push
  npm run bench -- push --only keeper,floor --keeper 0.13.0 --updates 10 --rounds 3
  npm run bench -- push --idle --sessions 0 --only keeper,etcd`

/** The push bench: a table, then one JSON line with the same figures. */
export async function pushBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      sessions: { type: 'string', default: '3000' },
      updates: { type: 'string', default: '40' },
      warmup: { type: 'string', default: '37' },
      bytes: { type: 'string', default: '1000' },
      processes: { type: 'string', default: '2' },
      pace: { type: 'string', default: '500' },
      json: { type: 'boolean' },
      output: commonOptions.output,
      only: commonOptions.only,
      ...releaseOption,
      rounds: { type: 'string', default: '1' },
      settle: { type: 'string', default: '15' },
      rest: { type: 'string', default: '20' },
      pin: { type: 'boolean', default: false },
      busy: { type: 'string', default: '0' },
      idle: { type: 'boolean', default: false },
      tls: { type: 'boolean', default: false },
      types: { type: 'boolean', default: false },
      'node-flags': { type: 'string', default: '' },
      help: { type: 'boolean', short: 'h' },
    },
  })
  if (values.help) return console.log(help)
  const options = {
    sessions: Number(values.sessions),
    updates: Number(values.updates),
    warmup: Number(values.warmup),
    bytes: Number(values.bytes),
    processes: Number(values.processes),
    paceMs: Number(values.pace),
    pin: values.pin,
    busy: Number(values.busy),
    rounds: positive('rounds', values.rounds),
    settleMs: positive('settle', values.settle) * 1_000,
    restMs: positive('rest', values.rest) * 1_000,
  }
  const only = values.only ?? (values.types ? 'keeper,keeper-types' : 'keeper,floor,etcd,etcd-ack')
  await withScratch(async (folder) => {
    const keeperFlags = values['node-flags'].split(' ').filter(Boolean)
    const tls = values.tls ? serverTls(folder) : undefined
    const all = pairings(only.split(','), { keeper: values.keeper, keeperFlags, tls })
    const show = async <Report>(figures: Played<Report>, text: (reports: Report[]) => string): Promise<void> => {
      if (!values.json && values.output !== 'json') console.log(text(figures.reports))
      await give({ output: 'json' }, '', { options, ...figures })
    }
    const plan = { rounds: options.rounds, together: values.idle && options.sessions === 0 }
    if (values.idle) await show(await play(all, plan, (subject) => runIdle(subject, options)), renderIdle)
    else await show(await play(all, plan, (subject) => runPush(subject, options)), render)
  })
}

interface Played<Report> {
  /** The medians of each subject. */
  readonly reports: Report[]
  readonly rounds: Report[]
}

/** Runs each subject on a fresh server in each round. */
async function play<Report extends { readonly name: string }>(
  all: readonly Pairing[],
  plan: { readonly rounds: number; readonly together: boolean },
  run: (subject: Subject) => Promise<Report>,
): Promise<Played<Report>> {
  const rounds: Report[] = []
  for (let round = 0; round < plan.rounds; round++) {
    const turn = (pairing: Pairing): Promise<void> =>
      withScratch(async (folder) => {
        progress(`round ${round + 1} of ${plan.rounds}: ${pairing.name}`)
        const subject = await startSubject(pairing, folder)
        rounds.push(await run(subject).finally(subject.stop))
      })
    if (plan.together) await Promise.all(all.map(turn))
    else for (const pairing of inTurn(all, round)) await turn(pairing)
  }
  return { reports: all.map(({ name }) => medianOfEach(rounds.filter((one) => one.name === name))), rounds }
}

function render(reports: readonly PushReport[]): string {
  const keeper = reports.find(({ name }) => name === 'keeper')
  const rows = reports.map((one) => [
    one.name,
    `${one.deliveries}/${one.expected}`,
    `${one.current}/${one.sessions}`,
    String(one.lost),
    `${one.coldP50Ms.toFixed(0)} / ${one.coldLastMs.toFixed(0)}`,
    one.coldCpuPerDeliveryUs.toFixed(0),
    one.p50Ms.toFixed(1),
    one.p99Ms.toFixed(1),
    one.lastMs.toFixed(1),
    one.commitP50Ms === undefined ? '-' : `${one.commitP50Ms.toFixed(1)} / ${one.commitP99Ms?.toFixed(1)}`,
    one.cpuPerDeliveryUs.toFixed(1),
    one.memoryPerSessionKb.toFixed(1),
    keeper && one !== keeper ? (keeper.cpuPerDeliveryUs / one.cpuPerDeliveryUs).toFixed(2) : '',
    keeper && one !== keeper ? (keeper.memoryPerSessionKb / one.memoryPerSessionKb).toFixed(2) : '',
  ])
  return table(
    [
      '',
      'DELIVERED',
      'CURRENT',
      'LOST',
      'COLD p50 / last ms',
      'COLD CPU µs',
      'WARM P50 ms',
      'P99 ms',
      'LAST ms',
      'FROM COMMIT p50 / p99',
      'CPU µs/delivery',
      'KB/session',
      'KEEPER/THIS cpu',
      'memory',
    ],
    rows,
  )
}
