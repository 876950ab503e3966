import { services } from '@keeper/proto'
import { CLUSTER_VERSION } from '../../base/cluster-versions.js'
import { lastBackupMs } from '../../model/backup.js'
import type { Controller } from '../../runtime/controller.js'
import type { Feature, Platform } from '../feature.js'
import type { Agreement } from './agreement.js'
import { type ClusterContext, clusterService } from './cluster-service.js'
import { Members } from './members.js'
import { readMembers } from './records.js'
import { membersService } from './service.js'
import type { MemberSetup } from './setup.js'
import { snapshotService } from './snapshots/service.js'

export interface MembersFeatureOptions
  extends Pick<ClusterContext, 'hub' | 'configStatus' | 'warnings' | 'backupMaxAgeMs' | 'httpPort'> {
  readonly agreement: Agreement
  readonly place: Pick<MemberSetup, 'answerJoins' | 'book' | 'peerAddress'> & {
    readonly disk: Pick<MemberSetup['disk'], 'recovered'>
  }
  /** The addresses at which processes reach this member. Called once the ports are open. */
  readonly clients: () => readonly string[]
}

export function membersFeature(platform: Platform, options: MembersFeatureOptions): Feature {
  const { member, memberName, version } = platform
  const { agreement, place, clients } = options
  const { home, identity } = place.disk.recovered
  const alone = { id: identity.memberId, name: memberName, folder: home.folder, peer: place.peerAddress }
  const members = new Members({
    ...platform,
    own: () => ({
      name: memberName,
      folder: home.folder,
      peer: place.peerAddress,
      clients: clients(),
      version,
      format: CLUSTER_VERSION,
      features: 0,
      settings: agreement.settings,
    }),
    compare: () => agreement.logChanges(),
    // A keeper that started alone has no stored founders. It is its own founder.
    founders: home.founders.length > 0 ? home.founders : [alone],
  })
  return {
    services: [
      { definition: services.cluster, handlers: (calls) => clusterService({ ...platform, ...options }, calls) },
      { definition: services.members, handlers: (calls) => membersService(platform, members, calls) },
      { definition: services.snapshots, handlers: (calls) => snapshotService(platform, calls) },
    ],
    controllers: [...members.controllers, addressBook(platform, place)],
    metrics: [
      {
        name: 'keeper_last_backup_timestamp_seconds',
        help: 'Unix time of the newest snapshot that a client has saved from any keeper; 0 if none is recorded.',
        type: 'gauge',
        read: () => lastBackupMs(member.store, member.status().identity.storeEpoch) / 1_000,
      },
    ],
    start: () => place.answerJoins((request) => members.join(request)),
    close: () => members.close(),
  }
}

/** Updates the peer addresses from the member records. A removed member stays, so that it can learn of its removal. */
const addressBook = ({ member }: Platform, { book }: MembersFeatureOptions['place']): Controller => ({
  name: 'addresses',
  runsOn: 'every-member',
  watches: ['member'],
  open: () => ({ reconcile: () => void book.learn(readMembers(member.store).filter(({ peer }) => peer !== '')) }),
})
