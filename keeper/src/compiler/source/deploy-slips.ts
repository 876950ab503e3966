/** Finds likely mistakes in the texts of `deploy`, such as a misspelled placeholder or a whole command in one word. */

import type { Program } from '@keeper/agent'
import { commandsOf } from '@keeper/agent/programs'
import { child } from '../text/json.js'
import { keyDistance } from '../text/key-distance.js'

const braced = /(\$?)\{ ?([a-z][\w.:-]*) ?\}/gi

/** The agent's placeholder that a name in braces resembles; undefined if it may be the program's own. */
function meantBy(name: string, { ports = {} }: Partial<Program>): string | undefined {
  const [, port] = /^ports?[.:_-](\w+)$/i.exec(name) ?? []
  const [first] = Object.keys(ports)
  if (port !== undefined) return name.includes('.') || Object.hasOwn(ports, port) ? `ports.${port}` : undefined
  if (/^ports?$/i.test(name)) return first && `ports.${first}`
  if (name === 'file') return name
  return name.toLowerCase() === 'date' ? undefined : ['instance', 'data'].find((one) => keyDistance(name, one) <= 1)
}

/** `key` is the key of `deploy` that has the text. */
function* slipsIn(text: string, key: string, program: Partial<Program>): Iterable<string> {
  const { data, ports = {} } = program
  const found = [...text.matchAll(braced)].map(([all, dollar, name = '']) => ({
    all,
    dollar,
    meant: meantBy(name, program),
  }))
  // A format such as `{time} {file}` belongs to the program.
  const isFormat = found.some(({ dollar, meant }) => !dollar && !meant)
  for (const { all, dollar, meant } of found) {
    const port = meant?.split('.')[1]
    if (!meant || (dollar && all !== `\${ports.${port}}`)) continue
    if (isFormat && (all === '{file}' || all === '{port}')) continue
    if (unfilledKeys.some((one) => one === key)) yield `${all} stays plain text in ${key}: write the value`
    else if (meant === 'file' && key !== 'check' && key !== 'verify')
      yield '{file} stays plain text outside check and verify: write the path that render gives the file'
    else if (all !== `{${meant}}`) yield `${all} stays plain text: write {${meant}}`
    else if (meant === 'data' && !data) yield '{data} needs a data folder: add deploy.data: true'
    else if (port && !Object.hasOwn(ports, port)) yield `deploy.ports has no port named ${port}`
  }
}

const unfilledKeys = ['up', 'metrics', 'pprof', 'user', 'version'] as const

/** A path may have a space in a folder's name, as `/opt/my app/run` does. */
const isPath = (word: string): boolean => /^(?:\.{0,2}|\{data\})\//.test(word) && !/\s[-/]|\s[^/]*$/.test(word)

/** Yields the pointer below `/deploy`, and the message. */
export function* deploySlips(program: Partial<Program>): Generator<[pointer: string, message: string]> {
  const { env = {}, render = {} } = program
  for (const [key, texts] of [...commandsOf(program), ...Object.entries({ env, render })])
    for (const [at, text] of Object.entries(texts))
      for (const message of slipsIn(String(text), key, program)) yield [child(`/${key}`, at), message]
  for (const key of unfilledKeys)
    for (const message of slipsIn(String(program[key]), key, program)) yield [`/${key}`, message]
  for (const [key, [first = '', ...rest]] of commandsOf(program)) {
    if (!/\s/.test(first) || isPath(first)) continue
    const needsShell = /["'$&|;<>*=]/.test(first)
    const words = [...(needsShell ? [first] : first.trim().split(/\s+/)), ...rest]
    const list = words.map((word) => (/^[\w./-]+$/.test(word) ? word : JSON.stringify(word)))
    yield [`/${key}/0`, `no shell splits ${key} into words: write [${needsShell ? 'sh, -c, ' : ''}${list.join(', ')}]`]
  }
}
