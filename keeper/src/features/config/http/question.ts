import { limits } from '../../../base/limits.js'
import { checkParameters, decodePath, invalid, readWait } from '../../../http/query.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { parseLabels } from '../../../model/selector.js'
import { checkNamespace } from '../../../session/wire/names.js'
import type { HttpReader } from '../ledger/http-readers.js'

/** The parameters of `GET /v1/configs/NAME?as=…&after=…&wait=…&namespace=…&secrets=…`. */
export interface ConfigQuery {
  readonly namespace: string
  readonly name: string
  /** `as` as sent; '' for the base value. */
  readonly as: string
  readonly instance: string
  readonly labels: Readonly<Record<string, string>>
  /** The revision that the client has, if it sent one. */
  readonly after: number | undefined
  readonly waitMs: number
  readonly secrets: HttpReader['secrets']
}

const parameters = ['as', 'after', 'wait', 'namespace', 'secrets']

/** Throws E_INVALID_ARGUMENT. */
export function readConfigQuery(path: string, query: URLSearchParams): ConfigQuery {
  checkParameters(query, parameters)
  const as = query.get('as') ?? ''
  const secrets = query.get('secrets') ?? undefined
  if (secrets !== undefined && secrets !== 'values' && secrets !== 'names')
    throw invalid('secrets: expected values or names')
  return {
    secrets,
    namespace: readNamespace(query.get('namespace')),
    name: decodePath(path, 'a config: /v1/configs/NAME'),
    as,
    ...readAs(as),
    after: readAfter(query.get('after')),
    waitMs: readWait(query.get('wait')),
  }
}

/** Validates a namespace parameter. Returns the default namespace if it is absent or empty. Throws E_BAD_NAME. */
export function readNamespace(namespace: string | null): string {
  if (namespace) checkNamespace(namespace, limits)
  return namespace || DEFAULT_NAMESPACE
}

/** Parses `as`: an instance (`room-7`) or labels (`cluster=push,role=room,zone=bj`). Throws E_INVALID_ARGUMENT. */
export function readAs(as: string): { instance: string; labels: Readonly<Record<string, string>> } {
  if (!as.includes('=')) return { instance: as, labels: {} }
  return { instance: '', labels: parseLabels('as', as) }
}

function readAfter(text: string | null): number | undefined {
  if (text === null || text === '') return undefined
  if (!/^\d{1,15}$/.test(text)) throw invalid(`after: expected a revision, got "${text}"`)
  return Number(text)
}
