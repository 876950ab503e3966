import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Credentials } from './credentials.js'

test('after a refused renewal, every later reconnect tries the accepted token too', () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-token-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const tokenFile = join(folder, 'token')
  writeFileSync(tokenFile, 'good')
  const credentials = new Credentials(undefined, { tokenFile })
  credentials.accepted(credentials.next())
  writeFileSync(tokenFile, 'bad')
  for (let reconnects = 0; reconnects < 3; reconnects++) {
    const [first, second] = [credentials.next(), credentials.next()]
    expect([first.token, second.token]).toEqual(['bad', 'good'])
    credentials.accepted(second)
  }
})
