import { services } from '@keeper/proto'
import type { Feature, Platform } from '../feature.js'
import { Secrets, type SecretsOptions } from './secrets.js'
import { type SecretDelivery, secretsService } from './service.js'
import { unreadableWarnings } from './unreadable.js'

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
