import { describe, expect, test } from 'vitest'
import { parseConf } from './conf.js'
import { parseEnv } from './env.js'
import { parseIni } from './ini.js'
import { parseProperties } from './properties.js'

describe.each(['\n', '\r\n'])('with the line end %j', (eol) => {
  test.each([
    ['properties', parseProperties, 'a.b = 1\nc=\nd\ne=x\\\n  y\na.b:1\nf = ', ['1', '', '', 'x\\\n  y', '1', '']],
    ['env', parseEnv, 'A=1 # c\nB=\nC="x\ny" # c\nA=\'1\'\nD= # c\n', ['1', '', '"x\ny"', "'1'", '']],
    [
      'INI',
      parseIni,
      '[s]\na = 1 ; c\nb =\nc = "x;y" ; c\nd =\n  x\n  y ; c\n\ne[] = 1\na=1',
      ['1', '', '"x;y"', '\n  x\n  y', '1', '1'],
    ],
    ['conf', parseConf, 'a 1  # c\nb\nc "x y"  # c\na 2\n', ['1', '', '"x y"', '2']],
  ])('each statement of %s reports the text of its value', (_, parse, source, expected) => {
    const text = source.replaceAll('\n', eol)
    const written = [] as string[]
    parse(text, (_pointer, _key, value, end) => end === undefined || written.push(text.slice(value, end)))
    expect(written).toEqual(expected.map((one) => one.replaceAll('\n', eol)))
  })
})
