import { expect, test } from 'vitest'
import { proxyFor } from './proxies.js'

test.each([
  ['*', 'files.example', true],
  ['a, Corp.Example', 'files.corp.example', true],
  ['.corp.example', 'corp.example', true],
  ['*.corp.example', 'files.corp.example.', true],
  ['corp.example', 'megacorp.example', false],
  ['files.example:443', 'files.example', true],
  ['files.example:8443', 'files.example', false],
  ['10.0.0.0/8', '10.1.2.3', true],
  ['10.0.0.0/16,2.3,10.0.0.0/99,10.0.0.0/x,,', '10.1.2.3', false],
  ['::1', '[::1]', true],
  ['[::1]:8443', '[::1]:8443', true],
  ['', 'files.example', false],
])('no_proxy=%s spares %s: %s', (NO_PROXY, host, isDirect) => {
  const proxy = proxyFor(new URL(`https://${host}/a`), { HTTPS_PROXY: 'proxy.example:3128', NO_PROXY })
  expect(proxy?.href).toBe(isDirect ? undefined : 'http://proxy.example:3128/')
})

test('a proxy of another kind is refused without its login', () => {
  const env = { https_proxy: 'socks5://me:hunter2@proxy.example' }
  expect(() => proxyFor(new URL('https://files.example'), env)).toThrow(
    /^the agent's https_proxy is not an http or https URL$/,
  )
})
