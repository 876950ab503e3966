import type { Publisher } from '../publish/publisher.js'
import type { RollOutSecret } from '../types.js'
import { wireResult } from './apply.js'

/** The part of Secrets.RollOut that publishes. The secrets feature seals the value. */
export const secretRollout =
  (publisher: Publisher): RollOutSecret =>
  async (request) =>
    await wireResult(await publisher.rollOutSecret(request), request.rights)
