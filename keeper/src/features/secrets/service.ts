import type { SecretSummary, SecretsHandlers } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { isOwnFile } from '../../model/sources.js'
import { waveField } from '../../model/waves.js'
import type { Caller, Calls } from '../../session/grpc/calls.js'
import type { RollOutSecret, SecretCheck, SecretReach } from '../config/types.js'
import type { Secrets, SecretView } from './secrets.js'

export interface SecretDelivery {
  readonly rollOut: RollOutSecret
  readonly reach: SecretReach
  readonly checkOf: SecretCheck
}

/** keeper.v1.Secrets: accepts secret values, and never returns them. */
export function secretsService(
  secrets: Secrets,
  { rollOut, reach, checkOf }: SecretDelivery,
  calls: Calls,
): SecretsHandlers {
  const namespaceOf = (request: { namespace: string }) => request.namespace || DEFAULT_NAMESPACE
  const requesterOf = (of: { namespace: string }, { principal, request }: Caller) => ({
    namespace: namespaceOf(of),
    principal,
    ...(request && { request }),
  })
  return {
    Put: calls.unary(async (request, caller) => {
      const { name, value, author, reason, mustExist } = request
      const by = { ...requesterOf(request, caller), author, reason, ...waveField(request.wave) }
      const check = await checkOf(by.namespace, request, caller.rights)
      const { revision, version, usedBy } = await secrets.put(name, value, { ...by, check }, mustExist)
      return { revision, version, usedBy: [...usedBy], ...(await reach(by.namespace, name, caller.rights, revision)) }
    }),
    RollOut: calls.unary(async (request, caller) => {
      const { name, value, author, reason } = request
      const by = { ...requesterOf(request, caller), author: author || caller.principal, reason, rights: caller.rights }
      return await rollOut({
        ...by,
        name,
        sealed: secrets.sealed(by.namespace, name, value),
        repeats: (wallMs) => secrets.repeated(by.namespace, name, value, wallMs),
        check: await checkOf(by.namespace, { name, value, rollout: true }, caller.rights),
        ...waveField(request.wave),
      })
    }),
    Plan: calls.unary(async (request, { rights, principal }) => {
      const { name, value, mustExist, rollout } = request
      const namespace = namespaceOf(request)
      const sealed = secrets.sealed(namespace, name, value)
      const { revision, exists, isLive, usedBy } = await secrets.plan(namespace, name, value)
      if (mustExist && !exists) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
      if (!usedBy.every((config) => isOwnFile(config) || rights.may('read', config))) {
        const message = `${principal} lacks the permission read on a config that names the secret, which waves need to watch the change`
        throw rights.refused(new KeeperError('E_PERMISSION', message))
      }
      const check = await checkOf(namespace, request, rights)
      if (exists && !isLive) check()
      if (rollout && !isLive)
        await rollOut({ namespace, name, sealed, author: principal, reason: '', rights, dryRun: true })
      return { revision, isLive }
    }),
    List: calls.unary(async (request) => {
      const views = await secrets.list(namespaceOf(request))
      return { secrets: views.map(summaryOf), sealsWith: secrets.sealsWith ?? '' }
    }),
    Remove: calls.unary(async (request, caller) => {
      const mayRead = (config: string): boolean => caller.rights.may('read', config)
      return { revision: await secrets.remove(request.name, requesterOf(request, caller), mayRead) }
    }),
    Reseal: calls.unary((request, caller) => secrets.reseal(requesterOf(request, caller))),
  }
}

const summaryOf = ({ name, revision, opens, usedBy, record }: SecretView): SecretSummary => {
  const { version, author, reason, wallMs, sealed } = record
  return { name, version, revision, key: sealed.key, opens, author, reason, wallMs, usedBy: [...usedBy] }
}
