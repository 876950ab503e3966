import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { invalid } from '../../../http/query.js'
import { inAudience } from '../../../model/audience.js'
import { desiredConfig } from '../../../model/rollout/record.js'
import type { Rights } from '../../../session/rights.js'
import { maskFreeText } from '../../../session/wire/free-text.js'
import type { ConfigContext } from '../context.js'
import type { HttpReader, ReaderReport } from '../ledger/http-readers.js'
import { readAs, readNamespace } from './question.js'

const states: readonly string[] = ['received', 'applied', 'rejected', 'failed']

interface HttpAck {
  readonly reader: HttpReader
  readonly report: Omit<ReaderReport, 'hash'>
}

/**
 * Handles `POST /v1/acks`. The body is `{"name", "revision", "as", "state", "reason"}` or an array of such acks. All
 * are validated before any is recorded.
 * Throws E_INVALID_ARGUMENT, E_NOT_FOUND, E_NOT_IN_AUDIENCE, E_FUTURE_REVISION, E_TOO_MANY.
 */
export function takeAcks(context: ConfigContext, rights: Rights, body: unknown): void {
  const acks = (Array.isArray(body) ? body : [body]).map(readAck)
  for (const ack of acks) {
    rights.ask('http ack', ack.reader)
    check(context, ack)
  }
  for (const { reader, report } of acks) {
    maskFreeText(report, () => context.push.maskOf(reader.namespace, reader.labels))
    context.push.readers.onReport(reader, { ...report, reason: report.reason.slice(0, limits.reasonBytesMax) })
  }
}

function readAck(given: unknown): HttpAck {
  if (typeof given !== 'object' || given === null)
    throw invalid('an ack is an object: {"name", "revision", "as", "state"}')
  const { name, revision, as, state = 'applied', reason = '', namespace = '' } = given as Record<string, unknown>
  if (typeof name !== 'string' || name === '') throw invalid('name: expected a config')
  if (typeof namespace !== 'string') throw invalid('namespace: expected a string')
  if (!Number.isSafeInteger(revision) || (revision as number) < 1)
    throw invalid('revision: expected the Keeper-Revision of the value')
  if (typeof state !== 'string' || !states.includes(state)) throw invalid(`state: expected ${states.join(', ')}`)
  if (typeof reason !== 'string') throw invalid('reason: expected a string')
  if (typeof as !== 'string') throw invalid('as: expected "cluster=…,role=…,instance=…"')
  const reader = { namespace: readNamespace(namespace), name, labels: namedLabels(as) }
  return { reader, report: { revision: revision as number, state: state as ReaderReport['state'], reason } }
}

function namedLabels(as: string): Readonly<Record<string, string>> {
  const { labels } = readAs(as)
  if (!isNamed(labels)) throw invalid(`as: expected cluster, role and instance, got "${as}"`)
  return labels
}

/** Whether the labels name one process. */
export const isNamed = (labels: Readonly<Record<string, string>>): boolean =>
  ['cluster', 'role', 'instance'].every((label) => labels[label])

function check({ member, push }: ConfigContext, { reader, report }: HttpAck): void {
  const { namespace, name, labels } = reader
  const live = desiredConfig(member.store, namespace, name)(labels)
  if (!live || live.record.removed) throw new KeeperError('E_NOT_FOUND', `no config ${name}`, { name })
  if (!inAudience(live.record.audience, labels))
    throw new KeeperError('E_NOT_IN_AUDIENCE', `${name} is not meant for a process with these labels`)
  // A value with secrets has the revision of the newest one, if that is later.
  const opened = push.readers.opened(namespace, name).groupFor(labels).target
  const newest = Math.max(live.modRevision, (opened.late ?? opened).revision)
  if (report.revision > newest)
    throw new KeeperError('E_FUTURE_REVISION', `${name} has no r${report.revision} yet; r${newest} is live`)
}
