// Generated from the .proto files by `npm run generate`.
import type { ExitView__Output, InstanceView__Output, KeyList__Output, KeyReport__Output, LedgerRow__Output, LedgerView__Output, PlacementUsage__Output, PlacementView__Output, ProcessCause__Output, ProcessEntry__Output, ProcessesResponse__Output, ProcessHealth__Output, ProcessIdentity__Output, ProcessList__Output, ProcessStatus__Output, ProcessUsage__Output, ProcessView__Output, RoleSummary__Output } from './messages.js'
import { decode, type Mutable, readEntry } from '../wire-codec.js'
import type { WireReader } from '../wire-reader.js'

const AckStateNames: Record<number, string> = { 0: 'ACK_STATE_UNSPECIFIED', 1: 'ACK_STATE_RECEIVED', 2: 'ACK_STATE_APPLIED', 3: 'ACK_STATE_REJECTED', 4: 'ACK_STATE_FAILED' }
const AckStateOf = (number: number): string | number => AckStateNames[number] ?? number

const ProcessCause_KindNames: Record<number, string> = { 0: 'KIND_UNSPECIFIED', 1: 'KIND_OTHER', 2: 'KIND_EXITED', 3: 'KIND_SIGNALLED', 4: 'KIND_EXIT_LOST', 5: 'KIND_MEMORY_LIMIT', 6: 'KIND_STOP_TIMEOUT', 7: 'KIND_SLOT_LOST', 8: 'KIND_LATE', 9: 'KIND_JOB_TIMEOUT', 10: 'KIND_PORT_TAKEN', 11: 'KIND_NAME_TAKEN', 12: 'KIND_STOPPED_ON_HOST', 13: 'KIND_STOPPED_BY_OPERATOR', 14: 'KIND_HOST_SHUTDOWN', 15: 'KIND_UNHEALTHY', 16: 'KIND_NOT_ADMITTED', 17: 'KIND_BACKGROUND' }
const ProcessCause_KindOf = (number: number): string | number => ProcessCause_KindNames[number] ?? number

const LifeStateNames: Record<number, string> = { 0: 'LIFE_STATE_JOINED', 1: 'LIFE_STATE_STANDBY', 2: 'LIFE_STATE_STARTING', 3: 'LIFE_STATE_ACTIVE', 4: 'LIFE_STATE_DRAINING', 5: 'LIFE_STATE_STOPPING' }
const LifeStateOf = (number: number): string | number => LifeStateNames[number] ?? number

