/** The actions of the page's buttons. Each calls the same gRPC method as its CLI command; the method checks rights. */

import type { ProfileResponse__Output, PublishResult__Output } from '@keeper/proto'
import { asKeeperError, isErrorCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { invalid } from '../../http/query.js'
import { needed } from '../../model/grants.js'
import type { Permission } from '../../model/records/access.js'
import { roleFileName } from '../../model/role.js'
import { ALL_NAMES } from '../../session/rights.js'
import { author, edit, planOf, scale } from './edits.js'
import { stackOf } from './evidence.js'
import { oneOf, required } from './query.js'
import type { RequestContext } from './question.js'
import type { ActionName, ActionRequest, ActionResult, Details } from './types.js'

/** Predicts the permission check of a method. It only disables a button: the method decides. */
type Permits = (context: RequestContext, target: string) => Promise<Details['permission']>

export interface Action {
  /** The fields that the request must have. `login` means that the caller must have logged in. */
  readonly needs: readonly ('login' | keyof ActionRequest)[]
  readonly permits: Permits
  readonly run: (context: RequestContext, request: ActionRequest) => Promise<ActionResult>
}

type NamesOf = (target: string, context: RequestContext) => readonly string[] | Promise<readonly string[]>

/** Builds a check that the caller has at least one of the permissions on each name that `namesOf` returns. */
const on =
  (namesOf: NamesOf, ...permissions: [Permission, ...Permission[]]): Permits =>
  async (context, target) => {
    const { rights } = context
    // The empty name stands for all names. An empty result means that the caller lacks no permission.
    if (rights.may('all', ALL_NAMES)) return {}
    const name = (await namesOf(target, context)).find((one) => !permissions.some((may) => rights.may(may, one)))
    if (name === undefined) return {}
    const [permission, onName] = needed(permissions[0], name)
    return { lacks: { permission, name: onName } }
  }

const itself: NamesOf = (target) => [target]
/** In a permission check, the empty name stands for all names. */
const allNames: NamesOf = () => ['']

/** Handles a failed lookup. If a change set is partly hidden from the caller, the action needs rights on all names. */
const hidden = (thrown: unknown): string[] => {
  if (asKeeperError(thrown).code === 'E_PERMISSION') return ['']
  throw thrown
}

const changeSet: NamesOf = (changeSet, { client }) =>
  client
    .call('changes', 'FindChangeSet', { changeSet })
    .then(({ set }) => (set ? [...set.names, ...set.removed] : []), hidden)

/** Returns the configs of a rollout (given by revision, such as `r44`) or of a parked change set (given by id). */
const waitingSet: NamesOf = (id, context) =>
  /^r\d+$/.test(id)
    ? changeSet(id, context)
    : context.client
        .call('control', 'Pending', { id })
        .then(({ sets }) => sets.flatMap(({ deltas, names }) => [...names, ...deltas.map(({ name }) => name)]), hidden)

const needs = ['login', 'target', 'reason'] as const

const pausing = (paused: boolean): Action => ({
  needs,
  permits: on(itself, 'publish', 'undo'),
  run: ({ client }, { target, reason }) =>
    client.call('rollouts', 'Pause', { target, paused, author, reason }).then(() => ({})),
})

const pausingControl = (paused: boolean): Action => ({
  needs: ['login', 'reason'],
  permits: on(allNames, 'command'),
  run: ({ client }, { reason }) => client.call('operations', 'SetPaused', { paused, author, reason }).then(() => ({})),
})

const stopping = (stopped: boolean): Action => ({
  needs,
  permits: on(itself, 'command'),
  run: ({ client }, { target, reason }) =>
    client.call('operations', 'SetStopped', { target, stopped, author, reason }).then(accepted),
})

const changingHost = (action: 'drain' | 'resume'): Action => ({
  needs,
  permits: on(allNames, 'command'),
  run: ({ client }, { target, reason }) =>
    client.call('deploy', 'ChangeHost', { name: target, action, author, reason }).then(() => ({})),
})

const profiling = (heap: boolean): Action => ({
  needs: ['target'],
  permits: on(itself, 'command'),
  run: async ({ client }, { target, allowLongPause }) =>
    taken(await client.call('telemetry', 'Profile', { target, heap, allowLongPause }), target),
})

const switchingProfiles = (off: boolean): Action => ({
  needs: off ? ['reason'] : ['login', 'reason'],
  // The permission `command` on any one name is enough.
  permits: on((_, { rights }) => (rights.mayBelow('command', ALL_NAMES) ? [] : ['']), 'command'),
  run: ({ client }, { reason }) => client.call('telemetry', 'SetProfiling', { off, author, reason }).then(accepted),
})

export const actions: Readonly<Record<ActionName, Action>> = {
  undo: {
    needs,
    permits: on(changeSet, 'undo'),
    run: ({ client }, { target, reason }) =>
      client.call('changes', 'Undo', { changeSet: target, author, reason }).then(published),
  },
  rollback: {
    needs: [...needs, 'revision'],
    permits: on(itself, 'undo'),
    run: ({ client }, { target, revision, reason }) =>
      client.call('configs', 'Rollback', { name: target, toRevision: revision, author, reason }).then(published),
  },
  plan: {
    needs: ['login', 'target', 'revision', 'path', 'text'],
    permits: on(itself, 'publish'),
    run: async (context, request) => ({ plan: planOf(await edit(context, request, true)) }),
  },
  edit: {
    needs: [...needs, 'revision', 'path', 'text'],
    permits: on(itself, 'publish'),
    run: (context, request) => edit(context, request, false).then(published),
  },
  scale: {
    needs: [...needs, 'count'],
    permits: on((role) => [roleFileName(role)], 'publish'),
    run: (context, request) => scale(context, request, false).then(published),
  },
  release: {
    needs: ['login', 'target'],
    permits: on(itself, 'undo'),
    run: async ({ client }, { target, reason }) => ({
      changed: (await client.call('configs', 'Release', { name: target, author, reason })).released,
    }),
  },
  approve: {
    needs,
    permits: on(waitingSet, 'approve'),
    run: ({ client }, { target, reason }) =>
      client.call('control', 'Approve', { id: target, author, reason }).then(published),
  },
  reject: {
    needs,
    permits: on(waitingSet, 'approve'),
    run: ({ client }, { target, reason }) =>
      client.call('control', 'Reject', { id: target, author, reason }).then(() => ({})),
  },
  restart: {
    needs,
    permits: on(itself, 'command'),
    run: ({ client }, { target, reason }) =>
      client.call('deploy', 'Restart', { target, author, reason }).then(() => ({})),
  },
  stack: {
    needs: ['target'],
    permits: on(itself, 'command'),
    async run({ client }, { target }) {
      const [stack] = (await client.call('stacks', 'Take', { target })).stacks
      if (!stack) throw new KeeperError('E_NOT_FOUND', `no process ${target} runs`)
      return { stack: stackOf(stack) }
    },
  },
  pause: pausing(true),
  resume: pausing(false),
  'control-pause': pausingControl(true),
  'control-resume': pausingControl(false),
  stop: stopping(true),
  start: stopping(false),
  drain: changingHost('drain'),
  'host-resume': changingHost('resume'),
  profile: profiling(false),
  'heap-profile': profiling(true),
  'profiling-off': switchingProfiles(true),
  'profiling-on': switchingProfiles(false),
}

/** Says whether the caller may do an action. A refusal here is neither logged nor counted. */
export function permission(context: RequestContext<'permission'>): Promise<Details['permission']> {
  const { query } = context
  const name = oneOf(query, 'action', Object.keys(actions)) ?? required(query, 'action')
  return actions[name as ActionName].permits(context, query.target ?? '')
}

const accepted = ({ revision }: { readonly revision: string }): ActionResult => ({ revision: Number(revision) })

function published({ ok, status, parked, changed, revision }: PublishResult__Output): ActionResult {
  if (parked) return { changed: false, parked: parked.id }
  if (ok) return { changed, revision: Number(revision) }
  throw new KeeperError(
    status && isErrorCode(status.code) ? status.code : 'E_INTERNAL',
    status?.message ?? 'nothing was published',
  )
}

function taken({ profiles: [first] }: ProfileResponse__Output, target: string): ActionResult {
  if (!first) throw new KeeperError('E_NOT_FOUND', `no process ${target} runs`)
  if (first.longPause) return { longPause: first.error }
  if (first.id === '')
    throw new KeeperError('E_REJECTED', first.error || 'the keeper could not store the profile: use `keeper profile`')
  return { profile: first.id }
}

/** Parses and validates the JSON body of an action. Throws E_INVALID_ARGUMENT. */
export function readActionRequest(body: unknown, action: Action): ActionRequest {
  const given = (name: keyof ActionRequest): unknown => {
    const value = (body as Record<string, unknown> | null)?.[name] ?? ''
    if (typeof value === 'string' && value.trim() === '' && action.needs.includes(name))
      throw invalid(`this action needs a ${name}`)
    return value
  }
  const text = (name: keyof ActionRequest, bytesMax: number = limits.reasonBytesMax): string => {
    const value = given(name)
    if (typeof value === 'string' && Buffer.byteLength(value) <= bytesMax) return value
    throw invalid(`${name}: expected a string of at most ${bytesMax} bytes`)
  }
  const whole = (name: keyof ActionRequest, least: number): number => {
    const value = given(name)
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= least) return value
    throw invalid(`${name}: expected a whole number, at least ${least}`)
  }
  return {
    target: text('target').trim(),
    reason: text('reason').trim(),
    requestId: text('requestId').trim() || undefined,
    allowLongPause: given('allowLongPause') === true,
    ...(given('seenRevision') !== '' && { seenRevision: whole('seenRevision', 1) }),
    ...(action.needs.includes('revision') && { revision: whole('revision', 1) }),
    ...(action.needs.includes('count') && { count: whole('count', 0) }),
    ...(action.needs.includes('text') && { path: text('path'), text: text('text', limits.consoleEditBytesMax) }),
  }
}
