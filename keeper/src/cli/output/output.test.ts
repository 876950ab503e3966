import { expect, onTestFinished, test, vi } from 'vitest'
import { createOutput, paint, table } from './output.js'

/** Output to a terminal, or a pipe, and what came out there. */
function to(isTTY: boolean) {
  const said: string[] = []
  const stream = { isTTY, write: (text: string) => said.push(text) }
  return { output: createOutput(false, stream, stream), said }
}

const evil = 'a\x1b[31m\x1b]0;t\x07\x9b1m\u202e\u2066\r\nroom-9\tapplied 房间 👩‍💻'
const harmless = 'a�[31m�]0;t��1m�� room-9 applied 房间 👩‍💻'

test.each([true, false])('foreign text is one line without controls (terminal: %s)', (isTTY) => {
  const { output, said } = to(isTTY)
  output.line([evil, 'next'])
  output.error(evil)
  expect(said).toEqual([`${harmless}\nnext\n`, `${harmless}\n`])
})

test("only the command's own colours reach a terminal", () => {
  vi.stubEnv('NO_COLOR', '')
  onTestFinished(() => void vi.unstubAllEnvs())
  const { output, said } = to(true)
  output.line(paint(output, 'green', evil))
  output.progress(evil)
  expect(said).toEqual([`\x1b[32m${harmless}\x1b[0m\n`, `\r\x1b[2K${harmless}`])
})

test('data is exact in a pipe, and has no controls on a terminal', () => {
  const [pipe, terminal] = [to(false), to(true)]
  pipe.output.data(evil)
  terminal.output.data('a\n\tb\x1b[31m')
  expect([...pipe.said, ...terminal.said]).toEqual([`${evil}\n`, 'a\n\tb�[31m\n'])
})

test('JSON keeps its value, and has controls only as escapes', () => {
  const { output, said } = to(false)
  output.value({ evil })
  expect(JSON.parse(said[0])).toEqual({ evil })
  expect(said[0].trim()).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u)
})

test('a row of a table is one line, whatever stands in its cells', () => {
  expect(table(['A', 'B'], [['1', evil]])).toEqual(['A  B', `1  ${harmless}`])
})