function readExitView(reader: WireReader, end: number): ExitView__Output {
  let wallMs = '0'
  let reason = ''
  let cause: ExitView__Output['cause'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: wallMs = reader.uint64(); break
      case 18: reason = reader.string(); break
      case 26: cause = readProcessCause(reader, reader.inner(end)) as ExitView__Output['cause']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { wallMs, reason, cause } as ExitView__Output
}

function readInstanceView(reader: WireReader, end: number): InstanceView__Output {
  let identity: InstanceView__Output['identity'] | undefined = null
  let sessionId = '0'
  let connected = false
  let member = ''
  let startedUnixMs = '0'
  let eventLoopLagMs = 0
  let configs = 0
  let configsCurrent = 0
  let silentMs = '0'
  let fenced = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: identity = readProcessIdentity(reader, reader.inner(end)) as InstanceView__Output['identity']; break
      case 17: sessionId = reader.fixed64(); break
      case 24: connected = reader.boolean(); break
      case 34: member = reader.string(); break
      case 40: startedUnixMs = reader.uint64(); break
      case 48: eventLoopLagMs = reader.varint(); break
      case 56: configs = reader.varint(); break
      case 64: configsCurrent = reader.varint(); break
      case 72: silentMs = reader.uint64(); break
      case 240: fenced = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { identity, sessionId, connected, member, startedUnixMs, eventLoopLagMs, configs, configsCurrent, silentMs, fenced } as InstanceView__Output
}

function readKeyList(reader: WireReader, end: number): KeyList__Output {
  const first: Mutable<KeyList__Output['first']> = []
  let count = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: first.push(reader.string()); break
      case 16: count = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { first, count } as KeyList__Output
}

function readKeyReport(reader: WireReader, end: number): KeyReport__Output {
  let name = ''
  let role = ''
  let processes = 0
  const instances: Mutable<KeyReport__Output['instances']> = []
  let ignored: KeyReport__Output['ignored'] | undefined = null
  let unset: KeyReport__Output['unset'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: role = reader.string(); break
      case 24: processes = reader.varint(); break
      case 34: instances.push(reader.string()); break
      case 42: ignored = readKeyList(reader, reader.inner(end)) as KeyReport__Output['ignored']; break
      case 50: unset = readKeyList(reader, reader.inner(end)) as KeyReport__Output['unset']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, role, processes, instances, ignored, unset } as KeyReport__Output
}

function readLedgerRow(reader: WireReader, end: number): LedgerRow__Output {
  let name = ''
  let cluster = ''
  let role = ''
  let instance = ''
  let wantedRevision = '0'
  let revision = '0'
  let state: LedgerRow__Output['state'] | undefined = 'ACK_STATE_UNSPECIFIED'
  let reason = ''
  let atUnixMs = '0'
  let current = false
  let connected = false
  let member = ''
  let dueUnixMs = '0'
  let standing = ''
  let taken = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: cluster = reader.string(); break
      case 26: role = reader.string(); break
      case 34: instance = reader.string(); break
      case 40: wantedRevision = reader.uint64(); break
      case 48: revision = reader.uint64(); break
      case 56: state = AckStateOf(reader.varint()) as LedgerRow__Output['state']; break
      case 66: reason = reader.string(); break
      case 72: atUnixMs = reader.uint64(); break
      case 80: current = reader.boolean(); break
      case 88: connected = reader.boolean(); break
      case 98: member = reader.string(); break
      case 160: dueUnixMs = reader.uint64(); break
      case 170: standing = reader.string(); break
      case 178: taken = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, cluster, role, instance, wantedRevision, revision, state, reason, atUnixMs, current, connected, member, dueUnixMs, standing, taken } as LedgerRow__Output
}

function readLedgerView(reader: WireReader, end: number): LedgerView__Output {
  let revision = '0'
  const rows: Mutable<LedgerView__Output['rows']> = []
  const unreachableMembers: Mutable<LedgerView__Output['unreachableMembers']> = []
  let processes = 0
  let current = 0
  let rejected = 0
  let failed = 0
  let oldSinceMs = '0'
  let joining = 0
  const unbridged: Mutable<LedgerView__Output['unbridged']> = []
  const keys: Mutable<LedgerView__Output['keys']> = []
  const lostWith: Mutable<LedgerView__Output['lostWith']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 18: rows.push(readLedgerRow(reader, reader.inner(end))); break
      case 26: unreachableMembers.push(reader.string()); break
      case 32: processes = reader.varint(); break
      case 40: current = reader.varint(); break
      case 48: rejected = reader.varint(); break
      case 56: failed = reader.varint(); break
      case 80: oldSinceMs = reader.uint64(); break
      case 88: joining = reader.varint(); break
      case 98: unbridged.push(reader.string()); break
      case 106: keys.push(readKeyReport(reader, reader.inner(end))); break
      case 114: lostWith.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, rows, unreachableMembers, processes, current, rejected, failed, oldSinceMs, joining, unbridged, keys, lostWith } as LedgerView__Output
}

function readPlacementUsage(reader: WireReader, end: number): PlacementUsage__Output {
  let cpu = 0
  let rssBytes = '0'
  let descriptors = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: cpu = reader.varint(); break
      case 16: rssBytes = reader.uint64(); break
      case 24: descriptors = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { cpu, rssBytes, descriptors } as PlacementUsage__Output
}

