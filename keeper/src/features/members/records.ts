import { readRecord, readRecords, type Stored } from '../../model/read.js'
import { DEFAULT_NAMESPACE, type MemberRecord } from '../../model/records.js'
import type { Member } from '../../node/types.js'
import type { StoredFounder } from '../../storage/types.js'
import type { StoreReader } from '../../store/types.js'
import type { MemberView } from './types.js'

export const readMembers = (store: StoreReader): MemberRecord[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'member').map(({ record }) => record)

export const readMember = (store: StoreReader, id: number): Stored<MemberRecord> | undefined =>
  readRecord(store, DEFAULT_NAMESPACE, 'member', String(id))

/** The highest cluster version that all members understand. Each states its own in `format`; 0 until all have. */
export function commonVersion(member: Member): number {
  const formats = new Map(readMembers(member.store).map(({ id, format }) => [id, format]))
  return Math.min(...member.memberList().map(({ id }) => formats.get(id) ?? 0))
}

/** Builds the default record of a founding member that has not written its own record yet. */
export const foundingRecord = ({ id, name, peer, folder }: StoredFounder): MemberRecord => ({
  v: 1,
  id,
  name,
  folder,
  peer,
  clients: [],
  version: '',
  format: 0,
  features: 0,
})

/** The members in the Raft configuration and those being added, sorted by name. */
export function viewMembers(member: Member, founders: readonly StoredFounder[]): MemberView[] {
  const records = new Map(founders.map((founder) => [founder.id, foundingRecord(founder)]))
  for (const record of readMembers(member.store)) records.set(record.id, record)
  const entries = new Map(member.memberList().map((entry) => [entry.id, entry]))
  const absent = { voter: false, leads: false, active: false }
  const ids = [...entries.keys(), ...[...records.values()].filter(isAdded).map(({ id }) => id)]
  return [...new Set(ids)]
    .map((id): MemberView => {
      // A member that has neither a record nor a founder's entry is shown under its id.
      const record = records.get(id) ?? foundingRecord({ id, name: String(id), peer: '', folder: '' })
      const { name, peer, clients, version, folder, wanted = '' } = record
      const entry = entries.get(id) ?? { id, ...absent }
      return { ...entry, takesPart: entries.has(id), name, peer, clients, version, joined: folder !== '', wanted }
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Was the member added? It may not be in the Raft configuration yet. */
const isAdded = ({ wanted }: MemberRecord): boolean => wanted === 'learner' || wanted === 'voter'
