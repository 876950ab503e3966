import { decodeText } from '../../../../keeper/src/base/codec.js'
import { everything } from '../../../../keeper/src/model/read.js'
import { recordPath } from '../../../../keeper/src/model/records.js'
import type { Fleet } from '../fleet.js'

const MONTH_MS = 30 * 86_400_000
const SWEEP_MS = 180_000

/** Lets a month pass on all wall clocks. The store must then forget every process, lock and host with `name` in its name. */
export async function expectForgotten(fleet: Fleet, name: string): Promise<void> {
  fleet.keepers.trace.note('a month passes')
  for (const { clock } of [...fleet.keepers.processes, ...fleet.computers]) clock.jumpWall(MONTH_MS)
  const left = (): string | undefined => {
    const { kvs } = fleet.store.range('system', { ...everything, key: Buffer.from('/'), rangeEnd: Buffer.from('0') })
    const found = kvs.filter(({ key }) => recordPath(key).path.includes(name)).map(({ key }) => decodeText(key))
    return found.length > 0 ? `the store still has ${found.join(', ')}` : undefined
  }
  await fleet.settle(left, SWEEP_MS, 'steady size')
}
