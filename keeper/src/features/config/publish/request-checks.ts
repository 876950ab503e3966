/** Checks the texts of requests before they go into records. */

import { invalidArgument, type KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { DecisionRequest, PublishRequest, ReleaseRequest, RollbackRequest, UndoRequest } from '../requests.js'

const CONTROL = /\p{Cc}/u

/** Throws E_INVALID_ARGUMENT for text that must not be in a record. */
export function checkPublish(request: PublishRequest): void {
  checkName('source', request.source)
  checkText(request)
}

export function checkRollback(request: Pick<RollbackRequest, 'name' | 'author' | 'reason'>): void {
  checkName('name', request.name)
  checkText(request)
}

export function checkUndo(request: Pick<UndoRequest, 'changeSet' | 'only' | 'author' | 'reason'>): void {
  // An empty text selects the newest change set.
  if (request.changeSet !== '') checkName('change set', request.changeSet)
  if (request.only !== undefined) checkName('name', request.only)
  checkText(request)
}

export function checkRelease({ name, author = '', reason = '' }: ReleaseRequest): void {
  checkName('name', name)
  checkText({ author, reason })
}

export function checkDecision(request: DecisionRequest): void {
  checkName('id', request.id)
  checkText(request)
}

function checkName(what: string, text: string): void {
  if (text === '') throw invalidArgument(`${what} is empty`)
  if (Buffer.byteLength(text) > limits.nameBytesMax) throw tooLong(what, limits.nameBytesMax)
  if (CONTROL.test(text)) throw invalidArgument(`${what} has control characters`)
}

/** Checks the author and the reason. A reason may have several lines, like a commit message. */
function checkText({ author, reason }: { author: string; reason: string }): void {
  if (author !== '') checkName('author', author)
  if (Buffer.byteLength(reason) > limits.reasonBytesMax) throw tooLong('reason', limits.reasonBytesMax)
}

const tooLong = (what: string, bytesMax: number): KeeperError =>
  invalidArgument(`${what} is longer than ${bytesMax} bytes`)
