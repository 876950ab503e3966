import { expect, test } from 'vitest'
import { fileNameOf, wantedBy } from './wanted.js'

test.each([
  ['app.jar', { command: ['java', '-cp', '*', 'Main'] }, true],
  ['https://files.example/download?v=2', { command: ['java', '-jar', 'download'] }, true],
  ['app.zip', { command: ['python3', './app.zip'] }, true],
  ['app.zip', { command: ['python3', 'app.zip/tool'] }, true],
  ['a+b.txz', { command: ['sh', '-c', 'tar xf a+b.txz -C /tmp; exec /tmp/run'] }, true],
  ['app.zip', { command: ['python3', '-m', 'app'], env: { PYTHONPATH: 'lib:app.zip' } }, true],
  ['seed.zip', { command: ['db'], init: ['unzip', 'seed.zip'] }, true],
  ['app.zip', { command: ['db'], verify: ['python3', 'app.zip'] }, true],
  ['app.zip', { command: ['node', 'app.js', 'my-app.zip'] }, false],
  ['https://files.example/app', { command: ['./app'] }, false],
  ['https://files.example/app', { command: ['node', 'app/main.js', 'app.js'] }, false],
  ['app.tgz', { command: ['./run', '--version=app.tgz'] }, false],
])('%s with %j stays a file: %s', (from, program, staysFile) => {
  expect(wantedBy({ ...program, artefact: { from } })?.staysFile).toBe(staysFile)
})

test.each(['https://ci:pass@files.example', 'https://ci:pa#s@s@files.example/?pass', '/srv/files.example/'])(
  'the name of %s has no login',
  (from) => expect(fileNameOf({ from })).toBe('files.example'),
)

test('a version tells artefacts apart only where no sum does', () => {
  const versionOf = (artefact) => wantedBy({ command: ['./run'], version: '2', artefact })?.version
  expect([versionOf({ from: 'app' }), versionOf({ from: 'app', sha256: 'ab' })]).toEqual(['2', undefined])
})
