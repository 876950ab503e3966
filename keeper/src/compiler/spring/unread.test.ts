import { expect, test } from 'vitest'
import { diagnosticsOf } from '../testing/effective.js'

const on = 'spring.config.activate.on-profile'
const spring = 'spring.application.name: api\n'
const api = (text: string) => ({ 'shop/api.yml': text })
const withDev = (first: string) => api(`${first}\n---\n${on}: dev\na: 2`)

test.each([
  [api('spring.config.import: optional:file:db.yml'), /api.yml:1:1: Keeper does not follow spring.config.import/],
  [api(`${spring}a: "{cipher}0f"`), /:2:1: .*only Spring Cloud decrypts/],
  [{ 'shop/api.properties': 'spring.a[]=1,2' }, /:1:1: Spring makes a list/],
  [api(`${spring}a.b: 1\na: { b: 2 }`), /:2:1: Spring takes this key and \/a\/b for one/],
  [api(`${spring}a: 1,2\na[0]: 3`), /:3:1: Spring takes this key and \/a for one/],
  [api(`a: 1\n${on}: dev`), /:2:1: .* in a file with one document/],
  [withDev('spring.profiles.active: dev'), /:1:25: Spring activates dev for a process that names no profile/],
  [withDev('spring.profiles.default: dev'), /:1:26: Spring activates dev/],
  [withDev('spring.profiles.group.default: dev'), /Spring activates default/],
  [api(`a: 1\n---\n${on}: default\na: 2`), /:3:36: Spring activates default/],
  [{ ...api('spring.profiles.active: dev'), 'shop/api@env=dev.yml': 'a: 1' }, /:1:25: Spring activates dev/],
  [
    { ...api('spring.profiles.active: dev'), 'shop/api.overlays.yml': '- {when: {env: dev}, set: {a: 1}}' },
    /activates dev/,
  ],
  [{ ...api('spring.profiles.group.prod: db'), 'shop/api@env=db.yml': 'a: 1' }, /db.yml:1:1: a group or include/],
  [{ ...api(`${spring}a: { b: 1 }`), 'shop/api@env=dev.yml': 'a.b: 2' }, /dev.yml:1:1: a.b does not replace \/a\/b/],
  [{ ...api(`${spring}a[0]: 1\na[1]: 1`), 'shop/api@env=dev.yml': 'a[0]: 2' }, /does not replace \/a\[1\]/],
  [{ ...api(spring), 'shop/api-eu-west.properties': 'a=1' }, /eu-west.properties:1:1: .*api@env=eu-west.properties/],
  [{ ...api('a: 1'), 'shop/application-prod.yml': 'a: 2' }, /application@env=prod.yml/],
  [{ ...api(spring), 'shop/application.yml': 'a: 2' }, /application.yml:1:1: .*Spring Cloud merges it/],
])('an error names what Keeper does not read, and the format text: %#', (files, message) => {
  const diagnostics = diagnosticsOf(files)
  expect(diagnostics).toEqual([expect.stringMatching(message)])
  expect(diagnostics[0]).toMatch(/^error .*the format text$/)
})

test.each([
  [api(`${spring}a: \${DB:secret}\nb: ["\${a}"]`), /:2:4: Keeper leaves the placeholders/],
  [api('a: ${db.host:localhost}'), /:1:4: Keeper leaves the placeholders/],
  [{ 'shop/application.properties': 'a=1\nb=${a}' }, /:2:3: Keeper leaves the placeholders/],
  [api(`${spring}a: "@project.version@"`), /:2:4: .*Maven/],
  [{ ...api('a: 1'), 'shop/api-prod.yml': 'a: 2' }, /api-prod.yml:1:1: .*api@env=prod.yml/],
])('what every other reader gets in the same way is only a warning: %#', (files, message) => {
  expect(diagnosticsOf(files)).toEqual([expect.stringMatching(message)])
  expect(diagnosticsOf(files)[0]).toMatch(/^warning /)
})

test('a placeholder in a group is an error', () => {
  expect(diagnosticsOf(withDev('spring.profiles.include: ${EXTRA}'))).toContainEqual(
    expect.stringMatching(/^error .*:1:26: .*so it activates no profile/),
  )
})

test('a placeholder of Maven without quotes is an error that names Maven', () => {
  expect(diagnosticsOf(api('a: @project.version@'))).toEqual([expect.stringMatching(/^error .*:1:4: only Maven/)])
})

test.each([
  api('a: ${HOME}\nb: ${env:PORT:-80}\nc: "@x@"\na.b: 1\nmaxSize: 1\nmax-size: 2'),
  api('a: 1\n---\nb: 2'),
  api(`${spring}m: { db1-1: a, db-11: b }`),
  api(`${spring}a: \${secret:db}\nb: ops@example.com, dev@example.com`),
  api('spring.profiles.active: dev'),
  { ...api(`${spring}a: \${ref:_shared/application#/a}`), '_shared/application.yml': 'a: 2' },
  { 'shop/api.json': '{"spring": {"config": {"import": "db.yml"}}}' },
  { ...withDev('spring.profiles.active: dev'), '_keeper/settings.yaml': 'environments: [dev]' },
  { ...api(`${spring}a: { b: 1 }`), 'shop/api@env=dev.yml': `${on}: dev\na: { b: 2 }` },
  { ...api('a: 1'), 'shop/api-gateway.yml': 'a: 2' },
  { ...api(spring), 'shop/api-gateway.yml': 'spring.application.name: gateway' },
])('a file that is right, or is not Spring’s, gets no message: %#', (files) => {
  expect(diagnosticsOf(files)).toEqual([])
})

test('a keeper with the label env does not warn of processes without it', () => {
  expect(diagnosticsOf(withDev('spring.profiles.active: dev'), { labels: { env: 'prod' } })).toEqual([])
})
