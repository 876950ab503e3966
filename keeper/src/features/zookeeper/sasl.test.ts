import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { SaslLogin } from './sasl.js'

const random = seededRandom(1)
const md5 = (text: string, as: 'hex' | 'binary' = 'hex') => createHash('md5').update(text, 'latin1').digest(as)

/** A login that has sent its challenge, and the right response. */
function begin(authzid = 'app') {
  const login = new SaslLogin(new Map([['app', 'secret']]), random)
  const nonce = /nonce="(.*?)"/.exec(String((login.step(Buffer.alloc(0)) as { token: Buffer }).token))?.[1]
  const uri = 'zookeeper/zk-sasl-md5'
  const key = md5(`${md5('app::secret', 'binary')}:${nonce}:c:${authzid}`)
  const proof = md5(`${key}:${nonce}:00000001:c:auth:${md5(`AUTHENTICATE:${uri}`)}`)
  const text = `username="app",nonce="${nonce}",cnonce=c,digest-uri="${uri}",authzid=${authzid},response=${proof}`
  return { login, response: Buffer.from(text) }
}

test('a response counts once, for its own challenge and its own user', () => {
  const [{ login, response }, posing] = [begin(), begin('root')]
  expect(login.step(response)).toHaveProperty('user', 'app')
  expect(login.step(response)).not.toHaveProperty('user')
  expect(begin().login.step(response)).toHaveProperty('failure')
  expect(posing.login.step(posing.response)).toHaveProperty('failure')
})

test('a response with any damaged byte fails', () => {
  for (let at = begin().response.length - 1; at >= 0; at--) {
    const { login, response } = begin()
    response[at] = 192 + random.below(64)
    expect(login.step(response)).toHaveProperty('failure')
  }
})
