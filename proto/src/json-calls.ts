/**
 * The encoding of calls before 0.12.0: a method name and JSON. Keepers use it with older SDKs and agents, and the Node
 * SDK with older keepers. The JSON is the plain value (see plain.ts), except for the cases listed here.
 */

import type { CallForm, Method } from './calls.js'
import { kvWatchResponse } from './frames.js'
import { methods, type Requests, type Responses } from './gen/plain.js'
import { toSafe } from './numbers.js'
import { fromExactPlain, fromPlain, toPlain } from './plain.js'
import { sparseQuestion } from './sparse-question.js'

// biome-ignore lint/suspicious/noExplicitAny: `checked` verifies every value that is read
type Json = any

type JsonAdapters<Values> = {
  readonly [M in keyof Values]?: { write(value: Values[M]): unknown; read(json: Json): unknown }
}

const bytesOf = (base64: unknown): Buffer => Buffer.from(typeof base64 === 'string' ? base64 : '', 'base64')
const parsed = (text: string): unknown => (text === '' ? undefined : JSON.parse(text))

const requests: JsonAdapters<Requests> = {
  'kv.watch': {
    write: ({ key, rangeEnd, startRevision, storeEpoch, prevKv }) => ({
      key: key.toString('base64'),
      rangeEnd: rangeEnd.toString('base64'),
      startRevision: toSafe(startRevision),
      storeEpoch: toSafe(storeEpoch),
      prevKv,
    }),
    read: ({ key, rangeEnd, startRevision, storeEpoch, prevKv }) => ({
      key: bytesOf(key),
      rangeEnd: bytesOf(rangeEnd),
      startRevision: String(toSafe(startRevision)),
      storeEpoch: String(toSafe(storeEpoch)),
      prevKv: prevKv === true,
    }),
  },
  'command.run': {
    write: ({ target, labels, argsJson, ...rest }) => ({ ...rest, to: target ?? labels, args: parsed(argsJson) }),
    read({ to, args, ...rest }) {
      if (to === undefined || to === null) throw new TypeError('to: expected a role, an instance or labels')
      return { ...rest, [typeof to === 'string' ? 'target' : 'labels']: to, argsJson: JSON.stringify(args) }
    },
  },
  'profile.part': {
    write: (part) => ({ ...part, data: part.data.toString('base64') }),
    read: (part) => ({ ...part, data: bytesOf(part.data) }),
  },
  'agent.answer': {
    write({ id, error, logs, usage }) {
      const page = logs && { base64: logs.text.toString('base64'), cursor: logs.cursor, more: logs.more }
      return error === undefined ? { id, answer: page ?? usage ?? true } : { id, error }
    },
    read({ answer, ...rest }) {
      if (typeof answer?.base64 === 'string') return { ...rest, logs: { ...answer, text: bytesOf(answer.base64) } }
      // An answer of `true` only reports success.
      return typeof answer === 'object' ? { ...rest, usage: answer } : rest
    },
  },
}

const responses: JsonAdapters<Responses> = {
  'discover.ask': {
    write: ({ instances }) => instances.map(({ metadata: _, weight: __, ...rest }) => rest),
    read: (instances) => ({ instances }),
  },
  'command.run': {
    write: ({ part, answers }) => ({
      part,
      answers: answers.map(({ resultJson, ...rest }) => ({ ...rest, result: parsed(resultJson) })),
    }),
    read: ({ part, answers }) => ({
      part,
      answers: answers.map((answer: Json) => ({ ...answer, resultJson: JSON.stringify(answer.result) })),
    }),
  },
  'handlers.serve': {
    write({ fault, ask, task }) {
      const event = task && { ...task.event, configs: task.event.configs.length > 0 ? task.event.configs : undefined }
      return { fault, ask: ask?.id, question: ask && sparseQuestion(ask.question), ...task, event }
    },
    // In JSON, the fields of an ask or a task lie at the top level, and `ask` is the ask's id.
    read: (work) => (work.question ? { ask: { ...work, id: work.ask } } : work.event ? { task: work } : work),
  },
}

const jsonBytes = (value: unknown): Buffer => Buffer.from(JSON.stringify(value) ?? '')
/** Validates a value and fills in its defaults, by converting it to a message of `type` and back. */
const checked = (type: string, value: unknown, write = fromPlain): unknown => toPlain(type, write(type, value))

/**
 * The calls that refuse an inexact integer, because rounding would change their meaning: an epoch or `atOnce` of 0 is a
 * different request. Other calls round, because older releases accepted any number there.
 */
const exactCalls: ReadonlySet<Method> = new Set(['agent.report', 'command.run', 'discover.ask', 'lock.release'])

export const jsonCalls: CallForm = {
  writeCall: (method, request) => ({ method, body: jsonBytes(requests[method]?.write(request) ?? request) }),
  readCall<M extends Method>(method: M, { body }: { readonly body: Buffer }) {
    const json = parsed(body.toString()) ?? {}
    const write = exactCalls.has(method) ? fromExactPlain : fromPlain
    return checked(methods[method][1], requests[method]?.read(json) ?? json, write) as Requests[M]
  },
  writeResult(method, response) {
    // `agent.report` gets the value `true`, because an older agent treats a result without a value as a lost report.
    if (response === undefined) return { value: jsonBytes(method === 'agent.report' || undefined) }
    if (method === 'kv.watch') return { value: kvWatchResponse.encode(response as Responses['kv.watch']) }
    return { value: jsonBytes(responses[method]?.write(response) ?? response) }
  },
  readResult<M extends Method>(method: M, { value }: { readonly value: Buffer }) {
    const type = methods[method][2]
    if (method === 'kv.watch') return kvWatchResponse.decode(value) as Responses[M]
    if (type === '' || value.length === 0) return undefined
    const json = parsed(value.toString())
    return checked(type, responses[method]?.read(json) ?? json) as Responses[M]
  },
}
