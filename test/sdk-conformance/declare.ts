/** Declares cases for each SDK, alone or in pairs. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, type ExpectStatic, type TestContext, test, vi } from 'vitest'
import { PATIENCE_MS } from '../harness/keeper-process.js'
import { isPosix } from '../harness/system.js'
import { type BuiltSdk, Scene } from './scene.js'
import { type Sdk, sdks } from './sdks.js'

export const eventually = { timeout: PATIENCE_MS, interval: 50 }

export interface Case {
  readonly scene: Scene
  readonly sdk: BuiltSdk
  /** The second party of a pair; else `sdk`. */
  readonly other: BuiltSdk
  /** That of the case, because cases run side by side. */
  readonly expect: ExpectStatic
  readonly skip: TestContext['skip']
}

type Body = (given: Case) => Promise<void>

// Most cases wait for a time limit or an answer.
vi.setConfig({ maxConcurrency: 8 })

/** Each SDK with the next one. So each plays both parties, always with another SDK. */
export const pairsOfSdks: readonly (readonly Sdk[])[] = sdks.map((_, at) => [...sdks, ...sdks].slice(at, at + 2))

const built = new Map<Sdk, BuiltSdk>()

/** The first build of a driver compiles its dependencies. */
export const buildMs = 600_000

let root = ''

/** A temporary folder that lasts as long as the file's tests. */
export const folder = (): string => root

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'keeper-sdks-'))
  for (const sdk of sdks) if (sdk.isThere) built.set(sdk, { name: sdk.name, command: await sdk.build(root) })
  return () => rm(root, { recursive: true, force: true })
}, buildMs)

/** Runs a case, and prints its transcript if it fails. */
export async function play(
  context: TestContext,
  endpoints: readonly string[],
  parties: readonly Sdk[],
  body: Body,
): Promise<void> {
  const [sdk, other = sdk] = parties.map((party) => built.get(party))
  if (!sdk || !other || !isPosix || parties.some(({ isThere }) => !isThere)) return context.skip()
  const scene = new Scene(endpoints, root)
  context.onTestFailed(() => console.log([context.task.name, ...scene.transcript.slice(-300)].join('\n')))
  context.onTestFinished(() => scene.end())
  await body({ scene, sdk, other, expect: context.expect, skip: context.skip })
}

export interface Cases {
  /** Declares a case for each SDK. */
  each(name: string, body: Body): void
  /** Declares a case for each of `pairsOfSdks`. */
  pairs(name: string, body: Body): void
}

/** `titleOf` completes the title of a case, or gives nothing for one that this file leaves out. */
export function casesOn(endpoint: () => string, titleOf = (title: string): string | undefined => title): Cases {
  const declare = (parties: readonly Sdk[], name: string, body: Body): void => {
    const title = titleOf(`${parties.map((party) => party.name).join(' and ')}: ${name}`)
    if (title) test.concurrent(title, (context) => play(context, [endpoint()], parties, body))
  }
  return {
    each(name, body) {
      for (const sdk of sdks) declare([sdk], name, body)
    },
    pairs(name, body) {
      for (const pair of pairsOfSdks) declare(pair, name, body)
    },
  }
}

/** The keeper of the files in `cases/`, the file that is being read, and which of its cases run. */
export const shared = { endpoint: '', topic: '', isTimed: false }

const sharedCases = (isTimed: boolean): Cases =>
  casesOn(
    () => shared.endpoint,
    (title) => (isTimed === shared.isTimed ? `${shared.topic} ${title}` : undefined),
  )

export const { each, pairs }: Cases = sharedCases(false)

/** For cases that wait for a TTL, or must act within a short time limit. They run alone. */
export const timed: Cases = sharedCases(true)
