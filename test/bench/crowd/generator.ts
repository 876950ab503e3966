// One Node process full of sessions, for the crowd bench.
import { added } from '../load/processes.js'
import { pause } from '../report.js'
import { keeperSessions } from './keeper-sessions.js'
import { etcdSessions, leanKeeperSessions, zooKeeperSessions } from './lean-sessions.js'
import { type Answer, type CrowdSpec, noCounts, type Order } from './messages.js'

const spec = JSON.parse(process.argv[2] ?? '') as CrowdSpec
const counts = noCounts()
const lean = { keeper: leanKeeperSessions, etcd: etcdSessions, zookeeper: zooKeeperSessions }
const sessions = await (spec.client === 'node' ? keeperSessions : lean[spec.kind])(spec, counts)
const say = (answer: Answer) => process.send?.(answer)

async function joinOne(index: number): Promise<void> {
  for (;;) {
    try {
      await sessions.join(index)
      counts.joinedAt.push(Date.now())
      return
    } catch (error) {
      const { code, message } = error as { code?: unknown; message: string }
      const name = typeof code === 'string' ? code : message
      counts.failures[name] = (counts.failures[name] ?? 0) + 1
    }
    if (spec.retryMs === 0) return
    await pause(spec.retryMs)
  }
}

process.on('message', (order: Order) => {
  if (order.do === 'go') for (let at = 0; at < spec.count; at++) void joinOne(spec.first + at)
  if (order.do === 'mark') {
    Object.assign(counts, noCounts())
    sessions.mark?.()
  }
  const at = added((sessions.endpoints?.() ?? []).map((endpoint) => ({ [endpoint]: 1 })))
  say({ kind: 'report', report: { ...counts, at } })
})
process.on('disconnect', () => process.exit(0))
say({ kind: 'ready' })
