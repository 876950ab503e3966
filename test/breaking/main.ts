/** `npm run breaking [-- TREE]`: fails if this tree, or a copy of it, breaks an API of the newest release. */

import { join, resolve } from 'node:path'
import { buildRelease, isInClone, newestRelease } from '../harness/older-keeper.js'
import { acceptedBreaks } from './accepted.js'
import { goBreaks } from './go-api.js'
import { protoBreaks } from './proto-files.js'
import { sdkBreaks } from './sdk-types.js'

interface Api {
  readonly name: string
  /** Compares two trees, and gives a line for each break. It throws if it cannot compare them. */
  readonly breaksOf: (released: string, changed: string) => Promise<string[]> | string[]
  readonly advice: string
}

const apis: readonly Api[] = [
  {
    name: 'the .proto files',
    breaksOf: protoBreaks,
    advice: 'Keep the name, number, type and file of each. Mark the old one as deprecated, and add a new one.',
  },
  {
    name: 'the Go API',
    breaksOf: goBreaks,
    advice: 'Keep the old declaration with a "Deprecated:" comment, and add a new name or option.',
  },
  {
    name: 'the types of the Node SDK',
    breaksOf: sdkBreaks,
    advice: 'Keep the old form with a @deprecated tag, and add an overload, a method or an optional field.',
  },
]

const { version, commit } = newestRelease
if (!isInClone(newestRelease))
  throw new Error(`this clone lacks ${commit}, the commit of ${version}: git fetch --unshallow`)

const changed = resolve(process.argv[2] ?? join(import.meta.dirname, '../..'))
const { folder: released } = await buildRelease(newestRelease)
for (const { name, breaksOf, advice } of apis) {
  const breaks = (await breaksOf(released, changed)).filter((line) => !acceptedBreaks.some((one) => one.test(line)))
  if (breaks.length === 0) {
    console.log(`ok      ${name}: no breaking change since ${version}`)
    continue
  }
  console.log(`BROKEN  ${name}: programs that were written against ${version} would fail`)
  for (const line of breaks) console.log(`  - ${line}`)
  console.log(`  ${advice}`)
  process.exitCode = 1
}
