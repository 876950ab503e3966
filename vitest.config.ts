import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import type { ProjectConfig } from 'vitest/node'
import { builtFiles, builtModules } from './test/built-modules.js'
import { largeYoungGeneration } from './test/harness/node-flags.js'
import { aloneFiles, filesOf, longFiles, testFiles } from './test/suites/files.js'
import { linuxOnly, suites } from './test/suites/table.js'

const source = (path: string) => fileURLToPath(new URL(path, import.meta.url))

const simulated = Object.values(suites).flatMap((suite) => (suite.onlyComputes ? filesOf(suite) : []))

const isLong = process.argv.includes('--mode=long')
const namesFiles = process.argv.slice(2).some((word) => !/^(-|run$|\d+$)/.test(word))

/** `npm test` and `.ci/run` have just built the tree. Any other run takes the sources, as they are saved. */
const isBuilt = process.argv.includes('--mode=long') || process.argv.includes('--mode=quick')

/** A long test may need 20 s of CPU for its commands and keepers, and shares two cores with two other files. */
const hangsAfterMs = isLong || namesFiles ? 120_000 : 30_000

/** A simulation finds its own endless loops, and may wait long for the CPU. */
const withoutDeadline = { testTimeout: 0, hookTimeout: 0 }

/** It is added to the set-up files of all tests. */
const real = { setupFiles: ['./test/no-own-profiles.ts'] }

/** The phases run one after the other. */
const inPhase = (groupOrder: number, test: ProjectConfig) =>
  ({ extends: true, test: { ...test, sequence: { groupOrder } } }) as const

const sources = [
  { find: '@keeper/proto/wire', replacement: source('./proto/src/wire.ts') },
  { find: '@keeper/proto', replacement: source('./proto/src/index.ts') },
  { find: '@keeper/agent/mask', replacement: source('./agent/src/secrets/mask.ts') },
  { find: '@keeper/agent/wanted', replacement: source('./agent/src/artefacts/wanted.ts') },
  { find: '@keeper/sdk/testing', replacement: source('./sdk/src/testing/index.ts') },
  { find: '@keeper/sdk/seal', replacement: source('./sdk/src/edge/last-good-seal.ts') },
  { find: '@keeper/sdk/mask', replacement: source('./sdk/src/secrets/mask.ts') },
  { find: '@keeper/sdk/host-lock', replacement: source('./sdk/src/edge/host-lock.ts') },
  { find: '@keeper/sdk/state-dir', replacement: source('./sdk/src/edge/state-dir.ts') },
  { find: '@keeper/sdk', replacement: source('./sdk/src/index.ts') },
]

export default defineConfig({
  ...(isBuilt ? { plugins: [builtModules] } : { resolve: { alias: sources } }),
  test: {
    ...(isLong
      ? {
          projects: [
            inPhase(0, { name: 'simulated', include: simulated, maxWorkers: 2, ...withoutDeadline }),
            // Most long tests wait for timeouts, so two files leave the cores idle much of the time.
            inPhase(1, { name: 'together', include: [longFiles], exclude: simulated, maxWorkers: 3, ...real }),
            inPhase(2, { name: 'alone', include: [aloneFiles], maxWorkers: 1, ...real }),
          ],
        }
      : { include: namesFiles ? [testFiles] : filesOf(suites.quick) }),
    exclude: ['**/node_modules/**', ...(process.platform === 'linux' ? [] : linuxOnly)],
    server: { deps: { external: [builtFiles] } },
    testTimeout: hangsAfterMs,
    hookTimeout: hangsAfterMs,
    maxWorkers: 2,
    // The two workers of the quick tests live long, and end sooner with the usual optimizer.
    execArgv: [...largeYoungGeneration],
    // Quick tests share their modules, which halves their time. So they must undo what they stub.
    isolate: isLong || namesFiles,
    // A poll ends as soon as it holds, so its timeout only bounds a failure. It must not take the CPU from what it waits for.
    expect: { poll: { timeout: hangsAfterMs / 2, ...(isLong && { interval: 100 }) } },
    // With this variable each Node parses all root certificates at its start. Only installs need them.
    env: { NODE_EXTRA_CA_CERTS: '', REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '' },
    setupFiles: ['./test/cost-of-file.ts', './test/byte-equality.ts'],
    reporters: [
      'default',
      './test/early-failures.ts',
      './test/cost-table.ts',
      './test/failed-files.ts',
      './test/closing-line.ts',
    ],
  },
})
