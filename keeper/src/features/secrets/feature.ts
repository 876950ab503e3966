import { services } from '@keeper/proto'
import type { SealingKeys } from '../../base/sealing.js'
import { type UnreadableSecret, unreadableSecretsIn } from '../../model/unreadable-secrets.js'
import type { Member } from '../../node/types.js'
import { changesOf } from '../../runtime/record-watch.js'
import type { Feature, Platform } from '../feature.js'
import { Secrets, type SecretsOptions } from './secrets.js'
import { type SecretDelivery, secretsService } from './service.js'

/** Stores encrypted secrets, which configs reference by name. */
export function secretsFeature(
  platform: Platform,
  options: Pick<SecretsOptions, 'keys' | 'requireOpenable'> & SecretDelivery,
): Feature & { warnings(): string[] } {
  const secrets = new Secrets({ ...platform, ...options })
  return {
    services: [{ definition: services.secrets, handlers: (calls) => secretsService(secrets, options, calls) }],
    warnings: unreadableWarnings(platform.member, options.keys),
  }
}

/** Returns a function for this keeper's warning. It names no secret, because every reader of the status sees it. */
function unreadableWarnings(member: Member, keys: SealingKeys | undefined): () => string[] {
  let found: UnreadableSecret[] | undefined
  member.onApplied(({ events }) => {
    if (changesOf(events).kinds.has('secret')) found = undefined
  })
  member.onReplaced(() => {
    found = undefined
  })
  return () => {
    found ??= unreadableSecretsIn(member.store, keys)
    return [...new Set(found.map(({ key }) => key))].map(
      (key) =>
        `this keeper lacks the key ${key}, so no process gets a config with its secrets: start it with a --secret-key-file that has that key, or put them anew. \`keeper secret list\` shows them`,
    )
  }
}
