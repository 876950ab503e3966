import { expect, test } from 'vitest'
import { diagnosticsOf, valueOfFiles } from '../testing/effective.js'

const role = (extension: string, text: string): Record<string, string> => ({
  [`_keeper/roles/push/room.${extension}`]: text,
})
const inJson = ['1.10', '2.0', '1e3', '-0', '12345678901234567890', '9007199254740992', '1e999']

test.each([
  ['yaml', 'deploy: {command: [run, @], env: {V: @}, version: @}', ['010', '0x1F', '+1', '.5', '.inf', 'True']],
  ['yaml', 'deploy: {version: &v @, command: [run, *v], env: {<<: {V: *v}}}', ['010']],
  ['json', '{"deploy": {"command": ["run", @], "env": {"V": @}, "version": @}}', []],
  ['jsonc', '{"deploy": {"command": ["run", @,], "env": {"V": @}, "version": @}}', []],
  [
    'toml',
    '[deploy]\r\ncommand = ["run", @]\r\nenv.V = @ # x\r\nversion = @',
    ['0x1F', '1_000', '2026-01-02 03:04:05Z'],
  ],
  ['properties', 'deploy.command=["run", @]\ndeploy.env={"V": @}\ndeploy.version=@', []],
  ['properties', 'deploy.command[0]=run\ndeploy.command[1]=@\ndeploy.env.V=@\ndeploy.version=@', ['010']],
  ['ini', '[deploy]\ncommand = run, @\nversion = @\n[deploy.env]\nV = @', ['010']],
  ['env', 'deploy={"command": ["run", @], "env": {"V": @}, "version": @}', []],
])('arguments, variables and the version stay as written in .%s: %j', (extension, text, more) => {
  for (const literal of [...inJson, ...more]) {
    const files = role(extension, text.replaceAll('@', literal))
    expect(valueOfFiles(files)).toEqual({
      deploy: { command: ['run', literal], env: { V: literal }, version: literal },
    })
    expect(diagnosticsOf(files)).toEqual([])
  }
})

test('values that print as they are written keep their type, so that no process restarts', () => {
  const deploy = { command: ['run', 1.5], env: { PORT: 8080, DEBUG: true } }
  expect(valueOfFiles(role('yaml', JSON.stringify({ deploy })))).toEqual({ deploy })
})

test('other numbers of a role stay numbers, also behind an anchor, and are checked', () => {
  expect(
    valueOfFiles(role('yaml', 'slots: &n 2.0\ndeploy: {command: [*n], place: {hosts: {os: 5.10, ssd: True}}}')),
  ).toEqual({
    slots: 2,
    deploy: { command: ['2.0'], place: { hosts: { os: '5.10', ssd: true } } },
  })
  expect(diagnosticsOf(role('yaml', 'away: 12345678901234567890'))).toEqual([
    expect.stringMatching(/^error .*:1:7 .*beyond/),
  ])
})
