import { expect, test } from 'vitest'
import { bindsIn } from './haproxy-binds.js'

test.each([
  ['frontend a\r\n\tbind :80,*:81 ssl crt x # interface\r\n', ['0.0.0.0 80', '0.0.0.0 81']],
  ['listen a\n bind 10.0.0.1:80\n bind [::1]:81\n bind :::82 v4v6', ['10.0.0.1 80', '::1 81', ':: 82']],
  ['listen a\n bind :80\n disabled\nlisten b\n bind :81', ['0.0.0.0 81']],
  ['.if defined(A)\nlisten a\n bind :80\n.endif', []],
  [
    'listen a\n # bind :80\n bind :81 transparent\n bind quic4@:82\n bind /a.sock\n bind db:83\n bind :8-9\n bind :99999',
    [],
  ],
])('HAProxy is sure to bind, for %j, the addresses %j', (text, binds) => {
  expect(bindsIn(text).map(({ host, port }) => `${host} ${port}`)).toEqual(binds)
})
