import { X509Certificate } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { type CertificateFiles, TestAuthority } from '../../../test/harness/certificates.js'
import { askAddress } from '../transport/dial.js'
import { PeerListener } from '../transport/peer-listener.js'
import { endOf, trustOf } from './certificate-chain.js'
import { FileCertificates } from './certificate-files.js'
import { systemClock as clock } from './clock.js'
import { silentLogger as logger } from './logger.js'
import { systemRandom as random } from './random.js'

const folder = mkdtempSync(join(tmpdir(), 'keeper-chains-'))
afterAll(() => rmSync(folder, { recursive: true }))

const root = new TestAuthority(folder, 'root', undefined, 400)
const authorities = {
  root,
  clients: new TestAuthority(folder, 'clients', root, 2),
  peers: new TestAuthority(folder, 'peers', root, 400),
}
const text = (file: string): string => readFileSync(file, 'utf8')
let files = 0
function joined(...parts: string[]): string {
  const file = join(folder, `${files++}.pem`)
  writeFileSync(file, parts.map(text).join(''))
  return file
}
function signed(by: TestAuthority): CertificateFiles {
  const { cert, key } = by.sign('leaf', '127.0.0.1', 365)
  return { cert: joined(cert, by.ca), key }
}
const [room, keeper] = [signed(authorities.clients), signed(authorities.peers)]
const caFile = (names: string): string => joined(...names.split(' ').map((name) => authorities[name].ca))

function opened(own: CertificateFiles, ca: string, clients?: string): FileCertificates {
  const others = clients === undefined ? undefined : { ca: text(caFile(clients)) }
  const certificates = new FileCertificates({ ...own, ca: caFile(ca), mutual: true }, clock, logger, others)
  onTestFinished(() => certificates.close())
  return certificates
}

test.each([
  ['clients', 'peers', false, undefined],
  ['root', 'peers', false, undefined],
  ['clients', 'root', false, undefined],
  ['clients root', 'peers root', false, 'CN=root'],
  ['root', 'root', true, 'CN=root'],
])(
  'two CAs below one root: with the files "%s" and "%s", a client passes as a peer: %s',
  async (clients, peers, passes, shared) => {
    const tls = opened(keeper, peers, clients)
    const listener = await PeerListener.open({ host: '127.0.0.1', port: 0, tls, clock, random, logger })
    onTestFinished(() => listener.close())
    listener.onQuestion('who', () => ({}))
    const ask = (own: CertificateFiles) =>
      askAddress({ address: `127.0.0.1:${listener.port}`, clock, tls: opened(own, 'peers') }, 'who', {}).then(
        () => 'answered',
        ({ code }) => code,
      )
    expect([await ask(keeper), await ask(room)]).toEqual(['answered', passes ? 'answered' : 'E_TLS'])
    expect(tls.sharedAuthority).toBe(shared)
  },
)

test('a keeper whose peer certificate is of the clients’ CA keeps accepting that CA, and warns', () => {
  const tls = opened(room, 'root', 'clients')
  expect([tls.trust, tls.sharedAuthority]).toEqual([tls.ca, 'CN=clients'])
})

test('the first end of the chain and of the CA file counts', () => {
  const endsMs = endOf(new X509Certificate(text(authorities.clients.ca)))
  for (const tls of [opened(room, 'root'), opened(keeper, 'peers clients')]) {
    expect(tls.endsMs).toBe(endsMs)
    expect(tls.ending()).toMatch(/^the certificate of the CA "CN=clients" in \S+ ends at /)
  }
  expect(opened(keeper, 'peers root').ending()).toBeUndefined()
})

test('an issuing CA that has ended is no end of a chain', () => {
  const ca = text(authorities.clients.ca)
  expect(trustOf(ca, [], Date.now())).toContain('TRUSTED')
  expect(trustOf(ca, [], Date.now() + 3 * 86_400_000)).toBe(ca)
})
