import { expect, test } from 'vitest'
import { hostRule } from './hosts.js'

const agent = (who: string, ...on: string[]) => ({ who, may: ['agent'], ...(on.length > 0 && { on }) })
const roles = ['push/room', 'push/roomy', 'billing/api']
const [push, all] = [roles.slice(0, 2), roles]

test.each([
  ['without an access file', undefined, ['anonymous'], all, all],
  ['by a line without on', [agent('cert:*')], ['cert:h7'], all, all],
  ['by a cluster', [agent('cert:h7', 'push/')], ['cert:h7'], push, push],
  ['by a role', [agent('cert:h7', 'push/room')], ['cert:h7'], ['push/room'], ['push/room']],
  ['by two lines', [agent('cert:h7', 'push/'), agent('cert:h*', 'billing/')], ['cert:h7'], all, all],
  ['by the line of its proof', [agent('token:h7', 'push/'), agent('cert:h7')], ['token:h7'], push, push],
  [
    'by the name in its certificate that is the host',
    [agent('cert:h8'), agent('cert:h7', 'push/')],
    ['cert:h8', 'cert:h7'],
    push,
    push,
  ],
  [
    'by no line of another permission',
    [agent('cert:h7', 'push/'), { who: 'cert:h7', may: ['deploy'] }],
    ['cert:h7'],
    push,
    push,
  ],
  ['as an administrator', [{ who: 'token:li', may: ['all'] }], ['token:li'], all, all],
  ['when it is shut out', [agent('cert:*'), { who: 'cert:h7', may: [] }], ['cert:h7'], [], all],
  ['when its agent left before the file came', [agent('cert:h7', 'push/')], ['anonymous'], [], push],
  ['when its agent left before the upgrade', [agent('token:h7', 'push/')], undefined, push, push],
])('a host takes and keeps roles %s', (_how, lines, principals, taken, kept) => {
  const rights = hostRule({ lines, generation: 1, rightsOf: () => ({ may: () => false }) })('h7', principals)
  expect(roles.filter(rights.mayRun)).toEqual(taken)
  expect(roles.filter((role) => !rights.bars(role))).toEqual(kept)
})
