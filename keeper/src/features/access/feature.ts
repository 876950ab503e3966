import { services } from '@keeper/proto'
import { isLoopback } from '@keeper/proto/wire'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Certificates } from '../../base/tls.js'
import { linesOf } from '../../model/grants.js'
import { ACCESS_CONFIG, type AccessLine, tokenHash } from '../../model/records/access.js'
import type { Controller } from '../../runtime/controller.js'
import { every } from '../../runtime/controller.js'
import { bySystem, transact } from '../../runtime/transact.js'
import type { Gate } from '../../session/rights.js'
import type { Feature, Platform } from '../feature.js'
import type { UndoRights } from '../problems/types.js'
import { checkChange, shutOutWarnings } from './changes.js'
import { type Exposure, sharedAuthorityText, unguardedAddress } from './exposure.js'
import { AccessGate } from './gate.js'
import { hostRule } from './hosts.js'
import { newToken, takeInitFile } from './init-file.js'
import { Refusals } from './refusals.js'
import { RevocationLists } from './revocation-lists.js'
import { mayUndoSecret } from './secret-use.js'
import { accessService } from './service.js'
import { Tokens } from './tokens.js'
import type { CheckChange, GuardedChange, HostRule, TokenUse } from './types.js'

export interface AccessOptions extends Exposure {
  readonly name: string
  readonly dataDir: string
  readonly clientCrlFile?: string | undefined
  readonly tls: Certificates | undefined
}

export interface AccessFeature extends Feature, UndoRights {
  readonly gate: Gate
  readonly checkChange: CheckChange
  readonly hostRule: HostRule
  /** Returns the access lines after a change. Undefined if the change leaves the file alone or ends access control. */
  linesAfter(change: Pick<GuardedChange, 'records' | 'blob'>): readonly AccessLine[] | undefined
  /** Warnings for `keeper status`. Each is also logged once. */
  warnings(): readonly string[]
  /** Returns warnings about parts of the live access file that have no effect. */
  fileWarnings(): readonly string[]
  /** The tokens that clients of this member keep using, though they are refused or end soon. */
  tokenUses(): readonly TokenUse[]
  /** Creates a token for a process that this keeper starts, `cluster/role/instance`. It is valid once committed. */
  credentialFor(process: string): string
}

