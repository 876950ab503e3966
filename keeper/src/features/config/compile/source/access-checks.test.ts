import { expect, test } from 'vitest'
import { compiled, told } from '../testing/effective.js'

const access = { '_keeper/access.yaml': "- { who: 'token:admin', may: [all] }" }

test('the access file is a config for nobody', () => {
  expect(compiled(access).configs).toMatchObject([{ name: '_keeper/access', audience: { nobody: true } }])
})

test.each([
  ['_keeper/access.yaml', "- { who: 'token:a', may: [all], on: [push/] }", 'nobody could change this file'],
  ['_keeper/access.yaml', "- { who: 'token:${secret:a}', may: [all] }", 'takes no ${ref'],
  ['_keeper/access@env=dev.yaml', '[]', 'has no overlays'],
  ['_keeper/access.schema.json', '{}', 'no schema file'],
  ['_keeper/settings.yaml', 'audiences: { _keeper/*: everyone }', 'no process may get'],
  ['_shared/a.yaml', 'a: ${ref:_keeper/access#/0}', 'no config may take'],
])('%s with %s is refused', (path, text, message) => {
  expect(told({ ...access, [path]: text }).join()).toContain(message)
})