function readPlacementView(reader: WireReader, end: number): PlacementView__Output {
  let role = ''
  let name = ''
  let host = ''
  let state = ''
  let sinceMs = '0'
  let reason = ''
  let up = false
  let restartDue = false
  let pid = 0
  let version = ''
  let restarts = 0
  const exits: Mutable<PlacementView__Output['exits']> = []
  const labels: Mutable<PlacementView__Output['labels']> = {}
  const addresses: Mutable<PlacementView__Output['addresses']> = {}
  let usage: PlacementView__Output['usage'] | undefined = null
  let dataHost = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 26: host = reader.string(); break
      case 34: state = reader.string(); break
      case 40: sinceMs = reader.uint64(); break
      case 50: reason = reader.string(); break
      case 56: up = reader.boolean(); break
      case 64: restartDue = reader.boolean(); break
      case 72: pid = reader.varint(); break
      case 82: version = reader.string(); break
      case 88: restarts = reader.varint(); break
      case 98: exits.push(readExitView(reader, reader.inner(end))); break
      case 106: readEntry(reader, reader.inner(end), labels); break
      case 114: readEntry(reader, reader.inner(end), addresses); break
      case 122: usage = readPlacementUsage(reader, reader.inner(end)) as PlacementView__Output['usage']; break
      case 162: dataHost = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, host, state, sinceMs, reason, up, restartDue, pid, version, restarts, exits, labels, addresses, usage, dataHost } as PlacementView__Output
}

function readProcessCause(reader: WireReader, end: number): ProcessCause__Output {
  let kind: ProcessCause__Output['kind'] | undefined = 'KIND_UNSPECIFIED'
  let exitCode: ProcessCause__Output['exitCode'] | undefined = undefined
  let signal: ProcessCause__Output['signal'] | undefined = undefined
  let limitMs: ProcessCause__Output['limitMs'] | undefined = undefined
  let limitBytes: ProcessCause__Output['limitBytes'] | undefined = undefined
  let ageMs: ProcessCause__Output['ageMs'] | undefined = undefined
  let peakBytes: ProcessCause__Output['peakBytes'] | undefined = undefined
  let port: ProcessCause__Output['port'] | undefined = undefined
  let pid: ProcessCause__Output['pid'] | undefined = undefined
  let _exitCode: ProcessCause__Output['_exitCode'] | undefined
  let _signal: ProcessCause__Output['_signal'] | undefined
  let _limitMs: ProcessCause__Output['_limitMs'] | undefined
  let _limitBytes: ProcessCause__Output['_limitBytes'] | undefined
  let _ageMs: ProcessCause__Output['_ageMs'] | undefined
  let _peakBytes: ProcessCause__Output['_peakBytes'] | undefined
  let _port: ProcessCause__Output['_port'] | undefined
  let _pid: ProcessCause__Output['_pid'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: kind = ProcessCause_KindOf(reader.varint()) as ProcessCause__Output['kind']; break
      case 16: exitCode = reader.varint(); _exitCode = 'exitCode'; break
      case 26: signal = reader.string(); _signal = 'signal'; break
      case 32: limitMs = reader.uint64(); _limitMs = 'limitMs'; break
      case 40: limitBytes = reader.uint64(); _limitBytes = 'limitBytes'; break
      case 48: ageMs = reader.uint64(); _ageMs = 'ageMs'; break
      case 56: peakBytes = reader.uint64(); _peakBytes = 'peakBytes'; break
      case 64: port = reader.varint(); _port = 'port'; break
      case 72: pid = reader.varint(); _pid = 'pid'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, exitCode, signal, limitMs, limitBytes, ageMs, peakBytes, port, pid, _exitCode, _signal, _limitMs, _limitBytes, _ageMs, _peakBytes, _port, _pid } as ProcessCause__Output
}

