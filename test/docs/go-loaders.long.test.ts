/** The loaders of the guide give a struct what their libraries read from the file itself. */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { go, hasGo } from '../harness/go.js'
import { withFolder } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { root } from './pages.js'
import { blocksFor } from './tested-blocks.js'

const libraries = ['github.com/spf13/viper@v1.21.0', 'github.com/zeromicro/go-zero@v1.11.0', 'gopkg.in/ini.v1@v1.67.0']

const viperFile = 'redis.addr: cache-1\nhosts: a,b\nidle: 1m30s\nquota: { iOS: 500 }\nextra: { id: 7 }\n'
const zeroFile = 'Name: gate\nmode: pro\nNodes: [{ Host: cache-1 }]\n'
const config = {
  '_keeper/settings.yaml': "formats: { 'push/room/*-text.*': text }",
  'push/room/viper.yaml': viperFile,
  'push/room/zero.yaml': zeroFile,
  'push/room/viper-text.yaml': viperFile,
  'push/room/zero-text.yaml': zeroFile,
  'push/room/ini-text.ini': '\ufeff; the gate\r\nname = `a # b`\r\nhosts = a, b\r\n[redis]\r\nidle = 90s\r\n',
}

test.skipIf(!hasGo)('viper, go-zero and an INI library read from Keeper what they read from the file', () =>
  withFolder(async (folder) => {
    const loaders = blocksFor('docs/moving-in/go-service.md', import.meta.filename)
    const checks = await readFile(join(import.meta.dirname, 'go-loaders.go.txt'), 'utf8')
    await writeTree(join(folder, 'config'), config)
    await writeTree(folder, {
      'go.mod': `module example.com/loaders\ngo 1.27.0\nreplace example.com/keeper => ${JSON.stringify(join(root, 'sdk/go'))}\n`,
      'loaders_test.go': [checks, ...loaders].join('\n'),
    })
    await go(['get', ...libraries], folder)
    const printed = await go(['test', '-mod=mod', '-count=1', '-v', '.'], folder).catch(
      ({ stdout, stderr }) => stdout + stderr,
    )
    expect(printed.match(/^--- PASS: \w+/gm), printed).toHaveLength(4)
  }),
)
