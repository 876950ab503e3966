import { expect, test } from 'vitest'
import { requireGuarded } from './exposure.js'

const local = { host: '127.0.0.1', port: 7400 }
const far = { host: '10.0.0.1', port: 7400 }
const base = { listenClient: local, listenHttp: local, listenPeer: local, tls: { mutual: false }, peerTls: undefined }
const mutual = { tls: { mutual: true } }
const oneCa = { ...mutual, listenPeer: far, peerTls: { sharedAuthority: 'root' } }

test.each([
  [{}, false, ''],
  [{ listenClient: far }, false, 'add --closed'],
  [{ listenHttp: far }, false, 'add --closed'],
  [{ listenClient: far }, true, ''],
  [{ listenClient: far, closed: true }, false, ''],
  [{ listenClient: far, insecure: true }, false, ''],
  [{ listenClient: far, ...mutual }, false, ''],
  [{ zookeeper: { listen: far }, ...mutual }, false, ''],
  [{ zookeeper: { listen: far, tlsMode: 'off' }, ...mutual }, false, 'add --closed'],
  [oneCa, false, ''],
  [oneCa, true, 'pose as a keeper'],
])('a keeper with %j, and an access file: %s', async (options, hasFile, words) => {
  const refusal = await requireGuarded({ ...base, ...options }, async () => hasFile).catch(({ message }) => message)
  expect(refusal).toEqual(words ? expect.stringContaining(words) : undefined)
})
