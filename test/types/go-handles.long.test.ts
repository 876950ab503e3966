import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { compileTree } from '../../keeper/src/compiler/config/compiler.js'
import { tree } from '../../keeper/src/compiler/testing/tree.js'
import { goOf } from '../../keeper/src/compiler/typegen/go.js'
import { goSdkModule } from '../../keeper/src/compiler/typegen/go-handles.js'
import { readConfigs } from '../../keeper/src/compiler/typegen/typed-configs.js'
import { hasGo } from '../harness/go.js'

const run = promisify(execFile)
const sdk = join(import.meta.dirname, '../../sdk/go')

test('handles import the module that sdk/go declares', async () => {
  expect(/^module (\S+)/m.exec(await readFile(join(sdk, 'go.mod'), 'utf8'))?.[1]).toBe(goSdkModule)
})

const timed = {
  type: 'object',
  required: ['idle'],
  properties: {
    idle: { type: 'integer', unit: 'ms' },
    buffer: { type: 'integer', unit: 'bytes' },
    url: { type: 'string' },
  },
}
const source = tree({
  'push/room.yaml': `idle: 30s\nbuffer: 8GiB\nurl: redis://:\${secret:db}@\${ref:_shared/db#/addr}\n`,
  'push/room.schema.json': JSON.stringify(timed),
  'push/referred.yaml': 'idle: 2s',
  'push/referred.schema.json': JSON.stringify({ $ref: '#/$defs/timed', $defs: { timed } }),
  'push/nullable.yaml': 'idle: 3s',
  'push/nullable.schema.json': JSON.stringify({ ...timed, type: ['object', 'null'] }),
  'chat/room.yaml': 'max: 1',
  'push/type.yaml': '[a, b]',
  'push/2fa.json': '[true]',
  'push/房间.yaml': '人数: 2',
  'push/keeper.yaml': '{}',
  '_shared/db.yaml': 'addr: db:6379',
})

const main = `package main

import (
	"encoding/json"
	"fmt"
	"os"

	"example.com/keeper"
	"example.com/push/configs"
)

var pushed map[string]json.RawMessage

func show[T any](handle keeper.ConfigHandle[T]) (value T) {
	err := json.Unmarshal(pushed[handle.Name()], &value)
	text, _ := json.Marshal(value)
	fmt.Println(handle.Name(), string(text), err)
	return value
}

func main() {
	if err := json.NewDecoder(os.Stdin).Decode(&pushed); err != nil {
		panic(err)
	}
	fmt.Println(show(configs.PushRoomConfig).Idle)
	fmt.Println(show(configs.Referred).Idle, show(configs.Nullable).Idle)
	show(configs.ChatRoomConfig)
	show(configs.Type)
	show(configs.X2fa)
	show(configs.X房间)
	show(configs.Keeper)
}
`

test.skipIf(!hasGo)(
  'handles pass gofmt and go vet, and the type of each decodes the config that it names',
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'keeper-go-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    const compiled = compileTree(source)
    const files = {
      'go.mod': `module example.com/push\n\ngo 1.27.0\n\nrequire ${goSdkModule} v0.0.0\n\nreplace ${goSdkModule} => ${sdk}\n`,
      'go.sum': await readFile(join(sdk, 'go.sum'), 'utf8'),
      'configs/configs.go': goOf(compiled, source, 'configs', goSdkModule).text,
      'main.go': main.replace('example.com/keeper', goSdkModule),
    }
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true })
      await writeFile(join(folder, path), content)
    }
    const options = {
      cwd: folder,
      env: { ...process.env, GOFLAGS: '-mod=mod', GOTOOLCHAIN: 'local' },
    }
    expect((await run('gofmt', ['-d', 'configs'], options)).stdout).toBe('')
    await run('go', ['vet', './...'], options)
    const running = run('go', ['run', '.'], options)
    const pushed = readConfigs(compiled, source).map(({ name, values }) => [name, values[0]])
    running.child.stdin?.end(JSON.stringify(Object.fromEntries(pushed)))
    expect((await running).stdout.trim().split('\n')).toEqual([
      `push/room {"buffer":8589934592,"url":"redis://:\${secret:db}@db:6379","idle":30000} <nil>`,
      '30s',
      'push/referred {"idle":2000} <nil>',
      'push/nullable {"idle":3000} <nil>',
      '2s 3s',
      'chat/room {"max":1} <nil>',
      'push/type ["a","b"] <nil>',
      'push/2fa [true] <nil>',
      'push/房间 {"人数":2} <nil>',
      'push/keeper {} <nil>',
    ])
  },
)
