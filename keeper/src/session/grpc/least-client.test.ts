import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { openApi } from './testing/api-fixture.js'

const page = readFileSync(new URL('../../../../proto/PROTOCOL.md', import.meta.url), 'utf8')

test('the exchange at the beginning of PROTOCOL.md gets a config, and is in the ledger as applied', async () => {
  const fixture = await openApi()
  onTestFinished(() => fixture.close())
  await fixture.publish({ 'push/room.yaml': 'limit: 1000' })
  const call = fixture.attach()
  const [, exchange] = /```text\n(→.*?)\n```/s.exec(page)
  const ledger = async () => (await fixture.call('configs', 'Ledger', {})).rows.map(({ standing }) => standing)
  for (const line of exchange.split(/\n(?! )/)) {
    const frame = JSON.parse(line.slice(1), (key, value) => (key === 'value' ? Buffer.from(value) : value))
    if (frame.leave) expect(await ledger()).toEqual(['applied'])
    if (line.startsWith('→')) call.write(frame)
    else expect(await call.next()).toMatchObject(frame)
  }
  await expect.poll(ledger).toEqual([])
  expect(page).toContain(`A push above ${limits.pushChunkBytes / 1024} KiB`)
})
