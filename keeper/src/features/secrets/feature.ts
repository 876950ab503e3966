import { services } from '@keeper/proto'
import type { RollOutSecret, SecretReach } from '../config/types.js'
import type { Feature, Platform } from '../feature.js'
import { Secrets, type SecretsOptions } from './secrets.js'
import { secretsService } from './service.js'

/** Stores encrypted secrets, which configs reference by name. */
export function secretsFeature(
  platform: Platform,
  {
    rollOut,
    reach,
    ...options
  }: Pick<SecretsOptions, 'keys' | 'requireOpenable'> & {
    readonly rollOut: RollOutSecret
    readonly reach: SecretReach
  },
): Feature {
  const secrets = new Secrets({ ...platform, ...options })
  return {
    services: [{ definition: services.secrets, handlers: (calls) => secretsService(secrets, rollOut, reach, calls) }],
  }
}
