/** What the page's buttons do: each calls the method of its command, which asks for the permission. */

import type { ProfileResponse__Output, PublishResult__Output } from '@keeper/proto'
import { isErrorCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { invalid } from '../../http/query.js'
import type { Client } from './client.js'
import type { ActionName, ActionRequest, ActionResult } from './types.js'

export interface Action {
  readonly needs: readonly ('login' | 'target' | 'reason')[]
  readonly run: (client: Client, request: ActionRequest) => Promise<ActionResult>
}

/** The keeper records the proven principal beside it. */
const author = 'console'

const needs = ['login', 'target', 'reason'] as const

export const actions: Readonly<Record<ActionName, Action>> = {
  undo: {
    needs,
    run: async (client, { target, reason }) =>
      published(await client.call('changes', 'Undo', { changeSet: target, author, reason })),
  },
  approve: {
    needs,
    run: async (client, { target, reason }) =>
      published(await client.call('control', 'Approve', { id: target, author, reason })),
  },
  restart: {
    needs,
    run: (client, { target, reason }) => client.call('deploy', 'Restart', { target, author, reason }).then(() => ({})),
  },
  drain: {
    needs,
    run: (client, { target, reason }) =>
      client.call('deploy', 'ChangeHost', { name: target, action: 'drain', author, reason }).then(() => ({})),
  },
  stop: {
    needs,
    run: async (client, { target, reason }) =>
      accepted(await client.call('operations', 'SetStopped', { target, stopped: true, author, reason })),
  },
  profile: {
    needs: ['target'],
    run: async (client, { target }) => taken(await client.call('telemetry', 'Profile', { target }), target),
  },
  'profiling-off': {
    needs: ['reason'],
    run: async (client, { reason }) =>
      accepted(await client.call('telemetry', 'SetProfiling', { off: true, author, reason })),
  },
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
  if (first.id === '')
    throw new KeeperError('E_REJECTED', first.error || 'the keeper could not store the profile: use `keeper profile`')
  return { profile: first.id }
}

/** Throws E_INVALID_ARGUMENT. */
export function readActionRequest(body: unknown, action: Action): ActionRequest {
  const field = (name: keyof ActionRequest): string => {
    const value = (body as Record<string, unknown> | null)?.[name] ?? ''
    if (typeof value !== 'string' || Buffer.byteLength(value) > limits.reasonBytesMax)
      throw invalid(`${name}: expected a string of at most ${limits.reasonBytesMax} bytes`)
    if (value.trim() === '' && action.needs.some((needed) => needed === name))
      throw invalid(`this action needs a ${name}`)
    return value.trim()
  }
  return { target: field('target'), reason: field('reason'), requestId: field('requestId') || undefined }
}
