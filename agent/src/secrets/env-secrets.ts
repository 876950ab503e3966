/** The secrets in `deploy.env`. The agent seals them as they arrive, and opens them only for a command's environment. */

import { isDeepStrictEqual } from 'node:util'
import { openText, sealText } from '@keeper/sdk/seal'
import type { Order } from '../protocol.js'
import type { Launch, Saved } from '../state/saved-state.js'

export const hasSameSecrets = (a: Order, b: Order): boolean => a.secrets?.version === b.secrets?.version

/** Returns a new order as the agent stores it. An order without secret values keeps the stored ones if they still apply. */
export function withSealedSecrets(order: Order, { order: before, lastGoodKey }: Saved): Order {
  const { secrets } = order
  const mayKeep = !secrets || (secrets.error !== undefined && hasSameSecrets(order, before))
  if (mayKeep && before.secrets && isDeepStrictEqual(order.program.env, before.program.env))
    return { ...order, secrets: before.secrets }
  if (!secrets) return order
  const key = Buffer.from(lastGoodKey, 'base64')
  const values = Object.entries(secrets.values).map(([placeholder, text]) => [placeholder, sealText(text, key)])
  return { ...order, secrets: { ...secrets, values: Object.fromEntries(values) } }
}

/** Fills the secrets into the value of a variable. Throws a reason for people, which quotes no secret. */
export const withSecrets = (value: string, { order: { secrets }, lastGoodKey }: Launch): string =>
  value.replace(/\$\{secret:[^{}]*\}/g, (placeholder) => {
    const sealed = secrets?.values[placeholder]
    if (sealed === undefined)
      throw new Error(`deploy.env lacks ${placeholder}: ${secrets?.error ?? 'the keepers have not sent it'}`)
    const text = openText(sealed, Buffer.from(lastGoodKey, 'base64'))
    if (text.includes('\0')) throw new Error(`deploy.env cannot hold the NUL in ${placeholder}: store it in base64`)
    return text
  })
