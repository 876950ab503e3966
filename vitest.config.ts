import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import type { ProjectConfig } from 'vitest/node'
import { builtFiles, builtModules } from './test/built-modules.js'
import { largeYoungGeneration, thriftyFlags } from './test/harness/node-flags.js'

const source = (path: string) => fileURLToPath(new URL(path, import.meta.url))

/**
 * Whole clusters, simulations, and pages that are followed with real keepers: minutes together. `npm test` leaves them out,
 * `npm run test:long` runs just them.
 */
const long = [
  '{keeper,sdk,agent,test,examples}/**/*.long.test.ts',
  'test/docs/docs.test.ts',
  'examples/ci/ci.test.ts',
  'examples/go-service/go-service.test.ts',
  'test/cluster/*.test.ts',
  'examples/monitoring/monitoring.test.ts',
  'keeper/src/features/config/compile/{source/watcher,config/robust,worker/worker}.test.ts',
  'keeper/src/features/{members/members,control/control,control/strategies}.test.ts',
  'keeper/src/{storage/reserve,node/membership/membership}.test.ts',
  'sdk/src/package.test.ts',
  'test/bench/**/*.test.ts',
  'test/types/commands.test.ts',
  'test/types/go.test.ts',
  'test/types/typescript.test.ts',
  'test/harness/tools.test.ts',
  'test/install/install.test.ts',
]

/**
 * Long tests that only compute, in virtual time or without any. A busy machine cannot fail them, so the gate gives them the CPU
 * that the others leave. They do not share their modules, because a scenario can depend on the files before it.
 */
const simulated = [
  'test/sim/{,disk/}*.test.ts',
  'test/sim/**/*.long.test.ts',
  'test/mutants/mutants.test.ts',
  'keeper/src/{session/hub/random-walk,store/model,features/config/compile/config/incremental}.test.ts',
]

/**
 * Long tests with short real deadlines, or with dozens of busy processes. They run last, one file at a time. Linux shares the CPU
 * among sessions, and each deployed program has its own, so another file would starve beside them.
 */
const alone = ['{keeper,sdk,agent,test,examples}/**/*.alone.test.ts']

/** The agent needs Linux, and so do the tests that start one. */
const linuxOnly = [
  'agent/src/!(platform).test.ts',
  'agent/src/install/*.test.ts',
  'test/cluster/agent*.test.ts',
  'test/teams/whole-day.long.test.ts',
  'examples/{deployment,push-cluster}/*.{long,alone}.test.ts',
]

const isLong = process.argv.includes('--mode=long') || process.env.KEEPER_TESTS === 'long'
const namesFiles = process.argv.slice(2).some((word) => !/^(-|run$|\d+$)/.test(word))

/** `npm test` and `npm run test:long` have just built the tree. Any other run takes the sources, as they are saved. */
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
  { find: '@keeper/agent/mask', replacement: source('./agent/src/mask.ts') },
  { find: '@keeper/agent/wanted', replacement: source('./agent/src/wanted.ts') },
  { find: '@keeper/sdk/testing', replacement: source('./sdk/src/testing/index.ts') },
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
            inPhase(0, { name: 'simulated', include: simulated, maxWorkers: 1, ...withoutDeadline }),
            // Most long tests wait for timeouts, so two files leave the cores idle much of the time.
            inPhase(1, { name: 'together', include: long, exclude: [...simulated, ...alone], maxWorkers: 3, ...real }),
            inPhase(2, { name: 'alone', include: alone, maxWorkers: 1, ...real }),
          ],
        }
      : { include: ['{proto,keeper,sdk,agent}/src/**/*.test.ts', 'test/**/*.test.ts', 'examples/**/*.test.ts'] }),
    // a file that is named on the command line is run whatever it is
    exclude: [
      '**/node_modules/**',
      ...(isLong || namesFiles ? [] : [...long, ...simulated, ...alone]),
      ...(process.platform === 'linux' ? [] : linuxOnly),
    ],
    server: { deps: { external: [builtFiles] } },
    testTimeout: hangsAfterMs,
    hookTimeout: hangsAfterMs,
    maxWorkers: 2,
    // The two workers of the quick tests live long, and end sooner with the usual optimizer.
    execArgv: [...(isLong ? thriftyFlags : largeYoungGeneration)],
    // Quick tests share their modules, which halves their time. So they must undo what they stub.
    isolate: isLong || namesFiles,
    // A poll ends as soon as it holds, so its timeout only bounds a failure. It must not take the CPU from what it waits for.
    expect: { poll: { timeout: hangsAfterMs / 2, ...(isLong && { interval: 100 }) } },
    // With this variable each Node parses all root certificates at its start. Only installs need them.
    env: { NODE_EXTRA_CA_CERTS: '', REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '' },
    setupFiles: ['./test/cost-of-file.ts', './test/byte-equality.ts'],
    reporters: ['default', './test/early-failures.ts', './test/cost-table.ts', './test/closing-line.ts'],
  },
})
