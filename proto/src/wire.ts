/**
 * The session codecs and TLS helpers, without the gRPC libraries. The SDK imports this, to keep users' processes small.
 */

export { type Method, methodOf, typedCalls } from './calls.js'
export { readCredentialFile } from './credential-file.js'
export { openSocket, parseEndpoint as placeOf } from './dial.js'
export { exactJson, hasExactIntegers, parseExact, plainJson } from './exact-json.js'
export { fileNameTrouble } from './file-name.js'
export {
  type Codec,
  clientFrame,
  configChange,
  joinParts,
  joinPush,
  kvWatchResponse,
  type LoadedPart,
  lengthOf,
  type Parts,
  partsOfChange,
  partsOfChunk,
  partsOfPush,
  push,
  serverFrame,
  status,
} from './frames.js'
export type * from './gen/messages.js'
export type * as Plain from './gen/plain.js'
export { toBigInt, toSafe } from './numbers.js'
export { Pace } from './pace.js'
export { type Profile, pprofOf } from './pprof.js'
export { rangePages } from './range-pages.js'
export { FIRST_WINDOW_BYTES, ReceiveWindow } from './receive-window.js'
export { roughSize } from './rough-size.js'
export { Serves } from './serves.js'
export { type SparseQuestion, sparseQuestion } from './sparse-question.js'
export { ALL_KEYS, keysWithin, RESTART_KEYS_MAX, sortedRules, startOnlyChanges } from './start-only.js'
export { expecting, type SecureContext, secureContext, type TlsFiles, tlsTrouble } from './tls.js'
export { isLoopback, readToken, TOKEN_PREFIX, type TokenSource, tokenHeader } from './token.js'
