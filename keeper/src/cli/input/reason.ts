import { limits } from '../../base/limits.js'
import { cutReason } from '../../session/wire/names.js'

const CUT = '…'

/** Shortens a reason to what keepers accept, because a commit message has any length. */
export const shortReason = (reason: string, bytesMax: number = limits.reasonBytesMax): string =>
  Buffer.byteLength(reason) <= bytesMax ? reason : cutReason(reason, bytesMax - Buffer.byteLength(CUT)) + CUT
