import { expect, test } from 'vitest'
import { Grants } from '../../model/grants.js'
import { agentName, withNameAdvice } from './agent-name.js'

test('a SPIFFE ID is the agent of the host in its last segment, and of no other', () => {
  const id = 'spiffe://corp/hosts/h7'
  const grants = new Grants([{ who: 'cert:spiffe://corp/hosts/*', may: ['agent'] }], [`cert:${id}`])
  expect([agentName(id), agentName('h7.hosts')]).toEqual(['h7', 'h7.hosts'])
  expect(['h7', 'h8', 'hosts'].filter((host) => grants.lineFor('agent', host))).toEqual(['h7'])
})

test('a refused agent is told the name of its certificate, or the line that it lacks', () => {
  const refusal = (name: string) => withNameAdvice(`cert:h7.hosts lacks the permission agent on ${name}`, name)
  expect(refusal('h7')).toContain('start it with --name h7.hosts')
  expect(refusal('h7.hosts')).toContain(`admin/access, or add { who: 'cert:h7.hosts', may: [agent] }`)
})
