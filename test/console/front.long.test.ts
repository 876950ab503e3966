/** The page with TLS: a login by client certificate, and nginx in front as the manual sets it up. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { writeTree } from '../harness/tree.js'
import { newFolder, newKeeper } from '../zookeeper/servers.js'
import { chromiumPath, launchBrowser, visit } from './browser.js'

const NGINX = '/usr/sbin/nginx'
const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path temp;`)

const accessFile = `
- { who: 'cert:admin', may: [all] }
- { who: 'cert:oncall', may: [read, undo], on: [push/] }
- { who: 'token:oncall', may: [read, undo], on: [push/] }
`

async function begin() {
  const folder = await newFolder()
  const authority = new TestAuthority(folder, 'ca')
  const [own, admin] = [authority.sign('n1'), authority.sign('admin')]
  const tls = ['--cert-file', own.cert, '--key-file', own.key, '--trusted-ca-file', authority.ca, '--client-cert-auth']
  const keeper = await newKeeper(join(folder, 'data'), ...tls)
  const env = {
    KEEPER_ENDPOINTS: keeper.endpoint,
    KEEPER_CACERT: authority.ca,
    KEEPER_CERT: admin.cert,
    KEEPER_KEY: admin.key,
  }
  async function command(...args) {
    const { code, stdout, stderr } = await keeperCommand(args, env)
    expect(code, stderr).toBe(0)
    return stdout.trim()
  }
  const apply = async (files) => command('apply', await writeTree(join(folder, 'config'), files))
  const token = await command('token', 'create', 'oncall')
  await apply({ '_keeper/access.yaml': accessFile, 'push/room.yaml': 'port: 1\n', 'billing/rates.yaml': 'a: 1\n' })
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  return { folder, authority, keeper, command, apply, token, browser }
}

/** A change reaches the open page, and the page undoes it under the name of `principal`. */
async function undoAs(principal, tab, { apply, command }) {
  await tab.shows(principal, 'footer')
  await tab.shows('push/room', 'nav')
  expect(await tab.page.textContent('main')).not.toContain('billing')
  await apply({ 'push/room.yaml': 'port: 2\n' })
  await tab.shows('What changed from')
  await tab.page.getByRole('button', { name: 'Undo r' }).click()
  await tab.shows('/port 2 → 1', 'dialog')
  await tab.page.getByLabel('Reason').fill('wrong port')
  await tab.page.click('dialog [type=submit]')
  await tab.shows('Accepted as r', 'dialog')
  expect(await command('history', 'push/room', '--limit', '1')).toContain(principal)
  expect(tab.faults).toEqual([])
}

describe.skipIf(!chromiumPath || noCertificates() || !existsSync(NGINX))('the console with TLS', () => {
  test('logs a browser in by its client certificate, and asks one without for a token', async () => {
    const scene = await begin()
    const { keeper, authority, browser } = scene
    const options = { baseURL: `https://${keeper.ready.http}`, ignoreHTTPSErrors: true }
    const stranger = await visit(browser, '', options)
    await stranger.go('config/push/room')
    await stranger.shows('Log in', 'h1')

    const { cert, key } = authority.sign('oncall')
    const clientCertificates = [{ origin: options.baseURL, certPath: cert, keyPath: key }]
    const tab = await visit(browser, '', { ...options, clientCertificates })
    await tab.go('config/push/room')
    await undoAs('cert:oncall', tab, scene)
  })

  test.each(['http', 'https'])('works behind nginx that serves %s', async (scheme) => {
    const scene = await begin()
    const { folder, keeper, authority, browser, token } = scene
    const [address, { cert, key }] = [await freeAddress(), authority.sign('proxy')]
    await writeTree(folder, {
      'proxy.conf': `daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
        http { access_log off; ${temporary.join(' ')} server {
          listen ${address} ${scheme === 'https' ? 'ssl' : ''}; ssl_certificate ${cert}; ssl_certificate_key ${key};
          location / { proxy_pass https://${keeper.ready.http}; }
        } }`,
    })
    const nginx = spawn(NGINX, ['-e', 'stderr', '-p', folder, '-c', 'proxy.conf'], { stdio: 'inherit' })
    const closed = once(nginx, 'close')
    onTestFinished(() => nginx.kill('SIGKILL') && closed)

    const tab = await visit(browser, '', { baseURL: `${scheme}://${address}`, ignoreHTTPSErrors: true })
    await expect.poll(() => tab.go('config/push/room').then(Boolean, () => false)).toBe(true)
    await tab.page.getByLabel('Token').fill(token)
    await tab.page.keyboard.press('Enter')
    await undoAs('token:oncall', tab, scene)
  })
})