/** Access control. It is created before the other features, because their platform includes its gate. */
export function accessFeature(
  platform: Pick<Platform, 'member' | 'clock' | 'logger'>,
  options: AccessOptions,
): AccessFeature {
  const { member, clock, logger } = platform
  const { clientCrlFile, dataDir } = options
  // The removal of the access file must not open such an address.
  const closed = options.closed === true || unguardedAddress(options) !== undefined
  const revocations = clientCrlFile === undefined ? undefined : new RevocationLists(clientCrlFile)
  const refusals = new Refusals(platform)
  const gate = new AccessGate({
    member,
    clock,
    closed,
    revocations,
    tls: options.tls,
    onRefused: (...one) => refusals.note(...one),
  })
  const tokens = new Tokens(platform)
  const author = `\`keeper access init\` at ${options.name}`
  const warnings = (): string[] =>
    [...warningsOf(gate, tokens, options, clock.wall()), sharedAuthorityText(options) ?? []].flat()
  const logged = new Set<string>()
  const warn = ({ message }: { message: string }): void => {
    if (!logged.has(message)) logger.warn({}, message)
    logged.add(message)
  }
  /** Process path → hash of its credential, for the credentials that are not stored yet. */
  const unstored = new Map<string, string>()
  let wake = (): void => {}
  const storing: Controller = {
    name: 'credentials',
    runsOn: 'every-member',
    open(scope) {
      wake = scope.wake
      return {
        async reconcile() {
          for (const [process, hash] of unstored) {
            await tokens.admit(process, hash)
            if (unstored.get(process) === hash) unstored.delete(process)
          }
          await takeInitFile(dataDir, clock.wall(), (token) => tokens.create({ ...token, author })).catch(warn)
          const entries = refusals.takeEntries()
          // The refusals are also logged, so their timeline entries may be lost if the store is full or has no quorum.
          if (entries.length > 0) await transact(platform, bySystem, (tx) => tx.note(...entries)).catch(() => {})
          return scope.untilNext(limits.accessCheckMs)
        },
      }
    },
  }
  // Separate from `storing`, because tokens also expire while a write waits for a quorum.
  const polling = every('access', limits.accessCheckMs, () => {
    for (const message of warnings()) warn({ message })
    refusals.summarise()
    try {
      gate.refresh()
    } catch (thrown) {
      warn(thrown as Error)
    }
  })
  const linesAfter: AccessFeature['linesAfter'] = ({ records, blob }) => {
    const file = records.find(({ name }) => name === ACCESS_CONFIG)
    // Without an access file, a closed keeper admits nobody (no lines), and any other keeper admits everybody.
    if (file?.removed) return closed ? [] : undefined
    return file && linesOf(blob(file.variants[0]?.hash ?? ''))
  }
  return {
    gate,
    hostRule: hostRule(gate),
    services: [{ definition: services.access, handlers: (calls) => accessService(member, gate, tokens, calls) }],
    metrics: [
      {
        name: 'keeper_access_refusals_total',
        help: 'Requests that this keeper refused for a missing permission or proof, by error code.',
        type: 'counter',
        labels: ['code'],
        readAll: () => Array.from(refusals.counts, ([code, value]) => ({ labels: { code }, value })),
      },
      {
        name: 'keeper_host_certificates_ending',
        help: 'Certificates of agents that end within 30 days, of those that are connected to this keeper.',
        type: 'gauge',
        read: () => expiringHosts(gate, clock.wall()).length,
      },
    ],
    checkChange(change) {
      const found = checkChange({ store: member.store, gate, tokens, mutual: options.tls?.mutual ?? false }, change)
      const lines = linesAfter(change)
      const shutOut = lines ? shutOutWarnings(member.store, lines) : []
      const shared = lines && !gate.lines && change.permission === 'publish' && sharedAuthorityText(options)
      if (shared) throw new KeeperError('E_ACCESS_FILE', `${ACCESS_CONFIG} is refused: ${shared}`)
      return change.records.some(({ name }) => name === ACCESS_CONFIG) ? [...shutOut, ...found] : []
    },
    linesAfter,
    warnings,
    mayUndoSecret: (...asked) => mayUndoSecret(member.store, ...asked),
    fileWarnings: () => gate.fileWarnings,
    tokenUses: () => gate.tokenUses.lasting(),
    credentialFor(process) {
      const token = newToken()
      unstored.set(process, tokenHash(token))
      wake()
      return token
    },
    controllers: [storing, polling],
    close: () => gate.close(),
  }
}

function warningsOf(gate: AccessGate, tokens: Tokens, options: AccessOptions, nowMs: number): string[] {
  if (gate.lines) return expiringHosts(gate, nowMs)
  const init = `\`keeper access init --data-dir ${options.dataDir}\``
  const publish = 'publish _keeper/access.yaml (docs/operating/access.md)'
  const hasFirstToken = tokens.valid().some((token) => token.init)
  const step = hasFirstToken ? `${publish} with the token that ${init} has printed` : `run ${init}, then ${publish}`
  if (gate.isEnforced) return [`this keeper is closed and refuses every client: ${step}`]
  const isLocal = [options.listenClient, options.listenHttp].every(({ host }) => isLoopback(host))
  return isLocal ? [] : [`every client that reaches this keeper may do everything: ${step}`]
}

/** Returns warnings for agent certificates near their expiry. Long-expired ones are skipped: their host is gone. */
function expiringHosts({ hostCertificates }: AccessGate, nowMs: number): string[] {
  const lines = [...hostCertificates]
    .filter(({ endsMs }) => Math.abs(endsMs - nowMs) <= limits.certificateWarnMs)
    .map(
      ({ principals: [principal = 'cert:'], endsMs, endingAuthority }) =>
        `the certificate of the agent ${principal} is valid until ${new Date(endsMs).toISOString()}: renew ${endingAuthority ? `its CA "${endingAuthority}"` : 'it'}`,
    )
  return [...new Set(lines)]
}
