/** Commands of the manual that need a prepared file or a clone. */

import { execFile } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { zipOf } from '../../keeper/src/cli/import/testing/zip.js'
import { withFolder } from '../harness/keeper-process.js'
import { blocksFor } from './tested-blocks.js'

const root = join(import.meta.dirname, '../..')
const node = async (cwd: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, args, { cwd, timeout: 55_000 })).stdout

test.each([
  ['apollo', 'ops/push/PRO/push+default+room.yaml'],
  ['nacos', 'push/room.yaml'],
])('an export of %s becomes a config directory', (system, entry) =>
  withFolder(async (folder) => {
    await writeFile(join(folder, `${system}_config_export.zip`), zipOf({ [entry]: 'limit: 7\n' }))
    const command =
      blocksFor('docs/moving-in/import.md', import.meta.filename).find((text) => text.includes(system)) ?? ''
    await node(folder, join(root, 'keeper/bin/keeper.js'), ...command.split(' ').slice(1))
    expect(await readFile(join(folder, 'config/push/room.yaml'), 'utf8')).toBe('limit: 7\n')
  }),
)

test.runIf(process.platform === 'linux')('a benchmark records profiles, and lists their functions', () =>
  withFolder(async (folder) => {
    const [record = '', list = ''] = blocksFor('test/README.md', import.meta.filename)
      .join('\n')
      .split('\n')
    // `npm run bench` would build again while other tests run.
    const bench = (command: string): Promise<string> => {
      const words = command.replace('npm run bench -- ', '').replace('/tmp/profiles', folder).split(' ')
      return node(root, '--import', 'tsx', 'test/bench/main.ts', ...words)
    }
    await bench(`${record} --warmup 1 --seconds 1 --processes 1 --loops 2 --keys 1 --members 1`)
    expect(await bench(list)).toMatch(/cpuprofile: [\d.]+ s busy.*\nSELF +ms +FUNCTION\n[\d.]+ %/)
  }),
)
