import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { whyNotRunnable } from './command.js'

const cwd = mkdtempSync(join(tmpdir(), 'keeper-command-'))
afterAll(() => rmSync(cwd, { recursive: true }))
const { username: name, uid, gid } = userInfo()
const where = { cwd, path: '/usr/bin:/bin', user: { name, uid, gid, home: '/' } }

function whyNot(content, mode = 0o755) {
  rmSync(join(cwd, 'run'), { force: true })
  writeFileSync(join(cwd, 'run'), content, { mode })
  return whyNotRunnable('./run', where)
}

test.each([
  '#!/bin/sh\n',
  '#! /bin/sh -e\r\n',
  '#!/usr/bin/env sh \n',
  '#!/usr/bin/env -S sh -e\n',
  '#!/usr/bin/env -S PATH=/opt absent\n',
  '#!/usr/bin/env -S -i absent\n',
  'echo a script without a first line\n',
  '\x7fELF',
  '',
])('nothing is said against %j', async (content) => expect(await whyNot(content)).toBeUndefined())

test.each([
  ['#!/build/venv/bin/python3\n', 'its interpreter /build/venv/bin/python3 is missing'],
  ['#!/usr/bin/env absent\n', 'its interpreter absent is not in PATH'],
  ['#!/usr/bin/env -S absent -u\n', 'its interpreter absent is not in PATH'],
  ['#!/bin/sh\r\n', 'CR LF'],
  ['#!/usr/bin/env sh\r\n', 'CR LF'],
  ['#!/etc/passwd\n', 'may not execute its interpreter /etc/passwd'],
])('the fault of %j is named', async (content, reason) => expect(await whyNot(content)).toContain(reason))

test('a program for another C library is told from a missing one', async () => {
  const program = readFileSync('/bin/sh')
  expect(await whyNot(program)).toBeUndefined()
  program.write('/no-', program.indexOf('/ld-'))
  expect(await whyNot(program)).toMatch(/^its loader \/.*no-.* is missing/)
})

test('a command that is missing or not executable is named as such', async () => {
  expect(await whyNotRunnable('sh', where)).toBeUndefined()
  expect(await whyNotRunnable('absent', where)).toBe('there is no such command in PATH')
  expect(await whyNotRunnable('./absent', where)).toBe(`there is no such command in ${cwd}`)
  expect(await whyNot('#!/bin/sh\n', 0o644)).toBe(`user ${name} may not execute it in ${cwd}`)
})
