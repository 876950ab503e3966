/** Very many processes in independent keeper clusters, in virtual time. */

import { numberOption, toolOptions } from '../harness/tool-options.js'
import { Fleet } from './fleet/fleet.js'
import { Room } from './fleet/room.js'

const help = `npx tsx test/sim/scale.ts [OPTIONS]

Clusters of three keepers, one after another, with processes that run the real SDK. All processes start at once and get a change.
Then the leader is killed, and they get another. Times are virtual: computing takes none. Exit 1 when a process misses a change.

  --processes N   of all clusters together (100000)
  --clusters N    (9)
  --from X        the seed of the first cluster (1)`

const { values } = toolOptions({
  name: 'scale',
  help,
  options: {
    processes: { type: 'string', default: '100000' },
    clusters: { type: 'string', default: '9' },
    from: { type: 'string', default: '1' },
  },
})
for (const flag of ['processes', 'clusters', 'from'] as const) numberOption('scale', flag, values[flag])

const files = (n: number): Record<string, string> => ({ 'push/room.json': `{"n":${n}}`, 'push/common.json': '{"n":1}' })

async function simulate(seed: number, count: number): Promise<string> {
  const fleet = new Fleet({ seed })
  const { time } = fleet.keepers
  const apply = (n: number): Promise<unknown> => fleet.awaited(fleet.operator.apply(files(n)))
  await fleet.start()
  await apply(1)
  const rooms = Array.from({ length: count }, (_, at) => new Room(fleet, at))
  const sessions = (): string[] => fleet.records('instance').map(({ record }) => record.session)
  /** Milliseconds from `act` until every process runs the value `n`. */
  const reach = async (n: number, act: () => unknown): Promise<number> => {
    const [began, missing] = [time.now, new Set(rooms)]
    for (const room of rooms) room.onValue = (own) => own === n && missing.delete(room)
    await act()
    await fleet.until(`value ${n} in every process`, () => missing.size === 0)
    return Math.round(time.now - began)
  }
  const joinMs = await reach(1, () => {
    for (const room of rooms) time.after(100 * fleet.keepers.random.unit(), () => room.start())
  })
  const changeMs = await reach(2, () => apply(2))
  const before = sessions()
  const { leader } = fleet
  if (!leader) throw new Error(`seed ${seed}: no keeper leads`)
  leader.crash('kill')
  const failoverMs = await reach(3, () => apply(3))
  const after = new Set(sessions())
  const lost = before.filter((id) => !after.has(id)).length
  return `${count} joined in ${joinMs} ms · a change in ${changeMs} ms · with the leader killed in ${failoverMs} ms · ${lost} sessions lost`
}

const [from, clusters] = [Number(values.from), Number(values.clusters)]
for (let seed = from; seed < from + clusters; seed++)
  console.log(`cluster ${seed}: ${await simulate(seed, Math.ceil(Number(values.processes) / clusters))}`)
