import type { Clock } from '../../../base/clock.js'
import { limits as defaultLimits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import type { SealingKeys } from '../../../base/sealing.js'
import type { Member } from '../../../node/types.js'
import type { SessionHub } from '../../../session/hub/hub.js'
import type { LedgerEntry } from '../../../session/types.js'
import type { SessionLimits } from '../../../session/wire/options.js'
import { HttpReaders } from '../ledger/http-readers.js'
import { Ledger } from '../ledger/ledger.js'
import { InterestIndex } from './interest.js'
import { Masks } from './masks.js'
import type { Subscription } from './outbox.js'
import { PushCache } from './push-cache.js'
import { SecretValues } from './secret-values.js'
import { Spellings } from './spellings.js'

export interface ConfigPushOptions {
  readonly hub: Pick<SessionHub, 'sessions' | 'streamed' | 'remoteSessions' | 'stats'>
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  readonly limits?: Partial<SessionLimits>
  readonly onRefused?: (row: LedgerEntry, namespace: string) => void
  /** The keys that decrypt secrets. Without them, values with secrets are not sent. */
  readonly sealingKeys?: SealingKeys
}

export interface PushParts extends Required<Omit<ConfigPushOptions, 'limits' | 'sealingKeys'>> {
  readonly limits: SessionLimits
  readonly storeEpoch: number
  readonly index: InterestIndex<Subscription>
  readonly cache: PushCache
  readonly readers: HttpReaders
  readonly ledger: Ledger
  readonly masks: Masks
}

export function makeParts(options: ConfigPushOptions): PushParts {
  const { hub, member, clock, logger } = options
  const { store } = member
  const limits = { ...defaultLimits, ...options.limits }
  const { storeEpoch, memberId } = member.status().identity
  const secrets = new SecretValues(store, options.sealingKeys)
  const index = new InterestIndex<Subscription>({ store, logger, secrets })
  const ledger: Ledger = new Ledger({
    store,
    clock,
    index,
    remote: () => hub.remoteSessions(),
    readers: () => readers,
    coalesceMs: limits.ledgerCoalesceMs,
  })
  const readers = new HttpReaders({
    store,
    clock,
    limits,
    logger,
    secrets,
    member: memberId,
    changed: (name) => ledger.changed(name),
  })
  const cache = new PushCache({
    spellings: new Spellings(store, clock),
    storeEpoch,
    chunkBytes: limits.pushChunkBytes,
    bytesMax: limits.pushCacheBytesMax,
    deltas: {
      clock,
      sliceMs: limits.deltaSliceMs,
      valueBytesMin: limits.deltaValueBytesMin,
      basesMax: limits.deltaBasesMax,
      blobBytes: (hash) => store.blobBytes(hash),
    },
    blob: (hash) => store.blob(hash),
    pieces: (hash) => store.blobPieces(hash),
  })
  const masks = new Masks({ member, secrets })
  return { onRefused: () => {}, ...options, limits, storeEpoch, index, cache, readers, ledger, masks }
}
