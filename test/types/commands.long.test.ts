import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, matchesGlob } from 'node:path'
import { Ajv } from 'ajv'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'

let folder: string
let config: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-schema-'))
  config = join(folder, 'config')
})
afterEach(() => rm(folder, { recursive: true, force: true }))

async function files(texts: Record<string, string>): Promise<void> {
  for (const [path, text] of Object.entries(texts)) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), text)
  }
}

test('from values to a schema, from the schema to the editor, in two commands that overwrite nothing', async () => {
  await files({
    'config/push/room.yaml': 'max: 1\nredis: {addr: a}\n',
    '.vscode/settings.json': '{\n  // ours\n  "editor.tabSize": 4,\n}\n',
  })
  expect(await keeperCommand(['schema', 'init', config])).toMatchObject({
    code: 0,
    stdout: `${config}/push/room.schema.json: to review\n`,
  })
  const schema = await readFile(join(config, 'push/room.schema.json'), 'utf8')
  expect(JSON.parse(schema).properties.max).toEqual({ type: 'integer' })
  expect(await keeperCommand(['schema', 'init', config, 'push/room'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('room.schema.json exists (E_DATA_EXISTS)'),
  })
  expect(await readFile(join(config, 'push/room.schema.json'), 'utf8')).toBe(schema)
  expect(await keeperCommand(['schema', 'export', config])).toMatchObject({
    code: 0,
    stdout: `${folder}/.vscode/settings.json: schemas of 1 config, and of the files in _keeper/\n`,
  })
  const settings = await readFile(join(folder, '.vscode/settings.json'), 'utf8')
  for (const part of [
    '// ours',
    '"editor.tabSize": 4',
    '"/config/push/room.json"',
    '"config/push/room@*.yaml"',
    '"config/_keeper/tests/*.yaml"',
  ])
    expect(settings).toContain(part)
  expect((await readdir(join(folder, '.vscode/keeper/config/push'))).sort()).toEqual([
    'room.overlay.schema.json',
    'room.overlays.schema.json',
    'room.schema.json',
  ])
  await writeFile(join(folder, '.vscode/settings.json'), '[]')
  expect(await keeperCommand(['schema', 'export', config])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('settings.json is not a JSON object'),
  })
  expect(await readFile(join(folder, '.vscode/settings.json'), 'utf8')).toBe('[]')
})

test('check runs the tests of a directory and says where one fails', async () => {
  const one = '- config: push/room\n  as: {cluster: push, role: room}\n  expect: {/max: 1}\n'
  await files({ 'config/push/room.yaml': 'max: 1\n', 'config/_keeper/tests/room.yaml': one })
  expect(await keeperCommand(['check', config])).toMatchObject({ code: 0, stdout: 'ok · 1 config · 1 test\n' })
  await files({ 'config/push/room.yaml': 'max: 2\n' })
  expect(await keeperCommand(['check', config])).toMatchObject({
    code: 3,
    stdout: 'invalid · 1 error\n',
    stderr: expect.stringContaining(
      `${config}/_keeper/tests/room.yaml:3:18 /0/expect/~1max: push/room: /max: expected 1, got 2`,
    ),
  })
})

test('types --sdk writes handles into a new folder, checks them, and is for Go only', async () => {
  await files({ 'config/push/room.yaml': 'max: 1\n' })
  const out = join(folder, 'internal/configs/configs.go')
  const types = (...more: string[]) => keeperCommand(['types', config, '--out', out, ...more])
  expect(await types('--sdk')).toMatchObject({ code: 2, stderr: expect.stringContaining('add --lang go') })
  expect(await types('--lang', 'go', '--sdk')).toMatchObject({ code: 0 })
  expect(await readFile(out, 'utf8')).toContain('\nvar Room = keeper.Config[PushRoom]("push/room")\n')
  expect(await types('--lang', 'go', '--sdk', '--check')).toMatchObject({ code: 0 })
  expect(await types('--lang', 'go', '--sdk-module', 'example.org/fork', '--check')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('or with other options'),
  })
})

test('a draft lets the 64-bit ids of a file pass, also where a reference takes them', async () => {
  await files({
    'config/_shared/ids.yaml': 'admins: [7, 1823456789012345678]\nrate: 0.5',
    'config/push/room.yaml': 'admins: \u0024{ref:_shared/ids#/admins}',
  })
  expect(await keeperCommand(['schema', 'init', config])).toMatchObject({ code: 0 })
  const { properties } = JSON.parse(await readFile(join(config, 'push/room.schema.json'), 'utf8'))
  expect(properties.admins.items).toEqual({ type: 'integer', format: 'int64' })
  expect(await keeperCommand(['check', config])).toMatchObject({ code: 0 })
})

test('the exported schemas accept the files in _keeper/ that check accepts, and find a misspelled key', async () => {
  const samples = {
    'roles/push/room': [
      { deploy: { command: ['a'], count: 2, env: { A: 'a' } }, drain: '10s', rollout: { steps: [1, '50%'] } },
      { slot: 1 },
    ],
    'roles/push/room@site=bj': [{ deploy: { count: 3, env: { A: { $delete: true } } } }, { deploy: { cuont: 3 } }],
    access: [[{ who: 'token:ci', may: ['all'] }], [{ who: 'token:ci', may: ['raed'] }]],
    settings: [
      {
        overlayOrder: ['zone', 'site'],
        environments: ['prod'],
        flatProperties: [],
        formats: {},
        audiences: { 'push/*': 'everyone' },
      },
      { audience: {} },
    ],
  }
  const texts = Object.entries(samples).map(([name, [good]]) => [`config/_keeper/${name}.yaml`, JSON.stringify(good)])
  await files({ 'config/push/room.yaml': 'max: 1\n', ...Object.fromEntries(texts) })
  expect(await keeperCommand(['check', config])).toMatchObject({ code: 0 })
  await keeperCommand(['schema', 'export', config, '--workspace', folder])

  const read = async (path) => JSON.parse(await readFile(path, 'utf8'))
  const { 'yaml.schemas': associations } = await read(join(folder, '.vscode/settings.json'))
  const ajv = new Ajv({ strict: false, loadSchema: read, validateFormats: false })
  for (const [name, [good, bad]] of Object.entries(samples)) {
    const urls = Object.keys(associations).filter((url) =>
      associations[url].some((glob) => matchesGlob(`config/_keeper/${name}.yaml`, glob)),
    )
    const validate = await ajv.compileAsync({ $ref: join(folder, urls[0]) })
    expect([name, urls.length, validate(good), validate(bad)]).toEqual([name, 1, true, false])
  }
})
