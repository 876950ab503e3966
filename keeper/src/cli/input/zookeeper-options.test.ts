import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { parseJaasUsers } from './jaas.js'
import { zooKeeperOptions } from './zookeeper-options.js'

const listenZookeeper = '127.0.0.1:0'

test.each(['4MiB', '4m', '4096 KB', '4194304', '0x400000'])(
  'the largest request may be written as %s',
  async (size) => {
    expect(await zooKeeperOptions({ listenZookeeper, zookeeperMaxRequest: size })).toMatchObject({
      requestBytesMax: 2 ** 22,
    })
  },
)

test.each([
  [{ zookeeperMaxRequest: '16777217' }, '1KiB to 16MiB'],
  [{ zookeeperMaxRequest: 'large' }, '1KiB to 16MiB'],
  [{ zookeeperTls: 'yes' }, 'off, on or mutual'],
  [{ zookeeperSuperUser: 'root' }, 'not a user in --zookeeper-jaas-file'],
])('%j is refused', async (flags, words) => {
  await expect(zooKeeperOptions({ listenZookeeper, ...flags })).rejects.toThrow(words)
})

test('a JAAS file gives the users of Server alone, whatever its comments, spaces and passwords', () => {
  const random = seededRandom(1)
  const pick = (items: string[]) => items[random.below(items.length)]
  for (let round = 0; round < 200; round++) {
    const password = Array.from({ length: 8 }, () => pick([...'"\'\\/*;={} \né密a'])).join('')
    const words = `QuorumServer { a.B required user_peer = x ; } ; Server { a.B required debug = true user_a-b = PASSWORD user_c = 'd\\101' ; } ;`
    const gaps = [' ', '\r\n', '\r', '\t', '// user_old="x"\n', '/* "\n */']
    const text = words.split(' ').map((word) => (word === 'PASSWORD' ? JSON.stringify(password) : word) + pick(gaps))
    expect(Object.fromEntries(parseJaasUsers(text.join('')))).toEqual({ 'a-b': password, c: 'dA' })
  }
})

test.each([
  ['Server { M required\nuser_a="hunter2;\n};', 'line 2: expected a value'],
  ['Server { M required user_a="hunter2";\nuser_b="b"; };', 'line 2: expected "required"'],
  ['Server { M required user_a="hunter2"', 'line 1: expected an option'],
  ['Server { M required user_a="${hunter2}"; };', 'no Java properties'],
  ['Server { Krb5LoginModule required useKeyTab=true; };', 'no Kerberos'],
])('the JAAS file %j is refused without its password', (text, words) => {
  expect(() => parseJaasUsers(text)).toThrow(words)
  expect(() => parseJaasUsers(text)).not.toThrow('hunter2')
})
