import { expect, test } from 'vitest'
import { Grants } from '../../../model/grants.js'
import { HIDDEN_REASON, reasonFor } from '../../../model/revert-reasons.js'
import { makeShop } from '../testing/shop.js'

const files = (n) => ({ 'push/web.yaml': `n: ${n}`, 'billing/api.yaml': `n: ${n}` })

test.each([
  ['billing/api', ['billing/api'], true],
  ['billing/api', ['push/'], false],
  // Releases before 0.14.0 stored no role.
  [undefined, ['billing/'], false],
  [undefined, ['billing/', 'push/'], true],
])('the reason of the role %s, for a reader of %j: shown is %s', async (role, on, isShown) => {
  const shop = makeShop()
  const grants = new Grants([{ who: '*', may: ['read'], on }], ['token:a'])
  const reader = { may: (permission, name) => !!grants.lineFor(permission, name) }
  const seen = (author) => reasonFor(reader, shop.member.store, { author, reason: 'api-1 refused' })
  await shop.publish(files(1))
  expect(seen('keeper'), 'without its change set').toBe(HIDDEN_REASON)
  await shop.publisher.takeBack(
    [(await shop.publish(files(2))).changeSet],
    { is: 'bad', reason: 'api-1 refused', role },
    [],
  )
  expect(seen('keeper')).toBe(isShown ? 'api-1 refused' : HIDDEN_REASON)
  expect(seen('ann')).toBe('api-1 refused')
})
