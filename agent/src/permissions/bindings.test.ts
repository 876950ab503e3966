import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { allowedFor, allowedUser, readAllowList, whyOutOfReach } from './allow-list.js'

const allowed = {
  users: ['app', 'pay'].map((name) => ({ name })),
  folders: ['/srv/pay', '/srv', '/srv/pay/public'],
  bindings: [
    { kind: 'user', name: 'pay', roles: ['billing/', 'push/job'] },
    { kind: 'folder', name: '/srv/pay', roles: ['billing/'] },
  ],
}

test.each([
  ['billing/api', 'pay', '/srv/pay'],
  ['push/job', 'pay', '/srv'],
  ['push/jobs', 'app', '/srv'],
  ['billings/api', 'app', '/srv'],
])('%s runs as %s in %s', (role, user, folder) => {
  const own = allowedFor(allowed, role)
  expect([allowedUser(own, undefined).name, own.folders[0]]).toEqual([user, folder])
})

test('a role gets neither the user nor the folder of other roles, also below an open folder', () => {
  expect(() => allowedFor(allowed, 'push/room', { user: 'pay' })).toThrow('user pay is for other roles')
  expect(() => allowedFor(allowed, 'push/room', { artefact: { from: '/srv/pay/a.tgz' } })).toThrow('of other roles')
  expect(() => allowedFor({ ...allowed, folders: ['/srv/pay'] }, 'push/room')).toThrow(
    'no --allow-dir is for push/room',
  )
  const reach = (path: string) => whyOutOfReach(allowedFor(allowed, 'push/room'), '/var/agent', path)
  expect(['/srv/pay/x', '/srv/pay/public/x', '/srv/payroll'].map(reach)).toEqual([
    'is in an --allow-dir of other roles',
    undefined,
    undefined,
  ])
})

test('the options take roles after =, and a folder keeps = in its name', async () => {
  const dir = realpathSync(mkdtempSync(join(tmpdir(), 'bindings-')))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  mkdirSync(join(dir, 'env=prod/app'), { recursive: true })
  const name = userInfo().username
  expect(
    await readAllowList([`${name}=a/`, `${name}=b/c,d/`], [`${dir}/env=prod/app`, `${dir}/env=prod=a/`]),
  ).toMatchObject({
    folders: [`${dir}/env=prod/app`, `${dir}/env=prod`],
    bindings: [
      { kind: 'user', name, roles: ['a/', 'b/c', 'd/'] },
      { kind: 'folder', name: `${dir}/env=prod`, roles: ['a/'] },
    ],
  })
  await expect(readAllowList([`${name}=billing`], [dir])).rejects.toThrow('come roles, as in billing/')
  await expect(readAllowList([name], [dir, `${dir}=a/`])).rejects.toThrow('is given for all roles and for a/')
})
