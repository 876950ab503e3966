// Generated from the .proto files by `npm run generate`.
import type { Ack, Ack__Output } from './keeper/v1/Ack.js'
import type { AckBatch, AckBatch__Output } from './keeper/v1/AckBatch.js'
import type { AgentAbility, AgentAbility__Output } from './keeper/v1/AgentAbility.js'
import type { AgentAnswer, AgentAnswer__Output } from './keeper/v1/AgentAnswer.js'
import type { AgentArtefact, AgentArtefact__Output } from './keeper/v1/AgentArtefact.js'
import type { AgentAsk, AgentAsk__Output } from './keeper/v1/AgentAsk.js'
import type { AgentBinding, AgentBinding__Output } from './keeper/v1/AgentBinding.js'
import type { AgentBindingList, AgentBindingList__Output } from './keeper/v1/AgentBindingList.js'
import type { AgentDrain, AgentDrain__Output } from './keeper/v1/AgentDrain.js'
import type { AgentEndedSession, AgentEndedSession__Output } from './keeper/v1/AgentEndedSession.js'
import type { AgentEnvSecrets, AgentEnvSecrets__Output } from './keeper/v1/AgentEnvSecrets.js'
import type { AgentExit, AgentExit__Output } from './keeper/v1/AgentExit.js'
import type { AgentFetched, AgentFetched__Output } from './keeper/v1/AgentFetched.js'
import type { AgentFollow, AgentFollow__Output } from './keeper/v1/AgentFollow.js'
import type { AgentHighMemory, AgentHighMemory__Output } from './keeper/v1/AgentHighMemory.js'
import type { AgentHolder, AgentHolder__Output } from './keeper/v1/AgentHolder.js'
import type { AgentHolderSlot, AgentHolderSlot__Output } from './keeper/v1/AgentHolderSlot.js'
import type { AgentInventory, AgentInventory__Output } from './keeper/v1/AgentInventory.js'
import type { AgentJobReport, AgentJobReport__Output } from './keeper/v1/AgentJobReport.js'
import type { AgentJobRules, AgentJobRules__Output } from './keeper/v1/AgentJobRules.js'
import type { AgentJobRun, AgentJobRun__Output } from './keeper/v1/AgentJobRun.js'
import type { AgentLogin, AgentLogin__Output } from './keeper/v1/AgentLogin.js'
import type { AgentLoginAnswer, AgentLoginAnswer__Output } from './keeper/v1/AgentLoginAnswer.js'
import type { AgentLogLimits, AgentLogLimits__Output } from './keeper/v1/AgentLogLimits.js'
import type { AgentLogPage, AgentLogPage__Output } from './keeper/v1/AgentLogPage.js'
import type { AgentMessage, AgentMessage__Output } from './keeper/v1/AgentMessage.js'
import type { AgentOrder, AgentOrder__Output } from './keeper/v1/AgentOrder.js'
import type { AgentPathList, AgentPathList__Output } from './keeper/v1/AgentPathList.js'
import type { AgentProgram, AgentProgram__Output } from './keeper/v1/AgentProgram.js'
import type { AgentProgramLimits, AgentProgramLimits__Output } from './keeper/v1/AgentProgramLimits.js'
import type { AgentQuestion, AgentQuestion__Output } from './keeper/v1/AgentQuestion.js'
import type { AgentReport, AgentReport__Output } from './keeper/v1/AgentReport.js'
import type { AgentRun, AgentRun__Output } from './keeper/v1/AgentRun.js'
import type { AgentSecrets, AgentSecrets__Output } from './keeper/v1/AgentSecrets.js'
import type { AgentSlotHeir, AgentSlotHeir__Output } from './keeper/v1/AgentSlotHeir.js'
import type { AgentStack, AgentStack__Output } from './keeper/v1/AgentStack.js'
import type { AgentTrial, AgentTrial__Output } from './keeper/v1/AgentTrial.js'
import type { AgentTrialList, AgentTrialList__Output } from './keeper/v1/AgentTrialList.js'
import type { AgentTrialResult, AgentTrialResult__Output } from './keeper/v1/AgentTrialResult.js'
import type { AgentUsage, AgentUsage__Output } from './keeper/v1/AgentUsage.js'
import type { AgentUsageMap, AgentUsageMap__Output } from './keeper/v1/AgentUsageMap.js'
import type { AgentWantedArtefact, AgentWantedArtefact__Output } from './keeper/v1/AgentWantedArtefact.js'
import type { Assignment, Assignment__Output } from './keeper/v1/Assignment.js'
import type { Call, Call__Output } from './keeper/v1/Call.js'
import type { CallBatch, CallBatch__Output } from './keeper/v1/CallBatch.js'
import type { ChosenInstance, ChosenInstance__Output } from './keeper/v1/ChosenInstance.js'
import type { ClientFrame, ClientFrame__Output } from './keeper/v1/ClientFrame.js'
import type { Command, Command__Output } from './keeper/v1/Command.js'
import type { CommandAck, CommandAck__Output } from './keeper/v1/CommandAck.js'
import type { CommandAckBatch, CommandAckBatch__Output } from './keeper/v1/CommandAckBatch.js'
import type { CommandAnswers, CommandAnswers__Output } from './keeper/v1/CommandAnswers.js'
import type { CommandBatch, CommandBatch__Output } from './keeper/v1/CommandBatch.js'
import type { CommandInfo, CommandInfo__Output } from './keeper/v1/CommandInfo.js'
import type { CommandRun, CommandRun__Output } from './keeper/v1/CommandRun.js'
import type { Compare, Compare__Output } from './keeper/v1/Compare.js'
import type { ConfigChange, ConfigChange__Output } from './keeper/v1/ConfigChange.js'
import type { ConfigSelectors, ConfigSelectors__Output } from './keeper/v1/ConfigSelectors.js'
import type { ConfigType, ConfigType__Output } from './keeper/v1/ConfigType.js'
import type { ConfigTypes, ConfigTypes__Output } from './keeper/v1/ConfigTypes.js'
import type { DeleteRequest, DeleteRequest__Output } from './keeper/v1/DeleteRequest.js'
import type { DeleteResult, DeleteResult__Output } from './keeper/v1/DeleteResult.js'
import type { Discover, Discover__Output } from './keeper/v1/Discover.js'
import type { EventFilter, EventFilter__Output } from './keeper/v1/EventFilter.js'
import type { EventProblem, EventProblem__Output } from './keeper/v1/EventProblem.js'
import type { Goodbye, Goodbye__Output } from './keeper/v1/Goodbye.js'
import type { HandlerEvent, HandlerEvent__Output } from './keeper/v1/HandlerEvent.js'
import type { HandlerFence, HandlerFence__Output } from './keeper/v1/HandlerFence.js'
import type { HandlersDone, HandlersDone__Output } from './keeper/v1/HandlersDone.js'
import type { HandlersServe, HandlersServe__Output } from './keeper/v1/HandlersServe.js'
import type { HandlersWork, HandlersWork__Output } from './keeper/v1/HandlersWork.js'
import type { HandlerTask, HandlerTask__Output } from './keeper/v1/HandlerTask.js'
import type { Heartbeat, Heartbeat__Output } from './keeper/v1/Heartbeat.js'
import type { HeartbeatReply, HeartbeatReply__Output } from './keeper/v1/HeartbeatReply.js'
import type { HeldConfig, HeldConfig__Output } from './keeper/v1/HeldConfig.js'
import type { HeldSlot, HeldSlot__Output } from './keeper/v1/HeldSlot.js'
import type { Hello, Hello__Output } from './keeper/v1/Hello.js'
import type { Histogram, Histogram__Output } from './keeper/v1/Histogram.js'
import type { HistogramBucket, HistogramBucket__Output } from './keeper/v1/HistogramBucket.js'
import type { InstanceAnswer, InstanceAnswer__Output } from './keeper/v1/InstanceAnswer.js'
import type { KeptExit, KeptExit__Output } from './keeper/v1/KeptExit.js'
import type { KeptExitList, KeptExitList__Output } from './keeper/v1/KeptExitList.js'
import type { KeyValue, KeyValue__Output } from './keeper/v1/KeyValue.js'
import type { KvEvent, KvEvent__Output } from './keeper/v1/KvEvent.js'
import type { KvWatchRequest, KvWatchRequest__Output } from './keeper/v1/KvWatchRequest.js'
import type { KvWatchResponse, KvWatchResponse__Output } from './keeper/v1/KvWatchResponse.js'
import type { LabelMatcher, LabelMatcher__Output } from './keeper/v1/LabelMatcher.js'
import type { LeaseGrantRequest, LeaseGrantRequest__Output } from './keeper/v1/LeaseGrantRequest.js'
import type { LeaseGrantResponse, LeaseGrantResponse__Output } from './keeper/v1/LeaseGrantResponse.js'
import type { LeaseKeepAliveRequest, LeaseKeepAliveRequest__Output } from './keeper/v1/LeaseKeepAliveRequest.js'
import type { LeaseKeepAliveResponse, LeaseKeepAliveResponse__Output } from './keeper/v1/LeaseKeepAliveResponse.js'
import type { LeaseRevokeRequest, LeaseRevokeRequest__Output } from './keeper/v1/LeaseRevokeRequest.js'
import type { LeaseRevokeResponse, LeaseRevokeResponse__Output } from './keeper/v1/LeaseRevokeResponse.js'
import type { Leave, Leave__Output } from './keeper/v1/Leave.js'
import type { Life, Life__Output } from './keeper/v1/Life.js'
import type { LifeHidden, LifeHidden__Output } from './keeper/v1/LifeHidden.js'
import type { LockAcquire, LockAcquire__Output } from './keeper/v1/LockAcquire.js'
import type { LockGrant, LockGrant__Output } from './keeper/v1/LockGrant.js'
import type { LockRelease, LockRelease__Output } from './keeper/v1/LockRelease.js'
import type { MetricReading, MetricReading__Output } from './keeper/v1/MetricReading.js'
import type { MetricSelector, MetricSelector__Output } from './keeper/v1/MetricSelector.js'
import type { Omission, Omission__Output } from './keeper/v1/Omission.js'
import type { Operation, Operation__Output } from './keeper/v1/Operation.js'
import type { OperationResult, OperationResult__Output } from './keeper/v1/OperationResult.js'
import type { Peer, Peer__Output } from './keeper/v1/Peer.js'
import type { Presence, Presence__Output } from './keeper/v1/Presence.js'
import type { ProcessCause, ProcessCause__Output } from './keeper/v1/ProcessCause.js'
import type { ProcessIdentity, ProcessIdentity__Output } from './keeper/v1/ProcessIdentity.js'
import type { ProcessStack, ProcessStack__Output } from './keeper/v1/ProcessStack.js'
import type { ProfileOrder, ProfileOrder__Output } from './keeper/v1/ProfileOrder.js'
import type { ProfilePart, ProfilePart__Output } from './keeper/v1/ProfilePart.js'
import type { Push, Push__Output } from './keeper/v1/Push.js'
import type { PushChunk, PushChunk__Output } from './keeper/v1/PushChunk.js'
import type { PutRequest, PutRequest__Output } from './keeper/v1/PutRequest.js'
import type { PutResult, PutResult__Output } from './keeper/v1/PutResult.js'
import type { Queued, Queued__Output } from './keeper/v1/Queued.js'
import type { RangeRequest, RangeRequest__Output } from './keeper/v1/RangeRequest.js'
import type { RangeResponse, RangeResponse__Output } from './keeper/v1/RangeResponse.js'
import type { Reply, Reply__Output } from './keeper/v1/Reply.js'
import type { ReplyBatch, ReplyBatch__Output } from './keeper/v1/ReplyBatch.js'
import type { Request, Request__Output } from './keeper/v1/Request.js'
import type { RequestBatch, RequestBatch__Output } from './keeper/v1/RequestBatch.js'
import type { Result, Result__Output } from './keeper/v1/Result.js'
import type { ResultBatch, ResultBatch__Output } from './keeper/v1/ResultBatch.js'
import type { Sample, Sample__Output } from './keeper/v1/Sample.js'
import type { Scalar, Scalar__Output } from './keeper/v1/Scalar.js'
import type { ScalarList, ScalarList__Output } from './keeper/v1/ScalarList.js'
import type { ScalarMap, ScalarMap__Output } from './keeper/v1/ScalarMap.js'
import type { Schedule, Schedule__Output } from './keeper/v1/Schedule.js'
import type { ServerFrame, ServerFrame__Output } from './keeper/v1/ServerFrame.js'
import type { StackFrame, StackFrame__Output } from './keeper/v1/StackFrame.js'
import type { StackThread, StackThread__Output } from './keeper/v1/StackThread.js'
import type { Status, Status__Output } from './keeper/v1/Status.js'
import type { StrategyAnswer, StrategyAnswer__Output } from './keeper/v1/StrategyAnswer.js'
import type { StrategyAsk, StrategyAsk__Output } from './keeper/v1/StrategyAsk.js'
import type { StrategyChoice, StrategyChoice__Output } from './keeper/v1/StrategyChoice.js'
import type { StrategyQuestion, StrategyQuestion__Output } from './keeper/v1/StrategyQuestion.js'
import type { Subscribe, Subscribe__Output } from './keeper/v1/Subscribe.js'
import type { SubscribeFailure, SubscribeFailure__Output } from './keeper/v1/SubscribeFailure.js'
import type { SubscribeResult, SubscribeResult__Output } from './keeper/v1/SubscribeResult.js'
import type { TelemetryBatch, TelemetryBatch__Output } from './keeper/v1/TelemetryBatch.js'
import type { TextMap, TextMap__Output } from './keeper/v1/TextMap.js'
import type { TxnRequest, TxnRequest__Output } from './keeper/v1/TxnRequest.js'
import type { TxnResponse, TxnResponse__Output } from './keeper/v1/TxnResponse.js'
import type { TypeField, TypeField__Output } from './keeper/v1/TypeField.js'
import type { TypeNode, TypeNode__Output } from './keeper/v1/TypeNode.js'
import type { Welcome, Welcome__Output } from './keeper/v1/Welcome.js'
import { decode, encode, type Mutable, noBytes, readEntry, readMessageEntry, readPacked } from '../wire-codec.js'
import type { WireReader } from '../wire-reader.js'
import type { WireWriter } from '../wire-writer.js'

const AckStateNumbers: Record<string, number> = { ACK_STATE_UNSPECIFIED: 0, ACK_STATE_RECEIVED: 1, ACK_STATE_APPLIED: 2, ACK_STATE_REJECTED: 3, ACK_STATE_FAILED: 4 }
const AckStateNames: Record<number, string> = { 0: 'ACK_STATE_UNSPECIFIED', 1: 'ACK_STATE_RECEIVED', 2: 'ACK_STATE_APPLIED', 3: 'ACK_STATE_REJECTED', 4: 'ACK_STATE_FAILED' }
const AckStateOf = (number: number): string | number => AckStateNames[number] ?? number

const AgentBinding_KindNumbers: Record<string, number> = { KIND_UNSPECIFIED: 0, KIND_USER: 1, KIND_FOLDER: 2 }
const AgentBinding_KindNames: Record<number, string> = { 0: 'KIND_UNSPECIFIED', 1: 'KIND_USER', 2: 'KIND_FOLDER' }
const AgentBinding_KindOf = (number: number): string | number => AgentBinding_KindNames[number] ?? number

const AgentHolder_StateNumbers: Record<string, number> = { STATE_UNSPECIFIED: 0, STATE_JOINED: 1, STATE_READY: 2, STATE_BUSY: 3 }
const AgentHolder_StateNames: Record<number, string> = { 0: 'STATE_UNSPECIFIED', 1: 'STATE_JOINED', 2: 'STATE_READY', 3: 'STATE_BUSY' }
const AgentHolder_StateOf = (number: number): string | number => AgentHolder_StateNames[number] ?? number

const AgentJobReport_ResultNumbers: Record<string, number> = { RESULT_UNSPECIFIED: 0, RESULT_SUCCEEDED: 1, RESULT_FAILED: 2, RESULT_TIMED_OUT: 3, RESULT_UNKNOWN: 4 }
const AgentJobReport_ResultNames: Record<number, string> = { 0: 'RESULT_UNSPECIFIED', 1: 'RESULT_SUCCEEDED', 2: 'RESULT_FAILED', 3: 'RESULT_TIMED_OUT', 4: 'RESULT_UNKNOWN' }
const AgentJobReport_ResultOf = (number: number): string | number => AgentJobReport_ResultNames[number] ?? number

const AgentOrder_WantNumbers: Record<string, number> = { WANT_UNSPECIFIED: 0, WANT_RUN: 1, WANT_LEAVE: 2, WANT_STOP: 3, WANT_KILL: 4 }
const AgentOrder_WantNames: Record<number, string> = { 0: 'WANT_UNSPECIFIED', 1: 'WANT_RUN', 2: 'WANT_LEAVE', 3: 'WANT_STOP', 4: 'WANT_KILL' }
const AgentOrder_WantOf = (number: number): string | number => AgentOrder_WantNames[number] ?? number

const AgentOrder_PinNumbers: Record<string, number> = { PIN_UNSPECIFIED: 0, PIN_NEW: 1, PIN_MADE: 2 }
const AgentOrder_PinNames: Record<number, string> = { 0: 'PIN_UNSPECIFIED', 1: 'PIN_NEW', 2: 'PIN_MADE' }
const AgentOrder_PinOf = (number: number): string | number => AgentOrder_PinNames[number] ?? number

const AgentProgram_OnChangeNumbers: Record<string, number> = { ON_CHANGE_UNSPECIFIED: 0, ON_CHANGE_RESTART: 1, ON_CHANGE_SIGNAL: 2, ON_CHANGE_REREAD: 3 }
const AgentProgram_OnChangeNames: Record<number, string> = { 0: 'ON_CHANGE_UNSPECIFIED', 1: 'ON_CHANGE_RESTART', 2: 'ON_CHANGE_SIGNAL', 3: 'ON_CHANGE_REREAD' }
const AgentProgram_OnChangeOf = (number: number): string | number => AgentProgram_OnChangeNames[number] ?? number

const AgentQuestion_KindNumbers: Record<string, number> = { KIND_UNSPECIFIED: 0, KIND_LOGS: 1, KIND_USAGE: 2, KIND_REPORT: 3, KIND_DELETE_DATA: 4, KIND_EXITS: 5, KIND_START: 6, KIND_CLOCK: 7 }
const AgentQuestion_KindNames: Record<number, string> = { 0: 'KIND_UNSPECIFIED', 1: 'KIND_LOGS', 2: 'KIND_USAGE', 3: 'KIND_REPORT', 4: 'KIND_DELETE_DATA', 5: 'KIND_EXITS', 6: 'KIND_START', 7: 'KIND_CLOCK' }
const AgentQuestion_KindOf = (number: number): string | number => AgentQuestion_KindNames[number] ?? number

const AgentRun_StateNumbers: Record<string, number> = { STATE_UNSPECIFIED: 0, STATE_PLACED: 1, STATE_FETCHING: 2, STATE_FAILED: 3, STATE_LAUNCHING: 4, STATE_RUNNING: 5, STATE_BACKOFF: 6, STATE_STOPPING: 7, STATE_STOPPED: 8, STATE_DONE: 9 }
const AgentRun_StateNames: Record<number, string> = { 0: 'STATE_UNSPECIFIED', 1: 'STATE_PLACED', 2: 'STATE_FETCHING', 3: 'STATE_FAILED', 4: 'STATE_LAUNCHING', 5: 'STATE_RUNNING', 6: 'STATE_BACKOFF', 7: 'STATE_STOPPING', 8: 'STATE_STOPPED', 9: 'STATE_DONE' }
const AgentRun_StateOf = (number: number): string | number => AgentRun_StateNames[number] ?? number

const LifeStateNumbers: Record<string, number> = { LIFE_STATE_JOINED: 0, LIFE_STATE_STANDBY: 1, LIFE_STATE_STARTING: 2, LIFE_STATE_ACTIVE: 3, LIFE_STATE_DRAINING: 4, LIFE_STATE_STOPPING: 5 }
const LifeStateNames: Record<number, string> = { 0: 'LIFE_STATE_JOINED', 1: 'LIFE_STATE_STANDBY', 2: 'LIFE_STATE_STARTING', 3: 'LIFE_STATE_ACTIVE', 4: 'LIFE_STATE_DRAINING', 5: 'LIFE_STATE_STOPPING' }
const LifeStateOf = (number: number): string | number => LifeStateNames[number] ?? number

const Compare_TargetNumbers: Record<string, number> = { VERSION: 0, CREATE: 1, MOD: 2, VALUE: 3, LEASE: 4 }
const Compare_TargetNames: Record<number, string> = { 0: 'VERSION', 1: 'CREATE', 2: 'MOD', 3: 'VALUE', 4: 'LEASE' }
const Compare_TargetOf = (number: number): string | number => Compare_TargetNames[number] ?? number

const Compare_ComparisonNumbers: Record<string, number> = { EQUAL: 0, GREATER: 1, LESS: 2, NOT_EQUAL: 3 }
const Compare_ComparisonNames: Record<number, string> = { 0: 'EQUAL', 1: 'GREATER', 2: 'LESS', 3: 'NOT_EQUAL' }
const Compare_ComparisonOf = (number: number): string | number => Compare_ComparisonNames[number] ?? number

const AnswerStateNumbers: Record<string, number> = { ANSWER_STATE_UNSPECIFIED: 0, ANSWER_STATE_DONE: 1, ANSWER_STATE_FAILED: 2, ANSWER_STATE_REFUSED: 3, ANSWER_STATE_UNKNOWN: 4 }
const AnswerStateNames: Record<number, string> = { 0: 'ANSWER_STATE_UNSPECIFIED', 1: 'ANSWER_STATE_DONE', 2: 'ANSWER_STATE_FAILED', 3: 'ANSWER_STATE_REFUSED', 4: 'ANSWER_STATE_UNKNOWN' }
const AnswerStateOf = (number: number): string | number => AnswerStateNames[number] ?? number

const ProcessCause_KindNumbers: Record<string, number> = { KIND_UNSPECIFIED: 0, KIND_OTHER: 1, KIND_EXITED: 2, KIND_SIGNALLED: 3, KIND_EXIT_LOST: 4, KIND_MEMORY_LIMIT: 5, KIND_STOP_TIMEOUT: 6, KIND_SLOT_LOST: 7, KIND_LATE: 8, KIND_JOB_TIMEOUT: 9, KIND_PORT_TAKEN: 10, KIND_NAME_TAKEN: 11, KIND_STOPPED_ON_HOST: 12, KIND_STOPPED_BY_OPERATOR: 13, KIND_HOST_SHUTDOWN: 14, KIND_UNHEALTHY: 15, KIND_NOT_ADMITTED: 16, KIND_BACKGROUND: 17 }
const ProcessCause_KindNames: Record<number, string> = { 0: 'KIND_UNSPECIFIED', 1: 'KIND_OTHER', 2: 'KIND_EXITED', 3: 'KIND_SIGNALLED', 4: 'KIND_EXIT_LOST', 5: 'KIND_MEMORY_LIMIT', 6: 'KIND_STOP_TIMEOUT', 7: 'KIND_SLOT_LOST', 8: 'KIND_LATE', 9: 'KIND_JOB_TIMEOUT', 10: 'KIND_PORT_TAKEN', 11: 'KIND_NAME_TAKEN', 12: 'KIND_STOPPED_ON_HOST', 13: 'KIND_STOPPED_BY_OPERATOR', 14: 'KIND_HOST_SHUTDOWN', 15: 'KIND_UNHEALTHY', 16: 'KIND_NOT_ADMITTED', 17: 'KIND_BACKGROUND' }
const ProcessCause_KindOf = (number: number): string | number => ProcessCause_KindNames[number] ?? number

const ProfileKindNumbers: Record<string, number> = { PROFILE_KIND_UNSPECIFIED: 0, PROFILE_KIND_CPU: 1, PROFILE_KIND_HEAP: 2, PROFILE_KIND_GOROUTINE: 3, PROFILE_KIND_MUTEX: 4 }
const ProfileKindNames: Record<number, string> = { 0: 'PROFILE_KIND_UNSPECIFIED', 1: 'PROFILE_KIND_CPU', 2: 'PROFILE_KIND_HEAP', 3: 'PROFILE_KIND_GOROUTINE', 4: 'PROFILE_KIND_MUTEX' }
const ProfileKindOf = (number: number): string | number => ProfileKindNames[number] ?? number

const TypeKindNumbers: Record<string, number> = { TYPE_KIND_WHOLE: 0, TYPE_KIND_STRUCT: 1, TYPE_KIND_MAP: 2, TYPE_KIND_LIST: 3 }
const TypeKindNames: Record<number, string> = { 0: 'TYPE_KIND_WHOLE', 1: 'TYPE_KIND_STRUCT', 2: 'TYPE_KIND_MAP', 3: 'TYPE_KIND_LIST' }
const TypeKindOf = (number: number): string | number => TypeKindNames[number] ?? number

function writeAck(writer: WireWriter, message: Ack): void {
  if (message.configs) for (let at = message.configs.length - 1; at >= 0; at--) {
    const item = message.configs[at] as NonNullable<(typeof message.configs)[number]>
    const before = writer.size
    writeHeldConfig(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.atUnixMs != null && writer.uint64(message.atUnixMs)) writer.byte(40)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AckStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(24)
    }
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(8)
}

