import { expect, test } from 'vitest'
import { seededRandom } from '../../../base/testing/seeded-random.js'
import { urlEncoded } from '../../../model/records/secret.js'
import { SecretValues } from '../push/secret-values.js'
import { spoiledUrl, urlRefusal } from './secret-urls.js'

const record = { name: 'a/b', secrets: [{ name: 'db/pw' }], variants: [{ hash: 'h' }] }
/** `S` in the template stands for the placeholder. */
const fault = (template, secret) =>
  spoiledUrl(
    record,
    () => Buffer.from(JSON.stringify({ url: template.replace('S', '${secret:db/pw}') })),
    () => secret,
  )

test.each([
  ['redis://:S@h:6379', 'q7/4Z+8='],
  ['redis://:S@${ref:process#/address}', 'a@b'],
  ['pg://S:pw@h', 'a:b'],
  ['mongodb://u:S@h1:1,h2:2/db', '100%'],
  ['amqp://u:p@h1,amqp://u:S@h2', 'a#b'],
  ['jdbc:mysql://h/db?user=u&password=S', 'a&b'],
  ['https://h/?key=S', 'a+b'],
  ['https://h/botS/send', 'a/b'],
  ['https://h/hook/S', 'a?b'],
  ['listen 80;\nproxy_pass "http://u:S@h";\n', 'a b'],
])('%s is spoiled by %s', (template, secret) => {
  expect(fault(template, secret)).toBe(
    'the value of the secret db/pw would spoil the URL in a/b#/url: write ${secret:db/pw|url} there, which percent-encodes it',
  )
})

test('a property that drivers do not decode gets other advice', () => {
  expect(fault('jdbc:sqlserver://h:1433;password=S;user=u', 'a;b')).toContain('a key of its own')
})

test.each([
  ['S', 'pg://u:p@h/db?a=b&c=d'],
  ['redis://S/0', '[::1]:6379'],
  ['pg://S', 'u:p@h/db'],
  ['pg://S@h', 'user:password'],
  ['redis://:S@h', 'q7%2F4Z+8='],
  ['https://h/services/S', 'T0/B0/x'],
  ['https://h/file?S', 'sv=1&sig=a%2Bb'],
  ['Endpoint=sb://h/;Key=S', 'a/b+c='],
  ['server http://h\npassword S', 'a/b #'],
  ['redis://:${secret:db/pw|url}@h', 'a/b'],
])('%s takes %s', (template, secret) => expect(fault(template, secret)).toBeUndefined())

test('a URL parser reads back each value that is accepted, and each encoded value is accepted', () => {
  const random = seededRandom(1)
  const chars = [...'aZ09/+=@:?#&;%[]\\ "\'!(é\n']
  for (let round = 0; round < 2_000; round++) {
    const secret = Array.from(random.bytes(1 + (round % 4)), (byte) => chars[byte % chars.length]).join('')
    for (const value of [secret, urlEncoded(secret)]) {
      const isAccepted = !fault('redis://u:S@h/0', value) && !fault('redis://h/0?k=S&z=1', value)
      if (!isAccepted) expect(value).not.toBe(urlEncoded(secret))
      else {
        const url = new URL(`redis://u:${value}@h/0?k=${value}&z=1`)
        const meant = decodeURIComponent(value)
        expect([url.host, decodeURIComponent(url.password), url.searchParams.get('k')]).toEqual(['h', meant, meant])
      }
    }
  }
})

test.each([
  ['{"password": "S"}', 'a"b', 'JSON'],
  ['[{"password": "S"}]', 'a\\e', 'JSON'],
  ['{"password": "S"}', 'a\\"b/', undefined],
  ['{"keys": S}', '["a"]', undefined],
  ['host=db password=S dbname=x', 'a b', 'connection string'],
  ['host=db password=S dbname=x', 'a;/+=', undefined],
  ["host=db password='S'", 'a b', undefined],
  ['data source=db;Password=S', 'a;b', 'connection string'],
  ['data source=db;Password=S', 'a b', undefined],
  ['password=S', 'a b;', undefined],
])('in %j, the secret %j spoils %s', (template, secret, around) => {
  expect(/spoil the (.*) in a/.exec(fault(template, secret) ?? '')?.[1]).toBe(around)
})

test('a secret that this keeper cannot open refuses nothing', () => {
  const view = { namespace: 'default', secret: () => ({ record: { sealed: {} } }) }
  const blob = () => Buffer.from('{"url": "redis://:${secret:db/pw}@h"}')
  expect(urlRefusal(new SecretValues({}, undefined), view, [record], blob)).toBeUndefined()
})

test.each([
  [{ spring: {} }, 'a${b}', true],
  [{ 'spring.a': 1 }, 'a${b}', true],
  [{ spring: {} }, 'a$b{', false],
  [{}, 'a${b}', false],
])('beside %j, the secret %j is refused: %s', (keys, secret, isRefused) => {
  const blob = () => Buffer.from(JSON.stringify({ ...keys, password: '${secret:db/pw}' }))
  expect(spoiledUrl(record, blob, () => secret) !== undefined).toBe(isRefused)
})
