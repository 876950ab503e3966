import { expect, test } from 'vitest'
import { textOf } from '../docs/pages.js'
import { filesOf, isLongFile } from './files.js'
import { partOf, setUpOf, suiteOf } from './plan.js'
import { gate, suites } from './table.js'

const commandsOf = ({ stages }) => stages.flat().map(({ command }) => command)
const setting = { own: { PATH: 'own' }, production: { PATH: 'production' }, seed: undefined }

test('each test file is in exactly one suite', () => {
  const listed = Object.values(suites).flatMap(filesOf).sort()
  expect(listed, 'mend test/suites/table.ts').toEqual(filesOf({ files: ['**/*.test.{ts,tsx,js,mjs}'] }))
  expect(listed.filter((file) => !isLongFile(file))).toEqual(filesOf(suites.quick))
})

test('the gate has a real case for each part of the guarantees, the releases and the tutorial', () => {
  const files = Object.values(gate).flatMap(filesOf)
  const parts = textOf('docs/reference/guarantees.md').split(/^## /m).slice(1)
  expect(parts).not.toEqual([])
  const isCovered = (part) => files.some((file) => !file.startsWith('test/sim/') && part.includes(file))
  expect(parts.filter((part) => !isCovered(part))).toEqual([])
  for (const stem of ['upgrade/data.long', 'upgrade/clients.long', 'upgrade/rolling.alone', 'docs/tutorial.long'])
    expect(files).toContain(`test/${stem}.test.ts`)
})

test('the gate runs the test command of the README', () => {
  const [command] = commandsOf(partOf(['readme', gate.readme], setting))
  expect(textOf('README.md')).toContain(`\n${command}  `)
})

test('a run installs only what its suites need', () => {
  const setUp = (...names) => commandsOf(setUpOf(names.map(suiteOf), 'go', {})).join('\n')
  expect(setUp('quick', 'fleet')).toBe('npm run build --silent')
  expect(setUp('storage')).toContain('strace')
  expect(setUp('storage')).not.toMatch(/chromium|zookeeper|\bgo\b/)
  expect(setUp('./test/cluster/disk.long.test.ts')).toBe(setUp('Storage'))
})

test('a word that names no suite and no test file gives nothing', () => {
  for (const word of ['', 'constructor', 'test/cluster', 'README.md']) expect(suiteOf(word)).toBeUndefined()
})

test('new seeds are added to the fixed ones', () => {
  const fixed = commandsOf(partOf(suiteOf('fleet'), setting))
  const withNew = commandsOf(partOf(suiteOf('fleet'), { ...setting, seed: '4711' }))
  expect(withNew).toEqual([...fixed, expect.stringContaining('--from 4711 ')])
})

test('all but the command of the README runs on the Node of production', () => {
  const steps = Object.entries(suites).flatMap((suite) => partOf(suite, setting).stages.flat())
  expect(steps.filter(({ env }) => env.PATH !== 'production')).toMatchObject([{ command: 'npm install && npm test' }])
})