function readAck(reader: WireReader, end: number): Ack__Output {
  let storeEpoch = '0'
  let revision = '0'
  let state: Ack__Output['state'] | undefined = 'ACK_STATE_UNSPECIFIED'
  let reason = ''
  let atUnixMs = '0'
  const configs: Mutable<Ack__Output['configs']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: storeEpoch = reader.uint64(); break
      case 16: revision = reader.uint64(); break
      case 24: state = AckStateOf(reader.varint()) as Ack__Output['state']; break
      case 34: reason = reader.string(); break
      case 40: atUnixMs = reader.uint64(); break
      case 50: configs.push(readHeldConfig(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { storeEpoch, revision, state, reason, atUnixMs, configs } as Ack__Output
}

function writeAckBatch(writer: WireWriter, message: AckBatch): void {
  if (message.acks) for (let at = message.acks.length - 1; at >= 0; at--) {
    const item = message.acks[at] as NonNullable<(typeof message.acks)[number]>
    const before = writer.size
    writeAck(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAckBatch(reader: WireReader, end: number): AckBatch__Output {
  const acks: Mutable<AckBatch__Output['acks']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: acks.push(readAck(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { acks } as AckBatch__Output
}

function writeAgentAbility(writer: WireWriter, message: AgentAbility): void {
  if (message.exits != null) {
    const before = writer.size
    writeAgentPathList(writer, message.exits)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.data) for (let at = message.data.length - 1; at >= 0; at--) {
    const item = message.data[at] as NonNullable<(typeof message.data)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.memoryBytes != null && writer.uint64(message.memoryBytes)) writer.byte(48)
  if (message.bindings != null) {
    const before = writer.size
    writeAgentBindingList(writer, message.bindings)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.folders) for (let at = message.folders.length - 1; at >= 0; at--) {
    const item = message.folders[at] as NonNullable<(typeof message.folders)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.defaultUser != null) {
    writer.string(message.defaultUser)
    writer.byte(26)
  }
  if (message.users) for (let at = message.users.length - 1; at >= 0; at--) {
    const item = message.users[at] as NonNullable<(typeof message.users)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.features) for (let at = message.features.length - 1; at >= 0; at--) {
    const item = message.features[at] as NonNullable<(typeof message.features)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readAgentAbility(reader: WireReader, end: number): AgentAbility__Output {
  const features: Mutable<AgentAbility__Output['features']> = []
  const users: Mutable<AgentAbility__Output['users']> = []
  let defaultUser: AgentAbility__Output['defaultUser'] | undefined = undefined
  const folders: Mutable<AgentAbility__Output['folders']> = []
  let bindings: AgentAbility__Output['bindings'] | undefined = undefined
  let memoryBytes = '0'
  const data: Mutable<AgentAbility__Output['data']> = []
  let exits: AgentAbility__Output['exits'] | undefined = undefined
  let _defaultUser: AgentAbility__Output['_defaultUser'] | undefined
  let _bindings: AgentAbility__Output['_bindings'] | undefined
  let _exits: AgentAbility__Output['_exits'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: features.push(reader.string()); break
      case 18: users.push(reader.string()); break
      case 26: defaultUser = reader.string(); _defaultUser = 'defaultUser'; break
      case 34: folders.push(reader.string()); break
      case 42: bindings = readAgentBindingList(reader, reader.inner(end)) as AgentAbility__Output['bindings']; _bindings = 'bindings'; break
      case 48: memoryBytes = reader.uint64(); break
      case 58: data.push(reader.string()); break
      case 66: exits = readAgentPathList(reader, reader.inner(end)) as AgentAbility__Output['exits']; _exits = 'exits'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { features, users, defaultUser, folders, bindings, memoryBytes, data, exits, _defaultUser, _bindings, _exits } as AgentAbility__Output
}

function writeAgentAnswer(writer: WireWriter, message: AgentAnswer): void {
  if (message.wallMs != null) {
    if (!writer.uint64(message.wallMs)) writer.byte(0)
    writer.byte(48)
  }
  if (message.exits != null) {
    const before = writer.size
    writeKeptExitList(writer, message.exits)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.usage != null) {
    const before = writer.size
    writeAgentUsageMap(writer, message.usage)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.logs != null) {
    const before = writer.size
    writeAgentLogPage(writer, message.logs)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.error != null) {
    writer.string(message.error)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readAgentAnswer(reader: WireReader, end: number): AgentAnswer__Output {
  let id = ''
  let error: AgentAnswer__Output['error'] | undefined = undefined
  let logs: AgentAnswer__Output['logs'] | undefined = undefined
  let usage: AgentAnswer__Output['usage'] | undefined = undefined
  let exits: AgentAnswer__Output['exits'] | undefined = undefined
  let wallMs: AgentAnswer__Output['wallMs'] | undefined = undefined
  let kind: AgentAnswer__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: error = reader.string(); kind = 'error'; break
      case 26: logs = readAgentLogPage(reader, reader.inner(end)) as AgentAnswer__Output['logs']; kind = 'logs'; break
      case 34: usage = readAgentUsageMap(reader, reader.inner(end)) as AgentAnswer__Output['usage']; kind = 'usage'; break
      case 42: exits = readKeptExitList(reader, reader.inner(end)) as AgentAnswer__Output['exits']; kind = 'exits'; break
      case 48: wallMs = reader.uint64(); kind = 'wallMs'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, error, logs, usage, exits, wallMs, kind } as AgentAnswer__Output
}

function writeAgentArtefact(writer: WireWriter, message: AgentArtefact): void {
  if (message.login != null) {
    writer.string(message.login)
    writer.byte(26)
  }
  if (message.sha256 != null) {
    writer.string(message.sha256)
    writer.byte(18)
  }
  if (message.from?.length) {
    writer.string(message.from)
    writer.byte(10)
  }
}

function readAgentArtefact(reader: WireReader, end: number): AgentArtefact__Output {
  let from = ''
  let sha256: AgentArtefact__Output['sha256'] | undefined = undefined
  let login: AgentArtefact__Output['login'] | undefined = undefined
  let _sha256: AgentArtefact__Output['_sha256'] | undefined
  let _login: AgentArtefact__Output['_login'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: from = reader.string(); break
      case 18: sha256 = reader.string(); _sha256 = 'sha256'; break
      case 26: login = reader.string(); _login = 'login'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { from, sha256, login, _sha256, _login } as AgentArtefact__Output
}

function writeAgentAsk(writer: WireWriter, message: AgentAsk): void {
  if (message.question != null) {
    const before = writer.size
    writeAgentQuestion(writer, message.question)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readAgentAsk(reader: WireReader, end: number): AgentAsk__Output {
  let id = ''
  let question: AgentAsk__Output['question'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: question = readAgentQuestion(reader, reader.inner(end)) as AgentAsk__Output['question']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, question } as AgentAsk__Output
}

function writeAgentBinding(writer: WireWriter, message: AgentBinding): void {
  if (message.roles) for (let at = message.roles.length - 1; at >= 0; at--) {
    const item = message.roles[at] as NonNullable<(typeof message.roles)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (AgentBinding_KindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
}

function readAgentBinding(reader: WireReader, end: number): AgentBinding__Output {
  let kind: AgentBinding__Output['kind'] | undefined = 'KIND_UNSPECIFIED'
  let name = ''
  const roles: Mutable<AgentBinding__Output['roles']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: kind = AgentBinding_KindOf(reader.varint()) as AgentBinding__Output['kind']; break
      case 18: name = reader.string(); break
      case 26: roles.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, name, roles } as AgentBinding__Output
}

function writeAgentBindingList(writer: WireWriter, message: AgentBindingList): void {
  if (message.items) for (let at = message.items.length - 1; at >= 0; at--) {
    const item = message.items[at] as NonNullable<(typeof message.items)[number]>
    const before = writer.size
    writeAgentBinding(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentBindingList(reader: WireReader, end: number): AgentBindingList__Output {
  const items: Mutable<AgentBindingList__Output['items']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: items.push(readAgentBinding(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as AgentBindingList__Output
}

function writeAgentDrain(writer: WireWriter, message: AgentDrain): void {
  if (message.why?.length) {
    writer.string(message.why)
    writer.byte(26)
  }
  if (message.session?.length) {
    writer.string(message.session)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readAgentDrain(reader: WireReader, end: number): AgentDrain__Output {
  let path = ''
  let session = ''
  let why = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: session = reader.string(); break
      case 26: why = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, session, why } as AgentDrain__Output
}

function writeAgentEndedSession(writer: WireWriter, message: AgentEndedSession): void {
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.wasAsked) {
    writer.byte(message.wasAsked ? 1 : 0)
    writer.byte(16)
  }
  if (message.session?.length) {
    writer.string(message.session)
    writer.byte(10)
  }
}

function readAgentEndedSession(reader: WireReader, end: number): AgentEndedSession__Output {
  let session = ''
  let wasAsked = false
  let reason = ''
  let cause: AgentEndedSession__Output['cause'] | undefined = undefined
  let _cause: AgentEndedSession__Output['_cause'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: session = reader.string(); break
      case 16: wasAsked = reader.boolean(); break
      case 26: reason = reader.string(); break
      case 34: cause = readProcessCause(reader, reader.inner(end)) as AgentEndedSession__Output['cause']; _cause = 'cause'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { session, wasAsked, reason, cause, _cause } as AgentEndedSession__Output
}

function writeAgentEnvSecrets(writer: WireWriter, message: AgentEnvSecrets): void {
  if (message.error != null) {
    writer.string(message.error)
    writer.byte(26)
  }
  if (message.values) for (const [key, item] of Object.entries(message.values).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(10)
  }
}

function readAgentEnvSecrets(reader: WireReader, end: number): AgentEnvSecrets__Output {
  let version = ''
  const values: Mutable<AgentEnvSecrets__Output['values']> = {}
  let error: AgentEnvSecrets__Output['error'] | undefined = undefined
  let _error: AgentEnvSecrets__Output['_error'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: version = reader.string(); break
      case 18: readEntry(reader, reader.inner(end), values); break
      case 26: error = reader.string(); _error = 'error'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { version, values, error, _error } as AgentEnvSecrets__Output
}

function writeAgentExit(writer: WireWriter, message: AgentExit): void {
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.ageMs != null) {
    if (!writer.uint64(message.ageMs)) writer.byte(0)
    writer.byte(24)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(18)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(8)
}

function readAgentExit(reader: WireReader, end: number): AgentExit__Output {
  let wallMs = '0'
  let reason = ''
  let ageMs: AgentExit__Output['ageMs'] | undefined = undefined
  let cause: AgentExit__Output['cause'] | undefined = undefined
  let _ageMs: AgentExit__Output['_ageMs'] | undefined
  let _cause: AgentExit__Output['_cause'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: wallMs = reader.uint64(); break
      case 18: reason = reader.string(); break
      case 24: ageMs = reader.uint64(); _ageMs = 'ageMs'; break
      case 34: cause = readProcessCause(reader, reader.inner(end)) as AgentExit__Output['cause']; _cause = 'cause'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { wallMs, reason, ageMs, cause, _ageMs, _cause } as AgentExit__Output
}

function writeAgentFetched(writer: WireWriter, message: AgentFetched): void {
  if (message.error != null) {
    writer.string(message.error)
    writer.byte(34)
  }
  if (message.isForRole != null) {
    writer.byte(message.isForRole ? 1 : 0)
    writer.byte(24)
  }
  if (message.isForUser != null) {
    writer.byte(message.isForUser ? 1 : 0)
    writer.byte(16)
  }
  if (message.artefact != null) {
    const before = writer.size
    writeAgentWantedArtefact(writer, message.artefact)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentFetched(reader: WireReader, end: number): AgentFetched__Output {
  let artefact: AgentFetched__Output['artefact'] | undefined = null
  let isForUser: AgentFetched__Output['isForUser'] | undefined = undefined
  let isForRole: AgentFetched__Output['isForRole'] | undefined = undefined
  let error: AgentFetched__Output['error'] | undefined = undefined
  let _isForUser: AgentFetched__Output['_isForUser'] | undefined
  let _isForRole: AgentFetched__Output['_isForRole'] | undefined
  let _error: AgentFetched__Output['_error'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: artefact = readAgentWantedArtefact(reader, reader.inner(end)) as AgentFetched__Output['artefact']; break
      case 16: isForUser = reader.boolean(); _isForUser = 'isForUser'; break
      case 24: isForRole = reader.boolean(); _isForRole = 'isForRole'; break
      case 34: error = reader.string(); _error = 'error'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { artefact, isForUser, isForRole, error, _isForUser, _isForRole, _error } as AgentFetched__Output
}

function writeAgentFollow(writer: WireWriter, message: AgentFollow): void {
  if (message.runs) for (let at = message.runs.length - 1; at >= 0; at--) {
    const item = message.runs[at] as NonNullable<(typeof message.runs)[number]>
    const before = writer.size
    writeAgentJobRun(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.features) for (let at = message.features.length - 1; at >= 0; at--) {
    const item = message.features[at] as NonNullable<(typeof message.features)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.follows) for (let at = message.follows.length - 1; at >= 0; at--) {
    const item = message.follows[at] as NonNullable<(typeof message.follows)[number]>
    const before = writer.size
    writeAgentOrder(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentFollow(reader: WireReader, end: number): AgentFollow__Output {
  const follows: Mutable<AgentFollow__Output['follows']> = []
  const features: Mutable<AgentFollow__Output['features']> = []
  const runs: Mutable<AgentFollow__Output['runs']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: follows.push(readAgentOrder(reader, reader.inner(end))); break
      case 18: features.push(reader.string()); break
      case 26: runs.push(readAgentJobRun(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { follows, features, runs } as AgentFollow__Output
}

function writeAgentHighMemory(writer: WireWriter, message: AgentHighMemory): void {
  if (message.limitBytes != null && writer.uint64(message.limitBytes)) writer.byte(16)
  if (message.usedBytes != null && writer.uint64(message.usedBytes)) writer.byte(8)
}

function readAgentHighMemory(reader: WireReader, end: number): AgentHighMemory__Output {
  let usedBytes = '0'
  let limitBytes = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: usedBytes = reader.uint64(); break
      case 16: limitBytes = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { usedBytes, limitBytes } as AgentHighMemory__Output
}

function writeAgentHolder(writer: WireWriter, message: AgentHolder): void {
  if (message.stopsUnhealthy != null) {
    writer.byte(message.stopsUnhealthy ? 1 : 0)
    writer.byte(48)
  }
  if (message.slot != null) {
    const before = writer.size
    writeAgentHolderSlot(writer, message.slot)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AgentHolder_StateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(32)
    }
  }
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(24)
  }
  if (message.machine?.length) {
    writer.string(message.machine)
    writer.byte(18)
  }
  if (message.session?.length) {
    writer.string(message.session)
    writer.byte(10)
  }
}

function readAgentHolder(reader: WireReader, end: number): AgentHolder__Output {
  let session = ''
  let machine = ''
  let pid = 0
  let state: AgentHolder__Output['state'] | undefined = 'STATE_UNSPECIFIED'
  let slot: AgentHolder__Output['slot'] | undefined = undefined
  let stopsUnhealthy: AgentHolder__Output['stopsUnhealthy'] | undefined = undefined
  let _slot: AgentHolder__Output['_slot'] | undefined
  let _stopsUnhealthy: AgentHolder__Output['_stopsUnhealthy'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: session = reader.string(); break
      case 18: machine = reader.string(); break
      case 24: pid = reader.varint(); break
      case 32: state = AgentHolder_StateOf(reader.varint()) as AgentHolder__Output['state']; break
      case 42: slot = readAgentHolderSlot(reader, reader.inner(end)) as AgentHolder__Output['slot']; _slot = 'slot'; break
      case 48: stopsUnhealthy = reader.boolean(); _stopsUnhealthy = 'stopsUnhealthy'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { session, machine, pid, state, slot, stopsUnhealthy, _slot, _stopsUnhealthy } as AgentHolder__Output
}

function writeAgentHolderSlot(writer: WireWriter, message: AgentHolderSlot): void {
  if (message.incarnation?.length) {
    writer.string(message.incarnation)
    writer.byte(34)
  }
  if (message.of) {
    writer.varint(message.of >>> 0)
    writer.byte(24)
  }
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(16)
  if (message.number) {
    writer.varint(message.number >>> 0)
    writer.byte(8)
  }
}

function readAgentHolderSlot(reader: WireReader, end: number): AgentHolderSlot__Output {
  let number = 0
  let epoch = '0'
  let of = 0
  let incarnation = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: number = reader.varint(); break
      case 16: epoch = reader.uint64(); break
      case 24: of = reader.varint(); break
      case 34: incarnation = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { number, epoch, of, incarnation } as AgentHolderSlot__Output
}

function writeAgentInventory(writer: WireWriter, message: AgentInventory): void {
  if (message.trials != null) {
    const before = writer.size
    writeAgentTrialList(writer, message.trials)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.fetch) for (let at = message.fetch.length - 1; at >= 0; at--) {
    const item = message.fetch[at] as NonNullable<(typeof message.fetch)[number]>
    const before = writer.size
    writeAgentWantedArtefact(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.roles) for (let at = message.roles.length - 1; at >= 0; at--) {
    const item = message.roles[at] as NonNullable<(typeof message.roles)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.paths) for (let at = message.paths.length - 1; at >= 0; at--) {
    const item = message.paths[at] as NonNullable<(typeof message.paths)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readAgentInventory(reader: WireReader, end: number): AgentInventory__Output {
  const paths: Mutable<AgentInventory__Output['paths']> = []
  const roles: Mutable<AgentInventory__Output['roles']> = []
  const fetch: Mutable<AgentInventory__Output['fetch']> = []
  let trials: AgentInventory__Output['trials'] | undefined = undefined
  let _trials: AgentInventory__Output['_trials'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: paths.push(reader.string()); break
      case 18: roles.push(reader.string()); break
      case 26: fetch.push(readAgentWantedArtefact(reader, reader.inner(end))); break
      case 34: trials = readAgentTrialList(reader, reader.inner(end)) as AgentInventory__Output['trials']; _trials = 'trials'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { paths, roles, fetch, trials, _trials } as AgentInventory__Output
}

function writeAgentJobReport(writer: WireWriter, message: AgentJobReport): void {
  if (message.unstarted != null) {
    if (!writer.uint64(message.unstarted)) writer.byte(0)
    writer.byte(72)
  }
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.result != null) {
    const number = typeof message.result === 'number' ? message.result : (AgentJobReport_ResultNumbers[message.result] ?? 0)
    {
      writer.varint(number)
      writer.byte(56)
    }
  }
  if (message.hasTimedOut != null) {
    writer.byte(message.hasTimedOut ? 1 : 0)
    writer.byte(48)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.endedWallMs != null) {
    if (!writer.uint64(message.endedWallMs)) writer.byte(0)
    writer.byte(32)
  }
  if (message.startedWallMs != null && writer.uint64(message.startedWallMs)) writer.byte(24)
  if (message.failures != null && writer.uint64(message.failures)) writer.byte(16)
  if (message.attempts != null && writer.uint64(message.attempts)) writer.byte(8)
}

function readAgentJobReport(reader: WireReader, end: number): AgentJobReport__Output {
  let attempts = '0'
  let failures = '0'
  let startedWallMs = '0'
  let endedWallMs: AgentJobReport__Output['endedWallMs'] | undefined = undefined
  let reason = ''
  let hasTimedOut: AgentJobReport__Output['hasTimedOut'] | undefined = undefined
  let result: AgentJobReport__Output['result'] | undefined = undefined
  let cause: AgentJobReport__Output['cause'] | undefined = undefined
  let unstarted: AgentJobReport__Output['unstarted'] | undefined = undefined
  let _endedWallMs: AgentJobReport__Output['_endedWallMs'] | undefined
  let _hasTimedOut: AgentJobReport__Output['_hasTimedOut'] | undefined
  let _result: AgentJobReport__Output['_result'] | undefined
  let _cause: AgentJobReport__Output['_cause'] | undefined
  let _unstarted: AgentJobReport__Output['_unstarted'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: attempts = reader.uint64(); break
      case 16: failures = reader.uint64(); break
      case 24: startedWallMs = reader.uint64(); break
      case 32: endedWallMs = reader.uint64(); _endedWallMs = 'endedWallMs'; break
      case 42: reason = reader.string(); break
      case 48: hasTimedOut = reader.boolean(); _hasTimedOut = 'hasTimedOut'; break
      case 56: result = AgentJobReport_ResultOf(reader.varint()) as AgentJobReport__Output['result']; _result = 'result'; break
      case 66: cause = readProcessCause(reader, reader.inner(end)) as AgentJobReport__Output['cause']; _cause = 'cause'; break
      case 72: unstarted = reader.uint64(); _unstarted = 'unstarted'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { attempts, failures, startedWallMs, endedWallMs, reason, hasTimedOut, result, cause, unstarted, _endedWallMs, _hasTimedOut, _result, _cause, _unstarted } as AgentJobReport__Output
}

function writeAgentJobRules(writer: WireWriter, message: AgentJobRules): void {
  if (message.retryForMs != null) {
    writer.double(message.retryForMs)
    writer.byte(25)
  }
  if (message.retries != null) {
    if (!writer.uint64(message.retries)) writer.byte(0)
    writer.byte(16)
  }
  if (message.timeoutMs != null) {
    if (!writer.uint64(message.timeoutMs)) writer.byte(0)
    writer.byte(8)
  }
}

function readAgentJobRules(reader: WireReader, end: number): AgentJobRules__Output {
  let timeoutMs: AgentJobRules__Output['timeoutMs'] | undefined = undefined
  let retries: AgentJobRules__Output['retries'] | undefined = undefined
  let retryForMs: AgentJobRules__Output['retryForMs'] | undefined = undefined
  let _timeoutMs: AgentJobRules__Output['_timeoutMs'] | undefined
  let _retries: AgentJobRules__Output['_retries'] | undefined
  let _retryForMs: AgentJobRules__Output['_retryForMs'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: timeoutMs = reader.uint64(); _timeoutMs = 'timeoutMs'; break
      case 16: retries = reader.uint64(); _retries = 'retries'; break
      case 25: retryForMs = reader.double(); _retryForMs = 'retryForMs'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { timeoutMs, retries, retryForMs, _timeoutMs, _retries, _retryForMs } as AgentJobRules__Output
}

function writeAgentJobRun(writer: WireWriter, message: AgentJobRun): void {
  if (message.generation != null && writer.uint64(message.generation)) writer.byte(16)
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readAgentJobRun(reader: WireReader, end: number): AgentJobRun__Output {
  let path = ''
  let generation = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 16: generation = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, generation } as AgentJobRun__Output
}

function writeAgentLogin(writer: WireWriter, message: AgentLogin): void {
  if (message.login != null) {
    writer.string(message.login)
    writer.byte(18)
  }
  if (message.from?.length) {
    writer.string(message.from)
    writer.byte(10)
  }
}

function readAgentLogin(reader: WireReader, end: number): AgentLogin__Output {
  let from = ''
  let login: AgentLogin__Output['login'] | undefined = undefined
  let _login: AgentLogin__Output['_login'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: from = reader.string(); break
      case 18: login = reader.string(); _login = 'login'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { from, login, _login } as AgentLogin__Output
}

function writeAgentLoginAnswer(writer: WireWriter, message: AgentLoginAnswer): void {
  if (message.error != null) {
    writer.string(message.error)
    writer.byte(18)
  }
  if (message.login != null) {
    writer.string(message.login)
    writer.byte(10)
  }
}

function readAgentLoginAnswer(reader: WireReader, end: number): AgentLoginAnswer__Output {
  let login: AgentLoginAnswer__Output['login'] | undefined = undefined
  let error: AgentLoginAnswer__Output['error'] | undefined = undefined
  let kind: AgentLoginAnswer__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: login = reader.string(); kind = 'login'; break
      case 18: error = reader.string(); kind = 'error'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { login, error, kind } as AgentLoginAnswer__Output
}

function writeAgentLogLimits(writer: WireWriter, message: AgentLogLimits): void {
  if (message.keep != null) {
    if (!writer.uint64(message.keep)) writer.byte(0)
    writer.byte(16)
  }
  if (message.size != null) {
    if (!writer.uint64(message.size)) writer.byte(0)
    writer.byte(8)
  }
}

function readAgentLogLimits(reader: WireReader, end: number): AgentLogLimits__Output {
  let size: AgentLogLimits__Output['size'] | undefined = undefined
  let keep: AgentLogLimits__Output['keep'] | undefined = undefined
  let _size: AgentLogLimits__Output['_size'] | undefined
  let _keep: AgentLogLimits__Output['_keep'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: size = reader.uint64(); _size = 'size'; break
      case 16: keep = reader.uint64(); _keep = 'keep'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { size, keep, _size, _keep } as AgentLogLimits__Output
}

function writeAgentLogPage(writer: WireWriter, message: AgentLogPage): void {
  if (message.more) {
    writer.byte(message.more ? 1 : 0)
    writer.byte(24)
  }
  if (message.cursor?.length) {
    writer.string(message.cursor)
    writer.byte(18)
  }
  if (message.text?.length) {
    writer.bytes(message.text)
    writer.byte(10)
  }
}

function readAgentLogPage(reader: WireReader, end: number): AgentLogPage__Output {
  let text: Buffer = noBytes
  let cursor = ''
  let more = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: text = reader.bytes(); break
      case 18: cursor = reader.string(); break
      case 24: more = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { text, cursor, more } as AgentLogPage__Output
}

function writeAgentMessage(writer: WireWriter, message: AgentMessage): void {
  if (message.ask != null) {
    const before = writer.size
    writeAgentAsk(writer, message.ask)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.secrets != null) {
    const before = writer.size
    writeAgentSecrets(writer, message.secrets)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.inventory != null) {
    const before = writer.size
    writeAgentInventory(writer, message.inventory)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.order != null) {
    const before = writer.size
    writeAgentOrder(writer, message.order)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentMessage(reader: WireReader, end: number): AgentMessage__Output {
  let order: AgentMessage__Output['order'] | undefined = undefined
  let inventory: AgentMessage__Output['inventory'] | undefined = undefined
  let secrets: AgentMessage__Output['secrets'] | undefined = undefined
  let ask: AgentMessage__Output['ask'] | undefined = undefined
  let kind: AgentMessage__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: order = readAgentOrder(reader, reader.inner(end)) as AgentMessage__Output['order']; kind = 'order'; break
      case 18: inventory = readAgentInventory(reader, reader.inner(end)) as AgentMessage__Output['inventory']; kind = 'inventory'; break
      case 26: secrets = readAgentSecrets(reader, reader.inner(end)) as AgentMessage__Output['secrets']; kind = 'secrets'; break
      case 34: ask = readAgentAsk(reader, reader.inner(end)) as AgentMessage__Output['ask']; kind = 'ask'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { order, inventory, secrets, ask, kind } as AgentMessage__Output
}

function writeAgentOrder(writer: WireWriter, message: AgentOrder): void {
  if (message.secrets != null) {
    const before = writer.size
    writeAgentEnvSecrets(writer, message.secrets)
    writer.varint(writer.size - before)
    writer.varint(154)
  }
  if (message.startsInSlot != null) {
    writer.byte(message.startsInSlot ? 1 : 0)
    writer.varint(144)
  }
  if (message.takesCompanion != null) {
    writer.byte(message.takesCompanion ? 1 : 0)
    writer.varint(136)
  }
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.varint(130)
  }
  if (message.wantsStack != null) {
    writer.byte(message.wantsStack ? 1 : 0)
    writer.byte(120)
  }
  if (message.storeEpoch != null) {
    if (!writer.uint64(message.storeEpoch)) writer.byte(0)
    writer.byte(112)
  }
  if (message.pin != null) {
    const number = typeof message.pin === 'number' ? message.pin : (AgentOrder_PinNumbers[message.pin] ?? 0)
    {
      writer.varint(number)
      writer.byte(104)
    }
  }
  if (message.holder != null) {
    const before = writer.size
    writeAgentHolder(writer, message.holder)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.why?.length) {
    writer.string(message.why)
    writer.byte(90)
  }
  if (message.stopMs != null && writer.uint64(message.stopMs)) writer.byte(80)
  if (message.startMs != null && writer.uint64(message.startMs)) writer.byte(72)
  if (message.hasSlots) {
    writer.byte(message.hasSlots ? 1 : 0)
    writer.byte(64)
  }
  if (message.job != null) {
    const before = writer.size
    writeAgentJobRules(writer, message.job)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.isJob) {
    writer.byte(message.isJob ? 1 : 0)
    writer.byte(48)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(40)
  if (message.program != null) {
    const before = writer.size
    writeAgentProgram(writer, message.program)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.generation != null && writer.uint64(message.generation)) writer.byte(24)
  if (message.want != null) {
    const number = typeof message.want === 'number' ? message.want : (AgentOrder_WantNumbers[message.want] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(16)
    }
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readAgentOrder(reader: WireReader, end: number): AgentOrder__Output {
  let path = ''
  let want: AgentOrder__Output['want'] | undefined = 'WANT_UNSPECIFIED'
  let generation = '0'
  let program: AgentOrder__Output['program'] | undefined = null
  let revision = '0'
  let isJob = false
  let job: AgentOrder__Output['job'] | undefined = undefined
  let hasSlots = false
  let startMs = '0'
  let stopMs = '0'
  let why = ''
  let holder: AgentOrder__Output['holder'] | undefined = undefined
  let pin: AgentOrder__Output['pin'] | undefined = undefined
  let storeEpoch: AgentOrder__Output['storeEpoch'] | undefined = undefined
  let wantsStack: AgentOrder__Output['wantsStack'] | undefined = undefined
  let cause: AgentOrder__Output['cause'] | undefined = undefined
  let takesCompanion: AgentOrder__Output['takesCompanion'] | undefined = undefined
  let startsInSlot: AgentOrder__Output['startsInSlot'] | undefined = undefined
  let secrets: AgentOrder__Output['secrets'] | undefined = undefined
  let _job: AgentOrder__Output['_job'] | undefined
  let _holder: AgentOrder__Output['_holder'] | undefined
  let _pin: AgentOrder__Output['_pin'] | undefined
  let _storeEpoch: AgentOrder__Output['_storeEpoch'] | undefined
  let _wantsStack: AgentOrder__Output['_wantsStack'] | undefined
  let _cause: AgentOrder__Output['_cause'] | undefined
  let _takesCompanion: AgentOrder__Output['_takesCompanion'] | undefined
  let _startsInSlot: AgentOrder__Output['_startsInSlot'] | undefined
  let _secrets: AgentOrder__Output['_secrets'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 16: want = AgentOrder_WantOf(reader.varint()) as AgentOrder__Output['want']; break
      case 24: generation = reader.uint64(); break
      case 34: program = readAgentProgram(reader, reader.inner(end)) as AgentOrder__Output['program']; break
      case 40: revision = reader.uint64(); break
      case 48: isJob = reader.boolean(); break
      case 58: job = readAgentJobRules(reader, reader.inner(end)) as AgentOrder__Output['job']; _job = 'job'; break
      case 64: hasSlots = reader.boolean(); break
      case 72: startMs = reader.uint64(); break
      case 80: stopMs = reader.uint64(); break
      case 90: why = reader.string(); break
      case 98: holder = readAgentHolder(reader, reader.inner(end)) as AgentOrder__Output['holder']; _holder = 'holder'; break
      case 104: pin = AgentOrder_PinOf(reader.varint()) as AgentOrder__Output['pin']; _pin = 'pin'; break
      case 112: storeEpoch = reader.uint64(); _storeEpoch = 'storeEpoch'; break
      case 120: wantsStack = reader.boolean(); _wantsStack = 'wantsStack'; break
      case 130: cause = readProcessCause(reader, reader.inner(end)) as AgentOrder__Output['cause']; _cause = 'cause'; break
      case 136: takesCompanion = reader.boolean(); _takesCompanion = 'takesCompanion'; break
      case 144: startsInSlot = reader.boolean(); _startsInSlot = 'startsInSlot'; break
      case 154: secrets = readAgentEnvSecrets(reader, reader.inner(end)) as AgentOrder__Output['secrets']; _secrets = 'secrets'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, want, generation, program, revision, isJob, job, hasSlots, startMs, stopMs, why, holder, pin, storeEpoch, wantsStack, cause, takesCompanion, startsInSlot, secrets, _job, _holder, _pin, _storeEpoch, _wantsStack, _cause, _takesCompanion, _startsInSlot, _secrets } as AgentOrder__Output
}

function writeAgentPathList(writer: WireWriter, message: AgentPathList): void {
  if (message.items) for (let at = message.items.length - 1; at >= 0; at--) {
    const item = message.items[at] as NonNullable<(typeof message.items)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readAgentPathList(reader: WireReader, end: number): AgentPathList__Output {
  const items: Mutable<AgentPathList__Output['items']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: items.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as AgentPathList__Output
}

function writeAgentProgram(writer: WireWriter, message: AgentProgram): void {
  if (message.metrics != null) {
    writer.string(message.metrics)
    writer.varint(242)
  }
  if (message.init != null) {
    const before = writer.size
    writeScalarList(writer, message.init)
    writer.varint(writer.size - before)
    writer.varint(146)
  }
  if (message.verify != null) {
    const before = writer.size
    writeScalarList(writer, message.verify)
    writer.varint(writer.size - before)
    writer.varint(138)
  }
  if (message.logs != null) {
    const before = writer.size
    writeAgentLogLimits(writer, message.logs)
    writer.varint(writer.size - before)
    writer.varint(130)
  }
  if (message.limits != null) {
    const before = writer.size
    writeAgentProgramLimits(writer, message.limits)
    writer.varint(writer.size - before)
    writer.byte(122)
  }
  if (message.version != null) {
    writer.string(message.version)
    writer.byte(114)
  }
  if (message.pprof != null) {
    writer.string(message.pprof)
    writer.byte(106)
  }
  if (message.check != null) {
    const before = writer.size
    writeScalarList(writer, message.check)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.onChange != null) {
    const number = typeof message.onChange === 'number' ? message.onChange : (AgentProgram_OnChangeNumbers[message.onChange] ?? 0)
    {
      writer.varint(number)
      writer.byte(88)
    }
  }
  if (message.stopSignal != null) {
    writer.string(message.stopSignal)
    writer.byte(82)
  }
  if (message.signal != null) {
    writer.string(message.signal)
    writer.byte(74)
  }
  if (message.render != null) {
    const before = writer.size
    writeTextMap(writer, message.render)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.up != null) {
    writer.string(message.up)
    writer.byte(58)
  }
  if (message.ports != null) {
    const before = writer.size
    writeScalarMap(writer, message.ports)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.env != null) {
    const before = writer.size
    writeScalarMap(writer, message.env)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.data != null) {
    writer.byte(message.data ? 1 : 0)
    writer.byte(32)
  }
  if (message.user != null) {
    writer.string(message.user)
    writer.byte(26)
  }
  if (message.artefact != null) {
    const before = writer.size
    writeAgentArtefact(writer, message.artefact)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.command) for (let at = message.command.length - 1; at >= 0; at--) {
    const item = message.command[at] as NonNullable<(typeof message.command)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readAgentProgram(reader: WireReader, end: number): AgentProgram__Output {
  const command: Mutable<AgentProgram__Output['command']> = []
  let artefact: AgentProgram__Output['artefact'] | undefined = undefined
  let user: AgentProgram__Output['user'] | undefined = undefined
  let data: AgentProgram__Output['data'] | undefined = undefined
  let env: AgentProgram__Output['env'] | undefined = undefined
  let ports: AgentProgram__Output['ports'] | undefined = undefined
  let up: AgentProgram__Output['up'] | undefined = undefined
  let render: AgentProgram__Output['render'] | undefined = undefined
  let signal: AgentProgram__Output['signal'] | undefined = undefined
  let stopSignal: AgentProgram__Output['stopSignal'] | undefined = undefined
  let onChange: AgentProgram__Output['onChange'] | undefined = undefined
  let check: AgentProgram__Output['check'] | undefined = undefined
  let pprof: AgentProgram__Output['pprof'] | undefined = undefined
  let version: AgentProgram__Output['version'] | undefined = undefined
  let limits: AgentProgram__Output['limits'] | undefined = undefined
  let logs: AgentProgram__Output['logs'] | undefined = undefined
  let verify: AgentProgram__Output['verify'] | undefined = undefined
  let init: AgentProgram__Output['init'] | undefined = undefined
  let metrics: AgentProgram__Output['metrics'] | undefined = undefined
  let _artefact: AgentProgram__Output['_artefact'] | undefined
  let _user: AgentProgram__Output['_user'] | undefined
  let _data: AgentProgram__Output['_data'] | undefined
  let _env: AgentProgram__Output['_env'] | undefined
  let _ports: AgentProgram__Output['_ports'] | undefined
  let _up: AgentProgram__Output['_up'] | undefined
  let _render: AgentProgram__Output['_render'] | undefined
  let _signal: AgentProgram__Output['_signal'] | undefined
  let _stopSignal: AgentProgram__Output['_stopSignal'] | undefined
  let _onChange: AgentProgram__Output['_onChange'] | undefined
  let _check: AgentProgram__Output['_check'] | undefined
  let _pprof: AgentProgram__Output['_pprof'] | undefined
  let _version: AgentProgram__Output['_version'] | undefined
  let _limits: AgentProgram__Output['_limits'] | undefined
  let _logs: AgentProgram__Output['_logs'] | undefined
  let _verify: AgentProgram__Output['_verify'] | undefined
  let _init: AgentProgram__Output['_init'] | undefined
  let _metrics: AgentProgram__Output['_metrics'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: command.push(reader.string()); break
      case 18: artefact = readAgentArtefact(reader, reader.inner(end)) as AgentProgram__Output['artefact']; _artefact = 'artefact'; break
      case 26: user = reader.string(); _user = 'user'; break
      case 32: data = reader.boolean(); _data = 'data'; break
      case 42: env = readScalarMap(reader, reader.inner(end)) as AgentProgram__Output['env']; _env = 'env'; break
      case 50: ports = readScalarMap(reader, reader.inner(end)) as AgentProgram__Output['ports']; _ports = 'ports'; break
      case 58: up = reader.string(); _up = 'up'; break
      case 66: render = readTextMap(reader, reader.inner(end)) as AgentProgram__Output['render']; _render = 'render'; break
      case 74: signal = reader.string(); _signal = 'signal'; break
      case 82: stopSignal = reader.string(); _stopSignal = 'stopSignal'; break
      case 88: onChange = AgentProgram_OnChangeOf(reader.varint()) as AgentProgram__Output['onChange']; _onChange = 'onChange'; break
      case 98: check = readScalarList(reader, reader.inner(end)) as AgentProgram__Output['check']; _check = 'check'; break
      case 106: pprof = reader.string(); _pprof = 'pprof'; break
      case 114: version = reader.string(); _version = 'version'; break
      case 122: limits = readAgentProgramLimits(reader, reader.inner(end)) as AgentProgram__Output['limits']; _limits = 'limits'; break
      case 130: logs = readAgentLogLimits(reader, reader.inner(end)) as AgentProgram__Output['logs']; _logs = 'logs'; break
      case 138: verify = readScalarList(reader, reader.inner(end)) as AgentProgram__Output['verify']; _verify = 'verify'; break
      case 146: init = readScalarList(reader, reader.inner(end)) as AgentProgram__Output['init']; _init = 'init'; break
      case 242: metrics = reader.string(); _metrics = 'metrics'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { command, artefact, user, data, env, ports, up, render, signal, stopSignal, onChange, check, pprof, version, limits, logs, verify, init, metrics, _artefact, _user, _data, _env, _ports, _up, _render, _signal, _stopSignal, _onChange, _check, _pprof, _version, _limits, _logs, _verify, _init, _metrics } as AgentProgram__Output
}

function writeAgentProgramLimits(writer: WireWriter, message: AgentProgramLimits): void {
  if (message.openFiles != null) {
    if (!writer.uint64(message.openFiles)) writer.byte(0)
    writer.byte(16)
  }
  if (message.memory != null) {
    if (!writer.uint64(message.memory)) writer.byte(0)
    writer.byte(8)
  }
}

function readAgentProgramLimits(reader: WireReader, end: number): AgentProgramLimits__Output {
  let memory: AgentProgramLimits__Output['memory'] | undefined = undefined
  let openFiles: AgentProgramLimits__Output['openFiles'] | undefined = undefined
  let _memory: AgentProgramLimits__Output['_memory'] | undefined
  let _openFiles: AgentProgramLimits__Output['_openFiles'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: memory = reader.uint64(); _memory = 'memory'; break
      case 16: openFiles = reader.uint64(); _openFiles = 'openFiles'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { memory, openFiles, _memory, _openFiles } as AgentProgramLimits__Output
}

function writeAgentQuestion(writer: WireWriter, message: AgentQuestion): void {
  if (message.cursor != null) {
    writer.string(message.cursor)
    writer.byte(34)
  }
  if (message.lines != null) {
    if (!writer.uint64(message.lines)) writer.byte(0)
    writer.byte(24)
  }
  if (message.path != null) {
    writer.string(message.path)
    writer.byte(18)
  }
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (AgentQuestion_KindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
}

function readAgentQuestion(reader: WireReader, end: number): AgentQuestion__Output {
  let kind: AgentQuestion__Output['kind'] | undefined = 'KIND_UNSPECIFIED'
  let path: AgentQuestion__Output['path'] | undefined = undefined
  let lines: AgentQuestion__Output['lines'] | undefined = undefined
  let cursor: AgentQuestion__Output['cursor'] | undefined = undefined
  let _path: AgentQuestion__Output['_path'] | undefined
  let _lines: AgentQuestion__Output['_lines'] | undefined
  let _cursor: AgentQuestion__Output['_cursor'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: kind = AgentQuestion_KindOf(reader.varint()) as AgentQuestion__Output['kind']; break
      case 18: path = reader.string(); _path = 'path'; break
      case 24: lines = reader.uint64(); _lines = 'lines'; break
      case 34: cursor = reader.string(); _cursor = 'cursor'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, path, lines, cursor, _path, _lines, _cursor } as AgentQuestion__Output
}

function writeAgentReport(writer: WireWriter, message: AgentReport): void {
  if (message.trials) for (let at = message.trials.length - 1; at >= 0; at--) {
    const item = message.trials[at] as NonNullable<(typeof message.trials)[number]>
    const before = writer.size
    writeAgentTrialResult(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.ability != null) {
    const before = writer.size
    writeAgentAbility(writer, message.ability)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.fetched) for (let at = message.fetched.length - 1; at >= 0; at--) {
    const item = message.fetched[at] as NonNullable<(typeof message.fetched)[number]>
    const before = writer.size
    writeAgentFetched(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.runs) for (let at = message.runs.length - 1; at >= 0; at--) {
    const item = message.runs[at] as NonNullable<(typeof message.runs)[number]>
    const before = writer.size
    writeAgentRun(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentReport(reader: WireReader, end: number): AgentReport__Output {
  const runs: Mutable<AgentReport__Output['runs']> = []
  const fetched: Mutable<AgentReport__Output['fetched']> = []
  let ability: AgentReport__Output['ability'] | undefined = undefined
  const trials: Mutable<AgentReport__Output['trials']> = []
  let _ability: AgentReport__Output['_ability'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: runs.push(readAgentRun(reader, reader.inner(end))); break
      case 18: fetched.push(readAgentFetched(reader, reader.inner(end))); break
      case 26: ability = readAgentAbility(reader, reader.inner(end)) as AgentReport__Output['ability']; _ability = 'ability'; break
      case 34: trials.push(readAgentTrialResult(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { runs, fetched, ability, trials, _ability } as AgentReport__Output
}

function writeAgentRun(writer: WireWriter, message: AgentRun): void {
  if (message.secretsVersion != null) {
    writer.string(message.secretsVersion)
    writer.varint(178)
  }
  if (message.slotHeir != null) {
    const before = writer.size
    writeAgentSlotHeir(writer, message.slotHeir)
    writer.varint(writer.size - before)
    writer.varint(170)
  }
  if (message.highMemory != null) {
    const before = writer.size
    writeAgentHighMemory(writer, message.highMemory)
    writer.varint(writer.size - before)
    writer.varint(162)
  }
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.varint(154)
  }
  if (message.probeFault != null) {
    writer.string(message.probeFault)
    writer.varint(146)
  }
  if (message.ended != null) {
    const before = writer.size
    writeAgentEndedSession(writer, message.ended)
    writer.varint(writer.size - before)
    writer.varint(138)
  }
  if (message.keysFault != null) {
    writer.string(message.keysFault)
    writer.varint(130)
  }
  if (message.revision != null) {
    if (!writer.uint64(message.revision)) writer.byte(0)
    writer.byte(120)
  }
  if (message.restartFor != null) {
    writer.string(message.restartFor)
    writer.byte(114)
  }
  if (message.job != null) {
    const before = writer.size
    writeAgentJobReport(writer, message.job)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.exits) for (let at = message.exits.length - 1; at >= 0; at--) {
    const item = message.exits[at] as NonNullable<(typeof message.exits)[number]>
    const before = writer.size
    writeAgentExit(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.restarts != null && writer.uint64(message.restarts)) writer.byte(88)
  if (message.credential?.length) {
    writer.string(message.credential)
    writer.byte(82)
  }
  if (message.hasJoined) {
    writer.byte(message.hasJoined ? 1 : 0)
    writer.byte(72)
  }
  if (message.addresses) for (const [key, item] of Object.entries(message.addresses).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(58)
  }
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(48)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.sinceWallMs != null && writer.uint64(message.sinceWallMs)) writer.byte(32)
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AgentRun_StateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(24)
    }
  }
  if (message.generation != null && writer.uint64(message.generation)) writer.byte(16)
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readAgentRun(reader: WireReader, end: number): AgentRun__Output {
  let path = ''
  let generation = '0'
  let state: AgentRun__Output['state'] | undefined = 'STATE_UNSPECIFIED'
  let sinceWallMs = '0'
  let reason = ''
  let pid = 0
  let version = ''
  const addresses: Mutable<AgentRun__Output['addresses']> = {}
  let hasJoined = false
  let credential = ''
  let restarts = '0'
  const exits: Mutable<AgentRun__Output['exits']> = []
  let job: AgentRun__Output['job'] | undefined = undefined
  let restartFor: AgentRun__Output['restartFor'] | undefined = undefined
  let revision: AgentRun__Output['revision'] | undefined = undefined
  let keysFault: AgentRun__Output['keysFault'] | undefined = undefined
  let ended: AgentRun__Output['ended'] | undefined = undefined
  let probeFault: AgentRun__Output['probeFault'] | undefined = undefined
  let cause: AgentRun__Output['cause'] | undefined = undefined
  let highMemory: AgentRun__Output['highMemory'] | undefined = undefined
  let slotHeir: AgentRun__Output['slotHeir'] | undefined = undefined
  let secretsVersion: AgentRun__Output['secretsVersion'] | undefined = undefined
  let _job: AgentRun__Output['_job'] | undefined
  let _restartFor: AgentRun__Output['_restartFor'] | undefined
  let _revision: AgentRun__Output['_revision'] | undefined
  let _keysFault: AgentRun__Output['_keysFault'] | undefined
  let _ended: AgentRun__Output['_ended'] | undefined
  let _probeFault: AgentRun__Output['_probeFault'] | undefined
  let _cause: AgentRun__Output['_cause'] | undefined
  let _highMemory: AgentRun__Output['_highMemory'] | undefined
  let _slotHeir: AgentRun__Output['_slotHeir'] | undefined
  let _secretsVersion: AgentRun__Output['_secretsVersion'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 16: generation = reader.uint64(); break
      case 24: state = AgentRun_StateOf(reader.varint()) as AgentRun__Output['state']; break
      case 32: sinceWallMs = reader.uint64(); break
      case 42: reason = reader.string(); break
      case 48: pid = reader.varint(); break
      case 58: version = reader.string(); break
      case 66: readEntry(reader, reader.inner(end), addresses); break
      case 72: hasJoined = reader.boolean(); break
      case 82: credential = reader.string(); break
      case 88: restarts = reader.uint64(); break
      case 98: exits.push(readAgentExit(reader, reader.inner(end))); break
      case 106: job = readAgentJobReport(reader, reader.inner(end)) as AgentRun__Output['job']; _job = 'job'; break
      case 114: restartFor = reader.string(); _restartFor = 'restartFor'; break
      case 120: revision = reader.uint64(); _revision = 'revision'; break
      case 130: keysFault = reader.string(); _keysFault = 'keysFault'; break
      case 138: ended = readAgentEndedSession(reader, reader.inner(end)) as AgentRun__Output['ended']; _ended = 'ended'; break
      case 146: probeFault = reader.string(); _probeFault = 'probeFault'; break
      case 154: cause = readProcessCause(reader, reader.inner(end)) as AgentRun__Output['cause']; _cause = 'cause'; break
      case 162: highMemory = readAgentHighMemory(reader, reader.inner(end)) as AgentRun__Output['highMemory']; _highMemory = 'highMemory'; break
      case 170: slotHeir = readAgentSlotHeir(reader, reader.inner(end)) as AgentRun__Output['slotHeir']; _slotHeir = 'slotHeir'; break
      case 178: secretsVersion = reader.string(); _secretsVersion = 'secretsVersion'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, generation, state, sinceWallMs, reason, pid, version, addresses, hasJoined, credential, restarts, exits, job, restartFor, revision, keysFault, ended, probeFault, cause, highMemory, slotHeir, secretsVersion, _job, _restartFor, _revision, _keysFault, _ended, _probeFault, _cause, _highMemory, _slotHeir, _secretsVersion } as AgentRun__Output
}

function writeAgentSecrets(writer: WireWriter, message: AgentSecrets): void {
  if (message.values) for (let at = message.values.length - 1; at >= 0; at--) {
    const item = message.values[at] as NonNullable<(typeof message.values)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readAgentSecrets(reader: WireReader, end: number): AgentSecrets__Output {
  let path = ''
  const values: Mutable<AgentSecrets__Output['values']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: values.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, values } as AgentSecrets__Output
}

function writeAgentSlotHeir(writer: WireWriter, message: AgentSlotHeir): void {
  if (message.session?.length) {
    writer.string(message.session)
    writer.byte(18)
  }
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(8)
}

function readAgentSlotHeir(reader: WireReader, end: number): AgentSlotHeir__Output {
  let epoch = '0'
  let session = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: epoch = reader.uint64(); break
      case 18: session = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { epoch, session } as AgentSlotHeir__Output
}

function writeAgentStack(writer: WireWriter, message: AgentStack): void {
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readAgentStack(reader: WireReader, end: number): AgentStack__Output {
  let path = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path } as AgentStack__Output
}

function writeAgentTrial(writer: WireWriter, message: AgentTrial): void {
  if (message.program != null) {
    const before = writer.size
    writeAgentProgram(writer, message.program)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readAgentTrial(reader: WireReader, end: number): AgentTrial__Output {
  let id = ''
  let program: AgentTrial__Output['program'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: program = readAgentProgram(reader, reader.inner(end)) as AgentTrial__Output['program']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, program } as AgentTrial__Output
}

function writeAgentTrialList(writer: WireWriter, message: AgentTrialList): void {
  if (message.items) for (let at = message.items.length - 1; at >= 0; at--) {
    const item = message.items[at] as NonNullable<(typeof message.items)[number]>
    const before = writer.size
    writeAgentTrial(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentTrialList(reader: WireReader, end: number): AgentTrialList__Output {
  const items: Mutable<AgentTrialList__Output['items']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: items.push(readAgentTrial(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as AgentTrialList__Output
}

function writeAgentTrialResult(writer: WireWriter, message: AgentTrialResult): void {
  if (message.taken?.length) {
    const before = writer.size
    for (const item of message.taken.toReversed()) writer.varint(item >>> 0)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.commandFault != null) {
    writer.string(message.commandFault)
    writer.byte(26)
  }
  if (message.fault != null) {
    writer.string(message.fault)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readAgentTrialResult(reader: WireReader, end: number): AgentTrialResult__Output {
  let id = ''
  let fault: AgentTrialResult__Output['fault'] | undefined = undefined
  let commandFault: AgentTrialResult__Output['commandFault'] | undefined = undefined
  const taken: Mutable<AgentTrialResult__Output['taken']> = []
  let _fault: AgentTrialResult__Output['_fault'] | undefined
  let _commandFault: AgentTrialResult__Output['_commandFault'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: fault = reader.string(); _fault = 'fault'; break
      case 26: commandFault = reader.string(); _commandFault = 'commandFault'; break
      case 32: taken.push(reader.varint()); break
      case 34: readPacked(reader, reader.inner(end), taken, () => reader.varint()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, fault, commandFault, taken, _fault, _commandFault } as AgentTrialResult__Output
}

function writeAgentUsage(writer: WireWriter, message: AgentUsage): void {
  if (message.isSuspended != null) {
    writer.byte(message.isSuspended ? 1 : 0)
    writer.byte(32)
  }
  if (message.descriptors) {
    writer.varint(message.descriptors >>> 0)
    writer.byte(24)
  }
  if (message.rssBytes != null && writer.uint64(message.rssBytes)) writer.byte(16)
  if (message.cores != null && message.cores !== 0) {
    writer.double(message.cores)
    writer.byte(9)
  }
}

function readAgentUsage(reader: WireReader, end: number): AgentUsage__Output {
  let cores = 0
  let rssBytes = '0'
  let descriptors = 0
  let isSuspended: AgentUsage__Output['isSuspended'] | undefined = undefined
  let _isSuspended: AgentUsage__Output['_isSuspended'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: cores = reader.double(); break
      case 16: rssBytes = reader.uint64(); break
      case 24: descriptors = reader.varint(); break
      case 32: isSuspended = reader.boolean(); _isSuspended = 'isSuspended'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { cores, rssBytes, descriptors, isSuspended, _isSuspended } as AgentUsage__Output
}

function writeAgentUsageMap(writer: WireWriter, message: AgentUsageMap): void {
  if (message.items) for (const [key, item] of Object.entries(message.items).reverse()) {
    const before = writer.size
    writeAgentUsage(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readAgentUsageMap(reader: WireReader, end: number): AgentUsageMap__Output {
  const items: Mutable<AgentUsageMap__Output['items']> = {}
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: readMessageEntry(reader, reader.inner(end), items, readAgentUsage); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as AgentUsageMap__Output
}

function writeAgentWantedArtefact(writer: WireWriter, message: AgentWantedArtefact): void {
  if (message.version != null) {
    writer.string(message.version)
    writer.byte(58)
  }
  if (message.role != null) {
    writer.string(message.role)
    writer.byte(50)
  }
  if (message.staysFile != null) {
    writer.byte(message.staysFile ? 1 : 0)
    writer.byte(40)
  }
  if (message.user != null) {
    writer.string(message.user)
    writer.byte(34)
  }
  if (message.login != null) {
    writer.string(message.login)
    writer.byte(26)
  }
  if (message.sha256 != null) {
    writer.string(message.sha256)
    writer.byte(18)
  }
  if (message.from?.length) {
    writer.string(message.from)
    writer.byte(10)
  }
}

function readAgentWantedArtefact(reader: WireReader, end: number): AgentWantedArtefact__Output {
  let from = ''
  let sha256: AgentWantedArtefact__Output['sha256'] | undefined = undefined
  let login: AgentWantedArtefact__Output['login'] | undefined = undefined
  let user: AgentWantedArtefact__Output['user'] | undefined = undefined
  let staysFile: AgentWantedArtefact__Output['staysFile'] | undefined = undefined
  let role: AgentWantedArtefact__Output['role'] | undefined = undefined
  let version: AgentWantedArtefact__Output['version'] | undefined = undefined
  let _sha256: AgentWantedArtefact__Output['_sha256'] | undefined
  let _login: AgentWantedArtefact__Output['_login'] | undefined
  let _user: AgentWantedArtefact__Output['_user'] | undefined
  let _staysFile: AgentWantedArtefact__Output['_staysFile'] | undefined
  let _role: AgentWantedArtefact__Output['_role'] | undefined
  let _version: AgentWantedArtefact__Output['_version'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: from = reader.string(); break
      case 18: sha256 = reader.string(); _sha256 = 'sha256'; break
      case 26: login = reader.string(); _login = 'login'; break
      case 34: user = reader.string(); _user = 'user'; break
      case 40: staysFile = reader.boolean(); _staysFile = 'staysFile'; break
      case 50: role = reader.string(); _role = 'role'; break
      case 58: version = reader.string(); _version = 'version'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { from, sha256, login, user, staysFile, role, version, _sha256, _login, _user, _staysFile, _role, _version } as AgentWantedArtefact__Output
}

function writeAssignment(writer: WireWriter, message: Assignment): void {
  if (message.counted) for (let at = message.counted.length - 1; at >= 0; at--) {
    const item = message.counted[at] as NonNullable<(typeof message.counted)[number]>
    const before = writer.size
    writeMetricSelector(writer, item)
    writer.varint(writer.size - before)
    writer.byte(114)
  }
  if (message.sampled) for (let at = message.sampled.length - 1; at >= 0; at--) {
    const item = message.sampled[at] as NonNullable<(typeof message.sampled)[number]>
    const before = writer.size
    writeMetricSelector(writer, item)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.resized) {
    writer.byte(message.resized ? 1 : 0)
    writer.byte(96)
  }
  if (message.slots) {
    writer.varint(message.slots >>> 0)
    writer.byte(88)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(82)
  }
  if (message.stopMs) {
    writer.varint(message.stopMs >>> 0)
    writer.byte(72)
  }
  if (message.drainMs) {
    writer.varint(message.drainMs >>> 0)
    writer.byte(64)
  }
  if (message.startMs) {
    writer.varint(message.startMs >>> 0)
    writer.byte(56)
  }
  if (message.keepWhenCutOff) {
    writer.byte(message.keepWhenCutOff ? 1 : 0)
    writer.byte(48)
  }
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(40)
  if (message.slot) {
    writer.varint(message.slot >>> 0)
    writer.byte(32)
  }
  if (message.hasSlots) {
    writer.byte(message.hasSlots ? 1 : 0)
    writer.byte(24)
  }
  if (message.atOnce) {
    writer.byte(message.atOnce ? 1 : 0)
    writer.byte(16)
  }
  if (message.stopped) {
    writer.byte(message.stopped ? 1 : 0)
    writer.byte(8)
  }
}

function readAssignment(reader: WireReader, end: number): Assignment__Output {
  let stopped = false
  let atOnce = false
  let hasSlots = false
  let slot = 0
  let epoch = '0'
  let keepWhenCutOff = false
  let startMs = 0
  let drainMs = 0
  let stopMs = 0
  let reason = ''
  let slots = 0
  let resized = false
  const sampled: Mutable<Assignment__Output['sampled']> = []
  const counted: Mutable<Assignment__Output['counted']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: stopped = reader.boolean(); break
      case 16: atOnce = reader.boolean(); break
      case 24: hasSlots = reader.boolean(); break
      case 32: slot = reader.varint(); break
      case 40: epoch = reader.uint64(); break
      case 48: keepWhenCutOff = reader.boolean(); break
      case 56: startMs = reader.varint(); break
      case 64: drainMs = reader.varint(); break
      case 72: stopMs = reader.varint(); break
      case 82: reason = reader.string(); break
      case 88: slots = reader.varint(); break
      case 96: resized = reader.boolean(); break
      case 106: sampled.push(readMetricSelector(reader, reader.inner(end))); break
      case 114: counted.push(readMetricSelector(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { stopped, atOnce, hasSlots, slot, epoch, keepWhenCutOff, startMs, drainMs, stopMs, reason, slots, resized, sampled, counted } as Assignment__Output
}

function writeCall(writer: WireWriter, message: Call): void {
  if (message.agentStack != null) {
    const before = writer.size
    writeAgentStack(writer, message.agentStack)
    writer.varint(writer.size - before)
    writer.varint(202)
  }
  if (message.agentAnswer != null) {
    const before = writer.size
    writeAgentAnswer(writer, message.agentAnswer)
    writer.varint(writer.size - before)
    writer.varint(194)
  }
  if (message.agentLogin != null) {
    const before = writer.size
    writeAgentLogin(writer, message.agentLogin)
    writer.varint(writer.size - before)
    writer.varint(186)
  }
  if (message.agentDrain != null) {
    const before = writer.size
    writeAgentDrain(writer, message.agentDrain)
    writer.varint(writer.size - before)
    writer.varint(178)
  }
  if (message.agentReport != null) {
    const before = writer.size
    writeAgentReport(writer, message.agentReport)
    writer.varint(writer.size - before)
    writer.varint(170)
  }
  if (message.agentFollow != null) {
    const before = writer.size
    writeAgentFollow(writer, message.agentFollow)
    writer.varint(writer.size - before)
    writer.varint(162)
  }
  if (message.strategyAnswer != null) {
    const before = writer.size
    writeStrategyAnswer(writer, message.strategyAnswer)
    writer.varint(writer.size - before)
    writer.byte(114)
  }
  if (message.handlersDone != null) {
    const before = writer.size
    writeHandlersDone(writer, message.handlersDone)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.handlersServe != null) {
    const before = writer.size
    writeHandlersServe(writer, message.handlersServe)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.commandRun != null) {
    const before = writer.size
    writeCommandRun(writer, message.commandRun)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.discoverAsk != null) {
    const before = writer.size
    writeStrategyQuestion(writer, message.discoverAsk)
    writer.varint(writer.size - before)
    writer.byte(82)
  }
  if (message.profilePart != null) {
    const before = writer.size
    writeProfilePart(writer, message.profilePart)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.lifeHidden != null) {
    const before = writer.size
    writeLifeHidden(writer, message.lifeHidden)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.lockRelease != null) {
    const before = writer.size
    writeLockRelease(writer, message.lockRelease)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.lockAcquire != null) {
    const before = writer.size
    writeLockAcquire(writer, message.lockAcquire)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.kvWatch != null) {
    const before = writer.size
    writeKvWatchRequest(writer, message.kvWatch)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.cancel) {
    writer.byte(message.cancel ? 1 : 0)
    writer.byte(32)
  }
  if (message.body?.length) {
    writer.bytes(message.body)
    writer.byte(26)
  }
  if (message.method?.length) {
    writer.string(message.method)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readCall(reader: WireReader, end: number): Call__Output {
  let id = '0'
  let method = ''
  let body: Buffer = noBytes
  let cancel = false
  let kvWatch: Call__Output['kvWatch'] | undefined = undefined
  let lockAcquire: Call__Output['lockAcquire'] | undefined = undefined
  let lockRelease: Call__Output['lockRelease'] | undefined = undefined
  let lifeHidden: Call__Output['lifeHidden'] | undefined = undefined
  let profilePart: Call__Output['profilePart'] | undefined = undefined
  let discoverAsk: Call__Output['discoverAsk'] | undefined = undefined
  let commandRun: Call__Output['commandRun'] | undefined = undefined
  let handlersServe: Call__Output['handlersServe'] | undefined = undefined
  let handlersDone: Call__Output['handlersDone'] | undefined = undefined
  let strategyAnswer: Call__Output['strategyAnswer'] | undefined = undefined
  let agentFollow: Call__Output['agentFollow'] | undefined = undefined
  let agentReport: Call__Output['agentReport'] | undefined = undefined
  let agentDrain: Call__Output['agentDrain'] | undefined = undefined
  let agentLogin: Call__Output['agentLogin'] | undefined = undefined
  let agentAnswer: Call__Output['agentAnswer'] | undefined = undefined
  let agentStack: Call__Output['agentStack'] | undefined = undefined
  let request: Call__Output['request'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: method = reader.string(); break
      case 26: body = reader.bytes(); break
      case 32: cancel = reader.boolean(); break
      case 42: kvWatch = readKvWatchRequest(reader, reader.inner(end)) as Call__Output['kvWatch']; request = 'kvWatch'; break
      case 50: lockAcquire = readLockAcquire(reader, reader.inner(end)) as Call__Output['lockAcquire']; request = 'lockAcquire'; break
      case 58: lockRelease = readLockRelease(reader, reader.inner(end)) as Call__Output['lockRelease']; request = 'lockRelease'; break
      case 66: lifeHidden = readLifeHidden(reader, reader.inner(end)) as Call__Output['lifeHidden']; request = 'lifeHidden'; break
      case 74: profilePart = readProfilePart(reader, reader.inner(end)) as Call__Output['profilePart']; request = 'profilePart'; break
      case 82: discoverAsk = readStrategyQuestion(reader, reader.inner(end)) as Call__Output['discoverAsk']; request = 'discoverAsk'; break
      case 90: commandRun = readCommandRun(reader, reader.inner(end)) as Call__Output['commandRun']; request = 'commandRun'; break
      case 98: handlersServe = readHandlersServe(reader, reader.inner(end)) as Call__Output['handlersServe']; request = 'handlersServe'; break
      case 106: handlersDone = readHandlersDone(reader, reader.inner(end)) as Call__Output['handlersDone']; request = 'handlersDone'; break
      case 114: strategyAnswer = readStrategyAnswer(reader, reader.inner(end)) as Call__Output['strategyAnswer']; request = 'strategyAnswer'; break
      case 162: agentFollow = readAgentFollow(reader, reader.inner(end)) as Call__Output['agentFollow']; request = 'agentFollow'; break
      case 170: agentReport = readAgentReport(reader, reader.inner(end)) as Call__Output['agentReport']; request = 'agentReport'; break
      case 178: agentDrain = readAgentDrain(reader, reader.inner(end)) as Call__Output['agentDrain']; request = 'agentDrain'; break
      case 186: agentLogin = readAgentLogin(reader, reader.inner(end)) as Call__Output['agentLogin']; request = 'agentLogin'; break
      case 194: agentAnswer = readAgentAnswer(reader, reader.inner(end)) as Call__Output['agentAnswer']; request = 'agentAnswer'; break
      case 202: agentStack = readAgentStack(reader, reader.inner(end)) as Call__Output['agentStack']; request = 'agentStack'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, method, body, cancel, kvWatch, lockAcquire, lockRelease, lifeHidden, profilePart, discoverAsk, commandRun, handlersServe, handlersDone, strategyAnswer, agentFollow, agentReport, agentDrain, agentLogin, agentAnswer, agentStack, request } as Call__Output
}

function writeCallBatch(writer: WireWriter, message: CallBatch): void {
  if (message.calls) for (let at = message.calls.length - 1; at >= 0; at--) {
    const item = message.calls[at] as NonNullable<(typeof message.calls)[number]>
    const before = writer.size
    writeCall(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readCallBatch(reader: WireReader, end: number): CallBatch__Output {
  const calls: Mutable<CallBatch__Output['calls']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: calls.push(readCall(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { calls } as CallBatch__Output
}

function writeChosenInstance(writer: WireWriter, message: ChosenInstance): void {
  if (message.unknown != null) {
    writer.byte(message.unknown ? 1 : 0)
    writer.byte(80)
  }
  if (message.weight != null) {
    writer.varint(message.weight >>> 0)
    writer.byte(72)
  }
  if (message.metadata) for (const [key, item] of Object.entries(message.metadata).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.slot != null) {
    const before = writer.size
    writeHeldSlot(writer, message.slot)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.load != null && message.load !== 0) {
    writer.double(message.load)
    writer.byte(49)
  }
  if (message.addresses) for (const [key, item] of Object.entries(message.addresses).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (LifeStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(24)
    }
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readChosenInstance(reader: WireReader, end: number): ChosenInstance__Output {
  let name = ''
  let role = ''
  let state: ChosenInstance__Output['state'] | undefined = 'LIFE_STATE_JOINED'
  const labels: Mutable<ChosenInstance__Output['labels']> = {}
  const addresses: Mutable<ChosenInstance__Output['addresses']> = {}
  let load = 0
  let slot: ChosenInstance__Output['slot'] | undefined = undefined
  const metadata: Mutable<ChosenInstance__Output['metadata']> = {}
  let weight: ChosenInstance__Output['weight'] | undefined = undefined
  let unknown: ChosenInstance__Output['unknown'] | undefined = undefined
  let _slot: ChosenInstance__Output['_slot'] | undefined
  let _weight: ChosenInstance__Output['_weight'] | undefined
  let _unknown: ChosenInstance__Output['_unknown'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: role = reader.string(); break
      case 24: state = LifeStateOf(reader.varint()) as ChosenInstance__Output['state']; break
      case 34: readEntry(reader, reader.inner(end), labels); break
      case 42: readEntry(reader, reader.inner(end), addresses); break
      case 49: load = reader.double(); break
      case 58: slot = readHeldSlot(reader, reader.inner(end)) as ChosenInstance__Output['slot']; _slot = 'slot'; break
      case 66: readEntry(reader, reader.inner(end), metadata); break
      case 72: weight = reader.varint(); _weight = 'weight'; break
      case 80: unknown = reader.boolean(); _unknown = 'unknown'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, role, state, labels, addresses, load, slot, metadata, weight, unknown, _slot, _weight, _unknown } as ChosenInstance__Output
}

function writeClientFrame(writer: WireWriter, message: ClientFrame): void {
  if (message.calls != null) {
    const before = writer.size
    writeCallBatch(writer, message.calls)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.life != null) {
    const before = writer.size
    writeLife(writer, message.life)
    writer.varint(writer.size - before)
    writer.byte(82)
  }
  if (message.discover != null) {
    const before = writer.size
    writeDiscover(writer, message.discover)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.telemetry != null) {
    const before = writer.size
    writeTelemetryBatch(writer, message.telemetry)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.commandAcks != null) {
    const before = writer.size
    writeCommandAckBatch(writer, message.commandAcks)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.leave != null) {
    const before = writer.size
    writeLeave(writer, message.leave)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.requests != null) {
    const before = writer.size
    writeRequestBatch(writer, message.requests)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.heartbeat != null) {
    const before = writer.size
    writeHeartbeat(writer, message.heartbeat)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.acks != null) {
    const before = writer.size
    writeAckBatch(writer, message.acks)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.subscribe != null) {
    const before = writer.size
    writeSubscribe(writer, message.subscribe)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.hello != null) {
    const before = writer.size
    writeHello(writer, message.hello)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readClientFrame(reader: WireReader, end: number): ClientFrame__Output {
  let hello: ClientFrame__Output['hello'] | undefined = undefined
  let subscribe: ClientFrame__Output['subscribe'] | undefined = undefined
  let acks: ClientFrame__Output['acks'] | undefined = undefined
  let heartbeat: ClientFrame__Output['heartbeat'] | undefined = undefined
  let requests: ClientFrame__Output['requests'] | undefined = undefined
  let leave: ClientFrame__Output['leave'] | undefined = undefined
  let commandAcks: ClientFrame__Output['commandAcks'] | undefined = undefined
  let telemetry: ClientFrame__Output['telemetry'] | undefined = undefined
  let discover: ClientFrame__Output['discover'] | undefined = undefined
  let life: ClientFrame__Output['life'] | undefined = undefined
  let calls: ClientFrame__Output['calls'] | undefined = undefined
  let kind: ClientFrame__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: hello = readHello(reader, reader.inner(end)) as ClientFrame__Output['hello']; kind = 'hello'; break
      case 18: subscribe = readSubscribe(reader, reader.inner(end)) as ClientFrame__Output['subscribe']; kind = 'subscribe'; break
      case 26: acks = readAckBatch(reader, reader.inner(end)) as ClientFrame__Output['acks']; kind = 'acks'; break
      case 34: heartbeat = readHeartbeat(reader, reader.inner(end)) as ClientFrame__Output['heartbeat']; kind = 'heartbeat'; break
      case 42: requests = readRequestBatch(reader, reader.inner(end)) as ClientFrame__Output['requests']; kind = 'requests'; break
      case 50: leave = readLeave(reader, reader.inner(end)) as ClientFrame__Output['leave']; kind = 'leave'; break
      case 58: commandAcks = readCommandAckBatch(reader, reader.inner(end)) as ClientFrame__Output['commandAcks']; kind = 'commandAcks'; break
      case 66: telemetry = readTelemetryBatch(reader, reader.inner(end)) as ClientFrame__Output['telemetry']; kind = 'telemetry'; break
      case 74: discover = readDiscover(reader, reader.inner(end)) as ClientFrame__Output['discover']; kind = 'discover'; break
      case 82: life = readLife(reader, reader.inner(end)) as ClientFrame__Output['life']; kind = 'life'; break
      case 90: calls = readCallBatch(reader, reader.inner(end)) as ClientFrame__Output['calls']; kind = 'calls'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { hello, subscribe, acks, heartbeat, requests, leave, commandAcks, telemetry, discover, life, calls, kind } as ClientFrame__Output
}

function writeCommand(writer: WireWriter, message: Command): void {
  if (message.profile != null) {
    const before = writer.size
    writeProfileOrder(writer, message.profile)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.cancel) {
    writer.byte(message.cancel ? 1 : 0)
    writer.byte(48)
  }
  if (message.timeoutMs) {
    writer.varint(message.timeoutMs >>> 0)
    writer.byte(40)
  }
  if (message.deadlineUnixMs != null && writer.uint64(message.deadlineUnixMs)) writer.byte(32)
  if (message.payload?.length) {
    writer.bytes(message.payload)
    writer.byte(26)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readCommand(reader: WireReader, end: number): Command__Output {
  let id = ''
  let kind = ''
  let payload: Buffer = noBytes
  let deadlineUnixMs = '0'
  let timeoutMs = 0
  let cancel = false
  let profile: Command__Output['profile'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: kind = reader.string(); break
      case 26: payload = reader.bytes(); break
      case 32: deadlineUnixMs = reader.uint64(); break
      case 40: timeoutMs = reader.varint(); break
      case 48: cancel = reader.boolean(); break
      case 58: profile = readProfileOrder(reader, reader.inner(end)) as Command__Output['profile']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, kind, payload, deadlineUnixMs, timeoutMs, cancel, profile } as Command__Output
}

function writeCommandAck(writer: WireWriter, message: CommandAck): void {
  if (message.progress) {
    writer.varint(message.progress >>> 0)
    writer.byte(40)
  }
  if (message.result?.length) {
    writer.bytes(message.result)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AckStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(16)
    }
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readCommandAck(reader: WireReader, end: number): CommandAck__Output {
  let id = ''
  let state: CommandAck__Output['state'] | undefined = 'ACK_STATE_UNSPECIFIED'
  let reason = ''
  let result: Buffer = noBytes
  let progress = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 16: state = AckStateOf(reader.varint()) as CommandAck__Output['state']; break
      case 26: reason = reader.string(); break
      case 34: result = reader.bytes(); break
      case 40: progress = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, state, reason, result, progress } as CommandAck__Output
}

function writeCommandAckBatch(writer: WireWriter, message: CommandAckBatch): void {
  if (message.acks) for (let at = message.acks.length - 1; at >= 0; at--) {
    const item = message.acks[at] as NonNullable<(typeof message.acks)[number]>
    const before = writer.size
    writeCommandAck(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readCommandAckBatch(reader: WireReader, end: number): CommandAckBatch__Output {
  const acks: Mutable<CommandAckBatch__Output['acks']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: acks.push(readCommandAck(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { acks } as CommandAckBatch__Output
}

function writeCommandAnswers(writer: WireWriter, message: CommandAnswers): void {
  if (message.answers) for (let at = message.answers.length - 1; at >= 0; at--) {
    const item = message.answers[at] as NonNullable<(typeof message.answers)[number]>
    const before = writer.size
    writeInstanceAnswer(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.part) {
    writer.varint(message.part >>> 0)
    writer.byte(8)
  }
}

function readCommandAnswers(reader: WireReader, end: number): CommandAnswers__Output {
  let part = 0
  const answers: Mutable<CommandAnswers__Output['answers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: part = reader.varint(); break
      case 18: answers.push(readInstanceAnswer(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { part, answers } as CommandAnswers__Output
}

function writeCommandBatch(writer: WireWriter, message: CommandBatch): void {
  if (message.commands) for (let at = message.commands.length - 1; at >= 0; at--) {
    const item = message.commands[at] as NonNullable<(typeof message.commands)[number]>
    const before = writer.size
    writeCommand(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readCommandBatch(reader: WireReader, end: number): CommandBatch__Output {
  const commands: Mutable<CommandBatch__Output['commands']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: commands.push(readCommand(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { commands } as CommandBatch__Output
}

function writeCommandInfo(writer: WireWriter, message: CommandInfo): void {
  if (message.schemaJson?.length) {
    writer.string(message.schemaJson)
    writer.byte(26)
  }
  if (message.description?.length) {
    writer.string(message.description)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readCommandInfo(reader: WireReader, end: number): CommandInfo__Output {
  let name = ''
  let description = ''
  let schemaJson = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: description = reader.string(); break
      case 26: schemaJson = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, description, schemaJson } as CommandInfo__Output
}

function writeCommandRun(writer: WireWriter, message: CommandRun): void {
  if (message.handler != null) {
    const before = writer.size
    writeHandlerFence(writer, message.handler)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.timeoutMs != null && writer.uint64(message.timeoutMs)) writer.byte(64)
  if (message.atOnce != null && writer.uint64(message.atOnce)) writer.byte(56)
  if (message.argsJson?.length) {
    writer.string(message.argsJson)
    writer.byte(50)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(42)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.target != null) {
    writer.string(message.target)
    writer.byte(26)
  }
  if (message.call?.length) {
    writer.string(message.call)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readCommandRun(reader: WireReader, end: number): CommandRun__Output {
  let id = ''
  let call = ''
  let target: CommandRun__Output['target'] | undefined = undefined
  const labels: Mutable<CommandRun__Output['labels']> = {}
  let name = ''
  let argsJson = ''
  let atOnce = '0'
  let timeoutMs = '0'
  let handler: CommandRun__Output['handler'] | undefined = undefined
  let _target: CommandRun__Output['_target'] | undefined
  let _handler: CommandRun__Output['_handler'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: call = reader.string(); break
      case 26: target = reader.string(); _target = 'target'; break
      case 34: readEntry(reader, reader.inner(end), labels); break
      case 42: name = reader.string(); break
      case 50: argsJson = reader.string(); break
      case 56: atOnce = reader.uint64(); break
      case 64: timeoutMs = reader.uint64(); break
      case 74: handler = readHandlerFence(reader, reader.inner(end)) as CommandRun__Output['handler']; _handler = 'handler'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, call, target, labels, name, argsJson, atOnce, timeoutMs, handler, _target, _handler } as CommandRun__Output
}

function writeCompare(writer: WireWriter, message: Compare): void {
  if (message.lease != null && writer.fixed64(message.lease)) writer.byte(49)
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(42)
  }
  if (message.number != null && writer.uint64(message.number)) writer.byte(32)
  if (message.comparison != null) {
    const number = typeof message.comparison === 'number' ? message.comparison : (Compare_ComparisonNumbers[message.comparison] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(24)
    }
  }
  if (message.target != null) {
    const number = typeof message.target === 'number' ? message.target : (Compare_TargetNumbers[message.target] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(16)
    }
  }
  if (message.key?.length) {
    writer.bytes(message.key)
    writer.byte(10)
  }
}

function readCompare(reader: WireReader, end: number): Compare__Output {
  let key: Buffer = noBytes
  let target: Compare__Output['target'] | undefined = 'VERSION'
  let comparison: Compare__Output['comparison'] | undefined = 'EQUAL'
  let number = '0'
  let value: Buffer = noBytes
  let lease = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: key = reader.bytes(); break
      case 16: target = Compare_TargetOf(reader.varint()) as Compare__Output['target']; break
      case 24: comparison = Compare_ComparisonOf(reader.varint()) as Compare__Output['comparison']; break
      case 32: number = reader.uint64(); break
      case 42: value = reader.bytes(); break
      case 49: lease = reader.sfixed64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { key, target, comparison, number, value, lease } as Compare__Output
}

function writeConfigChange(writer: WireWriter, message: ConfigChange): void {
  if (message.units?.length) {
    writer.string(message.units)
    writer.varint(146)
  }
  if (message.wantsReceipt) {
    writer.byte(message.wantsReceipt ? 1 : 0)
    writer.varint(136)
  }
  if (message.shortSecrets) for (let at = message.shortSecrets.length - 1; at >= 0; at--) {
    const item = message.shortSecrets[at] as NonNullable<(typeof message.shortSecrets)[number]>
    writer.string(item)
    writer.byte(114)
  }
  if (message.syntax?.length) {
    writer.string(message.syntax)
    writer.byte(98)
  }
  if (message.startOnly) for (let at = message.startOnly.length - 1; at >= 0; at--) {
    const item = message.startOnly[at] as NonNullable<(typeof message.startOnly)[number]>
    writer.string(item)
    writer.byte(90)
  }
  if (message.check?.length) {
    writer.bytes(message.check)
    writer.byte(82)
  }
  if (message.delta?.length) {
    writer.bytes(message.delta)
    writer.byte(74)
  }
  if (message.baseHash?.length) {
    writer.string(message.baseHash)
    writer.byte(66)
  }
  if (message.secret) {
    writer.byte(message.secret ? 1 : 0)
    writer.byte(56)
  }
  if (message.committedUnixMs != null && writer.uint64(message.committedUnixMs)) writer.byte(48)
  if (message.removed) {
    writer.byte(message.removed ? 1 : 0)
    writer.byte(40)
  }
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(34)
  }
  if (message.hash?.length) {
    writer.string(message.hash)
    writer.byte(26)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readConfigChange(reader: WireReader, end: number): ConfigChange__Output {
  let name = ''
  let revision = '0'
  let hash = ''
  let value: Buffer = noBytes
  let removed = false
  let committedUnixMs = '0'
  let secret = false
  let baseHash = ''
  let delta: Buffer = noBytes
  let check: Buffer = noBytes
  const startOnly: Mutable<ConfigChange__Output['startOnly']> = []
  let syntax = ''
  const shortSecrets: Mutable<ConfigChange__Output['shortSecrets']> = []
  let wantsReceipt = false
  let units = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: revision = reader.uint64(); break
      case 26: hash = reader.string(); break
      case 34: value = reader.bytes(); break
      case 40: removed = reader.boolean(); break
      case 48: committedUnixMs = reader.uint64(); break
      case 56: secret = reader.boolean(); break
      case 66: baseHash = reader.string(); break
      case 74: delta = reader.bytes(); break
      case 82: check = reader.bytes(); break
      case 90: startOnly.push(reader.string()); break
      case 98: syntax = reader.string(); break
      case 114: shortSecrets.push(reader.string()); break
      case 136: wantsReceipt = reader.boolean(); break
      case 146: units = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, revision, hash, value, removed, committedUnixMs, secret, baseHash, delta, check, startOnly, syntax, shortSecrets, wantsReceipt, units } as ConfigChange__Output
}

function writeConfigSelectors(writer: WireWriter, message: ConfigSelectors): void {
  if (message.labels) for (let at = message.labels.length - 1; at >= 0; at--) {
    const item = message.labels[at] as NonNullable<(typeof message.labels)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readConfigSelectors(reader: WireReader, end: number): ConfigSelectors__Output {
  let name = ''
  const labels: Mutable<ConfigSelectors__Output['labels']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: labels.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, labels } as ConfigSelectors__Output
}

function writeConfigType(writer: WireWriter, message: ConfigType): void {
  if (message.nodes) for (let at = message.nodes.length - 1; at >= 0; at--) {
    const item = message.nodes[at] as NonNullable<(typeof message.nodes)[number]>
    const before = writer.size
    writeTypeNode(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readConfigType(reader: WireReader, end: number): ConfigType__Output {
  const nodes: Mutable<ConfigType__Output['nodes']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: nodes.push(readTypeNode(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { nodes } as ConfigType__Output
}

function writeConfigTypes(writer: WireWriter, message: ConfigTypes): void {
  if (message.types) for (let at = message.types.length - 1; at >= 0; at--) {
    const item = message.types[at] as NonNullable<(typeof message.types)[number]>
    const before = writer.size
    writeConfigType(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readConfigTypes(reader: WireReader, end: number): ConfigTypes__Output {
  let name = ''
  const types: Mutable<ConfigTypes__Output['types']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: types.push(readConfigType(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, types } as ConfigTypes__Output
}

function writeDeleteRequest(writer: WireWriter, message: DeleteRequest): void {
  if (message.prevKv) {
    writer.byte(message.prevKv ? 1 : 0)
    writer.byte(24)
  }
  if (message.rangeEnd?.length) {
    writer.bytes(message.rangeEnd)
    writer.byte(18)
  }
  if (message.key?.length) {
    writer.bytes(message.key)
    writer.byte(10)
  }
}

function readDeleteRequest(reader: WireReader, end: number): DeleteRequest__Output {
  let key: Buffer = noBytes
  let rangeEnd: Buffer = noBytes
  let prevKv = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: key = reader.bytes(); break
      case 18: rangeEnd = reader.bytes(); break
      case 24: prevKv = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { key, rangeEnd, prevKv } as DeleteRequest__Output
}

function writeDeleteResult(writer: WireWriter, message: DeleteResult): void {
  if (message.prevKvs) for (let at = message.prevKvs.length - 1; at >= 0; at--) {
    const item = message.prevKvs[at] as NonNullable<(typeof message.prevKvs)[number]>
    const before = writer.size
    writeKeyValue(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.deleted != null && writer.uint64(message.deleted)) writer.byte(8)
}

function readDeleteResult(reader: WireReader, end: number): DeleteResult__Output {
  let deleted = '0'
  const prevKvs: Mutable<DeleteResult__Output['prevKvs']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: deleted = reader.uint64(); break
      case 18: prevKvs.push(readKeyValue(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { deleted, prevKvs } as DeleteResult__Output
}

function writeDiscover(writer: WireWriter, message: Discover): void {
  if (message.omissions) for (let at = message.omissions.length - 1; at >= 0; at--) {
    const item = message.omissions[at] as NonNullable<(typeof message.omissions)[number]>
    const before = writer.size
    writeOmission(writer, item)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.inUse) for (let at = message.inUse.length - 1; at >= 0; at--) {
    const item = message.inUse[at] as NonNullable<(typeof message.inUse)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.withLoad) {
    writer.byte(message.withLoad ? 1 : 0)
    writer.byte(48)
  }
  if (message.cancel) {
    writer.byte(message.cancel ? 1 : 0)
    writer.byte(40)
  }
  if (message.options?.length) {
    writer.bytes(message.options)
    writer.byte(34)
  }
  if (message.strategy?.length) {
    writer.string(message.strategy)
    writer.byte(26)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readDiscover(reader: WireReader, end: number): Discover__Output {
  let id = '0'
  let role = ''
  let strategy = ''
  let options: Buffer = noBytes
  let cancel = false
  let withLoad = false
  const inUse: Mutable<Discover__Output['inUse']> = []
  const omissions: Mutable<Discover__Output['omissions']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: role = reader.string(); break
      case 26: strategy = reader.string(); break
      case 34: options = reader.bytes(); break
      case 40: cancel = reader.boolean(); break
      case 48: withLoad = reader.boolean(); break
      case 58: inUse.push(reader.string()); break
      case 66: omissions.push(readOmission(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, role, strategy, options, cancel, withLoad, inUse, omissions } as Discover__Output
}

function writeEventFilter(writer: WireWriter, message: EventFilter): void {
  if (message.role != null) {
    writer.string(message.role)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readEventFilter(reader: WireReader, end: number): EventFilter__Output {
  let kind = ''
  let role: EventFilter__Output['role'] | undefined = undefined
  let _role: EventFilter__Output['_role'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: role = reader.string(); _role = 'role'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, role, _role } as EventFilter__Output
}

function writeEventProblem(writer: WireWriter, message: EventProblem): void {
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(56)
  }
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.endedMs != null) {
    if (!writer.uint64(message.endedMs)) writer.byte(0)
    writer.byte(40)
  }
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(32)
  if (message.title?.length) {
    writer.string(message.title)
    writer.byte(26)
  }
  if (message.subject?.length) {
    writer.string(message.subject)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readEventProblem(reader: WireReader, end: number): EventProblem__Output {
  let kind = ''
  let subject = ''
  let title = ''
  let sinceMs = '0'
  let endedMs: EventProblem__Output['endedMs'] | undefined = undefined
  const processes: Mutable<EventProblem__Output['processes']> = []
  let count = 0
  let _endedMs: EventProblem__Output['_endedMs'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: subject = reader.string(); break
      case 26: title = reader.string(); break
      case 32: sinceMs = reader.uint64(); break
      case 40: endedMs = reader.uint64(); _endedMs = 'endedMs'; break
      case 50: processes.push(reader.string()); break
      case 56: count = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, subject, title, sinceMs, endedMs, processes, count, _endedMs } as EventProblem__Output
}

function writeGoodbye(writer: WireWriter, message: Goodbye): void {
  if (message.endpoints) for (let at = message.endpoints.length - 1; at >= 0; at--) {
    const item = message.endpoints[at] as NonNullable<(typeof message.endpoints)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.reconnectAfterMs) {
    writer.varint(message.reconnectAfterMs >>> 0)
    writer.byte(16)
  }
  if (message.status != null) {
    const before = writer.size
    writeStatus(writer, message.status)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readGoodbye(reader: WireReader, end: number): Goodbye__Output {
  let status: Goodbye__Output['status'] | undefined = null
  let reconnectAfterMs = 0
  const endpoints: Mutable<Goodbye__Output['endpoints']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: status = readStatus(reader, reader.inner(end)) as Goodbye__Output['status']; break
      case 16: reconnectAfterMs = reader.varint(); break
      case 26: endpoints.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { status, reconnectAfterMs, endpoints } as Goodbye__Output
}

function writeHandlerEvent(writer: WireWriter, message: HandlerEvent): void {
  if (message.atWallMs != null) {
    if (!writer.uint64(message.atWallMs)) writer.byte(0)
    writer.byte(96)
  }
  if (message.schedule != null) {
    writer.string(message.schedule)
    writer.byte(90)
  }
  if (message.slot != null) {
    const before = writer.size
    writeHeldSlot(writer, message.slot)
    writer.varint(writer.size - before)
    writer.byte(82)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.problem != null) {
    const before = writer.size
    writeEventProblem(writer, message.problem)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.host != null) {
    writer.string(message.host)
    writer.byte(58)
  }
  if (message.revision != null) {
    if (!writer.uint64(message.revision)) writer.byte(0)
    writer.byte(48)
  }
  if (message.configs) for (let at = message.configs.length - 1; at >= 0; at--) {
    const item = message.configs[at] as NonNullable<(typeof message.configs)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.instance != null) {
    writer.string(message.instance)
    writer.byte(34)
  }
  if (message.role != null) {
    writer.string(message.role)
    writer.byte(26)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readHandlerEvent(reader: WireReader, end: number): HandlerEvent__Output {
  let id = ''
  let kind = ''
  let role: HandlerEvent__Output['role'] | undefined = undefined
  let instance: HandlerEvent__Output['instance'] | undefined = undefined
  const configs: Mutable<HandlerEvent__Output['configs']> = []
  let revision: HandlerEvent__Output['revision'] | undefined = undefined
  let host: HandlerEvent__Output['host'] | undefined = undefined
  let problem: HandlerEvent__Output['problem'] | undefined = undefined
  const labels: Mutable<HandlerEvent__Output['labels']> = {}
  let slot: HandlerEvent__Output['slot'] | undefined = undefined
  let schedule: HandlerEvent__Output['schedule'] | undefined = undefined
  let atWallMs: HandlerEvent__Output['atWallMs'] | undefined = undefined
  let _role: HandlerEvent__Output['_role'] | undefined
  let _instance: HandlerEvent__Output['_instance'] | undefined
  let _revision: HandlerEvent__Output['_revision'] | undefined
  let _host: HandlerEvent__Output['_host'] | undefined
  let _problem: HandlerEvent__Output['_problem'] | undefined
  let _slot: HandlerEvent__Output['_slot'] | undefined
  let _schedule: HandlerEvent__Output['_schedule'] | undefined
  let _atWallMs: HandlerEvent__Output['_atWallMs'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: kind = reader.string(); break
      case 26: role = reader.string(); _role = 'role'; break
      case 34: instance = reader.string(); _instance = 'instance'; break
      case 42: configs.push(reader.string()); break
      case 48: revision = reader.uint64(); _revision = 'revision'; break
      case 58: host = reader.string(); _host = 'host'; break
      case 66: problem = readEventProblem(reader, reader.inner(end)) as HandlerEvent__Output['problem']; _problem = 'problem'; break
      case 74: readEntry(reader, reader.inner(end), labels); break
      case 82: slot = readHeldSlot(reader, reader.inner(end)) as HandlerEvent__Output['slot']; _slot = 'slot'; break
      case 90: schedule = reader.string(); _schedule = 'schedule'; break
      case 96: atWallMs = reader.uint64(); _atWallMs = 'atWallMs'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, kind, role, instance, configs, revision, host, problem, labels, slot, schedule, atWallMs, _role, _instance, _revision, _host, _problem, _slot, _schedule, _atWallMs } as HandlerEvent__Output
}

function writeHandlerFence(writer: WireWriter, message: HandlerFence): void {
  if (message.attempt != null && writer.uint64(message.attempt)) writer.byte(16)
  if (message.task?.length) {
    writer.string(message.task)
    writer.byte(10)
  }
}

function readHandlerFence(reader: WireReader, end: number): HandlerFence__Output {
  let task = ''
  let attempt = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: task = reader.string(); break
      case 16: attempt = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { task, attempt } as HandlerFence__Output
}

function writeHandlersDone(writer: WireWriter, message: HandlersDone): void {
  if (message.reason != null) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.event?.length) {
    writer.string(message.event)
    writer.byte(26)
  }
  if (message.attempt != null && writer.uint64(message.attempt)) writer.byte(16)
  if (message.task?.length) {
    writer.string(message.task)
    writer.byte(10)
  }
}

function readHandlersDone(reader: WireReader, end: number): HandlersDone__Output {
  let task = ''
  let attempt = '0'
  let event = ''
  let reason: HandlersDone__Output['reason'] | undefined = undefined
  let _reason: HandlersDone__Output['_reason'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: task = reader.string(); break
      case 16: attempt = reader.uint64(); break
      case 26: event = reader.string(); break
      case 34: reason = reader.string(); _reason = 'reason'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { task, attempt, event, reason, _reason } as HandlersDone__Output
}

function writeHandlersServe(writer: WireWriter, message: HandlersServe): void {
  if (message.schedules) for (let at = message.schedules.length - 1; at >= 0; at--) {
    const item = message.schedules[at] as NonNullable<(typeof message.schedules)[number]>
    const before = writer.size
    writeSchedule(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.events) for (let at = message.events.length - 1; at >= 0; at--) {
    const item = message.events[at] as NonNullable<(typeof message.events)[number]>
    const before = writer.size
    writeEventFilter(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.strategies) for (let at = message.strategies.length - 1; at >= 0; at--) {
    const item = message.strategies[at] as NonNullable<(typeof message.strategies)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readHandlersServe(reader: WireReader, end: number): HandlersServe__Output {
  const strategies: Mutable<HandlersServe__Output['strategies']> = []
  const events: Mutable<HandlersServe__Output['events']> = []
  const schedules: Mutable<HandlersServe__Output['schedules']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: strategies.push(reader.string()); break
      case 18: events.push(readEventFilter(reader, reader.inner(end))); break
      case 26: schedules.push(readSchedule(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { strategies, events, schedules } as HandlersServe__Output
}

function writeHandlersWork(writer: WireWriter, message: HandlersWork): void {
  if (message.task != null) {
    const before = writer.size
    writeHandlerTask(writer, message.task)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.ask != null) {
    const before = writer.size
    writeStrategyAsk(writer, message.ask)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.fault != null) {
    writer.string(message.fault)
    writer.byte(10)
  }
}

function readHandlersWork(reader: WireReader, end: number): HandlersWork__Output {
  let fault: HandlersWork__Output['fault'] | undefined = undefined
  let ask: HandlersWork__Output['ask'] | undefined = undefined
  let task: HandlersWork__Output['task'] | undefined = undefined
  let kind: HandlersWork__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: fault = reader.string(); kind = 'fault'; break
      case 18: ask = readStrategyAsk(reader, reader.inner(end)) as HandlersWork__Output['ask']; kind = 'ask'; break
      case 26: task = readHandlerTask(reader, reader.inner(end)) as HandlersWork__Output['task']; kind = 'task'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { fault, ask, task, kind } as HandlersWork__Output
}

function writeHandlerTask(writer: WireWriter, message: HandlerTask): void {
  if (message.event != null) {
    const before = writer.size
    writeHandlerEvent(writer, message.event)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.attempt != null && writer.uint64(message.attempt)) writer.byte(16)
  if (message.task?.length) {
    writer.string(message.task)
    writer.byte(10)
  }
}

function readHandlerTask(reader: WireReader, end: number): HandlerTask__Output {
  let task = ''
  let attempt = '0'
  let event: HandlerTask__Output['event'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: task = reader.string(); break
      case 16: attempt = reader.uint64(); break
      case 26: event = readHandlerEvent(reader, reader.inner(end)) as HandlerTask__Output['event']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { task, attempt, event } as HandlerTask__Output
}

function writeHeartbeat(writer: WireWriter, message: Heartbeat): void {
  if (message.eventLoopLagMs) {
    writer.varint(message.eventLoopLagMs >>> 0)
    writer.byte(16)
  }
  if (message.sequence != null && writer.uint64(message.sequence)) writer.byte(8)
}

function readHeartbeat(reader: WireReader, end: number): Heartbeat__Output {
  let sequence = '0'
  let eventLoopLagMs = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: sequence = reader.uint64(); break
      case 16: eventLoopLagMs = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sequence, eventLoopLagMs } as Heartbeat__Output
}

function writeHeartbeatReply(writer: WireWriter, message: HeartbeatReply): void {
  if (message.trouble?.length) {
    writer.string(message.trouble)
    writer.byte(66)
  }
  if (message.confirmed != null && writer.uint64(message.confirmed)) writer.byte(56)
  if (message.leaderlessMs) {
    writer.varint(message.leaderlessMs >>> 0)
    writer.byte(40)
  }
  if (message.reconnectDelayMs) {
    writer.varint(message.reconnectDelayMs >>> 0)
    writer.byte(32)
  }
  if (message.heartbeatIntervalMs) {
    writer.varint(message.heartbeatIntervalMs >>> 0)
    writer.byte(24)
  }
  if (message.ttlMs) {
    writer.varint(message.ttlMs >>> 0)
    writer.byte(16)
  }
  if (message.sequence != null && writer.uint64(message.sequence)) writer.byte(8)
}

function readHeartbeatReply(reader: WireReader, end: number): HeartbeatReply__Output {
  let sequence = '0'
  let ttlMs = 0
  let heartbeatIntervalMs = 0
  let reconnectDelayMs = 0
  let leaderlessMs = 0
  let confirmed = '0'
  let trouble = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: sequence = reader.uint64(); break
      case 16: ttlMs = reader.varint(); break
      case 24: heartbeatIntervalMs = reader.varint(); break
      case 32: reconnectDelayMs = reader.varint(); break
      case 40: leaderlessMs = reader.varint(); break
      case 56: confirmed = reader.uint64(); break
      case 66: trouble = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sequence, ttlMs, heartbeatIntervalMs, reconnectDelayMs, leaderlessMs, confirmed, trouble } as HeartbeatReply__Output
}

function writeHeldConfig(writer: WireWriter, message: HeldConfig): void {
  if (message.unitsHash?.length) {
    writer.string(message.unitsHash)
    writer.byte(98)
  }
  if (message.runningHash?.length) {
    writer.string(message.runningHash)
    writer.byte(90)
  }
  if (message.runningRevision != null && writer.uint64(message.runningRevision)) writer.byte(80)
  if (message.restartFor) for (let at = message.restartFor.length - 1; at >= 0; at--) {
    const item = message.restartFor[at] as NonNullable<(typeof message.restartFor)[number]>
    writer.string(item)
    writer.byte(74)
  }
  if (message.taken?.length) {
    writer.string(message.taken)
    writer.byte(66)
  }
  if (message.atUnixMs != null && writer.uint64(message.atUnixMs)) writer.byte(56)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AckStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(40)
    }
  }
  if (message.hash?.length) {
    writer.string(message.hash)
    writer.byte(34)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(24)
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readHeldConfig(reader: WireReader, end: number): HeldConfig__Output {
  let name = ''
  let storeEpoch = '0'
  let revision = '0'
  let hash = ''
  let state: HeldConfig__Output['state'] | undefined = 'ACK_STATE_UNSPECIFIED'
  let reason = ''
  let atUnixMs = '0'
  let taken = ''
  const restartFor: Mutable<HeldConfig__Output['restartFor']> = []
  let runningRevision = '0'
  let runningHash = ''
  let unitsHash = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: storeEpoch = reader.uint64(); break
      case 24: revision = reader.uint64(); break
      case 34: hash = reader.string(); break
      case 40: state = AckStateOf(reader.varint()) as HeldConfig__Output['state']; break
      case 50: reason = reader.string(); break
      case 56: atUnixMs = reader.uint64(); break
      case 66: taken = reader.string(); break
      case 74: restartFor.push(reader.string()); break
      case 80: runningRevision = reader.uint64(); break
      case 90: runningHash = reader.string(); break
      case 98: unitsHash = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, storeEpoch, revision, hash, state, reason, atUnixMs, taken, restartFor, runningRevision, runningHash, unitsHash } as HeldConfig__Output
}

function writeHeldSlot(writer: WireWriter, message: HeldSlot): void {
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(16)
  if (message.number) {
    writer.varint(message.number >>> 0)
    writer.byte(8)
  }
}

function readHeldSlot(reader: WireReader, end: number): HeldSlot__Output {
  let number = 0
  let epoch = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: number = reader.varint(); break
      case 16: epoch = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { number, epoch } as HeldSlot__Output
}

function writeHello(writer: WireWriter, message: Hello): void {
  if (message.yields) {
    writer.byte(message.yields ? 1 : 0)
    writer.varint(136)
  }
  if (message.isCompanion) {
    writer.byte(message.isCompanion ? 1 : 0)
    writer.varint(128)
  }
  if (message.seenRevision != null && writer.uint64(message.seenRevision)) writer.byte(120)
  if (message.types) for (let at = message.types.length - 1; at >= 0; at--) {
    const item = message.types[at] as NonNullable<(typeof message.types)[number]>
    const before = writer.size
    writeConfigTypes(writer, item)
    writer.varint(writer.size - before)
    writer.byte(114)
  }
  if (message.hadSession) {
    writer.byte(message.hadSession ? 1 : 0)
    writer.byte(104)
  }
  if (message.attempt != null && writer.uint64(message.attempt)) writer.byte(96)
  if (message.requestedTtlMs) {
    writer.varint(message.requestedTtlMs >>> 0)
    writer.byte(88)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(82)
  }
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(74)
  }
  if (message.held) for (let at = message.held.length - 1; at >= 0; at--) {
    const item = message.held[at] as NonNullable<(typeof message.held)[number]>
    const before = writer.size
    writeHeldConfig(writer, item)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.subscriptions) for (let at = message.subscriptions.length - 1; at >= 0; at--) {
    const item = message.subscriptions[at] as NonNullable<(typeof message.subscriptions)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.sessionSecret?.length) {
    writer.bytes(message.sessionSecret)
    writer.byte(50)
  }
  if (message.sessionId != null && writer.fixed64(message.sessionId)) writer.byte(41)
  if (message.identity != null) {
    const before = writer.size
    writeProcessIdentity(writer, message.identity)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.sdk?.length) {
    writer.string(message.sdk)
    writer.byte(26)
  }
  if (message.features != null && writer.uint64(message.features)) writer.byte(16)
  if (message.protocol) {
    writer.varint(message.protocol >>> 0)
    writer.byte(8)
  }
}

function readHello(reader: WireReader, end: number): Hello__Output {
  let protocol = 0
  let features = '0'
  let sdk = ''
  let identity: Hello__Output['identity'] | undefined = null
  let sessionId = '0'
  let sessionSecret: Buffer = noBytes
  const subscriptions: Mutable<Hello__Output['subscriptions']> = []
  const held: Mutable<Hello__Output['held']> = []
  let clusterId = ''
  let namespace = ''
  let requestedTtlMs = 0
  let attempt = '0'
  let hadSession = false
  const types: Mutable<Hello__Output['types']> = []
  let seenRevision = '0'
  let isCompanion = false
  let yields = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: protocol = reader.varint(); break
      case 16: features = reader.uint64(); break
      case 26: sdk = reader.string(); break
      case 34: identity = readProcessIdentity(reader, reader.inner(end)) as Hello__Output['identity']; break
      case 41: sessionId = reader.fixed64(); break
      case 50: sessionSecret = reader.bytes(); break
      case 58: subscriptions.push(reader.string()); break
      case 66: held.push(readHeldConfig(reader, reader.inner(end))); break
      case 74: clusterId = reader.string(); break
      case 82: namespace = reader.string(); break
      case 88: requestedTtlMs = reader.varint(); break
      case 96: attempt = reader.uint64(); break
      case 104: hadSession = reader.boolean(); break
      case 114: types.push(readConfigTypes(reader, reader.inner(end))); break
      case 120: seenRevision = reader.uint64(); break
      case 128: isCompanion = reader.boolean(); break
      case 136: yields = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { protocol, features, sdk, identity, sessionId, sessionSecret, subscriptions, held, clusterId, namespace, requestedTtlMs, attempt, hadSession, types, seenRevision, isCompanion, yields } as Hello__Output
}

function writeHistogram(writer: WireWriter, message: Histogram): void {
  if (message.buckets) for (let at = message.buckets.length - 1; at >= 0; at--) {
    const item = message.buckets[at] as NonNullable<(typeof message.buckets)[number]>
    const before = writer.size
    writeHistogramBucket(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readHistogram(reader: WireReader, end: number): Histogram__Output {
  const buckets: Mutable<Histogram__Output['buckets']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: buckets.push(readHistogramBucket(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { buckets } as Histogram__Output
}

function writeHistogramBucket(writer: WireWriter, message: HistogramBucket): void {
  if (message.count != null && message.count !== 0) {
    writer.double(message.count)
    writer.byte(17)
  }
  if (message.upperBound != null && message.upperBound !== 0) {
    writer.double(message.upperBound)
    writer.byte(9)
  }
}

function readHistogramBucket(reader: WireReader, end: number): HistogramBucket__Output {
  let upperBound = 0
  let count = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: upperBound = reader.double(); break
      case 17: count = reader.double(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { upperBound, count } as HistogramBucket__Output
}

function writeInstanceAnswer(writer: WireWriter, message: InstanceAnswer): void {
  if (message.resultJson?.length) {
    writer.string(message.resultJson)
    writer.byte(34)
  }
  if (message.reason != null) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AnswerStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(16)
    }
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(10)
  }
}

function readInstanceAnswer(reader: WireReader, end: number): InstanceAnswer__Output {
  let instance = ''
  let state: InstanceAnswer__Output['state'] | undefined = 'ANSWER_STATE_UNSPECIFIED'
  let reason: InstanceAnswer__Output['reason'] | undefined = undefined
  let resultJson = ''
  let _reason: InstanceAnswer__Output['_reason'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instance = reader.string(); break
      case 16: state = AnswerStateOf(reader.varint()) as InstanceAnswer__Output['state']; break
      case 26: reason = reader.string(); _reason = 'reason'; break
      case 34: resultJson = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instance, state, reason, resultJson, _reason } as InstanceAnswer__Output
}

function writeKeptExit(writer: WireWriter, message: KeptExit): void {
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.omittedBefore) {
    writer.varint(message.omittedBefore >>> 0)
    writer.byte(80)
  }
  if (message.stack != null) {
    const before = writer.size
    writeProcessStack(writer, message.stack)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.log?.length) {
    writer.string(message.log)
    writer.byte(66)
  }
  if (message.planned) {
    writer.byte(message.planned ? 1 : 0)
    writer.byte(56)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(50)
  }
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(40)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(34)
  }
  if (message.ageMs != null && writer.uint64(message.ageMs)) writer.byte(24)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(18)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(8)
}

function readKeptExit(reader: WireReader, end: number): KeptExit__Output {
  let wallMs = '0'
  let reason = ''
  let ageMs = '0'
  let host = ''
  let pid = 0
  let version = ''
  let planned = false
  let log = ''
  let stack: KeptExit__Output['stack'] | undefined = undefined
  let omittedBefore = 0
  let cause: KeptExit__Output['cause'] | undefined = undefined
  let _stack: KeptExit__Output['_stack'] | undefined
  let _cause: KeptExit__Output['_cause'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: wallMs = reader.uint64(); break
      case 18: reason = reader.string(); break
      case 24: ageMs = reader.uint64(); break
      case 34: host = reader.string(); break
      case 40: pid = reader.varint(); break
      case 50: version = reader.string(); break
      case 56: planned = reader.boolean(); break
      case 66: log = reader.string(); break
      case 74: stack = readProcessStack(reader, reader.inner(end)) as KeptExit__Output['stack']; _stack = 'stack'; break
      case 80: omittedBefore = reader.varint(); break
      case 90: cause = readProcessCause(reader, reader.inner(end)) as KeptExit__Output['cause']; _cause = 'cause'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { wallMs, reason, ageMs, host, pid, version, planned, log, stack, omittedBefore, cause, _stack, _cause } as KeptExit__Output
}

function writeKeptExitList(writer: WireWriter, message: KeptExitList): void {
  if (message.items) for (let at = message.items.length - 1; at >= 0; at--) {
    const item = message.items[at] as NonNullable<(typeof message.items)[number]>
    const before = writer.size
    writeKeptExit(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readKeptExitList(reader: WireReader, end: number): KeptExitList__Output {
  const items: Mutable<KeptExitList__Output['items']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: items.push(readKeptExit(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as KeptExitList__Output
}

function writeKeyValue(writer: WireWriter, message: KeyValue): void {
  if (message.lease != null && writer.fixed64(message.lease)) writer.byte(49)
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(42)
  }
  if (message.version != null && writer.uint64(message.version)) writer.byte(32)
  if (message.modRevision != null && writer.uint64(message.modRevision)) writer.byte(24)
  if (message.createRevision != null && writer.uint64(message.createRevision)) writer.byte(16)
  if (message.key?.length) {
    writer.bytes(message.key)
    writer.byte(10)
  }
}

function readKeyValue(reader: WireReader, end: number): KeyValue__Output {
  let key: Buffer = noBytes
  let createRevision = '0'
  let modRevision = '0'
  let version = '0'
  let value: Buffer = noBytes
  let lease = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: key = reader.bytes(); break
      case 16: createRevision = reader.uint64(); break
      case 24: modRevision = reader.uint64(); break
      case 32: version = reader.uint64(); break
      case 42: value = reader.bytes(); break
      case 49: lease = reader.sfixed64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { key, createRevision, modRevision, version, value, lease } as KeyValue__Output
}

function writeKvEvent(writer: WireWriter, message: KvEvent): void {
  if (message.prevKv != null) {
    const before = writer.size
    writeKeyValue(writer, message.prevKv)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.kv != null) {
    const before = writer.size
    writeKeyValue(writer, message.kv)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.deleted) {
    writer.byte(message.deleted ? 1 : 0)
    writer.byte(8)
  }
}

function readKvEvent(reader: WireReader, end: number): KvEvent__Output {
  let deleted = false
  let kv: KvEvent__Output['kv'] | undefined = null
  let prevKv: KvEvent__Output['prevKv'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: deleted = reader.boolean(); break
      case 18: kv = readKeyValue(reader, reader.inner(end)) as KvEvent__Output['kv']; break
      case 26: prevKv = readKeyValue(reader, reader.inner(end)) as KvEvent__Output['prevKv']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { deleted, kv, prevKv } as KvEvent__Output
}

function writeKvWatchRequest(writer: WireWriter, message: KvWatchRequest): void {
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(40)
  if (message.prevKv) {
    writer.byte(message.prevKv ? 1 : 0)
    writer.byte(32)
  }
  if (message.startRevision != null && writer.uint64(message.startRevision)) writer.byte(24)
  if (message.rangeEnd?.length) {
    writer.bytes(message.rangeEnd)
    writer.byte(18)
  }
  if (message.key?.length) {
    writer.bytes(message.key)
    writer.byte(10)
  }
}

function readKvWatchRequest(reader: WireReader, end: number): KvWatchRequest__Output {
  let key: Buffer = noBytes
  let rangeEnd: Buffer = noBytes
  let startRevision = '0'
  let prevKv = false
  let storeEpoch = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: key = reader.bytes(); break
      case 18: rangeEnd = reader.bytes(); break
      case 24: startRevision = reader.uint64(); break
      case 32: prevKv = reader.boolean(); break
      case 40: storeEpoch = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { key, rangeEnd, startRevision, prevKv, storeEpoch } as KvWatchRequest__Output
}

function writeKvWatchResponse(writer: WireWriter, message: KvWatchResponse): void {
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(32)
  if (message.created) {
    writer.byte(message.created ? 1 : 0)
    writer.byte(24)
  }
  if (message.events) for (let at = message.events.length - 1; at >= 0; at--) {
    const item = message.events[at] as NonNullable<(typeof message.events)[number]>
    const before = writer.size
    writeKvEvent(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readKvWatchResponse(reader: WireReader, end: number): KvWatchResponse__Output {
  let revision = '0'
  const events: Mutable<KvWatchResponse__Output['events']> = []
  let created = false
  let storeEpoch = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 18: events.push(readKvEvent(reader, reader.inner(end))); break
      case 24: created = reader.boolean(); break
      case 32: storeEpoch = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, events, created, storeEpoch } as KvWatchResponse__Output
}

function writeLabelMatcher(writer: WireWriter, message: LabelMatcher): void {
  if (message.isNegated) {
    writer.byte(message.isNegated ? 1 : 0)
    writer.byte(32)
  }
  if (message.isRegex) {
    writer.byte(message.isRegex ? 1 : 0)
    writer.byte(24)
  }
  if (message.value?.length) {
    writer.string(message.value)
    writer.byte(18)
  }
  if (message.label?.length) {
    writer.string(message.label)
    writer.byte(10)
  }
}

function readLabelMatcher(reader: WireReader, end: number): LabelMatcher__Output {
  let label = ''
  let value = ''
  let isRegex = false
  let isNegated = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: label = reader.string(); break
      case 18: value = reader.string(); break
      case 24: isRegex = reader.boolean(); break
      case 32: isNegated = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { label, value, isRegex, isNegated } as LabelMatcher__Output
}

function writeLeaseGrantRequest(writer: WireWriter, message: LeaseGrantRequest): void {
  if (message.ttlSeconds) {
    writer.varint(message.ttlSeconds >>> 0)
    writer.byte(16)
  }
  if (message.id != null && writer.fixed64(message.id)) writer.byte(9)
}

function readLeaseGrantRequest(reader: WireReader, end: number): LeaseGrantRequest__Output {
  let id = '0'
  let ttlSeconds = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: id = reader.sfixed64(); break
      case 16: ttlSeconds = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, ttlSeconds } as LeaseGrantRequest__Output
}

function writeLeaseGrantResponse(writer: WireWriter, message: LeaseGrantResponse): void {
  if (message.ttlSeconds) {
    writer.varint(message.ttlSeconds >>> 0)
    writer.byte(16)
  }
  if (message.id != null && writer.fixed64(message.id)) writer.byte(9)
}

function readLeaseGrantResponse(reader: WireReader, end: number): LeaseGrantResponse__Output {
  let id = '0'
  let ttlSeconds = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: id = reader.sfixed64(); break
      case 16: ttlSeconds = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, ttlSeconds } as LeaseGrantResponse__Output
}

function writeLeaseKeepAliveRequest(writer: WireWriter, message: LeaseKeepAliveRequest): void {
  if (message.id != null && writer.fixed64(message.id)) writer.byte(9)
}

function readLeaseKeepAliveRequest(reader: WireReader, end: number): LeaseKeepAliveRequest__Output {
  let id = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: id = reader.sfixed64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id } as LeaseKeepAliveRequest__Output
}

function writeLeaseKeepAliveResponse(writer: WireWriter, message: LeaseKeepAliveResponse): void {
  if (message.ttlSeconds) {
    writer.varint(message.ttlSeconds >>> 0)
    writer.byte(16)
  }
  if (message.id != null && writer.fixed64(message.id)) writer.byte(9)
}

function readLeaseKeepAliveResponse(reader: WireReader, end: number): LeaseKeepAliveResponse__Output {
  let id = '0'
  let ttlSeconds = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: id = reader.sfixed64(); break
      case 16: ttlSeconds = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, ttlSeconds } as LeaseKeepAliveResponse__Output
}

function writeLeaseRevokeRequest(writer: WireWriter, message: LeaseRevokeRequest): void {
  if (message.id != null && writer.fixed64(message.id)) writer.byte(9)
}

function readLeaseRevokeRequest(reader: WireReader, end: number): LeaseRevokeRequest__Output {
  let id = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: id = reader.sfixed64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id } as LeaseRevokeRequest__Output
}

function writeLeaseRevokeResponse(_writer: WireWriter, _message: LeaseRevokeResponse): void {

}

function readLeaseRevokeResponse(reader: WireReader, end: number): LeaseRevokeResponse__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as LeaseRevokeResponse__Output
}

function writeLeave(writer: WireWriter, message: Leave): void {
  if (message.exitCode != null) {
    writer.varint(message.exitCode >>> 0)
    writer.byte(16)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(10)
  }
}

function readLeave(reader: WireReader, end: number): Leave__Output {
  let reason = ''
  let exitCode: Leave__Output['exitCode'] | undefined = undefined
  let _exitCode: Leave__Output['_exitCode'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: reason = reader.string(); break
      case 16: exitCode = reader.varint(); _exitCode = 'exitCode'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { reason, exitCode, _exitCode } as Leave__Output
}

function writeLife(writer: WireWriter, message: Life): void {
  if (message.weight != null) {
    writer.varint(message.weight >>> 0)
    writer.varint(272)
  }
  if (message.metadata) for (const [key, item] of Object.entries(message.metadata).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.varint(266)
  }
  if (message.probes) {
    writer.varint(message.probes >>> 0)
    writer.varint(256)
  }
  if (message.probeFault?.length) {
    writer.string(message.probeFault)
    writer.varint(250)
  }
  if (message.errors) {
    writer.varint(message.errors >>> 0)
    writer.varint(240)
  }
  if (message.sameCommands) {
    writer.byte(message.sameCommands ? 1 : 0)
    writer.byte(56)
  }
  if (message.commands) for (let at = message.commands.length - 1; at >= 0; at--) {
    const item = message.commands[at] as NonNullable<(typeof message.commands)[number]>
    const before = writer.size
    writeCommandInfo(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.needsSlot) {
    writer.byte(message.needsSlot ? 1 : 0)
    writer.byte(40)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.load) {
    writer.varint(message.load >>> 0)
    writer.byte(24)
  }
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(16)
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (LifeStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
}

function readLife(reader: WireReader, end: number): Life__Output {
  let state: Life__Output['state'] | undefined = 'LIFE_STATE_JOINED'
  let epoch = '0'
  let load = 0
  let reason = ''
  let needsSlot = false
  const commands: Mutable<Life__Output['commands']> = []
  let sameCommands = false
  let errors = 0
  let probeFault = ''
  let probes = 0
  const metadata: Mutable<Life__Output['metadata']> = {}
  let weight: Life__Output['weight'] | undefined = undefined
  let _weight: Life__Output['_weight'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: state = LifeStateOf(reader.varint()) as Life__Output['state']; break
      case 16: epoch = reader.uint64(); break
      case 24: load = reader.varint(); break
      case 34: reason = reader.string(); break
      case 40: needsSlot = reader.boolean(); break
      case 50: commands.push(readCommandInfo(reader, reader.inner(end))); break
      case 56: sameCommands = reader.boolean(); break
      case 240: errors = reader.varint(); break
      case 250: probeFault = reader.string(); break
      case 256: probes = reader.varint(); break
      case 266: readEntry(reader, reader.inner(end), metadata); break
      case 272: weight = reader.varint(); _weight = 'weight'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { state, epoch, load, reason, needsSlot, commands, sameCommands, errors, probeFault, probes, metadata, weight, _weight } as Life__Output
}

function writeLifeHidden(_writer: WireWriter, _message: LifeHidden): void {

}

function readLifeHidden(reader: WireReader, end: number): LifeHidden__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as LifeHidden__Output
}

function writeLockAcquire(writer: WireWriter, message: LockAcquire): void {
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readLockAcquire(reader: WireReader, end: number): LockAcquire__Output {
  let name = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name } as LockAcquire__Output
}

function writeLockGrant(writer: WireWriter, message: LockGrant): void {
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(8)
}

function readLockGrant(reader: WireReader, end: number): LockGrant__Output {
  let epoch = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: epoch = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { epoch } as LockGrant__Output
}

function writeLockRelease(writer: WireWriter, message: LockRelease): void {
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readLockRelease(reader: WireReader, end: number): LockRelease__Output {
  let name = ''
  let epoch = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: epoch = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, epoch } as LockRelease__Output
}

function writeMetricReading(writer: WireWriter, message: MetricReading): void {
  if (message.fault != null) {
    writer.string(message.fault)
    writer.byte(42)
  }
  if (message.histogram != null) {
    const before = writer.size
    writeHistogram(writer, message.histogram)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.rate != null) {
    writer.double(message.rate)
    writer.byte(25)
  }
  if (message.value != null) {
    writer.double(message.value)
    writer.byte(17)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readMetricReading(reader: WireReader, end: number): MetricReading__Output {
  let name = ''
  let value: MetricReading__Output['value'] | undefined = undefined
  let rate: MetricReading__Output['rate'] | undefined = undefined
  let histogram: MetricReading__Output['histogram'] | undefined = undefined
  let fault: MetricReading__Output['fault'] | undefined = undefined
  let kind: MetricReading__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 17: value = reader.double(); kind = 'value'; break
      case 25: rate = reader.double(); kind = 'rate'; break
      case 34: histogram = readHistogram(reader, reader.inner(end)) as MetricReading__Output['histogram']; kind = 'histogram'; break
      case 42: fault = reader.string(); kind = 'fault'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, value, rate, histogram, fault, kind } as MetricReading__Output
}

function writeMetricSelector(writer: WireWriter, message: MetricSelector): void {
  if (message.matchers) for (let at = message.matchers.length - 1; at >= 0; at--) {
    const item = message.matchers[at] as NonNullable<(typeof message.matchers)[number]>
    const before = writer.size
    writeLabelMatcher(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.metric?.length) {
    writer.string(message.metric)
    writer.byte(18)
  }
  if (message.text?.length) {
    writer.string(message.text)
    writer.byte(10)
  }
}

function readMetricSelector(reader: WireReader, end: number): MetricSelector__Output {
  let text = ''
  let metric = ''
  const matchers: Mutable<MetricSelector__Output['matchers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: text = reader.string(); break
      case 18: metric = reader.string(); break
      case 26: matchers.push(readLabelMatcher(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { text, metric, matchers } as MetricSelector__Output
}

function writeOmission(writer: WireWriter, message: Omission): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(18)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(10)
  }
}

function readOmission(reader: WireReader, end: number): Omission__Output {
  let instance = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instance = reader.string(); break
      case 18: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instance, reason } as Omission__Output
}

function writeOperation(writer: WireWriter, message: Operation): void {
  if (message.range != null) {
    const before = writer.size
    writeRangeRequest(writer, message.range)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.delete != null) {
    const before = writer.size
    writeDeleteRequest(writer, message.delete)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.put != null) {
    const before = writer.size
    writePutRequest(writer, message.put)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readOperation(reader: WireReader, end: number): Operation__Output {
  let put: Operation__Output['put'] | undefined = undefined
  let delete_: Operation__Output['delete'] | undefined = undefined
  let range: Operation__Output['range'] | undefined = undefined
  let body: Operation__Output['body'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: put = readPutRequest(reader, reader.inner(end)) as Operation__Output['put']; body = 'put'; break
      case 18: delete_ = readDeleteRequest(reader, reader.inner(end)) as Operation__Output['delete']; body = 'delete'; break
      case 26: range = readRangeRequest(reader, reader.inner(end)) as Operation__Output['range']; body = 'range'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { put, delete: delete_, range, body } as Operation__Output
}

function writeOperationResult(writer: WireWriter, message: OperationResult): void {
  if (message.range != null) {
    const before = writer.size
    writeRangeResponse(writer, message.range)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.delete != null) {
    const before = writer.size
    writeDeleteResult(writer, message.delete)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.put != null) {
    const before = writer.size
    writePutResult(writer, message.put)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readOperationResult(reader: WireReader, end: number): OperationResult__Output {
  let put: OperationResult__Output['put'] | undefined = undefined
  let delete_: OperationResult__Output['delete'] | undefined = undefined
  let range: OperationResult__Output['range'] | undefined = undefined
  let body: OperationResult__Output['body'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: put = readPutResult(reader, reader.inner(end)) as OperationResult__Output['put']; body = 'put'; break
      case 18: delete_ = readDeleteResult(reader, reader.inner(end)) as OperationResult__Output['delete']; body = 'delete'; break
      case 26: range = readRangeResponse(reader, reader.inner(end)) as OperationResult__Output['range']; body = 'range'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { put, delete: delete_, range, body } as OperationResult__Output
}

function writePeer(writer: WireWriter, message: Peer): void {
  if (message.unknown) {
    writer.byte(message.unknown ? 1 : 0)
    writer.byte(112)
  }
  if (message.weight != null) {
    writer.varint(message.weight >>> 0)
    writer.byte(104)
  }
  if (message.metadata) for (const [key, item] of Object.entries(message.metadata).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.firstAddress?.length) {
    writer.string(message.firstAddress)
    writer.byte(90)
  }
  if (message.fields) {
    writer.varint(message.fields >>> 0)
    writer.byte(80)
  }
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(72)
  if (message.slot) {
    writer.varint(message.slot >>> 0)
    writer.byte(64)
  }
  if (message.load) {
    writer.varint(message.load >>> 0)
    writer.byte(56)
  }
  if (message.away) {
    writer.byte(message.away ? 1 : 0)
    writer.byte(48)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (LifeStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(40)
    }
  }
  if (message.addresses) for (const [key, item] of Object.entries(message.addresses).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.number) {
    writer.varint(message.number >>> 0)
    writer.byte(8)
  }
}

function readPeer(reader: WireReader, end: number): Peer__Output {
  let number = 0
  let name = ''
  const labels: Mutable<Peer__Output['labels']> = {}
  const addresses: Mutable<Peer__Output['addresses']> = {}
  let state: Peer__Output['state'] | undefined = 'LIFE_STATE_JOINED'
  let away = false
  let load = 0
  let slot = 0
  let epoch = '0'
  let fields = 0
  let firstAddress = ''
  const metadata: Mutable<Peer__Output['metadata']> = {}
  let weight: Peer__Output['weight'] | undefined = undefined
  let unknown = false
  let _weight: Peer__Output['_weight'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: number = reader.varint(); break
      case 18: name = reader.string(); break
      case 26: readEntry(reader, reader.inner(end), labels); break
      case 34: readEntry(reader, reader.inner(end), addresses); break
      case 40: state = LifeStateOf(reader.varint()) as Peer__Output['state']; break
      case 48: away = reader.boolean(); break
      case 56: load = reader.varint(); break
      case 64: slot = reader.varint(); break
      case 72: epoch = reader.uint64(); break
      case 80: fields = reader.varint(); break
      case 90: firstAddress = reader.string(); break
      case 98: readEntry(reader, reader.inner(end), metadata); break
      case 104: weight = reader.varint(); _weight = 'weight'; break
      case 112: unknown = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { number, name, labels, addresses, state, away, load, slot, epoch, fields, firstAddress, metadata, weight, unknown, _weight } as Peer__Output
}

function writePresence(writer: WireWriter, message: Presence): void {
  if (message.incomplete) {
    writer.byte(message.incomplete ? 1 : 0)
    writer.byte(64)
  }
  if (message.more) {
    writer.byte(message.more ? 1 : 0)
    writer.byte(56)
  }
  if (message.slots) {
    writer.varint(message.slots >>> 0)
    writer.byte(48)
  }
  if (message.peers) for (let at = message.peers.length - 1; at >= 0; at--) {
    const item = message.peers[at] as NonNullable<(typeof message.peers)[number]>
    const before = writer.size
    writePeer(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.whole) {
    writer.byte(message.whole ? 1 : 0)
    writer.byte(24)
  }
  if (message.delta?.length) {
    writer.bytes(message.delta)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readPresence(reader: WireReader, end: number): Presence__Output {
  let role = ''
  let delta: Buffer = noBytes
  let whole = false
  const peers: Mutable<Presence__Output['peers']> = []
  let slots = 0
  let more = false
  let incomplete = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: delta = reader.bytes(); break
      case 24: whole = reader.boolean(); break
      case 34: peers.push(readPeer(reader, reader.inner(end))); break
      case 48: slots = reader.varint(); break
      case 56: more = reader.boolean(); break
      case 64: incomplete = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, delta, whole, peers, slots, more, incomplete } as Presence__Output
}

function writeProcessCause(writer: WireWriter, message: ProcessCause): void {
  if (message.pid != null) {
    writer.varint(message.pid >>> 0)
    writer.byte(72)
  }
  if (message.port != null) {
    writer.varint(message.port >>> 0)
    writer.byte(64)
  }
  if (message.peakBytes != null) {
    if (!writer.uint64(message.peakBytes)) writer.byte(0)
    writer.byte(56)
  }
  if (message.ageMs != null) {
    if (!writer.uint64(message.ageMs)) writer.byte(0)
    writer.byte(48)
  }
  if (message.limitBytes != null) {
    if (!writer.uint64(message.limitBytes)) writer.byte(0)
    writer.byte(40)
  }
  if (message.limitMs != null) {
    if (!writer.uint64(message.limitMs)) writer.byte(0)
    writer.byte(32)
  }
  if (message.signal != null) {
    writer.string(message.signal)
    writer.byte(26)
  }
  if (message.exitCode != null) {
    writer.varint(message.exitCode >>> 0)
    writer.byte(16)
  }
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (ProcessCause_KindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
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

function writeProcessIdentity(writer: WireWriter, message: ProcessIdentity): void {
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(74)
  }
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(64)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(58)
  }
  if (message.addresses) for (const [key, item] of Object.entries(message.addresses).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.incarnation?.length) {
    writer.string(message.incarnation)
    writer.byte(34)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(26)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(18)
  }
  if (message.cluster?.length) {
    writer.string(message.cluster)
    writer.byte(10)
  }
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

function writeProcessStack(writer: WireWriter, message: ProcessStack): void {
  if (message.omittedThreads) {
    writer.varint(message.omittedThreads >>> 0)
    writer.byte(56)
  }
  if (message.blockedMs != null && writer.uint64(message.blockedMs)) writer.byte(48)
  if (message.error?.length) {
    writer.string(message.error)
    writer.byte(42)
  }
  if (message.threads) for (let at = message.threads.length - 1; at >= 0; at--) {
    const item = message.threads[at] as NonNullable<(typeof message.threads)[number]>
    const before = writer.size
    writeStackThread(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(26)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(16)
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(10)
  }
}

function readProcessStack(reader: WireReader, end: number): ProcessStack__Output {
  let instance = ''
  let wallMs = '0'
  let kind = ''
  const threads: Mutable<ProcessStack__Output['threads']> = []
  let error = ''
  let blockedMs = '0'
  let omittedThreads = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instance = reader.string(); break
      case 16: wallMs = reader.uint64(); break
      case 26: kind = reader.string(); break
      case 34: threads.push(readStackThread(reader, reader.inner(end))); break
      case 42: error = reader.string(); break
      case 48: blockedMs = reader.uint64(); break
      case 56: omittedThreads = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instance, wallMs, kind, threads, error, blockedMs, omittedThreads } as ProcessStack__Output
}

function writeProfileOrder(writer: WireWriter, message: ProfileOrder): void {
  if (message.unasked) {
    writer.byte(message.unasked ? 1 : 0)
    writer.byte(40)
  }
  if (message.routine) {
    writer.byte(message.routine ? 1 : 0)
    writer.byte(32)
  }
  if (message.allowLongPause) {
    writer.byte(message.allowLongPause ? 1 : 0)
    writer.byte(24)
  }
  if (message.seconds) {
    writer.varint(message.seconds >>> 0)
    writer.byte(16)
  }
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (ProfileKindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
}

function readProfileOrder(reader: WireReader, end: number): ProfileOrder__Output {
  let kind: ProfileOrder__Output['kind'] | undefined = 'PROFILE_KIND_UNSPECIFIED'
  let seconds = 0
  let allowLongPause = false
  let routine = false
  let unasked = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: kind = ProfileKindOf(reader.varint()) as ProfileOrder__Output['kind']; break
      case 16: seconds = reader.varint(); break
      case 24: allowLongPause = reader.boolean(); break
      case 32: routine = reader.boolean(); break
      case 40: unasked = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, seconds, allowLongPause, routine, unasked } as ProfileOrder__Output
}

function writeProfilePart(writer: WireWriter, message: ProfilePart): void {
  if (message.pauseMs != null && message.pauseMs !== 0) {
    writer.double(message.pauseMs)
    writer.byte(49)
  }
  if (message.longPause) {
    writer.byte(message.longPause ? 1 : 0)
    writer.byte(40)
  }
  if (message.error != null) {
    writer.string(message.error)
    writer.byte(34)
  }
  if (message.last) {
    writer.byte(message.last ? 1 : 0)
    writer.byte(24)
  }
  if (message.data?.length) {
    writer.bytes(message.data)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readProfilePart(reader: WireReader, end: number): ProfilePart__Output {
  let id = ''
  let data: Buffer = noBytes
  let last = false
  let error: ProfilePart__Output['error'] | undefined = undefined
  let longPause = false
  let pauseMs = 0
  let _error: ProfilePart__Output['_error'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: data = reader.bytes(); break
      case 24: last = reader.boolean(); break
      case 34: error = reader.string(); _error = 'error'; break
      case 40: longPause = reader.boolean(); break
      case 49: pauseMs = reader.double(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, data, last, error, longPause, pauseMs, _error } as ProfilePart__Output
}

function writePush(writer: WireWriter, message: Push): void {
  if (message.changes) for (let at = message.changes.length - 1; at >= 0; at--) {
    const item = message.changes[at] as NonNullable<(typeof message.changes)[number]>
    const before = writer.size
    writeConfigChange(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(8)
}

function readPush(reader: WireReader, end: number): Push__Output {
  let storeEpoch = '0'
  let revision = '0'
  const changes: Mutable<Push__Output['changes']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: storeEpoch = reader.uint64(); break
      case 16: revision = reader.uint64(); break
      case 26: changes.push(readConfigChange(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { storeEpoch, revision, changes } as Push__Output
}

function writePushChunk(writer: WireWriter, message: PushChunk): void {
  if (message.bytes?.length) {
    writer.bytes(message.bytes)
    writer.byte(26)
  }
  if (message.offset != null && writer.uint64(message.offset)) writer.byte(16)
  if (message.totalBytes != null && writer.uint64(message.totalBytes)) writer.byte(8)
}

function readPushChunk(reader: WireReader, end: number): PushChunk__Output {
  let totalBytes = '0'
  let offset = '0'
  let bytes: Buffer = noBytes
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: totalBytes = reader.uint64(); break
      case 16: offset = reader.uint64(); break
      case 26: bytes = reader.bytes(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { totalBytes, offset, bytes } as PushChunk__Output
}

function writePutRequest(writer: WireWriter, message: PutRequest): void {
  if (message.prevKv) {
    writer.byte(message.prevKv ? 1 : 0)
    writer.byte(32)
  }
  if (message.lease != null && writer.fixed64(message.lease)) writer.byte(25)
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(18)
  }
  if (message.key?.length) {
    writer.bytes(message.key)
    writer.byte(10)
  }
}

function readPutRequest(reader: WireReader, end: number): PutRequest__Output {
  let key: Buffer = noBytes
  let value: Buffer = noBytes
  let lease = '0'
  let prevKv = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: key = reader.bytes(); break
      case 18: value = reader.bytes(); break
      case 25: lease = reader.sfixed64(); break
      case 32: prevKv = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { key, value, lease, prevKv } as PutRequest__Output
}

function writePutResult(writer: WireWriter, message: PutResult): void {
  if (message.prevKv != null) {
    const before = writer.size
    writeKeyValue(writer, message.prevKv)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readPutResult(reader: WireReader, end: number): PutResult__Output {
  let prevKv: PutResult__Output['prevKv'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: prevKv = readKeyValue(reader, reader.inner(end)) as PutResult__Output['prevKv']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { prevKv } as PutResult__Output
}

function writeQueued(writer: WireWriter, message: Queued): void {
  if (message.nextWithinMs) {
    writer.varint(message.nextWithinMs >>> 0)
    writer.byte(16)
  }
  if (message.ahead) {
    writer.varint(message.ahead >>> 0)
    writer.byte(8)
  }
}

function readQueued(reader: WireReader, end: number): Queued__Output {
  let ahead = 0
  let nextWithinMs = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: ahead = reader.varint(); break
      case 16: nextWithinMs = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { ahead, nextWithinMs } as Queued__Output
}

function writeRangeRequest(writer: WireWriter, message: RangeRequest): void {
  if (message.withoutCount) {
    writer.byte(message.withoutCount ? 1 : 0)
    writer.byte(64)
  }
  if (message.serializable) {
    writer.byte(message.serializable ? 1 : 0)
    writer.byte(56)
  }
  if (message.countOnly) {
    writer.byte(message.countOnly ? 1 : 0)
    writer.byte(48)
  }
  if (message.keysOnly) {
    writer.byte(message.keysOnly ? 1 : 0)
    writer.byte(40)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(32)
  if (message.limit) {
    writer.varint(message.limit >>> 0)
    writer.byte(24)
  }
  if (message.rangeEnd?.length) {
    writer.bytes(message.rangeEnd)
    writer.byte(18)
  }
  if (message.key?.length) {
    writer.bytes(message.key)
    writer.byte(10)
  }
}

function readRangeRequest(reader: WireReader, end: number): RangeRequest__Output {
  let key: Buffer = noBytes
  let rangeEnd: Buffer = noBytes
  let limit = 0
  let revision = '0'
  let keysOnly = false
  let countOnly = false
  let serializable = false
  let withoutCount = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: key = reader.bytes(); break
      case 18: rangeEnd = reader.bytes(); break
      case 24: limit = reader.varint(); break
      case 32: revision = reader.uint64(); break
      case 40: keysOnly = reader.boolean(); break
      case 48: countOnly = reader.boolean(); break
      case 56: serializable = reader.boolean(); break
      case 64: withoutCount = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { key, rangeEnd, limit, revision, keysOnly, countOnly, serializable, withoutCount } as RangeRequest__Output
}

function writeRangeResponse(writer: WireWriter, message: RangeResponse): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(32)
  if (message.count != null && writer.uint64(message.count)) writer.byte(24)
  if (message.more) {
    writer.byte(message.more ? 1 : 0)
    writer.byte(16)
  }
  if (message.kvs) for (let at = message.kvs.length - 1; at >= 0; at--) {
    const item = message.kvs[at] as NonNullable<(typeof message.kvs)[number]>
    const before = writer.size
    writeKeyValue(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readRangeResponse(reader: WireReader, end: number): RangeResponse__Output {
  const kvs: Mutable<RangeResponse__Output['kvs']> = []
  let more = false
  let count = '0'
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kvs.push(readKeyValue(reader, reader.inner(end))); break
      case 16: more = reader.boolean(); break
      case 24: count = reader.uint64(); break
      case 32: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kvs, more, count, revision } as RangeResponse__Output
}

function writeReply(writer: WireWriter, message: Reply): void {
  if (message.leaseKeepAlive != null) {
    const before = writer.size
    writeLeaseKeepAliveResponse(writer, message.leaseKeepAlive)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.leaseRevoke != null) {
    const before = writer.size
    writeLeaseRevokeResponse(writer, message.leaseRevoke)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.leaseGrant != null) {
    const before = writer.size
    writeLeaseGrantResponse(writer, message.leaseGrant)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.range != null) {
    const before = writer.size
    writeRangeResponse(writer, message.range)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.txn != null) {
    const before = writer.size
    writeTxnResponse(writer, message.txn)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(24)
  if (message.error != null) {
    const before = writer.size
    writeStatus(writer, message.error)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.sequence != null && writer.uint64(message.sequence)) writer.byte(8)
}

function readReply(reader: WireReader, end: number): Reply__Output {
  let sequence = '0'
  let error: Reply__Output['error'] | undefined = null
  let revision = '0'
  let txn: Reply__Output['txn'] | undefined = undefined
  let range: Reply__Output['range'] | undefined = undefined
  let leaseGrant: Reply__Output['leaseGrant'] | undefined = undefined
  let leaseRevoke: Reply__Output['leaseRevoke'] | undefined = undefined
  let leaseKeepAlive: Reply__Output['leaseKeepAlive'] | undefined = undefined
  let body: Reply__Output['body'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: sequence = reader.uint64(); break
      case 18: error = readStatus(reader, reader.inner(end)) as Reply__Output['error']; break
      case 24: revision = reader.uint64(); break
      case 34: txn = readTxnResponse(reader, reader.inner(end)) as Reply__Output['txn']; body = 'txn'; break
      case 42: range = readRangeResponse(reader, reader.inner(end)) as Reply__Output['range']; body = 'range'; break
      case 50: leaseGrant = readLeaseGrantResponse(reader, reader.inner(end)) as Reply__Output['leaseGrant']; body = 'leaseGrant'; break
      case 58: leaseRevoke = readLeaseRevokeResponse(reader, reader.inner(end)) as Reply__Output['leaseRevoke']; body = 'leaseRevoke'; break
      case 66: leaseKeepAlive = readLeaseKeepAliveResponse(reader, reader.inner(end)) as Reply__Output['leaseKeepAlive']; body = 'leaseKeepAlive'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sequence, error, revision, txn, range, leaseGrant, leaseRevoke, leaseKeepAlive, body } as Reply__Output
}

function writeReplyBatch(writer: WireWriter, message: ReplyBatch): void {
  if (message.replies) for (let at = message.replies.length - 1; at >= 0; at--) {
    const item = message.replies[at] as NonNullable<(typeof message.replies)[number]>
    const before = writer.size
    writeReply(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readReplyBatch(reader: WireReader, end: number): ReplyBatch__Output {
  const replies: Mutable<ReplyBatch__Output['replies']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: replies.push(readReply(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { replies } as ReplyBatch__Output
}

function writeRequest(writer: WireWriter, message: Request): void {
  if (message.leaseKeepAlive != null) {
    const before = writer.size
    writeLeaseKeepAliveRequest(writer, message.leaseKeepAlive)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.leaseRevoke != null) {
    const before = writer.size
    writeLeaseRevokeRequest(writer, message.leaseRevoke)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.leaseGrant != null) {
    const before = writer.size
    writeLeaseGrantRequest(writer, message.leaseGrant)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.range != null) {
    const before = writer.size
    writeRangeRequest(writer, message.range)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.txn != null) {
    const before = writer.size
    writeTxnRequest(writer, message.txn)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.traceparent?.length) {
    writer.string(message.traceparent)
    writer.byte(18)
  }
  if (message.sequence != null && writer.uint64(message.sequence)) writer.byte(8)
}

function readRequest(reader: WireReader, end: number): Request__Output {
  let sequence = '0'
  let traceparent = ''
  let txn: Request__Output['txn'] | undefined = undefined
  let range: Request__Output['range'] | undefined = undefined
  let leaseGrant: Request__Output['leaseGrant'] | undefined = undefined
  let leaseRevoke: Request__Output['leaseRevoke'] | undefined = undefined
  let leaseKeepAlive: Request__Output['leaseKeepAlive'] | undefined = undefined
  let body: Request__Output['body'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: sequence = reader.uint64(); break
      case 18: traceparent = reader.string(); break
      case 26: txn = readTxnRequest(reader, reader.inner(end)) as Request__Output['txn']; body = 'txn'; break
      case 34: range = readRangeRequest(reader, reader.inner(end)) as Request__Output['range']; body = 'range'; break
      case 42: leaseGrant = readLeaseGrantRequest(reader, reader.inner(end)) as Request__Output['leaseGrant']; body = 'leaseGrant'; break
      case 50: leaseRevoke = readLeaseRevokeRequest(reader, reader.inner(end)) as Request__Output['leaseRevoke']; body = 'leaseRevoke'; break
      case 58: leaseKeepAlive = readLeaseKeepAliveRequest(reader, reader.inner(end)) as Request__Output['leaseKeepAlive']; body = 'leaseKeepAlive'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sequence, traceparent, txn, range, leaseGrant, leaseRevoke, leaseKeepAlive, body } as Request__Output
}

function writeRequestBatch(writer: WireWriter, message: RequestBatch): void {
  if (message.lowWater != null && writer.uint64(message.lowWater)) writer.byte(16)
  if (message.requests) for (let at = message.requests.length - 1; at >= 0; at--) {
    const item = message.requests[at] as NonNullable<(typeof message.requests)[number]>
    const before = writer.size
    writeRequest(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readRequestBatch(reader: WireReader, end: number): RequestBatch__Output {
  const requests: Mutable<RequestBatch__Output['requests']> = []
  let lowWater = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: requests.push(readRequest(reader, reader.inner(end))); break
      case 16: lowWater = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { requests, lowWater } as RequestBatch__Output
}

function writeResult(writer: WireWriter, message: Result): void {
  if (message.agentStack != null) {
    const before = writer.size
    writeProcessStack(writer, message.agentStack)
    writer.varint(writer.size - before)
    writer.varint(202)
  }
  if (message.agentLogin != null) {
    const before = writer.size
    writeAgentLoginAnswer(writer, message.agentLogin)
    writer.varint(writer.size - before)
    writer.varint(186)
  }
  if (message.agentFollow != null) {
    const before = writer.size
    writeAgentMessage(writer, message.agentFollow)
    writer.varint(writer.size - before)
    writer.varint(162)
  }
  if (message.handlersServe != null) {
    const before = writer.size
    writeHandlersWork(writer, message.handlersServe)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.commandRun != null) {
    const before = writer.size
    writeCommandAnswers(writer, message.commandRun)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.discoverAsk != null) {
    const before = writer.size
    writeStrategyChoice(writer, message.discoverAsk)
    writer.varint(writer.size - before)
    writer.byte(82)
  }
  if (message.lockAcquire != null) {
    const before = writer.size
    writeLockGrant(writer, message.lockAcquire)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.kvWatch != null) {
    const before = writer.size
    writeKvWatchResponse(writer, message.kvWatch)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.more) {
    writer.byte(message.more ? 1 : 0)
    writer.byte(32)
  }
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(26)
  }
  if (message.error != null) {
    const before = writer.size
    writeStatus(writer, message.error)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readResult(reader: WireReader, end: number): Result__Output {
  let id = '0'
  let error: Result__Output['error'] | undefined = null
  let value: Buffer = noBytes
  let more = false
  let kvWatch: Result__Output['kvWatch'] | undefined = undefined
  let lockAcquire: Result__Output['lockAcquire'] | undefined = undefined
  let discoverAsk: Result__Output['discoverAsk'] | undefined = undefined
  let commandRun: Result__Output['commandRun'] | undefined = undefined
  let handlersServe: Result__Output['handlersServe'] | undefined = undefined
  let agentFollow: Result__Output['agentFollow'] | undefined = undefined
  let agentLogin: Result__Output['agentLogin'] | undefined = undefined
  let agentStack: Result__Output['agentStack'] | undefined = undefined
  let response: Result__Output['response'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: error = readStatus(reader, reader.inner(end)) as Result__Output['error']; break
      case 26: value = reader.bytes(); break
      case 32: more = reader.boolean(); break
      case 42: kvWatch = readKvWatchResponse(reader, reader.inner(end)) as Result__Output['kvWatch']; response = 'kvWatch'; break
      case 50: lockAcquire = readLockGrant(reader, reader.inner(end)) as Result__Output['lockAcquire']; response = 'lockAcquire'; break
      case 82: discoverAsk = readStrategyChoice(reader, reader.inner(end)) as Result__Output['discoverAsk']; response = 'discoverAsk'; break
      case 90: commandRun = readCommandAnswers(reader, reader.inner(end)) as Result__Output['commandRun']; response = 'commandRun'; break
      case 98: handlersServe = readHandlersWork(reader, reader.inner(end)) as Result__Output['handlersServe']; response = 'handlersServe'; break
      case 162: agentFollow = readAgentMessage(reader, reader.inner(end)) as Result__Output['agentFollow']; response = 'agentFollow'; break
      case 186: agentLogin = readAgentLoginAnswer(reader, reader.inner(end)) as Result__Output['agentLogin']; response = 'agentLogin'; break
      case 202: agentStack = readProcessStack(reader, reader.inner(end)) as Result__Output['agentStack']; response = 'agentStack'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, error, value, more, kvWatch, lockAcquire, discoverAsk, commandRun, handlersServe, agentFollow, agentLogin, agentStack, response } as Result__Output
}

function writeResultBatch(writer: WireWriter, message: ResultBatch): void {
  if (message.results) for (let at = message.results.length - 1; at >= 0; at--) {
    const item = message.results[at] as NonNullable<(typeof message.results)[number]>
    const before = writer.size
    writeResult(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readResultBatch(reader: WireReader, end: number): ResultBatch__Output {
  const results: Mutable<ResultBatch__Output['results']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: results.push(readResult(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { results } as ResultBatch__Output
}

function writeSample(writer: WireWriter, message: Sample): void {
  if (message.mutexWait) {
    writer.varint(message.mutexWait >>> 0)
    writer.byte(88)
  }
  if (message.goroutines) {
    writer.varint(message.goroutines >>> 0)
    writer.byte(80)
  }
  if (message.gcPauseUs) {
    writer.varint(message.gcPauseUs >>> 0)
    writer.byte(72)
  }
  if (message.heapBytes != null && writer.uint64(message.heapBytes)) writer.byte(64)
  if (message.readings) for (let at = message.readings.length - 1; at >= 0; at--) {
    const item = message.readings[at] as NonNullable<(typeof message.readings)[number]>
    const before = writer.size
    writeMetricReading(writer, item)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.stallAgoMs) {
    writer.varint(message.stallAgoMs >>> 0)
    writer.byte(48)
  }
  if (message.stallUs) {
    writer.varint(message.stallUs >>> 0)
    writer.byte(40)
  }
  if (message.metrics?.length) {
    writer.bytes(message.metrics)
    writer.byte(34)
  }
  if (message.lagUs) {
    writer.varint(message.lagUs >>> 0)
    writer.byte(24)
  }
  if (message.rssBytes != null && writer.uint64(message.rssBytes)) writer.byte(16)
  if (message.cpu) {
    writer.varint(message.cpu >>> 0)
    writer.byte(8)
  }
}

function readSample(reader: WireReader, end: number): Sample__Output {
  let cpu = 0
  let rssBytes = '0'
  let lagUs = 0
  let metrics: Buffer = noBytes
  let stallUs = 0
  let stallAgoMs = 0
  const readings: Mutable<Sample__Output['readings']> = []
  let heapBytes = '0'
  let gcPauseUs = 0
  let goroutines = 0
  let mutexWait = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: cpu = reader.varint(); break
      case 16: rssBytes = reader.uint64(); break
      case 24: lagUs = reader.varint(); break
      case 34: metrics = reader.bytes(); break
      case 40: stallUs = reader.varint(); break
      case 48: stallAgoMs = reader.varint(); break
      case 58: readings.push(readMetricReading(reader, reader.inner(end))); break
      case 64: heapBytes = reader.uint64(); break
      case 72: gcPauseUs = reader.varint(); break
      case 80: goroutines = reader.varint(); break
      case 88: mutexWait = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { cpu, rssBytes, lagUs, metrics, stallUs, stallAgoMs, readings, heapBytes, gcPauseUs, goroutines, mutexWait } as Sample__Output
}

function writeScalar(writer: WireWriter, message: Scalar): void {
  if (message.flag != null) {
    writer.byte(message.flag ? 1 : 0)
    writer.byte(24)
  }
  if (message.number != null) {
    writer.double(message.number)
    writer.byte(17)
  }
  if (message.text != null) {
    writer.string(message.text)
    writer.byte(10)
  }
}

function readScalar(reader: WireReader, end: number): Scalar__Output {
  let text: Scalar__Output['text'] | undefined = undefined
  let number: Scalar__Output['number'] | undefined = undefined
  let flag: Scalar__Output['flag'] | undefined = undefined
  let value: Scalar__Output['value'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: text = reader.string(); value = 'text'; break
      case 17: number = reader.double(); value = 'number'; break
      case 24: flag = reader.boolean(); value = 'flag'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { text, number, flag, value } as Scalar__Output
}

function writeScalarList(writer: WireWriter, message: ScalarList): void {
  if (message.items) for (let at = message.items.length - 1; at >= 0; at--) {
    const item = message.items[at] as NonNullable<(typeof message.items)[number]>
    const before = writer.size
    writeScalar(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readScalarList(reader: WireReader, end: number): ScalarList__Output {
  const items: Mutable<ScalarList__Output['items']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: items.push(readScalar(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as ScalarList__Output
}

function writeScalarMap(writer: WireWriter, message: ScalarMap): void {
  if (message.items) for (const [key, item] of Object.entries(message.items).reverse()) {
    const before = writer.size
    writeScalar(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readScalarMap(reader: WireReader, end: number): ScalarMap__Output {
  const items: Mutable<ScalarMap__Output['items']> = {}
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: readMessageEntry(reader, reader.inner(end), items, readScalar); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as ScalarMap__Output
}

function writeSchedule(writer: WireWriter, message: Schedule): void {
  if (message.timeZone?.length) {
    writer.string(message.timeZone)
    writer.byte(18)
  }
  if (message.cron?.length) {
    writer.string(message.cron)
    writer.byte(10)
  }
}

function readSchedule(reader: WireReader, end: number): Schedule__Output {
  let cron = ''
  let timeZone = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: cron = reader.string(); break
      case 18: timeZone = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { cron, timeZone } as Schedule__Output
}

function writeServerFrame(writer: WireWriter, message: ServerFrame): void {
  if (message.queued != null) {
    const before = writer.size
    writeQueued(writer, message.queued)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.results != null) {
    const before = writer.size
    writeResultBatch(writer, message.results)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.assignment != null) {
    const before = writer.size
    writeAssignment(writer, message.assignment)
    writer.varint(writer.size - before)
    writer.byte(82)
  }
  if (message.presence != null) {
    const before = writer.size
    writePresence(writer, message.presence)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.commands != null) {
    const before = writer.size
    writeCommandBatch(writer, message.commands)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.subscribed != null) {
    const before = writer.size
    writeSubscribeResult(writer, message.subscribed)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.goodbye != null) {
    const before = writer.size
    writeGoodbye(writer, message.goodbye)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.heartbeat != null) {
    const before = writer.size
    writeHeartbeatReply(writer, message.heartbeat)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.replies != null) {
    const before = writer.size
    writeReplyBatch(writer, message.replies)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.chunk != null) {
    const before = writer.size
    writePushChunk(writer, message.chunk)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.push != null) {
    const before = writer.size
    writePush(writer, message.push)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.welcome != null) {
    const before = writer.size
    writeWelcome(writer, message.welcome)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readServerFrame(reader: WireReader, end: number): ServerFrame__Output {
  let welcome: ServerFrame__Output['welcome'] | undefined = undefined
  let push: ServerFrame__Output['push'] | undefined = undefined
  let chunk: ServerFrame__Output['chunk'] | undefined = undefined
  let replies: ServerFrame__Output['replies'] | undefined = undefined
  let heartbeat: ServerFrame__Output['heartbeat'] | undefined = undefined
  let goodbye: ServerFrame__Output['goodbye'] | undefined = undefined
  let subscribed: ServerFrame__Output['subscribed'] | undefined = undefined
  let commands: ServerFrame__Output['commands'] | undefined = undefined
  let presence: ServerFrame__Output['presence'] | undefined = undefined
  let assignment: ServerFrame__Output['assignment'] | undefined = undefined
  let results: ServerFrame__Output['results'] | undefined = undefined
  let queued: ServerFrame__Output['queued'] | undefined = undefined
  let kind: ServerFrame__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: welcome = readWelcome(reader, reader.inner(end)) as ServerFrame__Output['welcome']; kind = 'welcome'; break
      case 18: push = readPush(reader, reader.inner(end)) as ServerFrame__Output['push']; kind = 'push'; break
      case 26: chunk = readPushChunk(reader, reader.inner(end)) as ServerFrame__Output['chunk']; kind = 'chunk'; break
      case 34: replies = readReplyBatch(reader, reader.inner(end)) as ServerFrame__Output['replies']; kind = 'replies'; break
      case 42: heartbeat = readHeartbeatReply(reader, reader.inner(end)) as ServerFrame__Output['heartbeat']; kind = 'heartbeat'; break
      case 50: goodbye = readGoodbye(reader, reader.inner(end)) as ServerFrame__Output['goodbye']; kind = 'goodbye'; break
      case 58: subscribed = readSubscribeResult(reader, reader.inner(end)) as ServerFrame__Output['subscribed']; kind = 'subscribed'; break
      case 66: commands = readCommandBatch(reader, reader.inner(end)) as ServerFrame__Output['commands']; kind = 'commands'; break
      case 74: presence = readPresence(reader, reader.inner(end)) as ServerFrame__Output['presence']; kind = 'presence'; break
      case 82: assignment = readAssignment(reader, reader.inner(end)) as ServerFrame__Output['assignment']; kind = 'assignment'; break
      case 90: results = readResultBatch(reader, reader.inner(end)) as ServerFrame__Output['results']; kind = 'results'; break
      case 98: queued = readQueued(reader, reader.inner(end)) as ServerFrame__Output['queued']; kind = 'queued'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { welcome, push, chunk, replies, heartbeat, goodbye, subscribed, commands, presence, assignment, results, queued, kind } as ServerFrame__Output
}

function writeStackFrame(writer: WireWriter, message: StackFrame): void {
  if (message.line) {
    writer.varint(message.line >>> 0)
    writer.byte(24)
  }
  if (message.file?.length) {
    writer.string(message.file)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readStackFrame(reader: WireReader, end: number): StackFrame__Output {
  let name = ''
  let file = ''
  let line = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: file = reader.string(); break
      case 24: line = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, file, line } as StackFrame__Output
}

function writeStackThread(writer: WireWriter, message: StackThread): void {
  if (message.omittedFrames) {
    writer.varint(message.omittedFrames >>> 0)
    writer.byte(24)
  }
  if (message.frames) for (let at = message.frames.length - 1; at >= 0; at--) {
    const item = message.frames[at] as NonNullable<(typeof message.frames)[number]>
    const before = writer.size
    writeStackFrame(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(8)
  }
}

function readStackThread(reader: WireReader, end: number): StackThread__Output {
  let count = 0
  const frames: Mutable<StackThread__Output['frames']> = []
  let omittedFrames = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: count = reader.varint(); break
      case 18: frames.push(readStackFrame(reader, reader.inner(end))); break
      case 24: omittedFrames = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { count, frames, omittedFrames } as StackThread__Output
}

function writeStatus(writer: WireWriter, message: Status): void {
  if (message.streamReplaced) {
    writer.byte(message.streamReplaced ? 1 : 0)
    writer.byte(40)
  }
  if (message.retryable) {
    writer.byte(message.retryable ? 1 : 0)
    writer.byte(32)
  }
  if (message.detailsJson?.length) {
    writer.string(message.detailsJson)
    writer.byte(26)
  }
  if (message.message?.length) {
    writer.string(message.message)
    writer.byte(18)
  }
  if (message.code?.length) {
    writer.string(message.code)
    writer.byte(10)
  }
}

function readStatus(reader: WireReader, end: number): Status__Output {
  let code = ''
  let message = ''
  let detailsJson = ''
  let retryable = false
  let streamReplaced = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: code = reader.string(); break
      case 18: message = reader.string(); break
      case 26: detailsJson = reader.string(); break
      case 32: retryable = reader.boolean(); break
      case 40: streamReplaced = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { code, message, detailsJson, retryable, streamReplaced } as Status__Output
}

function writeStrategyAnswer(writer: WireWriter, message: StrategyAnswer): void {
  if (message.reason != null) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readStrategyAnswer(reader: WireReader, end: number): StrategyAnswer__Output {
  let id = '0'
  const names: Mutable<StrategyAnswer__Output['names']> = []
  let reason: StrategyAnswer__Output['reason'] | undefined = undefined
  let _reason: StrategyAnswer__Output['_reason'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: names.push(reader.string()); break
      case 26: reason = reader.string(); _reason = 'reason'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, names, reason, _reason } as StrategyAnswer__Output
}

function writeStrategyAsk(writer: WireWriter, message: StrategyAsk): void {
  if (message.question != null) {
    const before = writer.size
    writeStrategyQuestion(writer, message.question)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readStrategyAsk(reader: WireReader, end: number): StrategyAsk__Output {
  let id = '0'
  let question: StrategyAsk__Output['question'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: question = readStrategyQuestion(reader, reader.inner(end)) as StrategyAsk__Output['question']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, question } as StrategyAsk__Output
}

function writeStrategyChoice(writer: WireWriter, message: StrategyChoice): void {
  if (message.instances) for (let at = message.instances.length - 1; at >= 0; at--) {
    const item = message.instances[at] as NonNullable<(typeof message.instances)[number]>
    const before = writer.size
    writeChosenInstance(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readStrategyChoice(reader: WireReader, end: number): StrategyChoice__Output {
  const instances: Mutable<StrategyChoice__Output['instances']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instances.push(readChosenInstance(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instances } as StrategyChoice__Output
}

function writeStrategyQuestion(writer: WireWriter, message: StrategyQuestion): void {
  if (message.except) for (const [key, item] of Object.entries(message.except).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.near) for (const [key, item] of Object.entries(message.near).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(32)
  }
  if (message.key != null) {
    writer.string(message.key)
    writer.byte(26)
  }
  if (message.strategy?.length) {
    writer.string(message.strategy)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readStrategyQuestion(reader: WireReader, end: number): StrategyQuestion__Output {
  let role = ''
  let strategy = ''
  let key: StrategyQuestion__Output['key'] | undefined = undefined
  let count = 0
  const near: Mutable<StrategyQuestion__Output['near']> = {}
  const except: Mutable<StrategyQuestion__Output['except']> = {}
  let _key: StrategyQuestion__Output['_key'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: strategy = reader.string(); break
      case 26: key = reader.string(); _key = 'key'; break
      case 32: count = reader.varint(); break
      case 42: readEntry(reader, reader.inner(end), near); break
      case 50: readEntry(reader, reader.inner(end), except); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, strategy, key, count, near, except, _key } as StrategyQuestion__Output
}

function writeSubscribe(writer: WireWriter, message: Subscribe): void {
  if (message.types) for (let at = message.types.length - 1; at >= 0; at--) {
    const item = message.types[at] as NonNullable<(typeof message.types)[number]>
    const before = writer.size
    writeConfigTypes(writer, item)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.held) for (let at = message.held.length - 1; at >= 0; at--) {
    const item = message.held[at] as NonNullable<(typeof message.held)[number]>
    const before = writer.size
    writeHeldConfig(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.cancel) for (let at = message.cancel.length - 1; at >= 0; at--) {
    const item = message.cancel[at] as NonNullable<(typeof message.cancel)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readSubscribe(reader: WireReader, end: number): Subscribe__Output {
  let id = '0'
  const names: Mutable<Subscribe__Output['names']> = []
  const cancel: Mutable<Subscribe__Output['cancel']> = []
  const held: Mutable<Subscribe__Output['held']> = []
  const types: Mutable<Subscribe__Output['types']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: names.push(reader.string()); break
      case 26: cancel.push(reader.string()); break
      case 34: held.push(readHeldConfig(reader, reader.inner(end))); break
      case 42: types.push(readConfigTypes(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, names, cancel, held, types } as Subscribe__Output
}

function writeSubscribeFailure(writer: WireWriter, message: SubscribeFailure): void {
  if (message.status != null) {
    const before = writer.size
    writeStatus(writer, message.status)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readSubscribeFailure(reader: WireReader, end: number): SubscribeFailure__Output {
  let name = ''
  let status: SubscribeFailure__Output['status'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: status = readStatus(reader, reader.inner(end)) as SubscribeFailure__Output['status']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, status } as SubscribeFailure__Output
}

function writeSubscribeResult(writer: WireWriter, message: SubscribeResult): void {
  if (message.selectors) for (let at = message.selectors.length - 1; at >= 0; at--) {
    const item = message.selectors[at] as NonNullable<(typeof message.selectors)[number]>
    const before = writer.size
    writeConfigSelectors(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.pending) {
    writer.varint(message.pending >>> 0)
    writer.byte(40)
  }
  if (message.current) for (let at = message.current.length - 1; at >= 0; at--) {
    const item = message.current[at] as NonNullable<(typeof message.current)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.absent) for (let at = message.absent.length - 1; at >= 0; at--) {
    const item = message.absent[at] as NonNullable<(typeof message.absent)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.refused) for (let at = message.refused.length - 1; at >= 0; at--) {
    const item = message.refused[at] as NonNullable<(typeof message.refused)[number]>
    const before = writer.size
    writeSubscribeFailure(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.id != null && writer.uint64(message.id)) writer.byte(8)
}

function readSubscribeResult(reader: WireReader, end: number): SubscribeResult__Output {
  let id = '0'
  const refused: Mutable<SubscribeResult__Output['refused']> = []
  const absent: Mutable<SubscribeResult__Output['absent']> = []
  const current: Mutable<SubscribeResult__Output['current']> = []
  let pending = 0
  const selectors: Mutable<SubscribeResult__Output['selectors']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: id = reader.uint64(); break
      case 18: refused.push(readSubscribeFailure(reader, reader.inner(end))); break
      case 26: absent.push(reader.string()); break
      case 34: current.push(reader.string()); break
      case 40: pending = reader.varint(); break
      case 50: selectors.push(readConfigSelectors(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, refused, absent, current, pending, selectors } as SubscribeResult__Output
}

function writeTelemetryBatch(writer: WireWriter, message: TelemetryBatch): void {
  if (message.totals) for (let at = message.totals.length - 1; at >= 0; at--) {
    const item = message.totals[at] as NonNullable<(typeof message.totals)[number]>
    const before = writer.size
    writeMetricReading(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.list) for (let at = message.list.length - 1; at >= 0; at--) {
    const item = message.list[at] as NonNullable<(typeof message.list)[number]>
    const before = writer.size
    writeSample(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.samples?.length) {
    writer.bytes(message.samples)
    writer.byte(10)
  }
}

function readTelemetryBatch(reader: WireReader, end: number): TelemetryBatch__Output {
  let samples: Buffer = noBytes
  const list: Mutable<TelemetryBatch__Output['list']> = []
  const totals: Mutable<TelemetryBatch__Output['totals']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: samples = reader.bytes(); break
      case 18: list.push(readSample(reader, reader.inner(end))); break
      case 26: totals.push(readMetricReading(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { samples, list, totals } as TelemetryBatch__Output
}

function writeTextMap(writer: WireWriter, message: TextMap): void {
  if (message.items) for (const [key, item] of Object.entries(message.items).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readTextMap(reader: WireReader, end: number): TextMap__Output {
  const items: Mutable<TextMap__Output['items']> = {}
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: readEntry(reader, reader.inner(end), items); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { items } as TextMap__Output
}

function writeTxnRequest(writer: WireWriter, message: TxnRequest): void {
  if (message.failure) for (let at = message.failure.length - 1; at >= 0; at--) {
    const item = message.failure[at] as NonNullable<(typeof message.failure)[number]>
    const before = writer.size
    writeOperation(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.success) for (let at = message.success.length - 1; at >= 0; at--) {
    const item = message.success[at] as NonNullable<(typeof message.success)[number]>
    const before = writer.size
    writeOperation(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.compares) for (let at = message.compares.length - 1; at >= 0; at--) {
    const item = message.compares[at] as NonNullable<(typeof message.compares)[number]>
    const before = writer.size
    writeCompare(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readTxnRequest(reader: WireReader, end: number): TxnRequest__Output {
  const compares: Mutable<TxnRequest__Output['compares']> = []
  const success: Mutable<TxnRequest__Output['success']> = []
  const failure: Mutable<TxnRequest__Output['failure']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: compares.push(readCompare(reader, reader.inner(end))); break
      case 18: success.push(readOperation(reader, reader.inner(end))); break
      case 26: failure.push(readOperation(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { compares, success, failure } as TxnRequest__Output
}

function writeTxnResponse(writer: WireWriter, message: TxnResponse): void {
  if (message.results) for (let at = message.results.length - 1; at >= 0; at--) {
    const item = message.results[at] as NonNullable<(typeof message.results)[number]>
    const before = writer.size
    writeOperationResult(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.succeeded) {
    writer.byte(message.succeeded ? 1 : 0)
    writer.byte(8)
  }
}

function readTxnResponse(reader: WireReader, end: number): TxnResponse__Output {
  let succeeded = false
  const results: Mutable<TxnResponse__Output['results']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: succeeded = reader.boolean(); break
      case 18: results.push(readOperationResult(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { succeeded, results } as TxnResponse__Output
}

function writeTypeField(writer: WireWriter, message: TypeField): void {
  if (message.spare) {
    writer.byte(message.spare ? 1 : 0)
    writer.byte(24)
  }
  if (message.node) {
    writer.varint(message.node >>> 0)
    writer.byte(16)
  }
  if (message.keys) for (let at = message.keys.length - 1; at >= 0; at--) {
    const item = message.keys[at] as NonNullable<(typeof message.keys)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readTypeField(reader: WireReader, end: number): TypeField__Output {
  const keys: Mutable<TypeField__Output['keys']> = []
  let node = 0
  let spare = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: keys.push(reader.string()); break
      case 16: node = reader.varint(); break
      case 24: spare = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { keys, node, spare } as TypeField__Output
}

function writeTypeNode(writer: WireWriter, message: TypeNode): void {
  if (message.inferred) {
    writer.byte(message.inferred ? 1 : 0)
    writer.byte(32)
  }
  if (message.element) {
    writer.varint(message.element >>> 0)
    writer.byte(24)
  }
  if (message.fields) for (let at = message.fields.length - 1; at >= 0; at--) {
    const item = message.fields[at] as NonNullable<(typeof message.fields)[number]>
    const before = writer.size
    writeTypeField(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (TypeKindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
}

function readTypeNode(reader: WireReader, end: number): TypeNode__Output {
  let kind: TypeNode__Output['kind'] | undefined = 'TYPE_KIND_WHOLE'
  const fields: Mutable<TypeNode__Output['fields']> = []
  let element = 0
  let inferred = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: kind = TypeKindOf(reader.varint()) as TypeNode__Output['kind']; break
      case 18: fields.push(readTypeField(reader, reader.inner(end))); break
      case 24: element = reader.varint(); break
      case 32: inferred = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, fields, element, inferred } as TypeNode__Output
}

function writeWelcome(writer: WireWriter, message: Welcome): void {
  if (message.selectors) for (let at = message.selectors.length - 1; at >= 0; at--) {
    const item = message.selectors[at] as NonNullable<(typeof message.selectors)[number]>
    const before = writer.size
    writeConfigSelectors(writer, item)
    writer.varint(writer.size - before)
    writer.varint(170)
  }
  if (message.serves != null && writer.uint64(message.serves)) writer.varint(160)
  if (message.silenceMs) {
    writer.varint(message.silenceMs >>> 0)
    writer.varint(144)
  }
  if (message.absent) for (let at = message.absent.length - 1; at >= 0; at--) {
    const item = message.absent[at] as NonNullable<(typeof message.absent)[number]>
    writer.string(item)
    writer.varint(138)
  }
  if (message.current) for (let at = message.current.length - 1; at >= 0; at--) {
    const item = message.current[at] as NonNullable<(typeof message.current)[number]>
    writer.string(item)
    writer.varint(130)
  }
  if (message.endpoints) for (let at = message.endpoints.length - 1; at >= 0; at--) {
    const item = message.endpoints[at] as NonNullable<(typeof message.endpoints)[number]>
    writer.string(item)
    writer.byte(122)
  }
  if (message.pending) {
    writer.varint(message.pending >>> 0)
    writer.byte(112)
  }
  if (message.refused) for (let at = message.refused.length - 1; at >= 0; at--) {
    const item = message.refused[at] as NonNullable<(typeof message.refused)[number]>
    const before = writer.size
    writeSubscribeFailure(writer, item)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.resumed) {
    writer.byte(message.resumed ? 1 : 0)
    writer.byte(96)
  }
  if (message.reconnectDelayMs) {
    writer.varint(message.reconnectDelayMs >>> 0)
    writer.byte(88)
  }
  if (message.heartbeatIntervalMs) {
    writer.varint(message.heartbeatIntervalMs >>> 0)
    writer.byte(80)
  }
  if (message.ttlMs) {
    writer.varint(message.ttlMs >>> 0)
    writer.byte(72)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(64)
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(56)
  if (message.memberName?.length) {
    writer.string(message.memberName)
    writer.byte(50)
  }
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(42)
  }
  if (message.features != null && writer.uint64(message.features)) writer.byte(32)
  if (message.attachment != null && writer.uint64(message.attachment)) writer.byte(24)
  if (message.sessionSecret?.length) {
    writer.bytes(message.sessionSecret)
    writer.byte(18)
  }
  if (message.sessionId != null && writer.fixed64(message.sessionId)) writer.byte(9)
}

function readWelcome(reader: WireReader, end: number): Welcome__Output {
  let sessionId = '0'
  let sessionSecret: Buffer = noBytes
  let attachment = '0'
  let features = '0'
  let clusterId = ''
  let memberName = ''
  let storeEpoch = '0'
  let revision = '0'
  let ttlMs = 0
  let heartbeatIntervalMs = 0
  let reconnectDelayMs = 0
  let resumed = false
  const refused: Mutable<Welcome__Output['refused']> = []
  let pending = 0
  const endpoints: Mutable<Welcome__Output['endpoints']> = []
  const current: Mutable<Welcome__Output['current']> = []
  const absent: Mutable<Welcome__Output['absent']> = []
  let silenceMs = 0
  let serves = '0'
  const selectors: Mutable<Welcome__Output['selectors']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: sessionId = reader.fixed64(); break
      case 18: sessionSecret = reader.bytes(); break
      case 24: attachment = reader.uint64(); break
      case 32: features = reader.uint64(); break
      case 42: clusterId = reader.string(); break
      case 50: memberName = reader.string(); break
      case 56: storeEpoch = reader.uint64(); break
      case 64: revision = reader.uint64(); break
      case 72: ttlMs = reader.varint(); break
      case 80: heartbeatIntervalMs = reader.varint(); break
      case 88: reconnectDelayMs = reader.varint(); break
      case 96: resumed = reader.boolean(); break
      case 106: refused.push(readSubscribeFailure(reader, reader.inner(end))); break
      case 112: pending = reader.varint(); break
      case 122: endpoints.push(reader.string()); break
      case 130: current.push(reader.string()); break
      case 138: absent.push(reader.string()); break
      case 144: silenceMs = reader.varint(); break
      case 160: serves = reader.uint64(); break
      case 170: selectors.push(readConfigSelectors(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sessionId, sessionSecret, attachment, features, clusterId, memberName, storeEpoch, revision, ttlMs, heartbeatIntervalMs, reconnectDelayMs, resumed, refused, pending, endpoints, current, absent, silenceMs, serves, selectors } as Welcome__Output
}

export const encodeClientFrame = (message: ClientFrame): Buffer => encode(writeClientFrame, message)
export const decodeClientFrame = (bytes: Uint8Array): ClientFrame__Output => decode(readClientFrame, bytes)
export const encodeServerFrame = (message: ServerFrame): Buffer => encode(writeServerFrame, message)
export const decodeServerFrame = (bytes: Uint8Array): ServerFrame__Output => decode(readServerFrame, bytes)
export const encodeConfigChange = (message: ConfigChange): Buffer => encode(writeConfigChange, message)
export const decodeConfigChange = (bytes: Uint8Array): ConfigChange__Output => decode(readConfigChange, bytes)
export const encodePush = (message: Push): Buffer => encode(writePush, message)
export const decodePush = (bytes: Uint8Array): Push__Output => decode(readPush, bytes)
export const encodeStatus = (message: Status): Buffer => encode(writeStatus, message)
export const decodeStatus = (bytes: Uint8Array): Status__Output => decode(readStatus, bytes)
export const encodeKvWatchResponse = (message: KvWatchResponse): Buffer => encode(writeKvWatchResponse, message)
export const decodeKvWatchResponse = (bytes: Uint8Array): KvWatchResponse__Output => decode(readKvWatchResponse, bytes)
export { writeAck, readAck, writeAckBatch, readAckBatch, writeAgentAbility, readAgentAbility, writeAgentAnswer, readAgentAnswer, writeAgentArtefact, readAgentArtefact, writeAgentAsk, readAgentAsk, writeAgentBinding, readAgentBinding, writeAgentBindingList, readAgentBindingList, writeAgentDrain, readAgentDrain, writeAgentEndedSession, readAgentEndedSession, writeAgentEnvSecrets, readAgentEnvSecrets, writeAgentExit, readAgentExit, writeAgentFetched, readAgentFetched, writeAgentFollow, readAgentFollow, writeAgentHighMemory, readAgentHighMemory, writeAgentHolder, readAgentHolder, writeAgentHolderSlot, readAgentHolderSlot, writeAgentInventory, readAgentInventory, writeAgentJobReport, readAgentJobReport, writeAgentJobRules, readAgentJobRules, writeAgentJobRun, readAgentJobRun, writeAgentLogin, readAgentLogin, writeAgentLoginAnswer, readAgentLoginAnswer, writeAgentLogLimits, readAgentLogLimits, writeAgentLogPage, readAgentLogPage, writeAgentMessage, readAgentMessage, writeAgentOrder, readAgentOrder, writeAgentPathList, readAgentPathList, writeAgentProgram, readAgentProgram, writeAgentProgramLimits, readAgentProgramLimits, writeAgentQuestion, readAgentQuestion, writeAgentReport, readAgentReport, writeAgentRun, readAgentRun, writeAgentSecrets, readAgentSecrets, writeAgentSlotHeir, readAgentSlotHeir, writeAgentStack, readAgentStack, writeAgentTrial, readAgentTrial, writeAgentTrialList, readAgentTrialList, writeAgentTrialResult, readAgentTrialResult, writeAgentUsage, readAgentUsage, writeAgentUsageMap, readAgentUsageMap, writeAgentWantedArtefact, readAgentWantedArtefact, writeAssignment, readAssignment, writeCall, readCall, writeCallBatch, readCallBatch, writeChosenInstance, readChosenInstance, writeClientFrame, readClientFrame, writeCommand, readCommand, writeCommandAck, readCommandAck, writeCommandAckBatch, readCommandAckBatch, writeCommandAnswers, readCommandAnswers, writeCommandBatch, readCommandBatch, writeCommandInfo, readCommandInfo, writeCommandRun, readCommandRun, writeCompare, readCompare, writeConfigChange, readConfigChange, writeConfigSelectors, readConfigSelectors, writeConfigType, readConfigType, writeConfigTypes, readConfigTypes, writeDeleteRequest, readDeleteRequest, writeDeleteResult, readDeleteResult, writeDiscover, readDiscover, writeEventFilter, readEventFilter, writeEventProblem, readEventProblem, writeGoodbye, readGoodbye, writeHandlerEvent, readHandlerEvent, writeHandlerFence, readHandlerFence, writeHandlersDone, readHandlersDone, writeHandlersServe, readHandlersServe, writeHandlersWork, readHandlersWork, writeHandlerTask, readHandlerTask, writeHeartbeat, readHeartbeat, writeHeartbeatReply, readHeartbeatReply, writeHeldConfig, readHeldConfig, writeHeldSlot, readHeldSlot, writeHello, readHello, writeHistogram, readHistogram, writeHistogramBucket, readHistogramBucket, writeInstanceAnswer, readInstanceAnswer, writeKeptExit, readKeptExit, writeKeptExitList, readKeptExitList, writeKeyValue, readKeyValue, writeKvEvent, readKvEvent, writeKvWatchRequest, readKvWatchRequest, writeKvWatchResponse, readKvWatchResponse, writeLabelMatcher, readLabelMatcher, writeLeaseGrantRequest, readLeaseGrantRequest, writeLeaseGrantResponse, readLeaseGrantResponse, writeLeaseKeepAliveRequest, readLeaseKeepAliveRequest, writeLeaseKeepAliveResponse, readLeaseKeepAliveResponse, writeLeaseRevokeRequest, readLeaseRevokeRequest, writeLeaseRevokeResponse, readLeaseRevokeResponse, writeLeave, readLeave, writeLife, readLife, writeLifeHidden, readLifeHidden, writeLockAcquire, readLockAcquire, writeLockGrant, readLockGrant, writeLockRelease, readLockRelease, writeMetricReading, readMetricReading, writeMetricSelector, readMetricSelector, writeOmission, readOmission, writeOperation, readOperation, writeOperationResult, readOperationResult, writePeer, readPeer, writePresence, readPresence, writeProcessCause, readProcessCause, writeProcessIdentity, readProcessIdentity, writeProcessStack, readProcessStack, writeProfileOrder, readProfileOrder, writeProfilePart, readProfilePart, writePush, readPush, writePushChunk, readPushChunk, writePutRequest, readPutRequest, writePutResult, readPutResult, writeQueued, readQueued, writeRangeRequest, readRangeRequest, writeRangeResponse, readRangeResponse, writeReply, readReply, writeReplyBatch, readReplyBatch, writeRequest, readRequest, writeRequestBatch, readRequestBatch, writeResult, readResult, writeResultBatch, readResultBatch, writeSample, readSample, writeScalar, readScalar, writeScalarList, readScalarList, writeScalarMap, readScalarMap, writeSchedule, readSchedule, writeServerFrame, readServerFrame, writeStackFrame, readStackFrame, writeStackThread, readStackThread, writeStatus, readStatus, writeStrategyAnswer, readStrategyAnswer, writeStrategyAsk, readStrategyAsk, writeStrategyChoice, readStrategyChoice, writeStrategyQuestion, readStrategyQuestion, writeSubscribe, readSubscribe, writeSubscribeFailure, readSubscribeFailure, writeSubscribeResult, readSubscribeResult, writeTelemetryBatch, readTelemetryBatch, writeTextMap, readTextMap, writeTxnRequest, readTxnRequest, writeTxnResponse, readTxnResponse, writeTypeField, readTypeField, writeTypeNode, readTypeNode, writeWelcome, readWelcome }
