import dns from 'node:dns'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '../../keeper/src/base/clock.js'
import { askAddress } from '../../keeper/src/transport/dial.js'
import { KeeperProcess } from '../harness/keeper-process.js'

/** Look-ups in this process get no answer. */
function silentDns() {
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(() => {})
  onTestFinished(() => lookup.mockRestore())
  return lookup
}

test('repeated dials of a member whose name gets no answer start one look-up', async () => {
  const lookup = silentDns()
  const options = { address: 'gone.test:7401', clock: systemClock, timeoutMs: 10 }
  for (let dial = 0; dial < 5; dial++)
    await expect(askAddress(options, 'form', {})).rejects.toMatchObject({ code: 'E_TIMEOUT' })
  expect(lookup).toHaveBeenCalledTimes(1)
})

test('the SDK joins at the last good address of a name that gets no answer', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-name-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const server = await KeeperProcess.start({ dataDir: join(folder, 'data') })
  onTestFinished(() => server.kill('SIGKILL'))
  const lookup = silentDns()
  lookup.mockImplementationOnce((_host, _options, done) => done(null, [{ address: '127.0.0.1', family: 4 }]))
  const options = { cluster: 'push', role: 'room', stateDir: false, logger: silentLogger }
  for (const instance of ['a', 'b', 'c']) {
    const keeper = await Keeper.join({
      ...options,
      instance,
      endpoints: [server.endpoint.replace('127.0.0.1', 'keeper.test')],
    })
    await keeper.kv.put(instance, 'joined')
    await keeper.leave()
  }
  expect(lookup).toHaveBeenCalledTimes(2)
})
