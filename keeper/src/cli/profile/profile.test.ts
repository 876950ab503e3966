import { gunzipSync } from 'node:zlib'
import { pprofOf } from '@keeper/proto'
import { Profile } from 'pprof-format'
import { expect, test } from 'vitest'
import { addProfiles } from '../../base/profile/profile.js'
import { rankFunctions } from '../../base/profile/ranking.js'
import { flameGraph } from './flame-graph.js'
import { reportOf } from './report.js'

const one = {
  frames: [
    ['main', 'a.js', 1],
    ['dear', 'a.js', 5],
    ['</script><b>', 'b.js', 9],
  ],
  stacks: [
    [[1, 0], 700_000],
    [[2, 0], 300_000],
  ],
  samples: 97,
  durationMs: 2_000,
  pauseMs: 3,
}
const other = { ...one, frames: [one.frames[1], one.frames[0]], stacks: [[[0, 1], 1_000_000]], pauseMs: 5 }

test('profiles of several processes are added up by place; shares are of a core', () => {
  const all = addProfiles([one, other])
  expect(all).toMatchObject({ samples: 194, durationMs: 4_000, pauseMs: 5 })
  expect(all.stacks.reduce((sum, [, us]) => sum + us, 0)).toBe(2_000_000)
  expect(rankFunctions(all).map(({ name, self, total }) => [name, self, total])).toEqual([
    ['dear', 0.425, 0.425],
    ['</script><b>', 0.075, 0.075],
    ['main', 0, 0.5],
  ])
})

test('pprof has each stack from the innermost function outwards', () => {
  const profile = Profile.decode(gunzipSync(pprofOf(addProfiles([one]))))
  const strings = profile.stringTable.strings
  const named = ({ locationId }) =>
    locationId.map((id) => strings[Number(profile.function[Number(id) - 1].name)]).join(' < ')
  expect(profile.sample.map(named)).toEqual(['dear < main', '</script><b> < main'])
  expect(Number(profile.sample[0].value[1])).toBe(700_000_000)
})

test('pprof has a name of its own for each anonymous function', () => {
  const frames = one.frames.map(([, file, line]) => ['(anonymous)', file, line])
  const { function: functions, stringTable } = Profile.decode(gunzipSync(pprofOf(addProfiles([{ ...one, frames }]))))
  const names = functions.map(({ name }) => stringTable.strings[Number(name)])
  expect(names.sort()).toEqual(['anonymous@a.js:1', 'anonymous@a.js:5', 'anonymous@b.js:9'])
})

test('names of functions and processes are text in a flame graph', () => {
  const html = flameGraph(addProfiles([one]), '<img src=x>')
  expect(html.match(/<\/script>/g)).toHaveLength(1)
  expect(html).not.toContain('<img')
  expect(html).toContain('\\u003c/script>\\u003cb>')
})

test.each([
  [20, 'Mostly idle'],
  [300, 'outside the main thread'],
])('an idle main thread in a process with %d ms of CPU in 2 s has the note "%s"', (cpuMs, note) => {
  const { notes } = reportOf(addProfiles([{ ...one, stacks: [[[0], 10_000]], wall: true, cpuMs }]))
  expect(notes.filter((text) => /idle|outside/.test(text))).toEqual([expect.stringContaining(note)])
})
