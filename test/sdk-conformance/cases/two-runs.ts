import { freeAddress } from '../../../keeper/src/transport/testing/free-address.js'

/** The variables of a run that reaches the keeper, and of a later one that has only an endpoint of it which is down. */
export async function twoRuns(scene) {
  const down = await freeAddress()
  const reaching = { KEEPER_ENDPOINTS: `${(await scene.link()).env.KEEPER_ENDPOINTS},${down}` }
  return [reaching, { KEEPER_ENDPOINTS: down, KEEPER_JOIN_TIMEOUT_MS: '1000' }]
}
