import { type ServedCommand, services } from '@keeper/proto'
import { delay } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { selectLive } from '../../model/selector.js'
import type { Topic } from '../../node/member/topics.js'
import { otherMembers } from '../../runtime/member-call.js'
import type { Session } from '../../session/stream/session.js'
import type { Feature, Platform } from '../feature.js'
import { ArgumentCheck } from './commands/argument-check.js'
import { CommandDelivery } from './commands/delivery.js'
import { decode, encode, PROGRESS, type Progress } from './commands/messages.js'
import { CommandRunner } from './commands/runner.js'
import { runForSession } from './commands/session-command.js'
import { Discovery, questionOf } from './discover.js'
import { DiscoverHttp } from './discover-http.js'
import { EventQueue } from './handlers/event-queue.js'
import { Serving } from './handlers/serving.js'
import { Strategies } from './handlers/strategies.js'
import { Lives, pathOf, roleOf } from './lives.js'
import { Locks } from './locks.js'
import { PresenceFeed } from './presence.js'
import { Roles } from './roles.js'
import { type DiscoverQuestion, type OperationsContext, operationsService } from './service.js'
import { Slots } from './slots.js'

/** Bit of `Welcome.serves`. */
const SERVES_CONTROL = 1

const SEEN = 'control.seen'
const SERVED = 'control.served'

export interface ControlFeature extends Feature {
  /** The newest figure of `keeper.errors`, 0 to 1, of a process with a stream here. */
  errorsOf(session: Session): number | undefined
}

/** What processes do for their roles: lifecycle, slots, discovery and commands. */
export function controlFeature(platform: Platform, onResume?: OperationsContext['onResume']): ControlFeature {
  const { member, clock } = platform
  const roles = new Roles(member.store)
  const lives = new Lives({ ...platform, roles })
  const presence = new PresenceFeed({ ...platform, roles, lives })
  const slots = new Slots({ ...platform, roles })
  const locks = new Locks(platform)
  const check = new ArgumentCheck(clock)
  const delivery = new CommandDelivery({ ...platform, lives, check, answered: (answers) => runner.answered(answers) })
  const runner = new CommandRunner({ ...platform, deliver: (one) => delivery.deliver(one) })
  const progressOf = async (id: string): Promise<readonly Progress[]> => {
    const { leader, identity } = member.status()
    if (leader === identity.memberId) return runner.progressOf(id)
    if (leader === 0) return []
    const timeoutMs = limits.progressEveryMs
    return member.ask(leader, PROGRESS, encode(id), { timeoutMs }).then(decode<Progress[]>, () => [])
  }
  const discovery = new Discovery({ clock, presence, choose: (question) => strategies.choose(question) })
  const serving = new Serving(platform)
  const strategies = new Strategies(platform, serving)
  const events = new EventQueue(platform)
  const find = (question: DiscoverQuestion) => discovery.find(question)
  const context = {
    ...platform,
    progressOf,
    servedCommands: (target: string) => servedCommands(platform, lives, target),
    discover: find,
    loadsOf: (role: string) => presence.loadsOf(role),
  }
  let stops: (() => void)[] = []
  return {
    errorsOf: (session) => lives.errorsOf(session),
    routes: [new DiscoverHttp(platform, find)],
    services: [
      { definition: services.operations, handlers: (all) => operationsService({ ...context, onResume }, all) },
    ],
    metrics: [
      {
        name: 'keeper_slots_vacant',
        help: 'Slots of roles that no process holds; the same at every keeper.',
        type: 'gauge',
        read: () => slots.vacant(),
      },
    ],
    sessions: {
      frames: {
        life: (session, { life }) => life && lives.told(session, life),
        commandAcks: (session, { commandAcks }) => commandAcks && delivery.answered(session, commandAcks.acks),
        discover: (session, frame) => frame.discover && presence.follow(session, frame.discover),
      },
      calls: {
        'lock.acquire': (session, { name }, { signal }) => locks.acquire(session, String(name), signal),
        'lock.release': (session, { name, epoch }) => locks.release(session, String(name), Number(epoch)),
        'life.hidden': () => hidden(platform, lives),
        'command.run': (session, body, stream) =>
          runForSession(platform, session, body, stream, (...handler) => serving.checkHandler(...handler)),
        'handlers.serve': (session, body, stream) => serving.serve(session, body, stream),
        'handlers.done': (session, body) => serving.done(session, body),
        'strategy.answer': (session, body) => strategies.answered(String(session.id), body),
        'discover.ask': (_session, body) => find(questionOf(body)),
      },
      opened(session, hello) {
        if (hello.predatesCommands) delivery.refuseFor(session)
        return { serves: SERVES_CONTROL }
      },
      writable: (session) => presence.writable(session),
      detached: (session) => lives.detached(session),
      ended(session) {
        lives.ended(session)
        delivery.ended(session)
        presence.ended(session)
      },
    },
    start() {
      lives.start()
      presence.start()
      slots.start()
      delivery.start()
      runner.start()
      serving.start()
      strategies.start()
      events.start()
      stops = [
        member.onAsk(SEEN, async (body) => {
          await reached(platform, Number(decodeText(body)))
          return new Uint8Array()
        }),
        member.onAsk(SERVED, (body) => encode(servedHere(lives, new Set(decode<string[]>(body))))),
      ]
    },
    async stop() {
      for (const stop of stops) stop()
      presence.stop()
      delivery.stop()
      strategies.stop()
      serving.stop()
      await events.stop()
      await runner.stop()
      await slots.stop()
      await lives.stop()
    },
    close: () => check.close(),
  }
}

