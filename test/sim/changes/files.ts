/** The config directory of a scene. */

import type { Files } from '../fleet/operator.js'
import { ROLE_FILE } from '../fleet/room.js'
import { type Scene, ways } from './scene.js'

export type Version = 'former-version' | 'changed-version'
export const OLD: Version = 'former-version'
export const NEW: Version = 'changed-version'

export const CONFIG = 'push/room'
export const SECRET = 'db'
export const SOURCE = 'config'
export const FIRST_PORT = 9_000

export interface Values {
  readonly config: Version
  readonly secret: Version
}

export const renderedFileOf = (instance: string): string => `/srv/${instance}.json`

export function filesOf(
  { what, way, count, slots, away, steps, watchMs }: Scene,
  version: Version,
  note?: string,
): Files {
  const { hasAgent, hasSdk } = ways[way]
  const withoutSdk = {
    ports: { http: `${FIRST_PORT}-${FIRST_PORT + 99}` },
    up: 'http/healthz',
    render: { [CONFIG]: renderedFileOf('{instance}') },
    ...(way === 'agent+signal' ? { signal: 'HUP' } : { onChange: 'restart' }),
  }
  const command = ['room', what === 'program' ? version : OLD]
  const deploy = hasAgent ? { count, command, place: { hostLost: '1m' }, ...(!hasSdk && withoutSdk) } : undefined
  return {
    [ROLE_FILE]: JSON.stringify({ slots, away, rollout: steps && { steps, watch: watchMs }, deploy }),
    [`${CONFIG}.json`]: JSON.stringify({
      config: what === 'config' ? version : OLD,
      secret: `\${secret:${SECRET}}`,
      note,
    }),
  }
}
