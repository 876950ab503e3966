import type { SecretChange__Output } from '@keeper/proto'

/** `secret redis/password, version 3`. */
export const secretText = ({ name, version }: Pick<SecretChange__Output, 'name' | 'version'>): string =>
  `secret ${name}, ${version === '0' ? 'removed' : `version ${version}`}`