function readProcessEntry(reader: WireReader, end: number): ProcessEntry__Output {
  let role = ''
  let name = ''
  let session: ProcessEntry__Output['session'] | undefined = null
  let life: ProcessEntry__Output['life'] | undefined = null
  let placement: ProcessEntry__Output['placement'] | undefined = null
  let usage: ProcessEntry__Output['usage'] | undefined = null
  let fenced: ProcessEntry__Output['fenced'] | undefined = null
  let health: ProcessEntry__Output['health'] | undefined = null
  let status: ProcessEntry__Output['status'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 26: session = readInstanceView(reader, reader.inner(end)) as ProcessEntry__Output['session']; break
      case 34: life = readProcessView(reader, reader.inner(end)) as ProcessEntry__Output['life']; break
      case 42: placement = readPlacementView(reader, reader.inner(end)) as ProcessEntry__Output['placement']; break
      case 50: usage = readProcessUsage(reader, reader.inner(end)) as ProcessEntry__Output['usage']; break
      case 58: fenced = readInstanceView(reader, reader.inner(end)) as ProcessEntry__Output['fenced']; break
      case 66: health = readProcessHealth(reader, reader.inner(end)) as ProcessEntry__Output['health']; break
      case 74: status = readProcessStatus(reader, reader.inner(end)) as ProcessEntry__Output['status']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, session, life, placement, usage, fenced, health, status } as ProcessEntry__Output
}

function readProcessesResponse(reader: WireReader, end: number): ProcessesResponse__Output {
  const processes: Mutable<ProcessesResponse__Output['processes']> = []
  const unreachableMembers: Mutable<ProcessesResponse__Output['unreachableMembers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: processes.push(readProcessView(reader, reader.inner(end))); break
      case 18: unreachableMembers.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, unreachableMembers } as ProcessesResponse__Output
}

function readProcessHealth(reader: WireReader, end: number): ProcessHealth__Output {
  let state = ''
  let reason = ''
  let sinceMs = '0'
  let cause = ''
  let wantedProgram = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: state = reader.string(); break
      case 18: reason = reader.string(); break
      case 24: sinceMs = reader.uint64(); break
      case 34: cause = reader.string(); break
      case 40: wantedProgram = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { state, reason, sinceMs, cause, wantedProgram } as ProcessHealth__Output
}

function readProcessIdentity(reader: WireReader, end: number): ProcessIdentity__Output {
  let cluster = ''
  let role = ''
  let instance = ''
  let incarnation = ''
  const labels: Mutable<ProcessIdentity__Output['labels']> = {}
  const addresses: Mutable<ProcessIdentity__Output['addresses']> = {}
  let host = ''
  let pid = 0
  let version = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: cluster = reader.string(); break
      case 18: role = reader.string(); break
      case 26: instance = reader.string(); break
      case 34: incarnation = reader.string(); break
      case 42: readEntry(reader, reader.inner(end), labels); break
      case 50: readEntry(reader, reader.inner(end), addresses); break
      case 58: host = reader.string(); break
      case 64: pid = reader.varint(); break
      case 74: version = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { cluster, role, instance, incarnation, labels, addresses, host, pid, version } as ProcessIdentity__Output
}

function readProcessList(reader: WireReader, end: number): ProcessList__Output {
  const processes: Mutable<ProcessList__Output['processes']> = []
  const unreachableMembers: Mutable<ProcessList__Output['unreachableMembers']> = []
  const membersWithoutUsage: Mutable<ProcessList__Output['membersWithoutUsage']> = []
  const roles: Mutable<ProcessList__Output['roles']> = []
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: processes.push(readProcessEntry(reader, reader.inner(end))); break
      case 18: unreachableMembers.push(reader.string()); break
      case 26: membersWithoutUsage.push(reader.string()); break
      case 34: roles.push(readRoleSummary(reader, reader.inner(end))); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, unreachableMembers, membersWithoutUsage, roles, oldSinceMs } as ProcessList__Output
}

function readProcessStatus(reader: WireReader, end: number): ProcessStatus__Output {
  let level = ''
  let condition = ''
  let reason = ''
  const warnings: Mutable<ProcessStatus__Output['warnings']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: level = reader.string(); break
      case 18: condition = reader.string(); break
      case 26: reason = reader.string(); break
      case 34: warnings.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { level, condition, reason, warnings } as ProcessStatus__Output
}

