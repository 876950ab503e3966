import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { noCertificates, TestAuthority } from '../../../test/harness/certificates.js'
import { listenHttp } from '../http/listener.js'
import { ManualClock } from '../session/testing/manual-clock.js'
import { FileCertificates } from './certificate-files.js'
import { systemClock } from './clock.js'
import { limits } from './limits.js'
import { silentLogger } from './logger.js'

const missing = noCertificates()
let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-certificates-'))
})
afterEach(() => rm(folder, { recursive: true }))

describe.skipIf(missing)(`certificates out of files${missing ? ` (${missing})` : ''}`, () => {
  test('are shown without a restart when they are renewed, and stay what they were while the files are wrong', async () => {
    const authority = new TestAuthority(folder, 'own')
    const [first, second] = [authority.sign('first'), authority.sign('second')]
    const files = { cert: join(folder, 'live.pem'), key: join(folder, 'live.key'), mutual: false }
    const put = ({ cert, key }: typeof first) => Promise.all([copyFile(cert, files.cert), copyFile(key, files.key)])
    await put(first)
    const clock = new ManualClock()
    const certificates = new FileCertificates(files, clock, silentLogger)
    const sources = { notReady: () => undefined, metrics: async () => ({ contentType: '', text: '' }) }
    const { port, close } = await listenHttp({ host: '127.0.0.1', port: 0 }, sources, certificates)
    expect(await shownAt(port)).toBe('first')
    await writeFile(files.cert, 'half a certif')
    clock.advance(limits.certificateCheckMs)
    expect(await shownAt(port)).toBe('first')
    await put(second)
    clock.advance(limits.certificateCheckMs)
    expect(await shownAt(port)).toBe('second')
    certificates.close()
    await close()
  })

  test('warn from 30 days before they end, and tell when they ended', () => {
    const { cert, key } = new TestAuthority(folder, 'authority').sign('keeper')
    const clock = new ManualClock()
    const lines: string[] = []
    const logger = { ...silentLogger, warn: (_fields: object, line: string) => void lines.push(line) }
    const certificates = new FileCertificates({ cert, key, mutual: false }, clock, logger)
    expect(certificates.ending()).toBeUndefined()
    const date = new Date(certificates.endsMs).toISOString()
    clock.advance(certificates.endsMs - clock.wall() - 29.5 * 86_400_000)
    clock.advance(limits.certificateCheckMs)
    expect(lines).toEqual([`the certificate ${cert} ends at ${date}, in 29 days`])
    clock.advance(30 * 86_400_000)
    expect(certificates.ending()).toBe(`the certificate ${cert} ended at ${date}: renew it`)
    certificates.close()
  })

  test.each([
    ['a key of another certificate', 'other.key'],
    ['no key at all', 'own.pem'],
    ['a file that is not there', 'nowhere.key'],
  ])('with %s are refused, and the file is named', async (_what, name) => {
    const authority = new TestAuthority(folder, 'own')
    const { cert } = authority.sign('keeper')
    new TestAuthority(folder, 'other')
    const key = join(folder, name)
    const read = () => new FileCertificates({ cert, key, mutual: false }, systemClock, silentLogger)
    expect(read).toThrow(expect.objectContaining({ code: 'E_INVALID_ARGUMENT', message: expect.stringContaining(key) }))
  })
})

const shownAt = (port: number) =>
  new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1', rejectUnauthorized: false }, () => {
      resolve(socket.getPeerCertificate().subject.CN)
      socket.destroy()
    })
  })
