/** One keeper with a company's certificates: an issuing CA as its CA file, CAs below that, and a name that DNS does not have. */

import { X509Certificate } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { Agent, get } from 'node:https'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { ZkClient } from '../zookeeper/client.js'
import { closedByServer, newClient, newFolder, newKeeper, portOf } from '../zookeeper/servers.js'

const text = (file: string): string => readFileSync(file, 'utf8')

test('an issuing CA is the CA file, a server name finds the keeper, and a revoked CA shuts its clients out', async () => {
  const folder = await newFolder()
  const issuing = new TestAuthority(folder, 'issuing', new TestAuthority(folder, 'root'))
  const team = new TestAuthority(folder, 'team', issuing)
  const [own, room] = [issuing.sign('n1', 'keeper.example'), team.sign('room')]
  const leaf = text(room.cert)
  writeFileSync(room.cert, leaf + text(team.ca))
  const crl = join(folder, 'crl.pem')
  writeFileSync(crl, issuing.revocationList([]))
  const keeper = await newKeeper(
    join(folder, 'data'),
    ...['--cert-file', own.cert, '--key-file', own.key, '--client-cert-auth', '--trusted-ca-file', issuing.ca],
    ...['--peer-cert-file', own.cert, '--peer-key-file', own.key, '--peer-trusted-ca-file', issuing.ca],
    ...['--client-crl-file', crl],
  )
  const tls = { ca: issuing.ca, ...room }

  const unnamed = new KeeperClient([keeper.endpoint], { tls })
  onTestFinished(() => unnamed.close())
  await expect(unnamed.call('cluster', 'Status', {})).rejects.toThrow('--tls-server-name')
  const flags = ['--endpoints', keeper.endpoint, '--cacert', tls.ca, '--cert', tls.cert, '--key', tls.key]
  const status = await keeperCommand(['status', ...flags], { KEEPER_TLS_SERVER_NAME: 'keeper.example' })
  expect(status.stdout).toContain('leader of term 1')
  const who = { cluster: 'push', role: 'room', instance: 'room-7', logger: silentLogger, stateDir: false } as const
  const joined = await Keeper.join({
    ...who,
    endpoints: [keeper.endpoint],
    tls: { ...tls, serverName: 'keeper.example' },
  })
  expect(await joined.kv.get('nothing')).toBeUndefined()
  await joined.leave()

  const showing = (cert: string) => ({ cert, key: text(room.key), rejectUnauthorized: false })
  const ask = (agent: Agent) =>
    new Promise((resolve, reject) => {
      get(`https://${keeper.ready.http}/metrics`, { agent }, (answer) =>
        answer.resume().on('end', () => resolve(answer.statusCode)),
      ).on('error', reject)
    })
  // Node's agent resumes a session when the server lets it.
  const resuming = new Agent(showing(text(room.cert)))
  expect(await ask(resuming)).toBe(200)
  const zookeeper = await newClient(keeper, { tls: showing(text(room.cert)) })

  // A company's list has more entries than the parsers of ASN.1 take by default.
  const others = Array.from({ length: 5_000 }, (_, at) => String(100_000 + at))
  const real = new X509Certificate(text(team.ca))
  writeFileSync(crl, issuing.revocationList([...others, real.serialNumber]))
  await closedByServer(zookeeper)
  await expect(ZkClient.connect(portOf(keeper), { tls: showing(text(room.cert)) })).rejects.toThrow('connection lost')
  expect(await ask(resuming)).toBe(401)

  // OpenSSL passes over a copy of the CA that has ended, and Node reports that copy.
  const ended = Buffer.from(real.raw)
  const year = String(new Date(real.validTo).getUTCFullYear() % 100)
  const notAfter = ended.lastIndexOf(`\x17\r${year}`, ended.indexOf('team'))
  ended.write('01', notAfter + 2)
  ended.fill(7, ended.indexOf(real.serialNumber, 0, 'hex') + 1, ended.indexOf(real.serialNumber, 0, 'hex') + 3)
  expect(await ask(new Agent(showing(leaf + new X509Certificate(ended).toString() + text(team.ca))))).toBe(401)
})
