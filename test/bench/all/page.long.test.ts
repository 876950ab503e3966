import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { figureOf, headlines, section } from './page.js'
import { tables } from './tables.js'

const titles = { keeper: 'Keeper 1', etcd: 'etcd 2', zookeeper: 'ZooKeeper 3' }
const runOf = (keeper, etcd) => ({ 'reports keeper lastMs': keeper, 'reports etcd lastMs': etcd })
const sitting = { machine: '', titles, runs: { push: [runOf(9_000, 1), runOf(12_345, 3), runOf(20_000, 2)] } }
const row = { label: 'last', run: 'push', path: '$ lastMs', unit: 'ms', headline: 'The last' }
const table = { title: 'Push', intro: 'About it.', subjects: ['keeper', 'etcd'], rows: [row] }

test('a cell has the median of its runs, and stays empty for a system that was not measured', () => {
  expect(section(table, sitting)).toContain('| last | 12,300 ms | 2 ms | `push` |')
  expect(headlines([table], sitting)).toContain('| The last | 12,300 ms | 2 ms |  |')
})

test('a figure that is missing or ambiguous is an error', () => {
  expect(() => figureOf(row, 'zookeeper', sitting)).toThrow('expected one figure')
  expect(() => figureOf({ ...row, path: 'lastMs' }, 'keeper', sitting)).toThrow('expected one figure')
})

test('a subject may have a path of its own, and a slow bench that ran once says so', () => {
  const own = { ...row, paths: { etcd: 'keeper lastMs' }, rounds: 'slow' }
  const once = { ...sitting, runs: { push: [runOf(7, 1)] } }
  expect(section({ ...table, rows: [own] }, once)).toContain('| last | 7 ms | 7 ms | `push`, one round |')
  expect(section({ ...table, rows: [own] }, sitting)).toContain('| `push` |')
})

test('docs/performance.md has every row and command of the tables', () => {
  const page = readFileSync(new URL('../../../docs/performance.md', import.meta.url), 'utf8')
  const texts = tables.flatMap(({ rows }) => rows.flatMap(({ label, run }) => [`| ${label} |`, `\`${run}\``]))
  // The page names the release that was the newest when its figures were taken.
  const ofAnyRelease = (text) => text.replace(/--keeper [\d.]+/g, '--keeper')
  expect(texts.filter((text) => !ofAnyRelease(page).includes(ofAnyRelease(text)))).toEqual([])
})
