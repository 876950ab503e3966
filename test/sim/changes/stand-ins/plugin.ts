/** Agents and the command line use the machine directly. In the bundle, they get the simulated one. */

import { readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import type { Plugin } from 'esbuild'
import { withSlashes } from '../../../../keeper/src/base/platform.js'

const here = import.meta.dirname
const root = resolve(here, '../../../..')
const MACHINE = join(here, 'machine.ts')

/** File → its declarations that give way to those of `machine.ts`. None of them judges or waits for a change. */
const declarations: Readonly<Record<string, readonly string[]>> = {
  'agent/src/launch/ports.ts': ['isFree'],
  'agent/src/proxy/probe.ts': ['probe'],
  'agent/src/system/proc.ts': ['otherPids', 'statOf'],
  'agent/src/files/locks.ts': ['lockFile'],
  'agent/src/files/rendered.ts': ['withDrafts', 'readOnDisk'],
  'agent/src/proxy/slot-guard.ts': ['SlotGuard', 'readSlotFile'],
  'agent/src/system/tree.ts': ['Tree'],
  'keeper/src/base/host.ts': ['placeOf'],
  'keeper/src/base/read-input.ts': ['readInput'],
  'keeper/src/client/retry.ts': ['newRequestId'],
  'keeper/src/cli/exec/signal-relay.ts': ['SignalRelay'],
  'keeper/src/cli/exec/targets.ts': ['claimTargets', 'readTarget', 'writeAll'],
  'keeper/src/cli/files/plan-file.ts': ['isPlanFile'],
  'keeper/src/cli/files/read-directory.ts': ['readDirectory'],
  'keeper/src/cli/follow-parent.ts': ['followShell'],
  'keeper/src/client/git/author.ts': ['authorOf'],
  'keeper/src/compiler/source/git.ts': ['workTreeOf'],
}

const packages: Readonly<Record<string, string>> = {
  'node:timers/promises': join(here, 'timers.ts'),
  'cross-spawn': MACHINE,
  '@keeper/sdk/host-lock': MACHINE,
  '@keeper/sdk/seal': join(root, 'sdk/src/edge/last-good-seal.ts'),
  '@keeper/sdk/mask': join(root, 'sdk/src/secrets/mask.ts'),
  '@keeper/sdk': join(root, 'sdk/src/index.ts'),
  '@keeper/agent/programs': join(root, 'agent/src/programs.ts'),
}

const grpcClient = ['client.ts', 'channel.ts'].map((file) => join(root, 'keeper/src/client', file))
const usedCommands = /\/(?:apply|secret|exec|control)\.js$/

function replaced(file: string, source: string, name: string): string {
  const declaration = new RegExp(`^(?:export )?((?:async )?function|class|const) ${name}\\b`, 'm')
  if (!declaration.test(source)) throw new Error(`${file} does not declare ${name}: correct ${import.meta.filename}`)
  const standIn = `import { ${name} } from ${JSON.stringify(MACHINE)}\nexport { ${name} }\n`
  return source.replace(declaration, `$1 ${name}OfRealMachine`) + standIn
}

/** `edited` has the texts that count in place of those on the disk, by absolute path. */
export const standIns = (edited: ReadonlyMap<string, string> = new Map()): Plugin => ({
  name: 'stand-ins',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\.\/commands\// }, ({ path, kind }) =>
      kind === 'dynamic-import' && !usedCommands.test(path) ? { external: true } : undefined,
    )
    onResolve({ filter: /^[@a-z]/ }, ({ path, importer, kind }) => {
      if (packages[path]) return { path: packages[path] }
      if (grpcClient.includes(importer) && ['@grpc/grpc-js', '@keeper/proto'].includes(path))
        return { path: join(here, 'grpc.ts') }
      // Node would load it in real time, while virtual time runs on.
      return kind === 'dynamic-import' && path.startsWith('@keeper/proto') ? { path, namespace: 'loaded' } : undefined
    })
    onLoad({ filter: /./, namespace: 'loaded' }, ({ path }) => ({
      contents: `export * from '${path}'`,
      resolveDir: root,
    }))
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const file = withSlashes(relative(root, path))
      const contents = declarations[file]?.reduce(
        (source, name) => replaced(file, source, name),
        edited.get(path) ?? readFileSync(path, 'utf8'),
      )
      return contents === undefined ? undefined : { contents, loader: 'ts' }
    })
  },
})
