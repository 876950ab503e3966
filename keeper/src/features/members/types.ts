import type { ClientRequest } from '../../model/records/request.js'
import type { MemberRecord } from '../../model/records.js'
import type { MemberEntry } from '../../node/types.js'
import type { StoredFounder } from '../../storage/types.js'

/** The fields of its record that a member writes itself. */
export type OwnDescription = Pick<
  MemberRecord,
  'name' | 'folder' | 'peer' | 'clients' | 'version' | 'format' | 'features' | 'settings'
>

/** A member's record joined with its Raft status. */
export interface MemberView extends MemberEntry {
  readonly name: string
  readonly peer: string
  readonly clients: readonly string[]
  readonly version: string
  /** True if the member is in the Raft configuration. */
  readonly takesPart: boolean
  /** True once a keeper has started under the member's name. */
  readonly joined: boolean
  /** Its desired state; empty if no change was ever requested. */
  readonly wanted: NonNullable<MemberRecord['wanted']> | ''
}

export interface MemberAddition {
  readonly name: string
  readonly peer: string
  /** If true, the member stays a learner. Otherwise it becomes a voter once it has caught up. */
  readonly learner: boolean
}

/** A request to the leader. */
export type MembersRequest =
  | { readonly op: 'list' }
  | ({ readonly op: 'add'; readonly request?: ClientRequest } & MemberAddition)
  | { readonly op: 'promote'; readonly name: string }
  | { readonly op: 'remove'; readonly name: string; readonly force: boolean; readonly request?: ClientRequest }
  | { readonly op: 'transfer'; readonly name: string }

/** The id of the affected member, and all members after the request. */
export interface MembersAnswer {
  readonly id: number
  readonly members: readonly MemberView[]
}

export interface JoinRequest {
  readonly name: string
  /** The random id of its data folder. */
  readonly folder: string
  /** The newest cluster version that it understands. */
  readonly format: number
}

/** The identity and peers that a joining member needs to start. */
export interface JoinAnswer {
  readonly clusterId: string
  readonly storeEpoch: number
  readonly id: number
  /** True if the member had another data folder before. It has lost what it acknowledged, and must recover. */
  readonly lostDisk: boolean
  /** The configuration with which the log begins. */
  readonly founders: readonly StoredFounder[]
  readonly members: readonly { readonly id: number; readonly name: string; readonly peer: string }[]
}
