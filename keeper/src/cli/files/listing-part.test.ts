import { expect, test } from 'vitest'
import { tree } from '../../compiler/testing/tree.js'
import { listingPart } from './listing-part.js'

const files = {
  '_keeper/settings.yaml': '{}',
  '_shared/lists.yaml': 'servers: "{{#instances push/room}}{{address}}{{/instances}}"',
  '_shared/port.yaml': 'port: 80',
  'lb/nginx.json': '{"servers": "${ref:_shared\\/lists#/servers}"}',
  'lb/nginx@zone=bj.yaml': 'port: ${ref:_shared/port#/port}',
  'push/room.yaml': 'port: ${ref:_shared/port#/port}',
}

const partFor = (...wanted) => listingPart(tree(files), (name) => wanted.includes(name))?.files.map(({ path }) => path)

test('a config without a list needs no compile, although another has one', () => {
  expect(partFor('push/room', '_shared/port')).toBeUndefined()
})

test('a config that gets a list by a reference needs its files, all their targets and the settings', () => {
  expect(partFor('lb/nginx', 'push/room')).toEqual(Object.keys(files).slice(0, -1))
})
