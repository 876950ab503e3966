import { execSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { runInThisContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { captureProfile } from './capture-profile.js'

function spin(ms) {
  const began = performance.now()
  let sum = 0
  while (performance.now() - began < ms) for (let at = 0; at < 1_000; at++) sum += Math.sqrt(at)
  return sum
}
const dear = () => spin(14) + 1
const cheap = () => spin(6) + 1

test('a profile tells which function takes how much, and leaves nothing behind', async () => {
  // On a busy machine each takes longer than it spins.
  let [dearMs, bothMs] = [0, 0]
  const timer = setInterval(async () => {
    const began = performance.now()
    dear()
    dearMs += performance.now() - began
    await null
    cheap()
    bothMs += performance.now() - began
  }, 25)
  const { frames, stacks, samples } = await captureProfile(2, new AbortController().signal)
  clearInterval(timer)
  const spent = (name) =>
    stacks.reduce((sum, [stack, us]) => (stack.some((at) => frames[at][0] === name) ? sum + us : sum), 0)
  const share = spent('dear') / (spent('dear') + spent('cheap'))
  expect(samples).toBeGreaterThan(20)
  expect(Math.abs(share - dearMs / bothMs)).toBeLessThan(0.15)
  const again = new AbortController()
  again.abort()
  expect((await captureProfile(60, again.signal)).durationMs).toBeLessThan(5_000)
})

test.skipIf(process.platform === 'win32')('a pause of the whole process is not the cost of a function', async () => {
  const enough = new AbortController()
  setTimeout(() => {
    execSync(`sleep 0.05; kill -STOP ${process.pid}; sleep 1; kill -CONT ${process.pid}`)
    enough.abort()
  })
  const { stacks, samples } = await captureProfile(60, enough.signal)
  const spentUs = stacks.reduce((sum, [, us]) => sum + us, 0)
  expect(spentUs / samples).toBeLessThanOrEqual(50_000)
})

test('a profile finds sources below the sourceRoot of their map', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-map-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const map = { version: 3, sourceRoot: '/build/src', sources: ['room.ts'], names: [], mappings: 'AAAA' }
  writeFileSync(join(folder, 'room.map'), JSON.stringify(map))
  writeFileSync(
    join(folder, 'room.cjs'),
    'exports.run = function run(work) { work() }\n//# sourceMappingURL=room.map\n',
  )
  const timer = setInterval(createRequire(import.meta.url)(join(folder, 'room.cjs')).run, 1, dear)
  onTestFinished(() => clearInterval(timer))
  const frames = async () => (await captureProfile(0.2, new AbortController().signal)).frames
  await expect.poll(frames, { timeout: 10_000 }).toContainEqual(['run', resolve(folder, '/build/src/room.ts'), 1])
})

test.each([
  ['no source', { sources: ['room.ts'], mappings: 'A' }, /room\.cjs$/],
  ['a damaged map', '{"sources": ["\\x"], "mappings": "AAAA"}', /room\.cjs$/],
  ['a source that is no path', { sources: ['100%.ts'], mappings: 'AAAA' }, /100%\.ts$/],
])('a function with %s has a place', async (_, map, file) => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-map-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'room.map'), typeof map === 'string' ? map : JSON.stringify(map))
  writeFileSync(join(folder, 'room.cjs'), 'exports.run = function run(work) { work() }\n//# sourceMappingURL=room.map')
  const timer = setInterval(createRequire(import.meta.url)(join(folder, 'room.cjs')).run, 1, dear)
  onTestFinished(() => clearInterval(timer))
  const frames = async () => (await captureProfile(0.2, new AbortController().signal)).frames
  await expect.poll(frames, { timeout: 10_000 }).toContainEqual(['run', expect.stringMatching(file), 1])
})

test('a synchronous wait is wall time without CPU, and anonymous functions of one line stay apart', async () => {
  const enough = new AbortController()
  const wait = '() => { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 150) }'
  setTimeout(() => {
    for (const work of runInThisContext(`[${wait}, ${wait}]`, 'waits.js')) work()
    enough.abort()
  })
  const { frames, wall, cpuMs, durationMs, pauseMs, pauseTotalMs } = await captureProfile(60, enough.signal)
  expect(wall).toBe(true)
  expect(cpuMs).toBeLessThan(durationMs / 2)
  expect(pauseTotalMs).toBeGreaterThan(pauseMs)
  for (const column of [2, wait.length + 4]) expect(frames).toContainEqual(['(anonymous)', 'waits.js', 1, column])
})

test('a heap profile reports the growth of Buffers', async () => {
  const kept = []
  // Other tests leave Buffers behind, whose collection counts against the growth.
  setTimeout(() => kept.push(Buffer.alloc(500e6)))
  const { externalBytes } = await captureProfile(0.02, new AbortController().signal, { allowLongPause: true })
  expect(externalBytes).toBeGreaterThan(kept[0].length / 2)
})
