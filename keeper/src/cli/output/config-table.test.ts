import { expect, test } from 'vitest'
import { printConfigs } from './config-table.js'
import { createOutput } from './output.js'

function configTable(configs: Parameters<typeof printConfigs>[1], all: boolean) {
  let text = ''
  printConfigs(createOutput(false, { write: (part) => (text += part) }), configs, all)
  return text.trimEnd().split('\n')
}

test('of 10,000 configs, status lists those in trouble and counts the others', () => {
  const configs = Array.from({ length: 10_000 }, (_, at) => ({
    name: `push/c${at}`,
    revision: '1',
    held: at === 5,
    applied: at === 9_000 ? 9 : 10,
    processes: 10,
    audience: {},
  })) as Parameters<typeof configTable>[0]
  expect(configTable(configs, false).join('\n')).toMatch(
    /^CONFIG.*\npush\/c9000 .*\npush\/c5 .*\n10000 configs · 1 not applied everywhere · 1 held.*$/,
  )
  expect(configTable(configs, true)).toHaveLength(10_001)
})
