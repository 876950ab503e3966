/** Turns the words of `.ci/run` into the steps of a run. */

import { relative, resolve } from 'node:path'
import { filesOf, isLongFile, root } from './files.js'
import { type Need, setUpFor } from './needs.js'
import type { Part } from './run.js'
import type { Step } from './step.js'
import { type Suite, suites } from './table.js'

export type NamedSuite = readonly [name: string, suite: Suite]

/** The suite of this name, or one that has only the test file at this path. */
export function suiteOf(word: string): NamedSuite | undefined {
  const all = Object.entries(suites)
  const named = all.find(([name]) => name === word.toLowerCase())
  if (named) return named
  const file = relative(root, resolve(root, word))
  const [, home] = all.find(([, suite]) => filesOf(suite).includes(file)) ?? []
  return home && [file, { about: home.about, needs: home.needs ?? [], files: [file] }]
}

/** The command for test files that are all long, or all quick. */
export const vitestOf = (files: readonly string[]): string =>
  `npx vitest run --mode=${files.some(isLongFile) ? 'long' : 'quick'} ${files.join(' ')}`.trim()

/** Builds the tree, and installs what these suites need. */
export function setUpOf(chosen: readonly NamedSuite[], goFolder: string, env: Step['env']): Part {
  const needsOf = ([, suite]: NamedSuite): Need[] => [
    ...(filesOf(suite).some(isLongFile) ? ['basics' as const] : []),
    ...(suite.needs ?? []),
  ]
  const { packages, usesGo, commands } = setUpFor(chosen.flatMap(needsOf))
  const all = [
    'npm run build --silent',
    ...(packages.length > 0 ? [`.ci/install packages ${packages.join(' ')}`] : []),
    ...(usesGo ? [`.ci/install go "$PWD/${goFolder}"`] : []),
    ...commands,
  ]
  return { name: 'set-up', stages: all.map((command) => [{ command, env }]) }
}

export interface Setting {
  /** The environments whose PATH begins with the user's Node, and with that of production. */
  readonly own: Step['env']
  readonly production: Step['env']
  /** The first new seed. Without it, only the fixed seeds run. */
  readonly seed: string | undefined
}

export function partOf([name, suite]: NamedSuite, { own, production, seed }: Setting): Part {
  const { commandsOnOwnNode = [], commands = [], commandsWithNewSeeds = [] } = suite
  const env = { ...production, ...suite.env, SEED: seed }
  const seeded = seed === undefined ? [] : commandsWithNewSeeds.map((command) => command.replace('$SEED', seed))
  const steps: Step[] = [
    ...commandsOnOwnNode.map((command) => ({ command, env: own })),
    ...[...commands, ...seeded].map((command) => ({ command, env })),
  ]
  const stages = suite.onlyComputes ? [steps] : steps.map((step) => [step])
  const files = filesOf(suite)
  // Named files would not share their modules, as those of `npm test` do.
  const command = vitestOf(suite === suites.quick ? [] : files)
  if (files.length > 0) stages.push([{ command, env, title: `test files (${files.length})` }])
  return { name, stages }
}
