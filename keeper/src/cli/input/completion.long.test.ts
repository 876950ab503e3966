import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createProgram } from '../program.js'
import { completionScript, type Shell, shells } from './completion.js'

const program = await createProgram()

/** For each shell, a program that prints the completions of the line `$LINE` by the script `$SCRIPT`. */
const drivers: Record<Shell, readonly string[]> = {
  bash: [
    '--norc',
    '-c',
    `source "$SCRIPT"; COMP_WORDS=(\${LINE% *} "\${LINE##* }"); COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
    _keeper; printf '%s\\n' "\${COMPREPLY[@]}"`,
  ],
  // zsh completes only at a terminal. The widget inserts all matches, and Enter passes them to the function `keeper`.
  zsh: [
    '-f',
    '-c',
    `zmodload zsh/zpty; zpty shell zsh -f -i
    zpty -w shell 'autoload -U compinit; compinit -u; source "$SCRIPT"; keeper() { print -l -- "$@" > .offered; exit }'
    zpty -w shell 'all() { _main_complete; compstate[insert]=all }; zle -C all complete-word all; bindkey "^I" all'
    zpty -w shell "$LINE"$'\\t'
    zpty -r shell > /dev/null; typed=(\${=LINE% *}); tail -n +$#typed .offered`,
  ],
  fish: ['--no-config', '-c', 'source $SCRIPT; complete --do-complete $LINE'],
}

const cases: Record<string, readonly string[]> = {
  'keeper sec': ['secret'],
  'keeper secret r': ['remove', 'rotate'],
  'keeper --output json secret r': ['remove', 'rotate'],
  'keeper secret put name --from': ['--from-file'],
  'keeper types config --lang ': ['go', 'ts'],
  'keeper get push/room --output ': ['json', 'text'],
  'keeper plan config --output ': ['json', 'markdown', 'text'],
  'keeper check fi': ['file'],
  'keeper serve --data-dir fi': ['file'],
}

for (const shell of shells)
  test.skipIf(spawnSync(shell, ['--version']).error)(`${shell} completes commands, options, choices and files`, () => {
    const cwd = mkdtempSync(join(tmpdir(), 'keeper-completion-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    writeFileSync(join(cwd, 'file'), completionScript(program, shell))
    writeFileSync(join(cwd, 'two words'), '')
    if (shell === 'bash') {
      const env = { SCRIPT: './file', LINE: 'keeper check tw', PATH: process.env.PATH }
      expect(execFileSync(shell, drivers.bash, { cwd, env, encoding: 'utf8' })).toBe('two words\n')
    }
    for (const [line, wanted] of Object.entries(cases)) {
      const env = { PATH: process.env.PATH, HOME: cwd, SCRIPT: './file', LINE: line }
      const output = execFileSync(shell, drivers[shell], { cwd, env, encoding: 'utf8', timeout: 20_000 })
      expect.soft(output.match(/^\S+/gm)?.sort(), line).toEqual(wanted)
    }
  })
