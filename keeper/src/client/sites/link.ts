/** The connection to one site. It sends the site's token only to keepers of that site's cluster. */

import { readToken, secureContext } from '@keeper/proto/wire'
import { spokenDuration } from '../../base/duration-text.js'
import { asKeeperError, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { tokenHash } from '../../model/records/access.js'
import type { EndpointQuestions, KeeperClient } from '../client.js'
import { type ConnectionSettings, connectionOf } from '../connection.js'
import { isKeeperFailure } from '../retry.js'
import type { SiteChoice } from './choice.js'
import type { Site } from './file.js'
import { TokenGuard } from './token-guard.js'

/** By cluster id: the site that has answered with it. */
export type Claims = Map<string, string>

/**
 * Throws E_INVALID_ARGUMENT if the site's token or certificates cannot be read. With `isJoining`, a new cluster at the
 * same addresses needs no confirmation, because nobody attends each host after a restore.
 */
export function siteConnection(
  site: Site,
  choice: SiteChoice,
  claims: Claims = new Map(),
  isJoining = false,
): ConnectionSettings {
  const { file, env, memory } = choice
  const { name, options, tokenEnv } = site
  const unusable = (why: string): KeeperError =>
    invalidArgument(`the token of ${name} is in ${tokenEnv ?? options.tokenFile}: ${why}`)
  if (tokenEnv !== undefined && !env[tokenEnv]) throw unusable('that variable is empty or not set')
  const connection = connectionOf(options, tokenEnv && env[tokenEnv])
  let token: string | undefined
  try {
    token = readToken(connection)
  } catch (cause) {
    throw unusable((cause as Error).message)
  }
  try {
    if (connection.tls) secureContext(connection.tls)
  } catch (cause) {
    throw invalidArgument(`cacert, cert or key of ${name} in ${file.path}: ${(cause as Error).message}`)
  }
  const guard = token === undefined ? undefined : new TokenGuard(site, connection, token, memory, isJoining)
  const foreign = (endpoint: string, clusterId: string, which: string): KeeperError =>
    new KeeperError('E_WRONG_SITE', `${endpoint} of ${name} leads to the cluster ${clusterId}, ${which}`, { endpoint })
  let own = site.clusterId
  const requireOwn = (endpoint: string, clusterId: string): void => {
    const owner = file.sites.find((one) => one.clusterId === clusterId)?.name ?? claims.get(clusterId) ?? name
    if (owner !== name) throw foreign(endpoint, clusterId, `which is the site ${owner}`)
    const which = site.clusterId ? `but its clusterId is ${own}` : `and another of its endpoints to ${own}`
    if (clusterId !== (own ?? clusterId)) throw foreign(endpoint, clusterId, which)
  }
  const clusterAt = async (endpoint: string, ask: EndpointQuestions): Promise<string> => {
    const { clusterId } = await ask.identity(endpoint)
    requireOwn(endpoint, clusterId)
    if (!token || (await guard?.recognizes(endpoint, clusterId, ask))) return clusterId
    if (!(await ask.identity(endpoint, tokenHash(token))).isTokenUnknown) return clusterId
    throw foreign(endpoint, clusterId, `which does not know the token of ${name}`)
  }
  const admit = async (endpoint: string, ask: EndpointQuestions): Promise<void> => {
    const clusterId = await clusterAt(endpoint, ask)
    // Another endpoint may have answered meanwhile.
    requireOwn(endpoint, clusterId)
    guard?.accept(endpoint, clusterId)
    own = clusterId
    claims.set(clusterId, name)
  }
  return { ...connection, admit, ...(guard && { refusalOf: (address) => guard.refusalOf(address) }) }
}

/** Rejects with E_TIMEOUT unless `work` has ended after `ms`. */
export function within<Result>(ms: number, work: Promise<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new KeeperError('E_TIMEOUT', `no answer in ${spokenDuration(ms)}`)), ms)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

/** Asks all endpoints at once, so that a hung one delays nothing. The first that answers gets the calls. */
export async function reach(client: KeeperClient, { endpoints }: ConnectionSettings): Promise<void> {
  const answers = endpoints.map((endpoint) => client.identify(endpoint).then(() => endpoint))
  const first = new Promise<string>((resolve, reject) => {
    // A wrong cluster or certificate rejects at once. If a keeper is down, the other keepers' answers decide.
    const refusals = answers.map((answer) => answer.then(resolve, (error) => isKeeperFailure(error) || reject(error)))
    void Promise.all(refusals).then(() => answers[0]?.catch(reject))
  })
  client.prefer(await within(limits.siteAnswerMs, first))
}

/** Rejects with E_WRONG_SITE if any endpoint that answers in time belongs to another cluster. */
export async function requireOwnEndpoints(
  client: KeeperClient,
  { endpoints }: ConnectionSettings,
  waitMs: number = limits.siteAnswerMs,
): Promise<void> {
  const check = (endpoint: string): Promise<void> =>
    within(waitMs, client.identify(endpoint)).catch((thrown) => {
      if (asKeeperError(thrown).code === 'E_WRONG_SITE') throw thrown
    })
  await Promise.all(endpoints.map(check))
}
