/**
 * The handshake between keepers: challenge, hello, welcome. The listener sends a nonce that the dialler must echo.
 * So a delayed hello from a dead process cannot be mistaken for a hello from the restarted process. The frames are
 * JSON, because they are rare and newer keepers may add fields.
 */

import { attempt } from '../base/attempt.js'
import { decodeText, encodeText } from '../base/codec.js'
import { asKeeperError, isErrorCode, KeeperError } from '../base/errors.js'
import type { MemberId } from '../raft/types.js'
import { frame } from './frames.js'

/** The version of frames and handshake. Two keepers use the lower of their versions. */
export const peerProtocol = 1

export interface Challenge {
  readonly protocol: number
  readonly nonce: string
}

export interface Hello {
  readonly protocol: number
  /** The challenge's nonce. */
  readonly nonce: string
  readonly clusterId: string
  readonly from: MemberId
  readonly to: MemberId
  readonly name: string
  /** The id of the dialler's data folder. */
  readonly folder: string
  /** A random id of the dialler's process, new at each start. */
  readonly incarnation: string
  /** Where the dialler listens for its peers. */
  readonly address: string
  /** Bit flags for optional features that the dialler supports. */
  readonly features: number
  /** The dialler's release. Keepers before 0.15.0 omit it. */
  readonly release?: string
  /** One stream carries the member's messages. Each snapshot gets its own. */
  readonly purpose: 'messages' | 'snapshot'
  /** Identifies the snapshot transfer, so that it can resume after a broken connection. */
  readonly transfer?: string
}

export interface Welcome {
  readonly protocol: number
  readonly features: number
  /** As `Hello.release`. */
  readonly release?: string
  /** The number of the snapshot chunk that the receiver needs next. */
  readonly next?: number
}

export const challengeFrame = (challenge: Challenge): Buffer => frame('challenge', json(challenge))
export const helloFrame = (hello: Hello): Buffer => frame('hello', json(hello))
export const welcomeFrame = (welcome: Welcome): Buffer => frame('welcome', json(welcome))

/** Tells the other side why the connection ends. */
export function refusalFrame(thrown: unknown): Buffer {
  const { code, message } = asKeeperError(thrown)
  return frame('refusal', json({ code, message }))
}

export function readChallenge(body: Uint8Array): Challenge {
  const { protocol, nonce } = fields(body)
  return { protocol: readNatural(protocol, 'protocol'), nonce: readText(nonce, 'nonce') }
}

/** Throws E_FRAME_GARBAGE. */
export function readHello(body: Uint8Array): Hello {
  const parsed = fields(body)
  const { purpose, transfer } = parsed
  if (purpose !== 'messages' && purpose !== 'snapshot') throw garbage('purpose')
  return {
    protocol: readNatural(parsed.protocol, 'protocol'),
    nonce: readText(parsed.nonce, 'nonce'),
    clusterId: readText(parsed.clusterId, 'clusterId'),
    from: readNatural(parsed.from, 'from'),
    to: readNatural(parsed.to, 'to'),
    name: readText(parsed.name, 'name'),
    folder: readText(parsed.folder, 'folder'),
    incarnation: readText(parsed.incarnation, 'incarnation'),
    address: readText(parsed.address, 'address'),
    features: readNatural(parsed.features, 'features'),
    ...releaseIn(parsed),
    purpose,
    ...(transfer === undefined ? {} : { transfer: readText(transfer, 'transfer') }),
  }
}

export function readWelcome(body: Uint8Array): Welcome {
  const parsed = fields(body)
  const { protocol, features, next } = parsed
  const welcome = {
    protocol: readNatural(protocol, 'protocol'),
    features: readNatural(features, 'features'),
    ...releaseIn(parsed),
  }
  return next === undefined ? welcome : { ...welcome, next: readNatural(next, 'next') }
}

export function readRefusal(body: Uint8Array): KeeperError {
  const { code, message } = fields(body)
  const known = typeof code === 'string' && isErrorCode(code) ? code : 'E_UNAVAILABLE'
  return new KeeperError(known, readText(message, 'message'))
}

const releaseIn = ({ release }: Record<string, unknown>): Pick<Hello, 'release'> =>
  release === undefined ? {} : { release: readText(release, 'release') }

const json = (value: object): Uint8Array => encodeText(JSON.stringify(value))

/** Parses a JSON object. Throws E_FRAME_GARBAGE. */
export function fields(body: Uint8Array): Record<string, unknown> {
  const value: unknown = attempt(() => JSON.parse(decodeText(body)))
  if (typeof value === 'object' && value !== null) return value as Record<string, unknown>
  throw garbage('body')
}

function readNatural(value: unknown, name: string): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0) throw garbage(name)
  return value
}

const textCharsMax = 4_096

function readText(value: unknown, name: string): string {
  if (typeof value !== 'string' || value.length > textCharsMax) throw garbage(name)
  return value
}

const garbage = (name: string) => new KeeperError('E_FRAME_GARBAGE', `a greeting whose ${name} is invalid`)
