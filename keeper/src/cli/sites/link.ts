/** The connection to one site. It sends the site's token only to keepers of that site's cluster. */

import { readToken, secureContext } from '@keeper/proto/wire'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { spokenDuration } from '../../base/times.js'
import type { ClusterIdentity, KeeperClient } from '../client/client.js'
import { type Connection, connectionOf } from '../client/connection.js'
import { isKeeperFailure } from '../client/retry.js'
import type { Choice } from './choice.js'
import type { Site } from './file.js'

export const siteOption = ({ name }: Pick<Site, 'name'>): string => ` --site ${name}`

/** By cluster id: the site that has answered with it. */
export type Claims = Map<string, string>

/** Throws E_INVALID_ARGUMENT if the site's token or certificates cannot be read. */
export function siteConnection(site: Site, { file, env }: Choice, claims: Claims = new Map()): Connection {
  const { name, options, tokenEnv } = site
  const unusable = (why: string): KeeperError =>
    new KeeperError('E_INVALID_ARGUMENT', `the token of ${name} is in ${tokenEnv ?? options.tokenFile}: ${why}`)
  if (tokenEnv !== undefined && !env[tokenEnv]) throw unusable('that variable is empty or not set')
  const connection = connectionOf(options, tokenEnv && env[tokenEnv])
  try {
    readToken(connection)
  } catch (cause) {
    throw unusable((cause as Error).message)
  }
  try {
    if (connection.tls) secureContext(connection.tls)
  } catch (cause) {
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      `cacert, cert or key of ${name} in ${file.path}: ${(cause as Error).message}`,
    )
  }
  let own = site.clusterId
  const admit = ({ clusterId, isTokenUnknown }: ClusterIdentity, endpoint: string): void => {
    const owner = file.sites.find((one) => one.clusterId === clusterId)?.name ?? claims.get(clusterId) ?? name
    const foreign = (which: string): KeeperError =>
      new KeeperError('E_WRONG_SITE', `${endpoint} of ${name} leads to the cluster ${clusterId}, ${which}`, {
        endpoint,
      })
    if (owner !== name) throw foreign(`which is the site ${owner}`)
    // Without a clusterId, only the token tells whose cluster this is.
    if (isTokenUnknown) throw foreign(`which does not know the token of ${name}`)
    if (clusterId !== (own ?? clusterId))
      throw foreign(site.clusterId ? `but its clusterId is ${own}` : `and another of its endpoints to ${own}`)
    own = clusterId
    claims.set(clusterId, name)
  }
  return { ...connection, admit, admitsById: site.clusterId !== undefined }
}

/** Rejects with E_TIMEOUT unless `work` has ended after `ms`. */
export function within<Result>(ms: number, work: Promise<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new KeeperError('E_TIMEOUT', `no answer in ${spokenDuration(ms)}`)), ms)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

/** Asks all endpoints at once, so that a hung one delays nothing. The first that answers gets the calls. */
export async function reach(client: KeeperClient, { endpoints }: Connection): Promise<void> {
  const answers = endpoints.map((endpoint) => client.identify(endpoint).then(() => endpoint))
  const first = new Promise<string>((resolve, reject) => {
    // A wrong cluster or certificate is an answer, but a keeper that is down leaves the word to the others.
    const refusals = answers.map((answer) => answer.then(resolve, (error) => isKeeperFailure(error) || reject(error)))
    void Promise.all(refusals).then(() => answers[0]?.catch(reject))
  })
  client.prefer(await within(limits.siteAnswerMs, first))
}

/** Rejects with E_WRONG_SITE if any endpoint that answers in time belongs to another cluster. */
export async function requireOwnEndpoints(client: KeeperClient, { endpoints }: Connection): Promise<void> {
  const check = (endpoint: string): Promise<void> =>
    within(limits.siteAnswerMs, client.identify(endpoint)).catch((thrown) => {
      if (asKeeperError(thrown).code === 'E_WRONG_SITE') throw thrown
    })
  await Promise.all(endpoints.map(check))
}
