import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { compileTree } from '../../keeper/src/compiler/config/compiler.js'
import { tree } from '../../keeper/src/compiler/testing/tree.js'
import { goOf } from '../../keeper/src/compiler/typegen/go.js'
import { go, hasGo } from '../harness/go.js'

const run = promisify(execFile)
const sdk = join(import.meta.dirname, '../../sdk/go')
let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-go-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

const seconds = { type: 'number', unit: 's' }
const schema = {
  type: 'object',
  required: ['timeout', 'mode', 'retries', 'nullable', 'node', 'all'],
  properties: {
    timeout: { type: 'integer', unit: 'ms', description: 'How long */ a call\nmay take.' },
    idle: seconds,
    retries: { type: 'array', items: seconds },
    perZone: { type: 'object', additionalProperties: { type: 'array', items: { type: 'integer', unit: 'min' } } },
    maxBytes: { type: 'integer', unit: 'bytes', default: 65536 },
    mode: { enum: ['fast', 'safe'] },
    nullable: { type: ['string', 'null'] },
    any: { anyOf: [{ type: 'string' }, { type: 'integer' }] },
    node: { $ref: '#/$defs/node' },
    redis: { type: 'object', required: ['keepAlive'], properties: { keepAlive: { type: 'integer', unit: 'h' } } },
    all: { allOf: [{ $ref: '#/$defs/node' }, { properties: { extra: { type: 'boolean' } }, required: ['extra'] }] },
    'odd key!': { type: 'boolean' },
    'a,b': { type: 'string' },
    type: { type: 'string' },
  },
  $defs: {
    node: {
      type: 'object',
      required: ['name'],
      properties: {
        name: { type: 'string' },
        wait: seconds,
        children: { type: 'array', items: { $ref: '#/$defs/node' } },
        next: { $ref: '#/$defs/node' },
      },
    },
  },
}
const room = {
  timeout: 1500,
  idle: 0.25,
  retries: [1, 2.5],
  perZone: { bj: [5] },
  mode: 'fast',
  nullable: null,
  any: 'x',
  node: { name: 'a', children: [{ name: 'b', wait: 3 }], next: { name: 'c' } },
  redis: { keepAlive: 2 },
  all: { name: 'd', extra: true },
  'odd key!': true,
  type: 't',
}

const main = `package main

import (
	"encoding/json"
	"fmt"
	"os"
	"time"
)

func main() {
	var room PushRoom
	if err := json.NewDecoder(os.Stdin).Decode(&room); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	var timeout time.Duration = room.Timeout
	var idle *time.Duration = room.Idle
	var retries []time.Duration = room.Retries
	var zones map[string][]time.Duration = room.PerZone
	fmt.Println(timeout, *idle, retries, zones, room.Redis.KeepAlive, *room.Node.Children[0].Wait, room.Mode, room.MaxBytes)
	text, err := json.Marshal(room)
	fmt.Println(string(text), err)
	var broken PushRoom
	fmt.Println(json.Unmarshal([]byte(\`{"timeout": 9223372036854775807}\`), &broken))
	var list PushList
	fmt.Println(json.Unmarshal([]byte(\`[1, 1500]\`), &list), []time.Duration(list))
}
`

const throughSdk = `package main

import (
	"encoding/json"
	"fmt"
	"os"

	"example.com/keeper/internal/decode"
)

func main() {
	var standard PushRoom
	data := []byte(os.Args[1])
	err := json.Unmarshal(data, &standard)
	text, _ := json.Marshal(standard)
	fmt.Println(string(text), err)
	room, warnings, err := decode.Config[PushRoom](data, nil, nil, "")
	fmt.Println(*room, warnings, err)
	text, _ = json.Marshal([]any{decode.Describe[PushRoom]().Nodes, decode.Describe[PushList]().Nodes})
	fmt.Println(string(text))
}
`

test.skipIf(!hasGo)(
  'drafted durations decode with and without the SDK, which knows the keys of generated types',
  async () => {
    const value = { idle: '1m30s', pool: { wait: 1.5 }, timeouts: { '/a': '5s' } }
    const text = { type: 'string', format: 'go-duration' }
    const pool = { required: ['wait'], properties: { wait: seconds } }
    const source = tree({
      'push/room.json': JSON.stringify(value),
      'push/room.schema.json': JSON.stringify({
        drafted: true,
        properties: { idle: text, pool, timeouts: { type: 'object', additionalProperties: text } },
      }),
      'push/list.yaml': '[1s]',
    })
    const files = {
      // The path lets the program import the SDK's internal packages.
      'go.mod': `module example.com/keeper/x\ngo 1.27.0\nrequire example.com/keeper v0.0.0\nreplace example.com/keeper => ${sdk}\n`,
      'go.sum': await readFile(join(sdk, 'go.sum')),
      'configs.go': goOf(compileTree(source), source, 'main').text,
      'main.go': throughSdk,
    }
    for (const [path, content] of Object.entries(files)) await writeFile(join(folder, path), content)
    expect((await run('gofmt', ['-d', '.'], { cwd: folder })).stdout).toBe('')
    const [standard = '', decoded, described = ''] = (
      await go(['run', '-mod=mod', '.', JSON.stringify(value)], folder, { CGO_ENABLED: '0' })
    ).split('\n')
    expect(JSON.parse(standard.replace(/ <nil>$/, ''))).toEqual(value)
    expect(decoded).toBe('{1m30s {1.5s} map[/a:5s]} [] <nil>')
    const field = (key: string, node: number) => ({ keys: [key], node })
    expect(JSON.parse(described)).toEqual([
      [
        { kind: 1, fields: [field('idle', 1), field('pool', 2), field('timeouts', 3)] },
        {},
        { kind: 1, fields: [field('wait', 1)] },
        { kind: 2, element: 1 },
      ],
      [{ kind: 3, element: 1 }, {}],
    ])
  },
)

test.skipIf(!hasGo)(
  'a Go program reads a config into its struct: durations are durations, and JSON again comes out',
  async () => {
    const source = tree({
      'push/room.json': JSON.stringify(room),
      'push/room.schema.json': JSON.stringify(schema),
      'push/list.yaml': '[1, 2]',
      'push/list.schema.json': JSON.stringify({ type: 'array', items: { type: 'integer', unit: 'ms' } }),
      'push/untyped.yaml': 'a: 1\nb: [{c: x}, {d: 1.5}]\n',
    })
    const { text } = goOf(compileTree(source), source, 'main')
    const files = { 'go.mod': 'module example\n\ngo 1.18\n', 'configs.go': text, 'main.go': main }
    for (const [path, content] of Object.entries(files)) await writeFile(join(folder, path), content)
    expect((await run('gofmt', ['-d', '.'], { cwd: folder })).stdout).toBe('')
    const env = { ...process.env, CGO_ENABLED: '0', GOFLAGS: '-mod=mod', GOTOOLCHAIN: 'local' }
    await run('go', ['vet', '.'], { cwd: folder, env })
    const running = run('go', ['run', '.'], { cwd: folder, env })
    running.child.stdin?.end(JSON.stringify({ ...room, maxBytes: 65536 }))
    const [shown, json = '', overflow, ...rest] = (await running).stdout.split('\n')
    expect(shown).toBe('1.5s 250ms [1s 2.5s] map[bj:[5m0s]] 2h0m0s 3s fast 65536')
    expect(JSON.parse(json.replace(/ <nil>$/, ''))).toEqual({ ...room, maxBytes: 65536 })
    expect(overflow).toBe('9223372036854775807 is no duration in units of 1ms')
    expect(rest).toEqual(['<nil> [1ms 1.5s]', ''])
  },
)
