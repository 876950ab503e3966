import { expect, test } from 'vitest'
import { compiled, diagnosticsOf, effective } from '../testing/effective.js'

const settings = { '_keeper/settings.yaml': "formats: { '*.conf': text }" }

test.each(['\ufeffa\r\n\ufeffb\x1a', 'a\rb', '', '=======\n```\n', 'set $a "${host}$1";\n', 'pass ${secret:a};'])(
  'the text %j stays as it is',
  (text) => {
    const output = compiled({ ...settings, 'push/a.conf': text })
    expect([effective(output, 'push/a', 'cluster=push role=a'), output.diagnostics]).toEqual([text, []])
  },
)

test('references are filled in, and an overlay replaces the whole text', () => {
  const output = compiled({
    ...settings,
    '_shared/net.yaml': 'port: 80',
    'push/a.conf': 'listen ${ref:_shared/net#/port};\n',
    'push/a@zone=bj.conf': '${ref:_shared/net#/port}',
  })
  expect(effective(output, 'push/a', 'cluster=push role=a')).toBe('listen 80;\n')
  expect(effective(output, 'push/a', 'cluster=push role=a zone=bj')).toBe('80')
})

test.each([
  [{ 'push/a.conf': Buffer.from('89504e470d0a1a0a0000000d', 'hex') }, 'a binary file, not a text (byte 9 is zero)'],
  [{ 'push/a.conf': Buffer.from('\ufeffabc', 'utf16le') }, 'UTF-16: save the file as UTF-8'],
  [{ 'push/a.conf': Buffer.from('a\nü', 'latin1') }, 'a.conf:2:1: not UTF-8'],
  [{ 'push/a.conf': 'a\n<<<<<<< HEAD\n=======\n>>>>>>> b\n' }, 'a.conf:2:1: a merge conflict'],
  [{ 'push/a.conf': 'a\nb ${ref:push/b#/c}' }, 'a.conf:2:3 : there is no config push/b'],
  [{ 'push/a.conf': 'a\nb ${ref:_shared/b#/c}', '_shared/b.yaml': '{}' }, 'a.conf:2:3 : _shared/b has nothing at /c'],
  [{ 'push/a.conf': 'a\nb ${secret:c' }, 'a.conf:2:3 : a ${ref:…} or ${secret:…} without its }'],
  [{ 'push/a.conf': 'a', 'push/a@zone=bj.yaml': 'a: 1' }, 'must both have the format text'],
])('names the cause: %#', (files, message) => {
  expect(diagnosticsOf({ ...settings, ...files })).toEqual([expect.stringContaining(message)])
})
