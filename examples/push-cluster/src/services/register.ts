/** Knows the room of each user of one slot. It stores nothing on disk: a new holder asks the rooms. */

import type { Slot } from '@keeper/sdk'
import type { Session } from '../shared/protocol.js'
import { keeper, listen, rpc, self, warn } from '../shared/service.js'

const config = await keeper.config('push/register')
const coordinators = await keeper.discover('push/coordinator')
const sessions = new Map<string, Session>()
let held: Slot | undefined

/** Throws unless this process holds the slot under the caller's epoch. A greater epoch ends this holder. */
function check(epoch: number): void {
  if (!held) throw new Error('this register stands by')
  held.check(epoch)
}

/** A user has one session. The older of two is kicked. */
function put(session: Session): void {
  const { user } = session
  const known = sessions.get(user) ?? session
  const [older, newer] = known.login <= session.login ? [known, session] : [session, known]
  sessions.set(user, newer)
  if (older.room !== newer.room)
    rpc.any(coordinators, user, 'coordinator.kick', { user, session: older, reason: 'replaced' }).catch(warn)
}

const server = rpc.server({
  'register.put'({ epoch, sessions: some }) {
    check(epoch)
    for (const session of some) put(session)
  },
  'register.drop'({ epoch, session }) {
    check(epoch)
    const known = sessions.get(session.user)
    if (known?.login === session.login && known.room === session.room) sessions.delete(session.user)
  },
  'register.find'({ epoch, user }) {
    check(epoch)
    return sessions.get(user)
  },
})

await listen('rpc', server)
keeper.metric('sessions', () => sessions.size)
keeper.run({
  needsSlot: true,
  async start({ slot }) {
    sessions.clear()
    held = slot
    const args = { slot: slot.number, epoch: slot.epoch, address: self.addresses.rpc }
    const options = { atOnce: config.value.roomsAtOnce, timeoutMs: 10_000 }
    // A room that does not answer sends its sessions later, when discovery shows it the new epoch.
    const answers = await keeper.command('push/room', 'reflush', args, options)
    const done = answers.filter(({ state }) => state === 'done').length
    console.log(
      `slot ${slot.number}, epoch ${slot.epoch}: ${sessions.size} sessions from ${done} of ${answers.length} rooms`,
    )
  },
  stop() {
    held = undefined
    sessions.clear()
  },
})
