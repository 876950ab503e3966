/** Checks names by the same rules as a keeper. Each check throws E_BAD_NAME. */

import type { ProcessIdentity__Output } from '@keeper/proto/wire'
import { shown } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import { keeperLimits } from './keeper-limits.js'

const { nameBytesMax, segmentBytesMax, labelBytesMax, labelsMax } = keeperLimits

const badName = (text: string): KeeperClientError => new KeeperClientError('E_BAD_NAME', text)

export function checkIdentity(identity: ProcessIdentity__Output): void {
  for (const part of ['cluster', 'role', 'instance'] as const) checkSegment(part, identity[part])
  checkText('version', identity.version, labelBytesMax)
  for (const part of ['labels', 'addresses'] as const) {
    const entries = Object.entries(identity[part])
    // The labels `host` and `deployed` do not count towards the limit.
    const counted = entries.filter(([key]) => part !== 'labels' || !['host', 'deployed'].includes(key))
    if (counted.length > labelsMax) throw badName(`${part} are more than ${labelsMax}`)
    if (Object.hasOwn(identity[part], '')) throw badName(`one of the ${part} has no name`)
    for (const text of entries.flat()) checkText(`${part}: ${shown(text)}`, text, labelBytesMax)
  }
}

export function checkNamespace(name: string): void {
  checkSegment('namespace', name)
  if (name.startsWith('_')) throw badName('namespace begins with _, as only Keeper’s own do')
}

export function checkConfigName(name: string): void {
  checkText('config name', name, nameBytesMax)
  for (const segment of name.split('/')) checkSegment('config name segment', segment)
}

export function checkLockName(name: string): void {
  if (Buffer.byteLength(name) > nameBytesMax || /\p{Cc}|\p{Cs}/u.test(name))
    throw badName(`lock ${shown(name)}: expected 1 to ${nameBytesMax} bytes of text`)
}

function checkSegment(what: string, text: string): void {
  if (['', '.', '..'].includes(text)) throw badName(`${what} is missing`)
  if (text.includes('/')) throw badName(`${what} has a slash`)
  checkText(what, text, segmentBytesMax)
}

function checkText(what: string, text: string, bytesMax: number): void {
  if (Buffer.byteLength(text) > bytesMax) throw badName(`${what} is longer than ${bytesMax} bytes`)
  if (/[\p{Cc}\p{Cs}\u2028\u2029]/u.test(text)) throw badName(`${what} has a control character`)
}
