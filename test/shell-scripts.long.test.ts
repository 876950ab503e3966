/** shellcheck reads every shell script of the repository: the files, and the texts in TypeScript that hosts run. */

import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, lstatSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseAst } from 'vitest/node'
import { completionScript } from '../keeper/src/cli/input/completion.js'
import { createProgram } from '../keeper/src/cli/program.js'

const root = join(import.meta.dirname, '..')
const MARK = '/* sh */ '
const read = (file) => readFileSync(join(root, file), 'utf8')

const tracked = () =>
  execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' })
    .split('\0')
    .filter((file) => lstatSync(join(root, file), { throwIfNoEntry: false })?.isFile())

const shipped = () => tracked().filter((file) => /^(?:agent|keeper|sdk)\/src\/.*(?<!\.test)\.ts$/.test(file))
const beginsAsScript = (text) => /^(?:#!.*\b(?:ba|da)?sh\b|# shellcheck .*shell=)/.test(text)

/** The template literals that follow `MARK` or begin with `#!/bin/sh`. Each `${…}` becomes a word or a number. */
function scriptsIn(source) {
  const scripts = []
  const visit = (node) => {
    if (typeof node !== 'object' || !node) return
    if (node.type === 'TemplateLiteral') {
      const text = node.quasis.map(({ value }) => value.cooked).join('1')
      if (source.endsWith(MARK, node.start) || beginsAsScript(text)) scripts.push(text)
    }
    for (const child of Object.values(node)) visit(child)
  }
  if (source.includes(MARK) || source.includes('`#!')) visit(parseAst(source, { lang: 'ts' }))
  return scripts
}

function findings(args, input = '') {
  const { status, stdout, stderr } = spawnSync('shellcheck', ['--norc', ...args], {
    cwd: root,
    input,
    encoding: 'utf8',
  })
  return status === 0 ? '' : `exit code ${status}\n${stdout}${stderr}`
}

describe.skipIf(!existsSync(join(root, '.git')) || spawnSync('shellcheck', ['--version']).error)(
  'shellcheck accepts',
  () => {
    test('each file that is a shell script', () => {
      const files = tracked().filter((file) => file.endsWith('.sh') || beginsAsScript(read(file)))
      expect(files).toEqual(expect.arrayContaining(['.ci/run', 'sdk/go/generate.sh']))
      expect(findings(files)).toBe('')
    })

    test('each script in a source that ships', () => {
      for (const file of shipped()) {
        const source = read(file)
        const scripts = scriptsIn(source)
        if (/'(?:\/bin\/)?sh'|\b(?:startScript|runAs)\(/.test(source))
          expect.soft(scripts, `${file} starts a shell: write ${MARK}before the template of its script`).not.toEqual([])
        for (const script of scripts) expect.soft(findings(['--shell=sh', '-'], script), file).toBe('')
      }
    })

    test('the completion for bash', async () => {
      expect(findings(['--shell=bash', '-'], completionScript(await createProgram(), 'bash'))).toBe('')
    })

    test('no marked script with a fault', () => {
      const [script] = scriptsIn(`const é: string = ${MARK}\`rm $1 \${[\`a\`]}\``)
      expect(findings(['--shell=sh', '-'], script)).toContain('SC2086')
    })
  },
)
