import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { afterEach, expect, test } from 'vitest'
import { startKeeper } from '../../main.js'
import { encodeRecord, recordKey } from '../../model/records.js'
import { makeShop, put } from '../config/testing/shop.js'
import { KnownProcesses, targetOf } from './service-discovery.js'

const ends = []
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end()
})

test('a process is listed with its labels, under names that Prometheus takes', () => {
  const room = {
    cluster: 'push',
    role: 'room',
    instance: 'room-7',
    labels: {},
    addresses: { metrics: '10.0.0.1:9100' },
  }
  const labels = { zone: 'bj', 'app.kind/x': 'a "b"\n' }
  expect(targetOf({ ...room, labels, version: '1.9.0' })).toEqual({
    targets: ['10.0.0.1:9100'],
    labels: {
      instance: 'room-7',
      cluster: 'push',
      role: 'room',
      zone: 'bj',
      __meta_keeper_app_kind_x: 'a "b"\n',
      __meta_keeper_version: '1.9.0',
    },
  })
  const at = (metrics) => targetOf({ ...room, addresses: { metrics } })
  expect(at('https://[::1]:9100/own/metrics')).toMatchObject({
    targets: ['[::1]:9100'],
    labels: { __scheme__: 'https', __metrics_path__: '/own/metrics' },
  })
  expect(at('https://app.example/metrics')?.targets).toEqual(['app.example:443'])
  expect(at('http://[::1]/metrics')?.targets).toEqual(['[::1]:80'])
  expect(at('host:1/stats?format=prometheus&a%20b=1&name=x%2Fy#top')).toMatchObject({
    targets: ['host:1'],
    labels: { __metrics_path__: '/stats', __param_format: 'prometheus', __param_name: 'x/y' },
  })
  for (const odd of ['', 'nowhere', 'user@host:1', 'a b:1', 'ftp://host/x']) expect(at(odd), odd).toBeUndefined()
})

test('a silent process is listed for an hour or until its name is back, one that left is not', () => {
  const shop = makeShop()
  const known = new KnownProcesses(shop.member.store)
  const end = (instance, why, endedWallMs) => {
    const identity = { cluster: 'push', role: 'room', instance, incarnation: 'i', labels: {}, addresses: {} }
    const record = encodeRecord('lastword', { v: 1, identity, endedWallMs, why, applied: {} })
    put(shop.log, recordKey('default', 'lastword', 'push', 'room', instance), record)
  }
  const names = (wallMs) => known.read(wallMs).map(({ instance }) => instance)
  const hour = 3_600_000
  expect([names(0), known.hasKnown]).toEqual([[], false])
  end('room-1', 'expired', 10 * hour)
  end('room-2', 'left', 10 * hour)
  expect(names(10 * hour)).toEqual(['room-1'])
  expect(names(11 * hour - 1)).toEqual(['room-1'])
  expect([names(11 * hour), known.hasKnown]).toEqual([[], true])
  shop.enter('push', 'room', 'room-1')
  expect(names(10 * hour)).toEqual(['room-1'])
})

test('a keeper lists nobody with 503 until it knows a process, and a goodbye takes a process off at once', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-sd-'))
  ends.push(() => rmSync(folder, { recursive: true, force: true }))
  mkdirSync(join(folder, 'config/push'), { recursive: true })
  mkdirSync(join(folder, 'config/_keeper/roles/push'), { recursive: true })
  writeFileSync(join(folder, 'config/push/room.yaml'), 'limit: 1\n')
  writeFileSync(join(folder, 'config/_keeper/roles/push/register.yaml'), 'slots: 2\n')
  const loopback = { host: '127.0.0.1', port: 0 }
  const server = await startKeeper({
    name: 'n1',
    dataDir: join(folder, 'data'),
    configDir: join(folder, 'config'),
    listenPeer: loopback,
    listenClient: loopback,
    listenHttp: loopback,
  })
  ends.push(() => server.close())
  await server.ready()
  await server.published()
  const http = `http://${server.addresses.http}`
  expect((await fetch(`${http}/sd`)).status).toBe(503)
  const joinAs = (role) =>
    Keeper.join({
      cluster: 'push',
      role,
      instance: `${role}-1`,
      addresses: { metrics: '127.0.0.1:9100' },
      endpoints: [server.addresses.client],
      stateDir: false,
    })
  const room = await joinAs('room')
  ends.push(() => room.leave())
  await room.config('push/room')
  const listed = async () => (await (await fetch(`${http}/sd`)).json()).map(({ labels }) => labels.instance)
  expect(await listed()).toEqual(['room-1'])
  const metrics = async () => await (await fetch(`${http}/metrics`)).text()
  await expect
    .poll(metrics)
    .toMatch(/keeper_config_processes\{config="push\/room",revision="r\d+",state="applied"\} 1\n/)
  expect(await metrics()).toContain('keeper_slots_vacant 2\n')
  const register = await joinAs('register')
  register.run({})
  await expect.poll(metrics).toContain('keeper_slots_vacant 1\n')
  await register.leave()
  await expect.poll(listed).toEqual(['room-1'])
  await room.leave()
  await expect.poll(listed).toEqual([])
  writeFileSync(join(folder, 'config/push/room.yaml'), 'limit: [\n')
  await expect.poll(metrics).toContain('keeper_publishes_refused_total 1\n')
})
