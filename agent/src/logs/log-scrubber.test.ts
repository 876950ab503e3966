import { appendFileSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../limits.js'
import { Mask } from '../secrets/mask.js'
import { readLog } from './log-reader.js'
import { LogScrubber } from './log-scrubber.js'

function open() {
  const folder = mkdtempSync(join(tmpdir(), 'scrub-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'log')
  return { file, scrubber: new LogScrubber(file), mask: new Mask(['long-password', 'pw']) }
}

test('a secret is overwritten in place, also across two writes and across a rotation', () => {
  const { file, scrubber, mask } = open()
  writeFileSync(file, 'pw pwd long-pa')
  scrubber.step(mask)
  appendFileSync(file, 'ssword b\nlong-')
  scrubber.step(mask)
  renameSync(file, `${file}.1`)
  writeFileSync(file, 'password c\n')
  expect(scrubber.step(mask)).toBe(false)
  const gap = `***${'\x7f'.repeat(10)}`
  expect(readFileSync(`${file}.1`, 'utf8') + readFileSync(file, 'utf8')).toBe(`** pwd ${gap} b\n${gap} c\n`)
  expect(String(readLog(file, { lines: 9, cursor: '' }).text)).toBe('** pwd *** b\n***')
})

test('a long log is searched in steps, and anew for a new secret', () => {
  const { file, scrubber, mask } = open()
  writeFileSync(file, `next-secret${' '.repeat(limits.scrubBytes - 15)}long-password\n`)
  expect([scrubber.step(mask), scrubber.step(mask)]).toEqual([true, false])
  expect(readFileSync(file, 'utf8').match(/[a-z-]+/g)).toEqual(['next-secret'])
  scrubber.step(new Mask(['next-secret']))
  expect(readFileSync(file, 'utf8').match(/[a-z-]+/g)).toBeNull()
})