/**
 * Resolves when what a process said last is known to everybody that follows its role: in the log, and applied by each
 * member that answers in time.
 */
async function hidden({ member, clock }: Platform, lives: Lives): Promise<void> {
  await lives.written()
  const revision = encodeText(String(member.store.revision('system')))
  await askOthers(member, SEEN, revision, limits.hiddenAskMs)
  await delay(clock, limits.hiddenGraceMs)
}

/** Resolves when this member has applied a revision. */
function reached({ member }: Platform, revision: number): Promise<void> {
  return new Promise((resolve) => {
    if (member.store.revision('system') >= revision) return resolve()
    const stop = member.onApplied(() => {
      if (member.store.revision('system') < revision) return
      stop()
      resolve()
    })
  })
}

/** The answers of the other members that are there, without those that come too late. */
async function askOthers(
  member: Platform['member'],
  topic: Topic,
  body: Uint8Array,
  timeoutMs: number,
): Promise<Uint8Array[]> {
  const others = otherMembers(member).filter(({ active }) => active)
  const answers = await Promise.allSettled(others.map(({ id }) => member.ask(id, topic, body, { timeoutMs })))
  return answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []))
}

async function servedCommands({ member }: Platform, lives: Lives, target: string): Promise<ServedCommand[]> {
  const wanted = target === '' ? [] : selectLive(member.store, target).map(({ path }) => path)
  const others = await askOthers(member, SERVED, encode(wanted), limits.membersListPatienceMs)
  const all = [servedHere(lives, new Set(wanted)), ...others.map(decode<ServedCommand[]>)].flat()
  const merged = new Map<string, ServedCommand>()
  for (const one of all) {
    const key = JSON.stringify([one.role, one.name])
    merged.set(key, { ...one, processes: (merged.get(key)?.processes ?? 0) + (one.processes ?? 0) })
  }
  return [...merged.values()].sort((a, b) => `${a.role} ${a.name}`.localeCompare(`${b.role} ${b.name}`))
}

/** Commands that processes with a stream here serve; of those in `wanted`, or of all when it is empty. */
function servedHere(lives: Lives, wanted: ReadonlySet<string>): ServedCommand[] {
  const served = new Map<string, ServedCommand>()
  for (const { session, commands } of lives.all()) {
    if (wanted.size > 0 && !wanted.has(pathOf(session))) continue
    const role = roleOf(session)
    for (const { name, description, schemaJson } of commands) {
      const processes = (served.get(`${role} ${name}`)?.processes ?? 0) + 1
      served.set(`${role} ${name}`, { role, name, description, schemaJson, processes })
    }
  }
  return [...served.values()]
}
