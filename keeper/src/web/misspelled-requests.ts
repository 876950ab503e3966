/** Requests that must not compile. `npm run types` fails when a marked line has no error. Nothing imports this file. */

import { act, getView, useDetail } from './api.js'

const bad = { form: 1 }

export function useMisspelled(): unknown {
  const { data } = useDetail('diff', { name: 'a', from: 1 })
  // @ts-expect-error a misspelled parameter
  useDetail('diff', { name: 'a', form: 1 })
  // @ts-expect-error a misspelled parameter in a spread
  useDetail('diff', { name: 'a', ...bad })
  // @ts-expect-error a parameter for a route that takes none
  void getView('now', { q: 'a' })
  // @ts-expect-error a misspelled route
  useDetail('dif', {})
  // @ts-expect-error a misspelled field of an action
  void act('undo', { target: 'a', reason: 'b', ...bad })
  // @ts-expect-error a misspelled field of the response
  return [data?.outcomes, data?.outcome]
}