function readProcessUsage(reader: WireReader, end: number): ProcessUsage__Output {
  let role = ''
  let name = ''
  let version = ''
  let cpu = 0
  let rssBytes = '0'
  let lagUs = 0
  let ageMs = 0
  let metricsJson = ''
  let slow = false
  let stallUs = 0
  let heapBytes = '0'
  let gcPauseUs = 0
  let goroutines = 0
  let mutexWait = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 26: version = reader.string(); break
      case 32: cpu = reader.varint(); break
      case 40: rssBytes = reader.uint64(); break
      case 48: lagUs = reader.varint(); break
      case 56: ageMs = reader.varint(); break
      case 66: metricsJson = reader.string(); break
      case 72: slow = reader.boolean(); break
      case 80: stallUs = reader.varint(); break
      case 88: heapBytes = reader.uint64(); break
      case 96: gcPauseUs = reader.varint(); break
      case 104: goroutines = reader.varint(); break
      case 112: mutexWait = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, version, cpu, rssBytes, lagUs, ageMs, metricsJson, slow, stallUs, heapBytes, gcPauseUs, goroutines, mutexWait } as ProcessUsage__Output
}

function readProcessView(reader: WireReader, end: number): ProcessView__Output {
  let role = ''
  let name = ''
  let state: ProcessView__Output['state'] | undefined = 'LIFE_STATE_JOINED'
  let away = false
  let load = 0
  let slot = 0
  let epoch = '0'
  let reason = ''
  let stoppedBy = ''
  let stoppedMs = '0'
  let host = ''
  let pid = 0
  let startedMs = '0'
  const labels: Mutable<ProcessView__Output['labels']> = {}
  const addresses: Mutable<ProcessView__Output['addresses']> = {}
  const metadata: Mutable<ProcessView__Output['metadata']> = {}
  let weight: ProcessView__Output['weight'] | undefined = undefined
  let unknown = false
  const awaitedKeepers: Mutable<ProcessView__Output['awaitedKeepers']> = []
  let _weight: ProcessView__Output['_weight'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 24: state = LifeStateOf(reader.varint()) as ProcessView__Output['state']; break
      case 32: away = reader.boolean(); break
      case 40: load = reader.varint(); break
      case 48: slot = reader.varint(); break
      case 56: epoch = reader.uint64(); break
      case 66: reason = reader.string(); break
      case 74: stoppedBy = reader.string(); break
      case 80: stoppedMs = reader.uint64(); break
      case 90: host = reader.string(); break
      case 96: pid = reader.varint(); break
      case 104: startedMs = reader.uint64(); break
      case 114: readEntry(reader, reader.inner(end), labels); break
      case 122: readEntry(reader, reader.inner(end), addresses); break
      case 130: readEntry(reader, reader.inner(end), metadata); break
      case 136: weight = reader.varint(); _weight = 'weight'; break
      case 144: unknown = reader.boolean(); break
      case 154: awaitedKeepers.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, state, away, load, slot, epoch, reason, stoppedBy, stoppedMs, host, pid, startedMs, labels, addresses, metadata, weight, unknown, awaitedKeepers, _weight } as ProcessView__Output
}

function readRoleSummary(reader: WireReader, end: number): RoleSummary__Output {
  let role = ''
  let wanted: RoleSummary__Output['wanted'] | undefined = undefined
  let slots = 0
  let deployed = false
  let job = false
  let _wanted: RoleSummary__Output['_wanted'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 16: wanted = reader.varint(); _wanted = 'wanted'; break
      case 24: slots = reader.varint(); break
      case 32: deployed = reader.boolean(); break
      case 40: job = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, wanted, slots, deployed, job, _wanted } as RoleSummary__Output
}

export const listDecoders: Readonly<Record<string, (bytes: Uint8Array) => object>> = {
  ProcessList: (bytes) => decode(readProcessList, bytes),
  ProcessesResponse: (bytes) => decode(readProcessesResponse, bytes),
  LedgerView: (bytes) => decode(readLedgerView, bytes),
}
