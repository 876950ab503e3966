import { parseArgs } from 'node:util'
import { clientFrame } from '@keeper/proto'
import { type Authority, ClientRights } from '../../keeper/src/features/access/client.js'
import { Grants } from '../../keeper/src/model/grants.js'
import type { AccessLine } from '../../keeper/src/model/records/access.js'
import { commonOptions, give, median, positive } from './report.js'

const help = `npm run bench -- access [--lines 1000] [--output json]

CPU for the permission check of one put on the session stream. All lines of the access file are for the client that asks.`

const CHECKS = 200_000

/** The bench of permission checks. */
export async function accessBench(argv: readonly string[]): Promise<void> {
  const options = {
    lines: { type: 'string', default: '1000' },
    output: commonOptions.output,
    help: commonOptions.help,
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const prefixes = Array.from({ length: positive('lines', values.lines) }, (_, at) => `teams/${at}/`)
  const lines = prefixes.map((prefix): AccessLine => ({ who: 'token:*', may: ['write'], on: [`kv:${prefix}`] }))
  const client = new ClientRights(['token:ci'], { generation: 1 } as Authority, () => new Grants(lines, ['token:ci']))
  const puts = prefixes.map((prefix) => ({ txn: { success: [{ put: { key: Buffer.from(`${prefix}jobs/7`) } }] } }))
  const requests = clientFrame.decode(clientFrame.encode({ requests: { requests: puts } })).requests?.requests ?? []
  const rounds = Array.from({ length: 7 }, () => {
    const before = process.cpuUsage()
    for (let at = 0; at < CHECKS; at++) client.ask('request', requests[at % requests.length])
    const { user, system } = process.cpuUsage(before)
    return (user + system) / CHECKS
  })
  const cpuMicroseconds = median(rounds)
  await give(values, `${cpuMicroseconds.toFixed(2)} µs of CPU for each check, with ${lines.length} lines`, {
    cpuMicroseconds,
  })
}
