import type { ServedCommand } from '@keeper/proto'
import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { roleOf } from '../../../model/process.js'
import { selectLive } from '../../../model/selector.js'
import type { Controller } from '../../../runtime/controller.js'
import { Leading } from '../../../runtime/controller.js'
import { MemberCall } from '../../../runtime/member-call.js'
import type { Actor } from '../../../runtime/transact.js'
import type { LocalSessions } from '../../../session/stream/session.js'
import { ArgumentCheck } from './argument-check.js'
import { CommandDelivery } from './delivery.js'
import type { Answers, DeliveredCommand, ProcessProgress } from './messages.js'
import { CommandRunner } from './runner.js'

export interface Commands {
  readonly delivery: CommandDelivery
  readonly controllers: readonly Controller[]
  /** The progress of the processes that run a command; empty if the leader does not answer. */
  progressOf(id: string): Promise<readonly ProcessProgress[]>
  /** The commands that the processes of a target serve; of all processes for ''. */
  servedCommands(target: string): Promise<{ served: ServedCommand[]; unreachableMembers: string[] }>
  close(): Promise<void>
}

export function connectCommands(actor: Actor, sessions: LocalSessions): Commands {
  const { member, clock } = actor
  const check = new ArgumentCheck(clock)
  const delivery = new CommandDelivery({
    sessions,
    check,
    sendToLeader: (all) => answers.leader(all, limits.ledgerAskMs),
  })
  const deliver = new MemberCall(member, 'control.deliver', (one: DeliveredCommand) => delivery.deliver(one))
  const runner = new Leading(
    'commands',
    ['command'],
    (scope) => new CommandRunner({ ...actor, deliver: (to, one) => deliver.at(to, one) }, scope),
  )
  const answers: MemberCall<Answers, void> = new MemberCall(member, 'control.answers', (all) =>
    runner.current?.answered(all),
  )
  const progress = new MemberCall(member, 'control.progress', (id: string) => runner.current?.progressOf(id) ?? [])
  const served = new MemberCall(member, 'control.served', (paths: string[]) => servedHere(sessions, new Set(paths)))
  return {
    delivery,
    controllers: [delivery, runner],
    progressOf: (id) => progress.leader(id, limits.progressEveryMs).catch(() => []),
    async servedCommands(target) {
      const paths = target === '' ? [] : selectLive(member.store, target).map(({ path }) => path)
      // Return early, because `servedHere` takes an empty list to mean all processes.
      if (target !== '' && paths.length === 0) return { served: [], unreachableMembers: [] }
      const all = await served.all(paths, limits.membersListTimeoutMs)
      return { served: merged(all.answers.flat()), unreachableMembers: all.unreachable }
    },
    close: () => check.close(),
  }
}

/** The commands of the locally connected processes in `wanted`, or of all of them when it is empty. */
const servedHere = (sessions: LocalSessions, wanted: ReadonlySet<string>): ServedCommand[] =>
  merged(
    [...sessions.all()]
      .filter(({ path }) => wanted.size === 0 || wanted.has(path))
      .flatMap(({ path, life }) => (life?.commands ?? []).map((one) => ({ ...one, role: roleOf(path), processes: 1 }))),
  )

/** Merges rows with the same role and command name, and sorts the result by role and name. */
const merged = (all: readonly ServedCommand[]): ServedCommand[] =>
  [...groupBy(all, ({ role, name }) => `${role} ${name}`)]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([, rows]) => ({ ...rows[0], processes: rows.reduce((sum, { processes = 0 }) => sum + processes, 0) }))
