import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { compileTree, IncrementalCompiler } from '../config/compiler.js'
import { outputOf } from '../config/result.js'
import { explainValue } from '../refs/explain.js'
import { compiled, diagnosticsOf, effective } from '../testing/effective.js'
import { tree } from '../testing/tree.js'
import type { SourceTree } from '../types.js'
import { ignoredRule } from './group.js'
import { NamedFormats } from './named-formats.js'
import { watchTree } from './watcher.js'

const settings = (formats: object) => ({ '_keeper/settings.yaml': JSON.stringify({ formats }) })

test.each([
  ['push/*.conf', 'push/a.CONF', true],
  ['push/*.conf', 'push/deep/a.conf', false],
  ['push/**/*.conf', 'push/a.conf', true],
  ['push/**/*.conf', 'push/very/deep/a.conf', true],
  ['push/**', 'pull/a', false],
  ['*.conf', 'push/deep/a.conf', true],
  ['*/a*b*b', 'push/abb', true],
  ['*/a*b*b', 'push/ab', false],
  ['push/a.conf', 'push/axconf', false],
  [`push/${'*a'.repeat(50)}*b*`, `push/${'a'.repeat(200)}`, false],
])('%s and %s: %s', (pattern, path, fits) => {
  expect(new NamedFormats({ [pattern]: 'text' }).of(path) === 'text').toBe(fits)
})

test('the most specific pattern names the format of a file, its overlays, and not of its schema', () => {
  const output = compiled({
    ...settings({ 'push/*': 'ini', 'push/sshd_config': 'conf', 'push/app.json': 'jsonc' }),
    'push/a.conf': 'port = 1',
    'push/a@zone=bj.conf': 'port = 2',
    'push/a.schema.json': '{"properties": {"port": {"type": "integer"}}}',
    'push/sshd_config': 'Port 22',
    'push/sshd_config@zone=bj': 'Port 23',
    'push/app.json': '{"a": 1, /* one */}',
  })
  expect(output.diagnostics).toEqual([])
  const asBj = (name: string) => effective(output, name, `cluster=push role=${name.slice(5)} zone=bj`)
  expect(['push/a', 'push/sshd_config', 'push/app'].map(asBj)).toEqual([{ port: 2 }, { Port: '23' }, { a: 1 }])
  const source = {
    config: (name: string) => output.configs.find((one) => one.name === name),
    blob: (hash: string) => output.blobs.get(hash),
  }
  expect(explainValue({ name: 'push/sshd_config', pointer: '/Port' }, source).layers).toMatchObject([
    { file: 'push/sshd_config', line: 1, column: 6 },
  ])
})

test('an overlay of a file without an extension may have a dot in its label, or a format of its own', () => {
  const output = compiled({
    ...settings({ 'push/sshd': 'conf' }),
    'push/sshd': 'Port 22',
    'push/sshd@host=a.example': 'Port 23',
    'push/sshd@zone=bj.yaml': 'Port: 24',
  })
  expect(effective(output, 'push/sshd', 'cluster=push role=sshd host=a.example')).toEqual({ Port: '23' })
  expect(effective(output, 'push/sshd', 'cluster=push role=sshd zone=bj')).toEqual({ Port: 24 })
})

test('the note about an unknown extension has the line that takes the file in', () => {
  const files = { 'push/edge.conf': 'events {}' }
  const line = /formats: .*/.exec(diagnosticsOf(files)[0] ?? '')?.[0] ?? ''
  expect(effective(compiled({ ...files, '_keeper/settings.yaml': line }), 'push/edge', 'cluster=push role=edge')).toBe(
    'events {}',
  )
})

const patterns = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`a/${at}`, 'ini']))

test.each([
  [{ 'push/*.conf': 'nginx' }, /^error .*expected one of yaml, .*conf, text, got "nginx"/],
  [{ './push/a': 'ini' }, /^error .*expected a path from the top/],
  [{ 'push/*.{a,b}': 'ini' }, /^error .*only \* and \*\* are wildcards/],
  [{ 'push/**.conf': 'ini' }, /^error .*alone between slashes/],
  [{ '_keeper/roles/*/*': 'ini' }, /^error .*go by their extensions/],
  [patterns(limits.formatPatternsMax), /^warning .*no file in this directory fits a\//],
  [patterns(limits.formatPatternsMax + 1), /^error .*more than 200 patterns/],
])('a wrong setting gets its cause: %#', (formats, message) => {
  expect(diagnosticsOf(settings(formats))[0]).toMatch(message)
})

test('a file that an older command line left out is an error, so that its values stay', () => {
  const { files } = tree(settings({ '*.conf': 'text' }))
  const note = { severity: 'note', rule: ignoredRule, message: 'no config: unknown' } as const
  const isOk = (file: string) => compileTree({ files, problems: [{ ...note, file }] }).ok
  expect(['push/a.conf', '_keeper/roles/push/room@site=bj.yaml'].map(isOk)).toEqual([false, false])
  expect(['push/README.md', 'push/.a.conf'].map(isOk)).toEqual([true, true])
})

test('a changed setting compiles the unchanged files again', () => {
  const compiler = new IncrementalCompiler()
  const { files } = tree({ 'push/a.conf': 'a = 1' })
  const values = ['ini', 'text'].map((format) => {
    const all = [...tree(settings({ '*.conf': format })).files, ...files]
    return effective(outputOf(compiler.compile({ files: all, problems: [] })), 'push/a', 'cluster=push role=a')
  })
  expect(values).toEqual([{ a: '1' }, 'a = 1'])
})

test('the watcher reads and follows the files that the settings name', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'keeper-formats-'))
  for (const folder of ['Push', '_keeper']) await mkdir(join(dir, folder))
  await writeFile(join(dir, 'Push/a.conf'), 'one\n')
  await writeFile(join(dir, '_keeper/settings.yaml'), '{}\n')
  let last: SourceTree | undefined
  const watch = watchTree(dir, { onTree: (tree) => (last = tree), onProblem: () => {} })
  onTestFinished(() => watch.close().then(() => rm(dir, { recursive: true })))
  const text = () =>
    last?.files.filter(({ path }) => path === 'Push/a.conf').map(({ bytes }) => `${Buffer.from(bytes)}`)
  await watch.flush()
  expect(text()).toEqual([])
  await writeFile(join(dir, '_keeper/settings.yaml'), "formats: { '*.conf': text }\n")
  await expect.poll(text).toEqual(['one\n'])
  await writeFile(join(dir, 'Push/a.conf'), 'two\n')
  await expect.poll(text).toEqual(['two\n'])
})
