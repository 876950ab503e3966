import { expect, test } from 'vitest'
import { compileTree } from '../config/compiler.js'
import { diagnosticsOf } from '../testing/effective.js'
import { tree } from '../testing/tree.js'

const check = (text) => diagnosticsOf({ 'a/b.json': JSON.stringify({ list: [text] }), 'a/common.yaml': 'x: 1' })

test.each([
  ...[
    '${secrets:db}',
    '${Secret:db}',
    '${secert:db}',
    '$ {secret:db}',
    '{secret:db}',
    '${secret：db}',
    '${ secret:db }',
  ],
  ...['$(secret:db)', '＄｛secret:db｝', '${{secret:db}}', 'pg://u:${secrets:db}@h', '${URL:${secrets:db}}'],
])('%s is an error that says the placeholder to write', (text) => {
  expect(check(text)).toEqual([expect.stringMatching(/^error.*write \$\{secret:db\}/)])
})

test.each(['${refs:a/common#/x}', '${REF:a/common#/x}', '{ref:a/common#/x}', '${a/common#/x}'])(
  '%s is an error that says the reference to write',
  (text) => expect(check(text)).toEqual([expect.stringMatching(/^error.*write \$\{ref:a\/common#\/x\}/)]),
)

test.each([
  ...['${db.host:localhost}', '${SECRET:default}', '${SECRET_KEY}', '${REF:-x}', '${REF:refs/heads/main}', '${rev:1}'],
  ...['${secret.key}', '${{ secrets.TOKEN }}', '${Secret:-x}', '{ secret: x }', '${path#/}', '$(date)', '(secret:x)'],
  ...['${secret:db}', '${secret:db|url}', '${ref:a/common#/x}', '${ref:a/common#/x} ${ref:process#/instance}'],
])('%s is accepted', (text) => expect(check(text)).toEqual([]))

test.each([
  ['a/b.yaml', 'users:\n  ${secret:user}: admin', /^error.*b.yaml:2:3.*in a key/],
  ['a/b.yaml', 'password: {secret:db}', /^error.*write \$\{secret:db\}/],
  ['a/b.txt', 'one\nrequirepass ${secrets:db}', /^error.*b.txt:2:13/],
  ['a/b.yaml', 'password: ${secret:db|uri}', /^error.*only \|url may follow/],
])('the slip in %s has its place: %j', (path, text, error) => {
  const settings = { '_keeper/settings.yaml': "formats: { 'a/*.txt': text }" }
  expect(diagnosticsOf({ ...settings, [path]: text })).toContainEqual(expect.stringMatching(error))
})

test('stored files with slips still compile', () => {
  const files = {
    'a/b.yaml': 'x: ${secrets:db}',
    '_keeper/roles/a/b.yaml': 'deploy: { command: [npm start, "{data}"] }',
  }
  const output = compileTree({ ...tree(files), stored: Object.keys(files) })
  expect(output.ok).toBe(true)
  expect(output.diagnostics).toHaveLength(3)
})

test.each([
  [{ 'push/a.env': 'A=1', 'push/a@zone=bj.env': 'A={$delete: true}' }, /^error .*overlay of YAML or JSON/],
  [{ 'push/a.yaml': 'a: [${secret:s}, b]' }, /^error .*a placeholder needs quotes/],
  [{ 'push/a.toml': 'a = ${secret:s}' }, /^error .*a placeholder needs quotes/],
])('%j says what to write', (files, message) => expect(diagnosticsOf(files)[0]).toMatch(message))
