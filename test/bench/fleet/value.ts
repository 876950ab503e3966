/** One value, until its publisher knows that every process has it. */

import { sendApply } from '../../../keeper/src/client/applying.js'
import { KeeperClient } from '../../../keeper/src/client/client.js'
import { awaitChange, outcomeOf } from '../../../keeper/src/client/following.js'
import { dial } from '../clients/grpc-stream.js'
import { callEtcd } from '../clients/lean-etcd.js'
import { authorityOf } from '../clients/line.js'
import { configName, roomValue } from '../clients/room.js'
import { pause } from '../report.js'
import { type Figures, mediansOf, type Stage, timed } from './stage.js'

const valueBytes = 500
const deadlineMs = 30_000
/** As in crowd/peers/main.go, and the first key after those. */
const confirmedKeys = { key: Buffer.from('confirmed/'), rangeEnd: Buffer.from('confirmed0') }

export const valueScene = (stage: Stage): Promise<Figures> =>
  stage.cluster.blueprint.kind === 'etcd' ? atEtcd(stage) : atKeeper(stage)

/** Runs `publish`, and adds the time until the last callback. */
async function delivered(stage: Stage, publish: () => Promise<void>): Promise<Figures> {
  const { crowd, sessions } = stage
  await crowd.order('mark')
  let beganMs = 0
  const { ms, cpuMs } = await timed(stage, () => {
    beganMs = Date.now()
    return publish()
  })
  const { updated, lastValueAt } = await crowd.reportWhen((one) => one.updated >= sessions, beganMs + deadlineMs)
  if (updated !== sessions) throw new Error(`${updated} of ${sessions} processes got a change`)
  return { confirmedMs: ms, lastCallbackMs: lastValueAt - beganMs, serversCpuMs: cpuMs }
}

async function atKeeper(stage: Stage): Promise<Figures> {
  const { endpoints, ca } = stage.cluster.blueprint
  const client = new KeeperClient(endpoints, { tls: ca ? { ca } : undefined, takesAnyRelease: true })
  const context = { client, notify: () => {}, namespace: 'default', signal: new AbortController().signal }
  let seq = 0
  const publish = async (): Promise<void> => {
    const files = [{ path: `${configName}.json`, bytes: roomValue(++seq, valueBytes) }]
    const { revision, status } = await sendApply(context, { source: 'bench', author: 'bench' }, { files, problems: [] })
    if (status?.code) throw new Error(status.message)
    const goal = { share: 1, count: 0, selector: {}, timeoutMs: deadlineMs }
    const waited = await awaitChange(context, { names: [configName], revision }, goal)
    if (outcomeOf(waited) !== 'reached' || waited.view?.applied !== stage.sessions)
      throw new Error(`only ${waited.view?.applied} of ${stage.sessions} processes confirmed a change`)
  }
  try {
    return await mediansOf(stage, () => delivered(stage, publish))
  } finally {
    client.close()
  }
}

async function atEtcd(stage: Stage): Promise<Figures> {
  const { blueprint } = stage.cluster
  const connection = await dial(blueprint.endpoints[0] as string, authorityOf(blueprint))
  let [seq, missing] = [0, 0]
  let all = Promise.withResolvers<void>()
  const put = async (confirm: boolean): Promise<void> => {
    const value = Buffer.from(JSON.stringify({ payload: 'x'.repeat(valueBytes), seq: ++seq, confirm }))
    await callEtcd(connection, 'KV/Put', { key: Buffer.from(configName), value }).answer
  }
  const putAndWait = async (): Promise<void> => {
    missing = stage.sessions
    all = Promise.withResolvers()
    await Promise.all([put(true), all.promise])
  }
  try {
    await callEtcd(connection, 'Watch/Watch', { createRequest: confirmedKeys }, ({ events = [] }) => {
      missing -= events.length
      if (missing === 0) all.resolve()
    }).answer
    const confirmed = await mediansOf(stage, () => delivered(stage, putAndWait))
    // The pause keeps the questions to the generators away from the deliveries.
    const bare = await mediansOf(stage, () => delivered(stage, () => put(false).then(() => pause(1_000))))
    return { ...confirmed, lastCallbackMs: bare.lastCallbackMs ?? Number.NaN }
  } finally {
    connection.destroy()
  }
}
