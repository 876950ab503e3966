import { expect, test } from 'vitest'
import { parseHostPort } from '../../../base/address.js'
import { limits } from '../../../base/limits.js'
import { seededRandom } from '../../../base/testing/seeded-random.js'
import { type InstanceFormat, instanceFormats } from '../../../model/bridge.js'
import type { RosterProcess } from '../../../model/presence.js'
import { childFormats, type ParsedChild, parseChild } from './formats.js'

test.each([
  ['room-1', '\ufeffHost-1:80\r\n', 'host-1:80'],
  ['room-1', '"h:80"', 'h:80'],
  ['room-1', 'http://[::1]:80/api', '[::1]:80'],
  ['10.0.0.1:80', '10.0.0.1', '10.0.0.1:80'],
  ['h:800000000007', '', 'h:80'],
  ['_c_123e4567-e89b-12d3-a456-426614174000-h:80-0000000007', '', 'h:80'],
  ['dubbo%3A%2F%2Fh%3A20880%2Fa.B%3Fx%3D1', '', 'h:20880'],
  ['%zz', 'h:70000', undefined],
  ['room-1', 'h:80,h:81', undefined],
  ['room-1', '\u001b[2J:80', undefined],
])('the child %j with %j has the address %j', (name, data, address) => {
  expect(parseChild('address', name, Buffer.from(data))?.address).toBe(address)
})

test.each([
  ['curator', { address: 'h', port: null, sslPort: 443, enabled: false }],
  ['serverset', { serviceEndpoint: { host: 'h', port: 443 }, status: 'STOPPING' }],
] as const)('a child in the format %s can be disabled', (format, data) => {
  expect(parseChild(format, 'a', Buffer.from(JSON.stringify(data)))).toMatchObject({
    address: 'h:443',
    isDisabled: true,
  })
})

test.each(instanceFormats)('%s reads what it writes, and gives a valid address or none for any data', (format) => {
  const random = seededRandom(1)
  const oneOf = (all) => all[random.below(all.length)]
  for (let round = 0; round < 300; round++) {
    const host = oneOf([random.bytes(4).join('.'), `h-${round}.example`, `[fd00::${round}]`])
    const port = 1 + random.below(65_535)
    const text = Array.from({ length: random.below(8) }, () => oneOf('[]:./%a01 ')).join('')
    const any = oneOf([text, text, null, -1, 0.5, 1e21, [text], { [text]: { host: text, port } }])
    const address = `${host}:${port}`
    const process = { startedMs: 1, presence: { addresses: { tcp: address } } } as unknown as RosterProcess
    const { name, data } = childFormats[format].print(address, process, { role: 'a/b', to: '/a', format })
    expect(parseChild(format, name, Buffer.from(data))?.address).toBe(address)
    for (const odd of [any, { address: any, port, serviceEndpoint: { host, port: any }, additionalEndpoints: any }]) {
      const parsed = parseChild(format, JSON.stringify(any), Buffer.from(JSON.stringify(odd)))
      if (parsed) expect(parseHostPort(parsed.address).port).toBeGreaterThan(0)
    }
  }
})

test('a payload of Curator gets the metadata only if it has a member for it', () => {
  const process = {
    startedMs: 1,
    presence: { addresses: {}, metadata: { shard: 'a' }, weight: 7 },
  } as unknown as RosterProcess
  const printed = (payload) =>
    JSON.parse(childFormats.curator.print('h:1', process, { role: 'a/b', to: '/a', format: 'curator', payload }).data)
      .payload
  expect(printed({ id: 'x', metadata: { b: 'c' } })).toEqual({ id: 'x', metadata: { b: 'c', shard: 'a', weight: '7' } })
  expect([printed({ id: 'x' }), printed(undefined)]).toEqual([{ id: 'x' }, null])
})

const trafficOf = (child: ParsedChild | undefined) =>
  child?.isDisabled ? 'skipped' : child && (child.weight ?? 'default')
const parseJson = (format: InstanceFormat, name: string, data: object) =>
  parseChild(format, name, Buffer.from(JSON.stringify(data)))
const spring = 'org.springframework.cloud.zookeeper.discovery.ZookeeperInstance'
const dubbo = 'org.apache.dubbo.registry.zookeeper.ZookeeperInstance'

test.each([
  [spring, { instance_status: 'OUT_OF_SERVICE' }, 'skipped'],
  [spring, { instance_status: 'DOWN' }, 'skipped'],
  [spring, { instance_status: ' UP' }, 'skipped'],
  [spring, { instance_status: 'up' }, 'default'],
  [spring, { instance_status: ' ' }, 'default'],
  [spring, { instance_status: null }, 'default'],
  [spring, { enabled: 'false' }, 'default'],
  [spring, null, 'default'],
  [dubbo, { enabled: 'false' }, 'skipped'],
  [dubbo, { disabled: 'true' }, 'skipped'],
  [dubbo, { weight: '0' }, 0],
])('a Curator instance with a payload of %s and the metadata %j is %j', (type, metadata, traffic) => {
  const instance = { address: 'h', port: 80, payload: { '@class': type, metadata } }
  expect(trafficOf(parseJson('curator', 'a', instance))).toBe(traffic)
})

test.each([
  ['enabled=false', 'skipped'],
  ['enabled=no&disabled=false', 'skipped'],
  ['disabled=TRUE&enabled=true', 'skipped'],
  ['enabled=&disabled=false&timestamp=1700000000000', 'default'],
  ['send.enabled=false', 'default'],
  ['weight=0', 0],
  ['weight=-5', 0],
  ['default.weight=30', 30],
  ['weight=99999', limits.weightMax],
])('a Dubbo provider with the query %s is %j', (query, traffic) => {
  const url = `dubbo://h:20880/a.B?side=provider&${query}`
  expect(trafficOf(parseChild('address', encodeURIComponent(url), Buffer.from('h')))).toBe(traffic)
  expect(trafficOf(parseChild('address', 'room-1', Buffer.from(url)))).toBe(traffic)
})

test('a child of a ServerSet needs a status and the name of a member', () => {
  const serviceEndpoint = { host: 'h', port: 80 }
  expect(parseJson('serverset', 'member_1', { serviceEndpoint, status: 'ALIVE' })?.address).toBe('h:80')
  expect(parseJson('serverset', 'member_1', { serviceEndpoint })).toBeUndefined()
  expect(parseJson('serverset', 'candidate_1', { serviceEndpoint, status: 'ALIVE' })).toBeUndefined()
})

test('a Curator instance without a usable port has the address of its sslPort', () => {
  expect(parseJson('curator', 'a', { address: 'h', port: 0, sslPort: 443 })?.address).toBe('h:443')
})

test.each([
  [{ tcp: 'h:80' }, undefined, null],
  [{ tcp: 'https://h:80' }, undefined, 80],
  [{ tcp: 'h:80', ssl: 'h:443' }, undefined, null],
  [{ ssl: 'h:80' }, 'ssl', 80],
])('a process with %j, on a line for the address %j, has the sslPort %j', (addresses, address, sslPort) => {
  const process = { startedMs: 1, presence: { addresses } } as unknown as RosterProcess
  const line = { role: 'a/b', to: '/a', format: 'curator', ...(address && { address }) } as const
  const written = JSON.parse(childFormats.curator.print('h:80', process, line).data)
  expect([written.sslPort, written.uriSpec.parts.at(-1).value]).toEqual([sslPort, sslPort ? 'ssl-port' : 'port'])
})
