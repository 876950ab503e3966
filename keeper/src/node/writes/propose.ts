import { Pace } from '@keeper/proto/wire'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { CommandBody, CommandResult, StoreReader } from '../../store/types.js'
import type { Proposer } from '../types.js'
import { type Blob, type Piece, piecesIn } from './blob-pieces.js'

/** Proposes a command, and throws a KeeperError if it is refused. */
export async function proposeBody(
  proposer: Proposer,
  principal: string,
  body: CommandBody,
): Promise<Extract<CommandResult, { ok: true }>> {
  const result = await proposer.propose({ principal, body })
  if (!result.ok) throw new KeeperError(result.code, result.message)
  return result
}

export interface BlobProposer extends Proposer {
  readonly store: Pick<StoreReader, 'hasBlob'>
}

/** Writes a blob in chunks. Writing a blob that is already stored changes nothing. */
export async function putBlob(proposer: Proposer, principal: string, hash: string, bytes: Uint8Array): Promise<void> {
  const chunks = Math.max(1, Math.ceil(bytes.length / limits.blobChunkBytes))
  for (let chunk = 0; chunk < chunks; chunk++) {
    const start = chunk * limits.blobChunkBytes
    const piece = bytes.subarray(start, start + limits.blobChunkBytes)
    await proposeBody(proposer, principal, { kind: 'blobPut', hash, chunk, chunks, bytes: piece })
    if (chunks > 1) await proposer.flushed?.()
  }
}

/** How many small blobs are proposed concurrently between near keepers. */
export const BLOBS_IN_FLIGHT = 64
/** The share of a batch that each small blob takes, whatever its size. */
const SMALL_BLOB_BYTES = limits.blobChunkBytes / BLOBS_IN_FLIGHT

/** Each batch waits for a commit, so batches grow if the keepers are far apart. */
const newPace = (): Pace =>
  new Pace({ bytesMin: limits.blobChunkBytes, bytesMax: limits.blobBatchBytesMax, nearMs: limits.nearKeepersMs })

/**
 * Writes blobs. Small ones go in concurrent batches, so that they share entries; the first batch is proposed
 * synchronously. Large ones go one by one, as pieces, skipping the pieces already stored. `pause` yields to the
 * event loop.
 */
export async function putBlobs(
  proposer: BlobProposer,
  principal: string,
  blobs: readonly Blob[],
  pause: () => Promise<void>,
): Promise<void> {
  const small = blobs.filter(isSmall)
  const smallPace = newPace()
  for (let at = 0; at < small.length;) {
    const batch = smallBatch(small, at, smallPace)
    at += batch.length
    const tookMs = await putTogether(proposer, principal, batch)
    smallPace.took(batch.length * SMALL_BLOB_BYTES, tookMs)
  }
  const pace = newPace()
  for (const blob of blobs) {
    if (isSmall(blob) || proposer.store.hasBlob(blob.hash)) continue
    if (!(await composeBlob(proposer, principal, blob, pause, pace)))
      await putBlob(proposer, principal, blob.hash, blob.bytes)
  }
}

const isSmall = ({ bytes }: Blob): boolean => bytes.length <= limits.blobChunkBytes

/** The batch that begins at `from`: `BLOBS_IN_FLIGHT` blobs, and more while both their count and bytes fit the pace. */
function smallBatch(blobs: readonly Blob[], from: number, pace: Pace): readonly Blob[] {
  let bytes = 0
  return blobs.slice(from, from + Math.floor(pace.bytes / SMALL_BLOB_BYTES)).filter((blob, at) => {
    bytes += blob.bytes.length
    return at < BLOBS_IN_FLIGHT || bytes <= pace.bytes
  })
}

/** Resolves with the milliseconds until all were committed. */
async function putTogether(proposer: Proposer, principal: string, blobs: readonly Blob[]): Promise<number> {
  const nowMs = (): number => proposer.monotonic?.() ?? 0
  const beganMs = nowMs()
  await Promise.all(blobs.map(({ hash, bytes }) => putBlob(proposer, principal, hash, bytes)))
  return nowMs() - beganMs
}

/** Bytes chunked between two pauses. This takes a few milliseconds. */
const CUT_BYTES_PER_PAUSE = 2 * 1024 * 1024

/** Writes a blob as pieces. Returns false if the pieces are too many, or all attempts fail. */
async function composeBlob(
  proposer: BlobProposer,
  principal: string,
  { hash, bytes }: Blob,
  pause: () => Promise<void>,
  pace: Pace,
): Promise<boolean> {
  for (let attempt = 0; attempt < limits.publishAttemptsMax; attempt++) {
    const pieces = await putPieces(proposer, principal, bytes, pause, pace)
    if (pieces.length > limits.blobPiecesMax) return false
    const result = await proposer.propose({ principal, body: { kind: 'blobCompose', hash, pieces } })
    if (result.ok) return true
    // E_NOT_FOUND: a stored piece was garbage-collected meanwhile, so retry.
    if (result.code !== 'E_NOT_FOUND') throw new KeeperError(result.code, result.message)
  }
  return false
}

/** Writes the missing pieces and returns all hashes in order. Stops early past `blobPiecesMax`. */
async function putPieces(
  proposer: BlobProposer,
  principal: string,
  bytes: Uint8Array,
  pause: () => Promise<void>,
  pace: Pace,
): Promise<readonly string[]> {
  const hashes: string[] = []
  let [missing, missingBytes, cutBytes]: [Piece[], number, number] = [[], 0, 0]
  const put = async () => {
    if (missing.length > 0) pace.took(missingBytes, await putTogether(proposer, principal, missing))
    missing = []
    missingBytes = 0
    await proposer.flushed?.()
  }
  for (const piece of piecesIn(bytes)) {
    hashes.push(piece.hash)
    if (hashes.length > limits.blobPiecesMax) break
    if (missingBytes + piece.length > pace.bytes) await put()
    if (!proposer.store.hasBlob(piece.hash)) {
      missing.push(piece)
      missingBytes += piece.length
    }
    cutBytes += piece.length
    if (cutBytes < CUT_BYTES_PER_PAUSE) continue
    cutBytes = 0
    await pause()
  }
  if (missing.length > 0) await put()
  return hashes
}
