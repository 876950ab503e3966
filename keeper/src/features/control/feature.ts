import type { ProcessView } from '@keeper/proto'
import { Serves, services, sparseQuestion } from '@keeper/proto'
import type { Instance } from '@keeper/sdk'
import { limits } from '../../base/limits.js'
import { noRegistry, type Registry } from '../../model/presence.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import type { Feature, Platform } from '../feature.js'
import { connectCommands } from './commands/commands.js'
import { runForSession } from './commands/session-command.js'
import { Discovery } from './discover.js'
import { DiscoverHttp } from './discover-http.js'
import { eventQueue } from './handlers/event-queue.js'
import { Serving } from './handlers/serving.js'
import { Strategies } from './handlers/strategies.js'
import { HeldFollows } from './held-follows.js'
import { Hiding } from './hiding.js'
import { SessionEnds } from './holders.js'
import { LifecycleTracker } from './lifecycle-tracker.js'
import { lockReaper } from './lock-reaper.js'
import { Locks } from './locks.js'
import { PolledMembers } from './polled-members.js'
import { PresenceFeed } from './presence.js'
import { type DiscoverQuery, lifecycleViews, type OperationsContext, operationsService } from './service.js'
import { silentReaper } from './silent-reaper.js'
import { slotController, vacantSlots } from './slots.js'
import { UnlistedReports } from './unlisted.js'

export interface ControlFeature extends Feature {
  /** The lifecycle state of a target's processes; of all processes for ''. */
  lifecycles(target: string): ProcessView[]
}

/** Controls running processes: lifecycle, slots, locks, discovery, commands and event handlers. */
export function controlFeature(
  platform: Platform,
  sessions: LocalSessions,
  onResume?: OperationsContext['onResume'],
  registry: Registry = noRegistry,
  onStart?: OperationsContext['onStart'],
): ControlFeature {
  const { member, clock } = platform
  const lifecycles = new LifecycleTracker(platform, sessions)
  const presence = new PresenceFeed(platform, sessions, registry)
  const follows = new HeldFollows(platform, presence)
  const unlisted = new UnlistedReports(member.store)
  const ends = new SessionEnds(platform)
  const locks = new Locks(platform, ends)
  const { delivery, ...commands } = connectCommands(platform, sessions)
  const serving = new Serving(platform)
  const strategies = new Strategies(platform, serving)
  const discovery = new Discovery({ clock, presence, choose: (question) => strategies.choose(question) })
  const find = (question: DiscoverQuery): Promise<readonly Instance[]> => discovery.find(question)
  const { progressOf, servedCommands } = commands
  const context: OperationsContext = {
    ...platform,
    progressOf,
    servedCommands,
    discover: find,
    presence,
    onResume,
    onStart,
  }
  const polled = new PolledMembers(member, clock)
  const hiding = new Hiding({ ...platform, lifecycles, presence, registry, polled })
  return {
    lifecycles: (target) => lifecycleViews(context, target),
    controllers: [
      ...[ends, lifecycles, presence, presence.batches, follows, hiding, unlisted, serving, ...commands.controllers],
      ...[
        slotController(platform, ends),
        lockReaper(platform, ends),
        silentReaper(platform, presence),
        eventQueue(platform),
      ],
    ],
    routes: [new DiscoverHttp(platform, find, registry, polled)],
    services: [{ definition: services.operations, handlers: (calls) => operationsService(context, calls) }],
    metrics: [
      {
        name: 'keeper_slots_vacant',
        help: 'Slots of roles that no process holds; the same at every keeper.',
        type: 'gauge',
        read: () => vacantSlots(member.store),
      },
    ],
    sessions: {
      ofCompanions: ['discover'],
      frames: {
        life: (session, { life }) => life && lifecycles.onReport(session, life),
        commandAcks: (session, { commandAcks }) => commandAcks && delivery.answered(session, commandAcks.acks),
        discover(session, { discover }) {
          if (!discover) return
          follows.follow(session, discover)
          unlisted.report(session, discover)
          noteDiscovery(session, discover.role)
        },
      },
      calls: {
        'lock.acquire': (session, { name }, { signal }) => locks.acquire(session, name, signal),
        'lock.release': (session, { name, epoch }) => locks.release(session, name, epoch),
        'life.hidden': (session, _body, { signal }) => hiding.wait(session, signal),
        'command.run': (session, body, stream) =>
          runForSession(platform, session, body, stream, (...handler) => serving.checkHandler(...handler)),
        'handlers.serve': (session, body, stream) => serving.serve(session, body, stream),
        'handlers.done': (session, body) => serving.done(session, body),
        'strategy.answer': (session, body) => strategies.answered(String(session.id), body),
        'discover.ask': async (session, question) => {
          noteDiscovery(session, question.role)
          return { instances: (await find(sparseQuestion(question))).map((one) => ({ metadata: {}, ...one })) }
        },
      },
      opened(session, { hadSession }) {
        follows.opened(session, hadSession)
        return { serves: Serves.control | Serves.receipts | Serves.adverts }
      },
      writable: (session) => presence.writable(session),
      detached(session) {
        lifecycles.detached(session)
        follows.forget(session)
        presence.detached(session)
      },
      ended(session) {
        lifecycles.ended(session)
        follows.forget(session)
        presence.ended(session)
        unlisted.ended(session)
      },
    },
    stop: () => strategies.stop(),
    close: commands.close,
  }
}

/** Remembers that the process depends on a role, because that role's failure may explain a problem of the process. */
function noteDiscovery(session: Session, role: string): void {
  const { discovers } = session
  if (role.length <= limits.eventTextChars && !discovers.includes(role))
    session.discovers = [...discovers, role].slice(-limits.rolesFollowedMax)
}
