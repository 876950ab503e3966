import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { Ack as _keeper_v1_Ack, Ack__Output as _keeper_v1_Ack__Output } from './keeper/v1/Ack.js';
import type { AckBatch as _keeper_v1_AckBatch, AckBatch__Output as _keeper_v1_AckBatch__Output } from './keeper/v1/AckBatch.js';
import type { AddMemberRequest as _keeper_v1_AddMemberRequest, AddMemberRequest__Output as _keeper_v1_AddMemberRequest__Output } from './keeper/v1/AddMemberRequest.js';
import type { AgentAbility as _keeper_v1_AgentAbility, AgentAbility__Output as _keeper_v1_AgentAbility__Output } from './keeper/v1/AgentAbility.js';
import type { AgentAnswer as _keeper_v1_AgentAnswer, AgentAnswer__Output as _keeper_v1_AgentAnswer__Output } from './keeper/v1/AgentAnswer.js';
import type { AgentArtefact as _keeper_v1_AgentArtefact, AgentArtefact__Output as _keeper_v1_AgentArtefact__Output } from './keeper/v1/AgentArtefact.js';
import type { AgentAsk as _keeper_v1_AgentAsk, AgentAsk__Output as _keeper_v1_AgentAsk__Output } from './keeper/v1/AgentAsk.js';
import type { AgentBinding as _keeper_v1_AgentBinding, AgentBinding__Output as _keeper_v1_AgentBinding__Output } from './keeper/v1/AgentBinding.js';
import type { AgentBindingList as _keeper_v1_AgentBindingList, AgentBindingList__Output as _keeper_v1_AgentBindingList__Output } from './keeper/v1/AgentBindingList.js';
import type { AgentDrain as _keeper_v1_AgentDrain, AgentDrain__Output as _keeper_v1_AgentDrain__Output } from './keeper/v1/AgentDrain.js';
import type { AgentEndedSession as _keeper_v1_AgentEndedSession, AgentEndedSession__Output as _keeper_v1_AgentEndedSession__Output } from './keeper/v1/AgentEndedSession.js';
import type { AgentEnvSecrets as _keeper_v1_AgentEnvSecrets, AgentEnvSecrets__Output as _keeper_v1_AgentEnvSecrets__Output } from './keeper/v1/AgentEnvSecrets.js';
import type { AgentExit as _keeper_v1_AgentExit, AgentExit__Output as _keeper_v1_AgentExit__Output } from './keeper/v1/AgentExit.js';
import type { AgentFetched as _keeper_v1_AgentFetched, AgentFetched__Output as _keeper_v1_AgentFetched__Output } from './keeper/v1/AgentFetched.js';
import type { AgentFollow as _keeper_v1_AgentFollow, AgentFollow__Output as _keeper_v1_AgentFollow__Output } from './keeper/v1/AgentFollow.js';
import type { AgentHighMemory as _keeper_v1_AgentHighMemory, AgentHighMemory__Output as _keeper_v1_AgentHighMemory__Output } from './keeper/v1/AgentHighMemory.js';
import type { AgentHolder as _keeper_v1_AgentHolder, AgentHolder__Output as _keeper_v1_AgentHolder__Output } from './keeper/v1/AgentHolder.js';
import type { AgentHolderSlot as _keeper_v1_AgentHolderSlot, AgentHolderSlot__Output as _keeper_v1_AgentHolderSlot__Output } from './keeper/v1/AgentHolderSlot.js';
import type { AgentInventory as _keeper_v1_AgentInventory, AgentInventory__Output as _keeper_v1_AgentInventory__Output } from './keeper/v1/AgentInventory.js';
import type { AgentJobReport as _keeper_v1_AgentJobReport, AgentJobReport__Output as _keeper_v1_AgentJobReport__Output } from './keeper/v1/AgentJobReport.js';
import type { AgentJobRules as _keeper_v1_AgentJobRules, AgentJobRules__Output as _keeper_v1_AgentJobRules__Output } from './keeper/v1/AgentJobRules.js';
import type { AgentJobRun as _keeper_v1_AgentJobRun, AgentJobRun__Output as _keeper_v1_AgentJobRun__Output } from './keeper/v1/AgentJobRun.js';
import type { AgentLogLimits as _keeper_v1_AgentLogLimits, AgentLogLimits__Output as _keeper_v1_AgentLogLimits__Output } from './keeper/v1/AgentLogLimits.js';
import type { AgentLogPage as _keeper_v1_AgentLogPage, AgentLogPage__Output as _keeper_v1_AgentLogPage__Output } from './keeper/v1/AgentLogPage.js';
import type { AgentLogin as _keeper_v1_AgentLogin, AgentLogin__Output as _keeper_v1_AgentLogin__Output } from './keeper/v1/AgentLogin.js';
import type { AgentLoginAnswer as _keeper_v1_AgentLoginAnswer, AgentLoginAnswer__Output as _keeper_v1_AgentLoginAnswer__Output } from './keeper/v1/AgentLoginAnswer.js';
import type { AgentMessage as _keeper_v1_AgentMessage, AgentMessage__Output as _keeper_v1_AgentMessage__Output } from './keeper/v1/AgentMessage.js';
import type { AgentOrder as _keeper_v1_AgentOrder, AgentOrder__Output as _keeper_v1_AgentOrder__Output } from './keeper/v1/AgentOrder.js';
import type { AgentPathList as _keeper_v1_AgentPathList, AgentPathList__Output as _keeper_v1_AgentPathList__Output } from './keeper/v1/AgentPathList.js';
import type { AgentProgram as _keeper_v1_AgentProgram, AgentProgram__Output as _keeper_v1_AgentProgram__Output } from './keeper/v1/AgentProgram.js';
import type { AgentProgramLimits as _keeper_v1_AgentProgramLimits, AgentProgramLimits__Output as _keeper_v1_AgentProgramLimits__Output } from './keeper/v1/AgentProgramLimits.js';
import type { AgentQuestion as _keeper_v1_AgentQuestion, AgentQuestion__Output as _keeper_v1_AgentQuestion__Output } from './keeper/v1/AgentQuestion.js';
import type { AgentReport as _keeper_v1_AgentReport, AgentReport__Output as _keeper_v1_AgentReport__Output } from './keeper/v1/AgentReport.js';
import type { AgentRun as _keeper_v1_AgentRun, AgentRun__Output as _keeper_v1_AgentRun__Output } from './keeper/v1/AgentRun.js';
import type { AgentSecrets as _keeper_v1_AgentSecrets, AgentSecrets__Output as _keeper_v1_AgentSecrets__Output } from './keeper/v1/AgentSecrets.js';
import type { AgentSlotHeir as _keeper_v1_AgentSlotHeir, AgentSlotHeir__Output as _keeper_v1_AgentSlotHeir__Output } from './keeper/v1/AgentSlotHeir.js';
import type { AgentStack as _keeper_v1_AgentStack, AgentStack__Output as _keeper_v1_AgentStack__Output } from './keeper/v1/AgentStack.js';
import type { AgentTrial as _keeper_v1_AgentTrial, AgentTrial__Output as _keeper_v1_AgentTrial__Output } from './keeper/v1/AgentTrial.js';
import type { AgentTrialList as _keeper_v1_AgentTrialList, AgentTrialList__Output as _keeper_v1_AgentTrialList__Output } from './keeper/v1/AgentTrialList.js';
import type { AgentTrialResult as _keeper_v1_AgentTrialResult, AgentTrialResult__Output as _keeper_v1_AgentTrialResult__Output } from './keeper/v1/AgentTrialResult.js';
import type { AgentUsage as _keeper_v1_AgentUsage, AgentUsage__Output as _keeper_v1_AgentUsage__Output } from './keeper/v1/AgentUsage.js';
import type { AgentUsageMap as _keeper_v1_AgentUsageMap, AgentUsageMap__Output as _keeper_v1_AgentUsageMap__Output } from './keeper/v1/AgentUsageMap.js';
import type { AgentWantedArtefact as _keeper_v1_AgentWantedArtefact, AgentWantedArtefact__Output as _keeper_v1_AgentWantedArtefact__Output } from './keeper/v1/AgentWantedArtefact.js';
import type { ApplyFile as _keeper_v1_ApplyFile, ApplyFile__Output as _keeper_v1_ApplyFile__Output } from './keeper/v1/ApplyFile.js';
import type { ApplyHeader as _keeper_v1_ApplyHeader, ApplyHeader__Output as _keeper_v1_ApplyHeader__Output } from './keeper/v1/ApplyHeader.js';
import type { ApplyRequest as _keeper_v1_ApplyRequest, ApplyRequest__Output as _keeper_v1_ApplyRequest__Output } from './keeper/v1/ApplyRequest.js';
import type { ApplyResponse as _keeper_v1_ApplyResponse, ApplyResponse__Output as _keeper_v1_ApplyResponse__Output } from './keeper/v1/ApplyResponse.js';
import type { Assignment as _keeper_v1_Assignment, Assignment__Output as _keeper_v1_Assignment__Output } from './keeper/v1/Assignment.js';
import type { Call as _keeper_v1_Call, Call__Output as _keeper_v1_Call__Output } from './keeper/v1/Call.js';
import type { CallBatch as _keeper_v1_CallBatch, CallBatch__Output as _keeper_v1_CallBatch__Output } from './keeper/v1/CallBatch.js';
import type { CanaryProfiles as _keeper_v1_CanaryProfiles, CanaryProfiles__Output as _keeper_v1_CanaryProfiles__Output } from './keeper/v1/CanaryProfiles.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from './keeper/v1/ChangeVerdict.js';
import type { Checkout as _keeper_v1_Checkout, Checkout__Output as _keeper_v1_Checkout__Output } from './keeper/v1/Checkout.js';
import type { ChosenInstance as _keeper_v1_ChosenInstance, ChosenInstance__Output as _keeper_v1_ChosenInstance__Output } from './keeper/v1/ChosenInstance.js';
import type { ClientFrame as _keeper_v1_ClientFrame, ClientFrame__Output as _keeper_v1_ClientFrame__Output } from './keeper/v1/ClientFrame.js';
import type { ClusterClient as _keeper_v1_ClusterClient, ClusterDefinition as _keeper_v1_ClusterDefinition } from './keeper/v1/Cluster.js';
import type { Command as _keeper_v1_Command, Command__Output as _keeper_v1_Command__Output } from './keeper/v1/Command.js';
import type { CommandAck as _keeper_v1_CommandAck, CommandAck__Output as _keeper_v1_CommandAck__Output } from './keeper/v1/CommandAck.js';
import type { CommandAckBatch as _keeper_v1_CommandAckBatch, CommandAckBatch__Output as _keeper_v1_CommandAckBatch__Output } from './keeper/v1/CommandAckBatch.js';
import type { CommandAnswers as _keeper_v1_CommandAnswers, CommandAnswers__Output as _keeper_v1_CommandAnswers__Output } from './keeper/v1/CommandAnswers.js';
import type { CommandBatch as _keeper_v1_CommandBatch, CommandBatch__Output as _keeper_v1_CommandBatch__Output } from './keeper/v1/CommandBatch.js';
import type { CommandInfo as _keeper_v1_CommandInfo, CommandInfo__Output as _keeper_v1_CommandInfo__Output } from './keeper/v1/CommandInfo.js';
import type { CommandRun as _keeper_v1_CommandRun, CommandRun__Output as _keeper_v1_CommandRun__Output } from './keeper/v1/CommandRun.js';
import type { Compare as _keeper_v1_Compare, Compare__Output as _keeper_v1_Compare__Output } from './keeper/v1/Compare.js';
import type { ConfigChange as _keeper_v1_ConfigChange, ConfigChange__Output as _keeper_v1_ConfigChange__Output } from './keeper/v1/ConfigChange.js';
import type { ConfigDelta as _keeper_v1_ConfigDelta, ConfigDelta__Output as _keeper_v1_ConfigDelta__Output } from './keeper/v1/ConfigDelta.js';
import type { ConfigSelectors as _keeper_v1_ConfigSelectors, ConfigSelectors__Output as _keeper_v1_ConfigSelectors__Output } from './keeper/v1/ConfigSelectors.js';
import type { ConfigSummary as _keeper_v1_ConfigSummary, ConfigSummary__Output as _keeper_v1_ConfigSummary__Output } from './keeper/v1/ConfigSummary.js';
import type { ConfigType as _keeper_v1_ConfigType, ConfigType__Output as _keeper_v1_ConfigType__Output } from './keeper/v1/ConfigType.js';
import type { ConfigTypes as _keeper_v1_ConfigTypes, ConfigTypes__Output as _keeper_v1_ConfigTypes__Output } from './keeper/v1/ConfigTypes.js';
import type { ConfigView as _keeper_v1_ConfigView, ConfigView__Output as _keeper_v1_ConfigView__Output } from './keeper/v1/ConfigView.js';
import type { ConfigsClient as _keeper_v1_ConfigsClient, ConfigsDefinition as _keeper_v1_ConfigsDefinition } from './keeper/v1/Configs.js';
import type { ConfirmSnapshotRequest as _keeper_v1_ConfirmSnapshotRequest, ConfirmSnapshotRequest__Output as _keeper_v1_ConfirmSnapshotRequest__Output } from './keeper/v1/ConfirmSnapshotRequest.js';
import type { ConfirmSnapshotResponse as _keeper_v1_ConfirmSnapshotResponse, ConfirmSnapshotResponse__Output as _keeper_v1_ConfirmSnapshotResponse__Output } from './keeper/v1/ConfirmSnapshotResponse.js';
import type { CountedPiece as _keeper_v1_CountedPiece, CountedPiece__Output as _keeper_v1_CountedPiece__Output } from './keeper/v1/CountedPiece.js';
import type { DeleteRequest as _keeper_v1_DeleteRequest, DeleteRequest__Output as _keeper_v1_DeleteRequest__Output } from './keeper/v1/DeleteRequest.js';
import type { DeleteResult as _keeper_v1_DeleteResult, DeleteResult__Output as _keeper_v1_DeleteResult__Output } from './keeper/v1/DeleteResult.js';
import type { Diagnostic as _keeper_v1_Diagnostic, Diagnostic__Output as _keeper_v1_Diagnostic__Output } from './keeper/v1/Diagnostic.js';
import type { DiffHunk as _keeper_v1_DiffHunk, DiffHunk__Output as _keeper_v1_DiffHunk__Output } from './keeper/v1/DiffHunk.js';
import type { DiffPart as _keeper_v1_DiffPart, DiffPart__Output as _keeper_v1_DiffPart__Output } from './keeper/v1/DiffPart.js';
import type { Difference as _keeper_v1_Difference, Difference__Output as _keeper_v1_Difference__Output } from './keeper/v1/Difference.js';
import type { Discover as _keeper_v1_Discover, Discover__Output as _keeper_v1_Discover__Output } from './keeper/v1/Discover.js';
import type { EventFilter as _keeper_v1_EventFilter, EventFilter__Output as _keeper_v1_EventFilter__Output } from './keeper/v1/EventFilter.js';
import type { EventProblem as _keeper_v1_EventProblem, EventProblem__Output as _keeper_v1_EventProblem__Output } from './keeper/v1/EventProblem.js';
import type { GetConfigRequest as _keeper_v1_GetConfigRequest, GetConfigRequest__Output as _keeper_v1_GetConfigRequest__Output } from './keeper/v1/GetConfigRequest.js';
import type { Goodbye as _keeper_v1_Goodbye, Goodbye__Output as _keeper_v1_Goodbye__Output } from './keeper/v1/Goodbye.js';
import type { HandlerEvent as _keeper_v1_HandlerEvent, HandlerEvent__Output as _keeper_v1_HandlerEvent__Output } from './keeper/v1/HandlerEvent.js';
import type { HandlerFence as _keeper_v1_HandlerFence, HandlerFence__Output as _keeper_v1_HandlerFence__Output } from './keeper/v1/HandlerFence.js';
import type { HandlerTask as _keeper_v1_HandlerTask, HandlerTask__Output as _keeper_v1_HandlerTask__Output } from './keeper/v1/HandlerTask.js';
import type { HandlersDone as _keeper_v1_HandlersDone, HandlersDone__Output as _keeper_v1_HandlersDone__Output } from './keeper/v1/HandlersDone.js';
import type { HandlersServe as _keeper_v1_HandlersServe, HandlersServe__Output as _keeper_v1_HandlersServe__Output } from './keeper/v1/HandlersServe.js';
import type { HandlersWork as _keeper_v1_HandlersWork, HandlersWork__Output as _keeper_v1_HandlersWork__Output } from './keeper/v1/HandlersWork.js';
import type { Heartbeat as _keeper_v1_Heartbeat, Heartbeat__Output as _keeper_v1_Heartbeat__Output } from './keeper/v1/Heartbeat.js';
import type { HeartbeatReply as _keeper_v1_HeartbeatReply, HeartbeatReply__Output as _keeper_v1_HeartbeatReply__Output } from './keeper/v1/HeartbeatReply.js';
import type { HeldConfig as _keeper_v1_HeldConfig, HeldConfig__Output as _keeper_v1_HeldConfig__Output } from './keeper/v1/HeldConfig.js';
import type { HeldName as _keeper_v1_HeldName, HeldName__Output as _keeper_v1_HeldName__Output } from './keeper/v1/HeldName.js';
import type { HeldSlot as _keeper_v1_HeldSlot, HeldSlot__Output as _keeper_v1_HeldSlot__Output } from './keeper/v1/HeldSlot.js';
import type { Hello as _keeper_v1_Hello, Hello__Output as _keeper_v1_Hello__Output } from './keeper/v1/Hello.js';
import type { Histogram as _keeper_v1_Histogram, Histogram__Output as _keeper_v1_Histogram__Output } from './keeper/v1/Histogram.js';
import type { HistogramBucket as _keeper_v1_HistogramBucket, HistogramBucket__Output as _keeper_v1_HistogramBucket__Output } from './keeper/v1/HistogramBucket.js';
import type { HistoryEntry as _keeper_v1_HistoryEntry, HistoryEntry__Output as _keeper_v1_HistoryEntry__Output } from './keeper/v1/HistoryEntry.js';
import type { HistoryRequest as _keeper_v1_HistoryRequest, HistoryRequest__Output as _keeper_v1_HistoryRequest__Output } from './keeper/v1/HistoryRequest.js';
import type { HistoryResponse as _keeper_v1_HistoryResponse, HistoryResponse__Output as _keeper_v1_HistoryResponse__Output } from './keeper/v1/HistoryResponse.js';
import type { IdentifyRequest as _keeper_v1_IdentifyRequest, IdentifyRequest__Output as _keeper_v1_IdentifyRequest__Output } from './keeper/v1/IdentifyRequest.js';
import type { IdentifyResponse as _keeper_v1_IdentifyResponse, IdentifyResponse__Output as _keeper_v1_IdentifyResponse__Output } from './keeper/v1/IdentifyResponse.js';
import type { InstanceAnswer as _keeper_v1_InstanceAnswer, InstanceAnswer__Output as _keeper_v1_InstanceAnswer__Output } from './keeper/v1/InstanceAnswer.js';
import type { InstanceView as _keeper_v1_InstanceView, InstanceView__Output as _keeper_v1_InstanceView__Output } from './keeper/v1/InstanceView.js';
import type { KeptExit as _keeper_v1_KeptExit, KeptExit__Output as _keeper_v1_KeptExit__Output } from './keeper/v1/KeptExit.js';
import type { KeptExitList as _keeper_v1_KeptExitList, KeptExitList__Output as _keeper_v1_KeptExitList__Output } from './keeper/v1/KeptExitList.js';
import type { KeyList as _keeper_v1_KeyList, KeyList__Output as _keeper_v1_KeyList__Output } from './keeper/v1/KeyList.js';
import type { KeyReport as _keeper_v1_KeyReport, KeyReport__Output as _keeper_v1_KeyReport__Output } from './keeper/v1/KeyReport.js';
import type { KeyValue as _keeper_v1_KeyValue, KeyValue__Output as _keeper_v1_KeyValue__Output } from './keeper/v1/KeyValue.js';
import type { KvClient as _keeper_v1_KvClient, KvDefinition as _keeper_v1_KvDefinition } from './keeper/v1/Kv.js';
import type { KvCompactRequest as _keeper_v1_KvCompactRequest, KvCompactRequest__Output as _keeper_v1_KvCompactRequest__Output } from './keeper/v1/KvCompactRequest.js';
import type { KvCompactResponse as _keeper_v1_KvCompactResponse, KvCompactResponse__Output as _keeper_v1_KvCompactResponse__Output } from './keeper/v1/KvCompactResponse.js';
import type { KvEvent as _keeper_v1_KvEvent, KvEvent__Output as _keeper_v1_KvEvent__Output } from './keeper/v1/KvEvent.js';
import type { KvTxnRequest as _keeper_v1_KvTxnRequest, KvTxnRequest__Output as _keeper_v1_KvTxnRequest__Output } from './keeper/v1/KvTxnRequest.js';
import type { KvTxnResponse as _keeper_v1_KvTxnResponse, KvTxnResponse__Output as _keeper_v1_KvTxnResponse__Output } from './keeper/v1/KvTxnResponse.js';
import type { KvWatchRequest as _keeper_v1_KvWatchRequest, KvWatchRequest__Output as _keeper_v1_KvWatchRequest__Output } from './keeper/v1/KvWatchRequest.js';
import type { KvWatchResponse as _keeper_v1_KvWatchResponse, KvWatchResponse__Output as _keeper_v1_KvWatchResponse__Output } from './keeper/v1/KvWatchResponse.js';
import type { LabelMatcher as _keeper_v1_LabelMatcher, LabelMatcher__Output as _keeper_v1_LabelMatcher__Output } from './keeper/v1/LabelMatcher.js';
import type { LackingParts as _keeper_v1_LackingParts, LackingParts__Output as _keeper_v1_LackingParts__Output } from './keeper/v1/LackingParts.js';
import type { LeaseGrantRequest as _keeper_v1_LeaseGrantRequest, LeaseGrantRequest__Output as _keeper_v1_LeaseGrantRequest__Output } from './keeper/v1/LeaseGrantRequest.js';
import type { LeaseGrantResponse as _keeper_v1_LeaseGrantResponse, LeaseGrantResponse__Output as _keeper_v1_LeaseGrantResponse__Output } from './keeper/v1/LeaseGrantResponse.js';
import type { LeaseKeepAliveRequest as _keeper_v1_LeaseKeepAliveRequest, LeaseKeepAliveRequest__Output as _keeper_v1_LeaseKeepAliveRequest__Output } from './keeper/v1/LeaseKeepAliveRequest.js';
import type { LeaseKeepAliveResponse as _keeper_v1_LeaseKeepAliveResponse, LeaseKeepAliveResponse__Output as _keeper_v1_LeaseKeepAliveResponse__Output } from './keeper/v1/LeaseKeepAliveResponse.js';
import type { LeaseRevokeRequest as _keeper_v1_LeaseRevokeRequest, LeaseRevokeRequest__Output as _keeper_v1_LeaseRevokeRequest__Output } from './keeper/v1/LeaseRevokeRequest.js';
import type { LeaseRevokeResponse as _keeper_v1_LeaseRevokeResponse, LeaseRevokeResponse__Output as _keeper_v1_LeaseRevokeResponse__Output } from './keeper/v1/LeaseRevokeResponse.js';
import type { Leave as _keeper_v1_Leave, Leave__Output as _keeper_v1_Leave__Output } from './keeper/v1/Leave.js';
import type { LedgerRequest as _keeper_v1_LedgerRequest, LedgerRequest__Output as _keeper_v1_LedgerRequest__Output } from './keeper/v1/LedgerRequest.js';
import type { LedgerRow as _keeper_v1_LedgerRow, LedgerRow__Output as _keeper_v1_LedgerRow__Output } from './keeper/v1/LedgerRow.js';
import type { LedgerView as _keeper_v1_LedgerView, LedgerView__Output as _keeper_v1_LedgerView__Output } from './keeper/v1/LedgerView.js';
import type { Life as _keeper_v1_Life, Life__Output as _keeper_v1_Life__Output } from './keeper/v1/Life.js';
import type { LifeHidden as _keeper_v1_LifeHidden, LifeHidden__Output as _keeper_v1_LifeHidden__Output } from './keeper/v1/LifeHidden.js';
import type { ListConfigsRequest as _keeper_v1_ListConfigsRequest, ListConfigsRequest__Output as _keeper_v1_ListConfigsRequest__Output } from './keeper/v1/ListConfigsRequest.js';
import type { ListConfigsResponse as _keeper_v1_ListConfigsResponse, ListConfigsResponse__Output as _keeper_v1_ListConfigsResponse__Output } from './keeper/v1/ListConfigsResponse.js';
import type { ListMembersRequest as _keeper_v1_ListMembersRequest, ListMembersRequest__Output as _keeper_v1_ListMembersRequest__Output } from './keeper/v1/ListMembersRequest.js';
import type { ListSecretsRequest as _keeper_v1_ListSecretsRequest, ListSecretsRequest__Output as _keeper_v1_ListSecretsRequest__Output } from './keeper/v1/ListSecretsRequest.js';
import type { ListSecretsResponse as _keeper_v1_ListSecretsResponse, ListSecretsResponse__Output as _keeper_v1_ListSecretsResponse__Output } from './keeper/v1/ListSecretsResponse.js';
import type { LockAcquire as _keeper_v1_LockAcquire, LockAcquire__Output as _keeper_v1_LockAcquire__Output } from './keeper/v1/LockAcquire.js';
import type { LockGrant as _keeper_v1_LockGrant, LockGrant__Output as _keeper_v1_LockGrant__Output } from './keeper/v1/LockGrant.js';
import type { LockRelease as _keeper_v1_LockRelease, LockRelease__Output as _keeper_v1_LockRelease__Output } from './keeper/v1/LockRelease.js';
import type { LostEdit as _keeper_v1_LostEdit, LostEdit__Output as _keeper_v1_LostEdit__Output } from './keeper/v1/LostEdit.js';
import type { MemberStatus as _keeper_v1_MemberStatus, MemberStatus__Output as _keeper_v1_MemberStatus__Output } from './keeper/v1/MemberStatus.js';
import type { MembersClient as _keeper_v1_MembersClient, MembersDefinition as _keeper_v1_MembersDefinition } from './keeper/v1/Members.js';
import type { MembersResponse as _keeper_v1_MembersResponse, MembersResponse__Output as _keeper_v1_MembersResponse__Output } from './keeper/v1/MembersResponse.js';
import type { MetricReading as _keeper_v1_MetricReading, MetricReading__Output as _keeper_v1_MetricReading__Output } from './keeper/v1/MetricReading.js';
import type { MetricSelector as _keeper_v1_MetricSelector, MetricSelector__Output as _keeper_v1_MetricSelector__Output } from './keeper/v1/MetricSelector.js';
import type { Omission as _keeper_v1_Omission, Omission__Output as _keeper_v1_Omission__Output } from './keeper/v1/Omission.js';
import type { Operation as _keeper_v1_Operation, Operation__Output as _keeper_v1_Operation__Output } from './keeper/v1/Operation.js';
import type { OperationResult as _keeper_v1_OperationResult, OperationResult__Output as _keeper_v1_OperationResult__Output } from './keeper/v1/OperationResult.js';
import type { ParkedSet as _keeper_v1_ParkedSet, ParkedSet__Output as _keeper_v1_ParkedSet__Output } from './keeper/v1/ParkedSet.js';
import type { PathChange as _keeper_v1_PathChange, PathChange__Output as _keeper_v1_PathChange__Output } from './keeper/v1/PathChange.js';
import type { PauseRolloutRequest as _keeper_v1_PauseRolloutRequest, PauseRolloutRequest__Output as _keeper_v1_PauseRolloutRequest__Output } from './keeper/v1/PauseRolloutRequest.js';
import type { Peer as _keeper_v1_Peer, Peer__Output as _keeper_v1_Peer__Output } from './keeper/v1/Peer.js';
import type { PlanSecretRequest as _keeper_v1_PlanSecretRequest, PlanSecretRequest__Output as _keeper_v1_PlanSecretRequest__Output } from './keeper/v1/PlanSecretRequest.js';
import type { PlanSecretResponse as _keeper_v1_PlanSecretResponse, PlanSecretResponse__Output as _keeper_v1_PlanSecretResponse__Output } from './keeper/v1/PlanSecretResponse.js';
import type { PlannedName as _keeper_v1_PlannedName, PlannedName__Output as _keeper_v1_PlannedName__Output } from './keeper/v1/PlannedName.js';
import type { PlannedRollout as _keeper_v1_PlannedRollout, PlannedRollout__Output as _keeper_v1_PlannedRollout__Output } from './keeper/v1/PlannedRollout.js';
import type { PlannedStep as _keeper_v1_PlannedStep, PlannedStep__Output as _keeper_v1_PlannedStep__Output } from './keeper/v1/PlannedStep.js';
import type { PlannedWatch as _keeper_v1_PlannedWatch, PlannedWatch__Output as _keeper_v1_PlannedWatch__Output } from './keeper/v1/PlannedWatch.js';
import type { Presence as _keeper_v1_Presence, Presence__Output as _keeper_v1_Presence__Output } from './keeper/v1/Presence.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from './keeper/v1/ProcessCause.js';
import type { ProcessIdentity as _keeper_v1_ProcessIdentity, ProcessIdentity__Output as _keeper_v1_ProcessIdentity__Output } from './keeper/v1/ProcessIdentity.js';
import type { ProcessStack as _keeper_v1_ProcessStack, ProcessStack__Output as _keeper_v1_ProcessStack__Output } from './keeper/v1/ProcessStack.js';
import type { ProcessTouches as _keeper_v1_ProcessTouches, ProcessTouches__Output as _keeper_v1_ProcessTouches__Output } from './keeper/v1/ProcessTouches.js';
import type { ProfileOrder as _keeper_v1_ProfileOrder, ProfileOrder__Output as _keeper_v1_ProfileOrder__Output } from './keeper/v1/ProfileOrder.js';
import type { ProfilePart as _keeper_v1_ProfilePart, ProfilePart__Output as _keeper_v1_ProfilePart__Output } from './keeper/v1/ProfilePart.js';
import type { PromoteMemberRequest as _keeper_v1_PromoteMemberRequest, PromoteMemberRequest__Output as _keeper_v1_PromoteMemberRequest__Output } from './keeper/v1/PromoteMemberRequest.js';
import type { PublishResult as _keeper_v1_PublishResult, PublishResult__Output as _keeper_v1_PublishResult__Output } from './keeper/v1/PublishResult.js';
import type { Push as _keeper_v1_Push, Push__Output as _keeper_v1_Push__Output } from './keeper/v1/Push.js';
import type { PushChunk as _keeper_v1_PushChunk, PushChunk__Output as _keeper_v1_PushChunk__Output } from './keeper/v1/PushChunk.js';
import type { PutRequest as _keeper_v1_PutRequest, PutRequest__Output as _keeper_v1_PutRequest__Output } from './keeper/v1/PutRequest.js';
import type { PutResult as _keeper_v1_PutResult, PutResult__Output as _keeper_v1_PutResult__Output } from './keeper/v1/PutResult.js';
import type { PutSecretRequest as _keeper_v1_PutSecretRequest, PutSecretRequest__Output as _keeper_v1_PutSecretRequest__Output } from './keeper/v1/PutSecretRequest.js';
import type { PutSecretResponse as _keeper_v1_PutSecretResponse, PutSecretResponse__Output as _keeper_v1_PutSecretResponse__Output } from './keeper/v1/PutSecretResponse.js';
import type { Queued as _keeper_v1_Queued, Queued__Output as _keeper_v1_Queued__Output } from './keeper/v1/Queued.js';
import type { RangeRequest as _keeper_v1_RangeRequest, RangeRequest__Output as _keeper_v1_RangeRequest__Output } from './keeper/v1/RangeRequest.js';
import type { RangeResponse as _keeper_v1_RangeResponse, RangeResponse__Output as _keeper_v1_RangeResponse__Output } from './keeper/v1/RangeResponse.js';
import type { ReleaseRequest as _keeper_v1_ReleaseRequest, ReleaseRequest__Output as _keeper_v1_ReleaseRequest__Output } from './keeper/v1/ReleaseRequest.js';
import type { ReleaseResponse as _keeper_v1_ReleaseResponse, ReleaseResponse__Output as _keeper_v1_ReleaseResponse__Output } from './keeper/v1/ReleaseResponse.js';
import type { RemoveMemberRequest as _keeper_v1_RemoveMemberRequest, RemoveMemberRequest__Output as _keeper_v1_RemoveMemberRequest__Output } from './keeper/v1/RemoveMemberRequest.js';
import type { RemoveSecretRequest as _keeper_v1_RemoveSecretRequest, RemoveSecretRequest__Output as _keeper_v1_RemoveSecretRequest__Output } from './keeper/v1/RemoveSecretRequest.js';
import type { RemoveSecretResponse as _keeper_v1_RemoveSecretResponse, RemoveSecretResponse__Output as _keeper_v1_RemoveSecretResponse__Output } from './keeper/v1/RemoveSecretResponse.js';
import type { Reply as _keeper_v1_Reply, Reply__Output as _keeper_v1_Reply__Output } from './keeper/v1/Reply.js';
import type { ReplyBatch as _keeper_v1_ReplyBatch, ReplyBatch__Output as _keeper_v1_ReplyBatch__Output } from './keeper/v1/ReplyBatch.js';
import type { Request as _keeper_v1_Request, Request__Output as _keeper_v1_Request__Output } from './keeper/v1/Request.js';
import type { RequestBatch as _keeper_v1_RequestBatch, RequestBatch__Output as _keeper_v1_RequestBatch__Output } from './keeper/v1/RequestBatch.js';
import type { ResealRequest as _keeper_v1_ResealRequest, ResealRequest__Output as _keeper_v1_ResealRequest__Output } from './keeper/v1/ResealRequest.js';
import type { ResealResponse as _keeper_v1_ResealResponse, ResealResponse__Output as _keeper_v1_ResealResponse__Output } from './keeper/v1/ResealResponse.js';
import type { Result as _keeper_v1_Result, Result__Output as _keeper_v1_Result__Output } from './keeper/v1/Result.js';
import type { ResultBatch as _keeper_v1_ResultBatch, ResultBatch__Output as _keeper_v1_ResultBatch__Output } from './keeper/v1/ResultBatch.js';
import type { RollbackRequest as _keeper_v1_RollbackRequest, RollbackRequest__Output as _keeper_v1_RollbackRequest__Output } from './keeper/v1/RollbackRequest.js';
import type { RolloutList as _keeper_v1_RolloutList, RolloutList__Output as _keeper_v1_RolloutList__Output } from './keeper/v1/RolloutList.js';
import type { RolloutView as _keeper_v1_RolloutView, RolloutView__Output as _keeper_v1_RolloutView__Output } from './keeper/v1/RolloutView.js';
import type { RolloutsClient as _keeper_v1_RolloutsClient, RolloutsDefinition as _keeper_v1_RolloutsDefinition } from './keeper/v1/Rollouts.js';
import type { RolloutsRequest as _keeper_v1_RolloutsRequest, RolloutsRequest__Output as _keeper_v1_RolloutsRequest__Output } from './keeper/v1/RolloutsRequest.js';
import type { Sample as _keeper_v1_Sample, Sample__Output as _keeper_v1_Sample__Output } from './keeper/v1/Sample.js';
import type { SaveSnapshotRequest as _keeper_v1_SaveSnapshotRequest, SaveSnapshotRequest__Output as _keeper_v1_SaveSnapshotRequest__Output } from './keeper/v1/SaveSnapshotRequest.js';
import type { Scalar as _keeper_v1_Scalar, Scalar__Output as _keeper_v1_Scalar__Output } from './keeper/v1/Scalar.js';
import type { ScalarList as _keeper_v1_ScalarList, ScalarList__Output as _keeper_v1_ScalarList__Output } from './keeper/v1/ScalarList.js';
import type { ScalarMap as _keeper_v1_ScalarMap, ScalarMap__Output as _keeper_v1_ScalarMap__Output } from './keeper/v1/ScalarMap.js';
import type { Schedule as _keeper_v1_Schedule, Schedule__Output as _keeper_v1_Schedule__Output } from './keeper/v1/Schedule.js';
import type { SecretChange as _keeper_v1_SecretChange, SecretChange__Output as _keeper_v1_SecretChange__Output } from './keeper/v1/SecretChange.js';
import type { SecretSummary as _keeper_v1_SecretSummary, SecretSummary__Output as _keeper_v1_SecretSummary__Output } from './keeper/v1/SecretSummary.js';
import type { SecretsClient as _keeper_v1_SecretsClient, SecretsDefinition as _keeper_v1_SecretsDefinition } from './keeper/v1/Secrets.js';
import type { ServerFrame as _keeper_v1_ServerFrame, ServerFrame__Output as _keeper_v1_ServerFrame__Output } from './keeper/v1/ServerFrame.js';
import type { SessionsClient as _keeper_v1_SessionsClient, SessionsDefinition as _keeper_v1_SessionsDefinition } from './keeper/v1/Sessions.js';
import type { SnapshotPiece as _keeper_v1_SnapshotPiece, SnapshotPiece__Output as _keeper_v1_SnapshotPiece__Output } from './keeper/v1/SnapshotPiece.js';
import type { SnapshotsClient as _keeper_v1_SnapshotsClient, SnapshotsDefinition as _keeper_v1_SnapshotsDefinition } from './keeper/v1/Snapshots.js';
import type { SourcePrefix as _keeper_v1_SourcePrefix, SourcePrefix__Output as _keeper_v1_SourcePrefix__Output } from './keeper/v1/SourcePrefix.js';
import type { SourceStatus as _keeper_v1_SourceStatus, SourceStatus__Output as _keeper_v1_SourceStatus__Output } from './keeper/v1/SourceStatus.js';
import type { StackFrame as _keeper_v1_StackFrame, StackFrame__Output as _keeper_v1_StackFrame__Output } from './keeper/v1/StackFrame.js';
import type { StackThread as _keeper_v1_StackThread, StackThread__Output as _keeper_v1_StackThread__Output } from './keeper/v1/StackThread.js';
import type { Status as _keeper_v1_Status, Status__Output as _keeper_v1_Status__Output } from './keeper/v1/Status.js';
import type { StatusRequest as _keeper_v1_StatusRequest, StatusRequest__Output as _keeper_v1_StatusRequest__Output } from './keeper/v1/StatusRequest.js';
import type { StatusResponse as _keeper_v1_StatusResponse, StatusResponse__Output as _keeper_v1_StatusResponse__Output } from './keeper/v1/StatusResponse.js';
import type { StrategyAnswer as _keeper_v1_StrategyAnswer, StrategyAnswer__Output as _keeper_v1_StrategyAnswer__Output } from './keeper/v1/StrategyAnswer.js';
import type { StrategyAsk as _keeper_v1_StrategyAsk, StrategyAsk__Output as _keeper_v1_StrategyAsk__Output } from './keeper/v1/StrategyAsk.js';
import type { StrategyChoice as _keeper_v1_StrategyChoice, StrategyChoice__Output as _keeper_v1_StrategyChoice__Output } from './keeper/v1/StrategyChoice.js';
import type { StrategyQuestion as _keeper_v1_StrategyQuestion, StrategyQuestion__Output as _keeper_v1_StrategyQuestion__Output } from './keeper/v1/StrategyQuestion.js';
import type { Subscribe as _keeper_v1_Subscribe, Subscribe__Output as _keeper_v1_Subscribe__Output } from './keeper/v1/Subscribe.js';
import type { SubscribeFailure as _keeper_v1_SubscribeFailure, SubscribeFailure__Output as _keeper_v1_SubscribeFailure__Output } from './keeper/v1/SubscribeFailure.js';
import type { SubscribeResult as _keeper_v1_SubscribeResult, SubscribeResult__Output as _keeper_v1_SubscribeResult__Output } from './keeper/v1/SubscribeResult.js';
import type { TelemetryBatch as _keeper_v1_TelemetryBatch, TelemetryBatch__Output as _keeper_v1_TelemetryBatch__Output } from './keeper/v1/TelemetryBatch.js';
import type { TextMap as _keeper_v1_TextMap, TextMap__Output as _keeper_v1_TextMap__Output } from './keeper/v1/TextMap.js';
import type { TouchGroup as _keeper_v1_TouchGroup, TouchGroup__Output as _keeper_v1_TouchGroup__Output } from './keeper/v1/TouchGroup.js';
import type { TransferLeadershipRequest as _keeper_v1_TransferLeadershipRequest, TransferLeadershipRequest__Output as _keeper_v1_TransferLeadershipRequest__Output } from './keeper/v1/TransferLeadershipRequest.js';
import type { TreeParts as _keeper_v1_TreeParts, TreeParts__Output as _keeper_v1_TreeParts__Output } from './keeper/v1/TreeParts.js';
import type { TroubledProcess as _keeper_v1_TroubledProcess, TroubledProcess__Output as _keeper_v1_TroubledProcess__Output } from './keeper/v1/TroubledProcess.js';
import type { TxnRequest as _keeper_v1_TxnRequest, TxnRequest__Output as _keeper_v1_TxnRequest__Output } from './keeper/v1/TxnRequest.js';
import type { TxnResponse as _keeper_v1_TxnResponse, TxnResponse__Output as _keeper_v1_TxnResponse__Output } from './keeper/v1/TxnResponse.js';
import type { TypeField as _keeper_v1_TypeField, TypeField__Output as _keeper_v1_TypeField__Output } from './keeper/v1/TypeField.js';
import type { TypeNode as _keeper_v1_TypeNode, TypeNode__Output as _keeper_v1_TypeNode__Output } from './keeper/v1/TypeNode.js';
import type { UnseenPublish as _keeper_v1_UnseenPublish, UnseenPublish__Output as _keeper_v1_UnseenPublish__Output } from './keeper/v1/UnseenPublish.js';
import type { WaitingChangeSet as _keeper_v1_WaitingChangeSet, WaitingChangeSet__Output as _keeper_v1_WaitingChangeSet__Output } from './keeper/v1/WaitingChangeSet.js';
import type { WatchView as _keeper_v1_WatchView, WatchView__Output as _keeper_v1_WatchView__Output } from './keeper/v1/WatchView.js';
import type { Wave as _keeper_v1_Wave, Wave__Output as _keeper_v1_Wave__Output } from './keeper/v1/Wave.js';
import type { Welcome as _keeper_v1_Welcome, Welcome__Output as _keeper_v1_Welcome__Output } from './keeper/v1/Welcome.js';
import type { ZooKeeperStatus as _keeper_v1_ZooKeeperStatus, ZooKeeperStatus__Output as _keeper_v1_ZooKeeperStatus__Output } from './keeper/v1/ZooKeeperStatus.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      Ack: MessageTypeDefinition<_keeper_v1_Ack, _keeper_v1_Ack__Output>
      AckBatch: MessageTypeDefinition<_keeper_v1_AckBatch, _keeper_v1_AckBatch__Output>
      AckState: EnumTypeDefinition
      AddMemberRequest: MessageTypeDefinition<_keeper_v1_AddMemberRequest, _keeper_v1_AddMemberRequest__Output>
      AgentAbility: MessageTypeDefinition<_keeper_v1_AgentAbility, _keeper_v1_AgentAbility__Output>
      AgentAnswer: MessageTypeDefinition<_keeper_v1_AgentAnswer, _keeper_v1_AgentAnswer__Output>
      AgentArtefact: MessageTypeDefinition<_keeper_v1_AgentArtefact, _keeper_v1_AgentArtefact__Output>
      AgentAsk: MessageTypeDefinition<_keeper_v1_AgentAsk, _keeper_v1_AgentAsk__Output>
      AgentBinding: MessageTypeDefinition<_keeper_v1_AgentBinding, _keeper_v1_AgentBinding__Output>
      AgentBindingList: MessageTypeDefinition<_keeper_v1_AgentBindingList, _keeper_v1_AgentBindingList__Output>
      AgentDrain: MessageTypeDefinition<_keeper_v1_AgentDrain, _keeper_v1_AgentDrain__Output>
      AgentEndedSession: MessageTypeDefinition<_keeper_v1_AgentEndedSession, _keeper_v1_AgentEndedSession__Output>
      AgentEnvSecrets: MessageTypeDefinition<_keeper_v1_AgentEnvSecrets, _keeper_v1_AgentEnvSecrets__Output>
      AgentExit: MessageTypeDefinition<_keeper_v1_AgentExit, _keeper_v1_AgentExit__Output>
      AgentFetched: MessageTypeDefinition<_keeper_v1_AgentFetched, _keeper_v1_AgentFetched__Output>
      AgentFollow: MessageTypeDefinition<_keeper_v1_AgentFollow, _keeper_v1_AgentFollow__Output>
      AgentHighMemory: MessageTypeDefinition<_keeper_v1_AgentHighMemory, _keeper_v1_AgentHighMemory__Output>
      AgentHolder: MessageTypeDefinition<_keeper_v1_AgentHolder, _keeper_v1_AgentHolder__Output>
      AgentHolderSlot: MessageTypeDefinition<_keeper_v1_AgentHolderSlot, _keeper_v1_AgentHolderSlot__Output>
      AgentInventory: MessageTypeDefinition<_keeper_v1_AgentInventory, _keeper_v1_AgentInventory__Output>
      AgentJobReport: MessageTypeDefinition<_keeper_v1_AgentJobReport, _keeper_v1_AgentJobReport__Output>
      AgentJobRules: MessageTypeDefinition<_keeper_v1_AgentJobRules, _keeper_v1_AgentJobRules__Output>
      AgentJobRun: MessageTypeDefinition<_keeper_v1_AgentJobRun, _keeper_v1_AgentJobRun__Output>
      AgentLogLimits: MessageTypeDefinition<_keeper_v1_AgentLogLimits, _keeper_v1_AgentLogLimits__Output>
      AgentLogPage: MessageTypeDefinition<_keeper_v1_AgentLogPage, _keeper_v1_AgentLogPage__Output>
      AgentLogin: MessageTypeDefinition<_keeper_v1_AgentLogin, _keeper_v1_AgentLogin__Output>
      AgentLoginAnswer: MessageTypeDefinition<_keeper_v1_AgentLoginAnswer, _keeper_v1_AgentLoginAnswer__Output>
      AgentMessage: MessageTypeDefinition<_keeper_v1_AgentMessage, _keeper_v1_AgentMessage__Output>
      AgentOrder: MessageTypeDefinition<_keeper_v1_AgentOrder, _keeper_v1_AgentOrder__Output>
      AgentPathList: MessageTypeDefinition<_keeper_v1_AgentPathList, _keeper_v1_AgentPathList__Output>
      AgentProgram: MessageTypeDefinition<_keeper_v1_AgentProgram, _keeper_v1_AgentProgram__Output>
      AgentProgramLimits: MessageTypeDefinition<_keeper_v1_AgentProgramLimits, _keeper_v1_AgentProgramLimits__Output>
      AgentQuestion: MessageTypeDefinition<_keeper_v1_AgentQuestion, _keeper_v1_AgentQuestion__Output>
      AgentReport: MessageTypeDefinition<_keeper_v1_AgentReport, _keeper_v1_AgentReport__Output>
      AgentRun: MessageTypeDefinition<_keeper_v1_AgentRun, _keeper_v1_AgentRun__Output>
      AgentSecrets: MessageTypeDefinition<_keeper_v1_AgentSecrets, _keeper_v1_AgentSecrets__Output>
      AgentSlotHeir: MessageTypeDefinition<_keeper_v1_AgentSlotHeir, _keeper_v1_AgentSlotHeir__Output>
      AgentStack: MessageTypeDefinition<_keeper_v1_AgentStack, _keeper_v1_AgentStack__Output>
      AgentTrial: MessageTypeDefinition<_keeper_v1_AgentTrial, _keeper_v1_AgentTrial__Output>
      AgentTrialList: MessageTypeDefinition<_keeper_v1_AgentTrialList, _keeper_v1_AgentTrialList__Output>
      AgentTrialResult: MessageTypeDefinition<_keeper_v1_AgentTrialResult, _keeper_v1_AgentTrialResult__Output>
      AgentUsage: MessageTypeDefinition<_keeper_v1_AgentUsage, _keeper_v1_AgentUsage__Output>
      AgentUsageMap: MessageTypeDefinition<_keeper_v1_AgentUsageMap, _keeper_v1_AgentUsageMap__Output>
      AgentWantedArtefact: MessageTypeDefinition<_keeper_v1_AgentWantedArtefact, _keeper_v1_AgentWantedArtefact__Output>
      AnswerState: EnumTypeDefinition
      ApplyFile: MessageTypeDefinition<_keeper_v1_ApplyFile, _keeper_v1_ApplyFile__Output>
      ApplyHeader: MessageTypeDefinition<_keeper_v1_ApplyHeader, _keeper_v1_ApplyHeader__Output>
      ApplyRequest: MessageTypeDefinition<_keeper_v1_ApplyRequest, _keeper_v1_ApplyRequest__Output>
      ApplyResponse: MessageTypeDefinition<_keeper_v1_ApplyResponse, _keeper_v1_ApplyResponse__Output>
      Assignment: MessageTypeDefinition<_keeper_v1_Assignment, _keeper_v1_Assignment__Output>
      Call: MessageTypeDefinition<_keeper_v1_Call, _keeper_v1_Call__Output>
      CallBatch: MessageTypeDefinition<_keeper_v1_CallBatch, _keeper_v1_CallBatch__Output>
      CanaryProfiles: MessageTypeDefinition<_keeper_v1_CanaryProfiles, _keeper_v1_CanaryProfiles__Output>
      ChangeVerdict: MessageTypeDefinition<_keeper_v1_ChangeVerdict, _keeper_v1_ChangeVerdict__Output>
      Checkout: MessageTypeDefinition<_keeper_v1_Checkout, _keeper_v1_Checkout__Output>
      ChosenInstance: MessageTypeDefinition<_keeper_v1_ChosenInstance, _keeper_v1_ChosenInstance__Output>
      ClientFrame: MessageTypeDefinition<_keeper_v1_ClientFrame, _keeper_v1_ClientFrame__Output>
      Cluster: SubtypeConstructor<typeof grpc.Client, _keeper_v1_ClusterClient> & { service: _keeper_v1_ClusterDefinition }
      Command: MessageTypeDefinition<_keeper_v1_Command, _keeper_v1_Command__Output>
      CommandAck: MessageTypeDefinition<_keeper_v1_CommandAck, _keeper_v1_CommandAck__Output>
      CommandAckBatch: MessageTypeDefinition<_keeper_v1_CommandAckBatch, _keeper_v1_CommandAckBatch__Output>
      CommandAnswers: MessageTypeDefinition<_keeper_v1_CommandAnswers, _keeper_v1_CommandAnswers__Output>
      CommandBatch: MessageTypeDefinition<_keeper_v1_CommandBatch, _keeper_v1_CommandBatch__Output>
      CommandInfo: MessageTypeDefinition<_keeper_v1_CommandInfo, _keeper_v1_CommandInfo__Output>
      CommandRun: MessageTypeDefinition<_keeper_v1_CommandRun, _keeper_v1_CommandRun__Output>
      Compare: MessageTypeDefinition<_keeper_v1_Compare, _keeper_v1_Compare__Output>
      ConfigChange: MessageTypeDefinition<_keeper_v1_ConfigChange, _keeper_v1_ConfigChange__Output>
      ConfigDelta: MessageTypeDefinition<_keeper_v1_ConfigDelta, _keeper_v1_ConfigDelta__Output>
      ConfigSelectors: MessageTypeDefinition<_keeper_v1_ConfigSelectors, _keeper_v1_ConfigSelectors__Output>
      ConfigSummary: MessageTypeDefinition<_keeper_v1_ConfigSummary, _keeper_v1_ConfigSummary__Output>
      ConfigType: MessageTypeDefinition<_keeper_v1_ConfigType, _keeper_v1_ConfigType__Output>
      ConfigTypes: MessageTypeDefinition<_keeper_v1_ConfigTypes, _keeper_v1_ConfigTypes__Output>
      ConfigView: MessageTypeDefinition<_keeper_v1_ConfigView, _keeper_v1_ConfigView__Output>
      Configs: SubtypeConstructor<typeof grpc.Client, _keeper_v1_ConfigsClient> & { service: _keeper_v1_ConfigsDefinition }
      ConfirmSnapshotRequest: MessageTypeDefinition<_keeper_v1_ConfirmSnapshotRequest, _keeper_v1_ConfirmSnapshotRequest__Output>
      ConfirmSnapshotResponse: MessageTypeDefinition<_keeper_v1_ConfirmSnapshotResponse, _keeper_v1_ConfirmSnapshotResponse__Output>
      CountedPiece: MessageTypeDefinition<_keeper_v1_CountedPiece, _keeper_v1_CountedPiece__Output>
      DeleteRequest: MessageTypeDefinition<_keeper_v1_DeleteRequest, _keeper_v1_DeleteRequest__Output>
      DeleteResult: MessageTypeDefinition<_keeper_v1_DeleteResult, _keeper_v1_DeleteResult__Output>
      Diagnostic: MessageTypeDefinition<_keeper_v1_Diagnostic, _keeper_v1_Diagnostic__Output>
      DiffHunk: MessageTypeDefinition<_keeper_v1_DiffHunk, _keeper_v1_DiffHunk__Output>
      DiffPart: MessageTypeDefinition<_keeper_v1_DiffPart, _keeper_v1_DiffPart__Output>
      Difference: MessageTypeDefinition<_keeper_v1_Difference, _keeper_v1_Difference__Output>
      Discover: MessageTypeDefinition<_keeper_v1_Discover, _keeper_v1_Discover__Output>
      EventFilter: MessageTypeDefinition<_keeper_v1_EventFilter, _keeper_v1_EventFilter__Output>
      EventProblem: MessageTypeDefinition<_keeper_v1_EventProblem, _keeper_v1_EventProblem__Output>
      GetConfigRequest: MessageTypeDefinition<_keeper_v1_GetConfigRequest, _keeper_v1_GetConfigRequest__Output>
      Goodbye: MessageTypeDefinition<_keeper_v1_Goodbye, _keeper_v1_Goodbye__Output>
      HandlerEvent: MessageTypeDefinition<_keeper_v1_HandlerEvent, _keeper_v1_HandlerEvent__Output>
      HandlerFence: MessageTypeDefinition<_keeper_v1_HandlerFence, _keeper_v1_HandlerFence__Output>
      HandlerTask: MessageTypeDefinition<_keeper_v1_HandlerTask, _keeper_v1_HandlerTask__Output>
      HandlersDone: MessageTypeDefinition<_keeper_v1_HandlersDone, _keeper_v1_HandlersDone__Output>
      HandlersServe: MessageTypeDefinition<_keeper_v1_HandlersServe, _keeper_v1_HandlersServe__Output>
      HandlersWork: MessageTypeDefinition<_keeper_v1_HandlersWork, _keeper_v1_HandlersWork__Output>
      Heartbeat: MessageTypeDefinition<_keeper_v1_Heartbeat, _keeper_v1_Heartbeat__Output>
      HeartbeatReply: MessageTypeDefinition<_keeper_v1_HeartbeatReply, _keeper_v1_HeartbeatReply__Output>
      HeldConfig: MessageTypeDefinition<_keeper_v1_HeldConfig, _keeper_v1_HeldConfig__Output>
      HeldName: MessageTypeDefinition<_keeper_v1_HeldName, _keeper_v1_HeldName__Output>
      HeldSlot: MessageTypeDefinition<_keeper_v1_HeldSlot, _keeper_v1_HeldSlot__Output>
      Hello: MessageTypeDefinition<_keeper_v1_Hello, _keeper_v1_Hello__Output>
      Histogram: MessageTypeDefinition<_keeper_v1_Histogram, _keeper_v1_Histogram__Output>
      HistogramBucket: MessageTypeDefinition<_keeper_v1_HistogramBucket, _keeper_v1_HistogramBucket__Output>
      HistoryEntry: MessageTypeDefinition<_keeper_v1_HistoryEntry, _keeper_v1_HistoryEntry__Output>
      HistoryRequest: MessageTypeDefinition<_keeper_v1_HistoryRequest, _keeper_v1_HistoryRequest__Output>
      HistoryResponse: MessageTypeDefinition<_keeper_v1_HistoryResponse, _keeper_v1_HistoryResponse__Output>
      IdentifyRequest: MessageTypeDefinition<_keeper_v1_IdentifyRequest, _keeper_v1_IdentifyRequest__Output>
      IdentifyResponse: MessageTypeDefinition<_keeper_v1_IdentifyResponse, _keeper_v1_IdentifyResponse__Output>
      InstanceAnswer: MessageTypeDefinition<_keeper_v1_InstanceAnswer, _keeper_v1_InstanceAnswer__Output>
      InstanceView: MessageTypeDefinition<_keeper_v1_InstanceView, _keeper_v1_InstanceView__Output>
      KeptExit: MessageTypeDefinition<_keeper_v1_KeptExit, _keeper_v1_KeptExit__Output>
      KeptExitList: MessageTypeDefinition<_keeper_v1_KeptExitList, _keeper_v1_KeptExitList__Output>
      KeyList: MessageTypeDefinition<_keeper_v1_KeyList, _keeper_v1_KeyList__Output>
      KeyReport: MessageTypeDefinition<_keeper_v1_KeyReport, _keeper_v1_KeyReport__Output>
      KeyValue: MessageTypeDefinition<_keeper_v1_KeyValue, _keeper_v1_KeyValue__Output>
      Kv: SubtypeConstructor<typeof grpc.Client, _keeper_v1_KvClient> & { service: _keeper_v1_KvDefinition }
      KvCompactRequest: MessageTypeDefinition<_keeper_v1_KvCompactRequest, _keeper_v1_KvCompactRequest__Output>
      KvCompactResponse: MessageTypeDefinition<_keeper_v1_KvCompactResponse, _keeper_v1_KvCompactResponse__Output>
      KvEvent: MessageTypeDefinition<_keeper_v1_KvEvent, _keeper_v1_KvEvent__Output>
      KvTxnRequest: MessageTypeDefinition<_keeper_v1_KvTxnRequest, _keeper_v1_KvTxnRequest__Output>
      KvTxnResponse: MessageTypeDefinition<_keeper_v1_KvTxnResponse, _keeper_v1_KvTxnResponse__Output>
      KvWatchRequest: MessageTypeDefinition<_keeper_v1_KvWatchRequest, _keeper_v1_KvWatchRequest__Output>
      KvWatchResponse: MessageTypeDefinition<_keeper_v1_KvWatchResponse, _keeper_v1_KvWatchResponse__Output>
      LabelMatcher: MessageTypeDefinition<_keeper_v1_LabelMatcher, _keeper_v1_LabelMatcher__Output>
      LackingParts: MessageTypeDefinition<_keeper_v1_LackingParts, _keeper_v1_LackingParts__Output>
      LeaseGrantRequest: MessageTypeDefinition<_keeper_v1_LeaseGrantRequest, _keeper_v1_LeaseGrantRequest__Output>
      LeaseGrantResponse: MessageTypeDefinition<_keeper_v1_LeaseGrantResponse, _keeper_v1_LeaseGrantResponse__Output>
      LeaseKeepAliveRequest: MessageTypeDefinition<_keeper_v1_LeaseKeepAliveRequest, _keeper_v1_LeaseKeepAliveRequest__Output>
      LeaseKeepAliveResponse: MessageTypeDefinition<_keeper_v1_LeaseKeepAliveResponse, _keeper_v1_LeaseKeepAliveResponse__Output>
      LeaseRevokeRequest: MessageTypeDefinition<_keeper_v1_LeaseRevokeRequest, _keeper_v1_LeaseRevokeRequest__Output>
      LeaseRevokeResponse: MessageTypeDefinition<_keeper_v1_LeaseRevokeResponse, _keeper_v1_LeaseRevokeResponse__Output>
      Leave: MessageTypeDefinition<_keeper_v1_Leave, _keeper_v1_Leave__Output>
      LedgerRequest: MessageTypeDefinition<_keeper_v1_LedgerRequest, _keeper_v1_LedgerRequest__Output>
      LedgerRow: MessageTypeDefinition<_keeper_v1_LedgerRow, _keeper_v1_LedgerRow__Output>
      LedgerView: MessageTypeDefinition<_keeper_v1_LedgerView, _keeper_v1_LedgerView__Output>
      Life: MessageTypeDefinition<_keeper_v1_Life, _keeper_v1_Life__Output>
      LifeHidden: MessageTypeDefinition<_keeper_v1_LifeHidden, _keeper_v1_LifeHidden__Output>
      LifeState: EnumTypeDefinition
      ListConfigsRequest: MessageTypeDefinition<_keeper_v1_ListConfigsRequest, _keeper_v1_ListConfigsRequest__Output>
      ListConfigsResponse: MessageTypeDefinition<_keeper_v1_ListConfigsResponse, _keeper_v1_ListConfigsResponse__Output>
      ListMembersRequest: MessageTypeDefinition<_keeper_v1_ListMembersRequest, _keeper_v1_ListMembersRequest__Output>
      ListSecretsRequest: MessageTypeDefinition<_keeper_v1_ListSecretsRequest, _keeper_v1_ListSecretsRequest__Output>
      ListSecretsResponse: MessageTypeDefinition<_keeper_v1_ListSecretsResponse, _keeper_v1_ListSecretsResponse__Output>
      LockAcquire: MessageTypeDefinition<_keeper_v1_LockAcquire, _keeper_v1_LockAcquire__Output>
      LockGrant: MessageTypeDefinition<_keeper_v1_LockGrant, _keeper_v1_LockGrant__Output>
      LockRelease: MessageTypeDefinition<_keeper_v1_LockRelease, _keeper_v1_LockRelease__Output>
      LostEdit: MessageTypeDefinition<_keeper_v1_LostEdit, _keeper_v1_LostEdit__Output>
      MemberStatus: MessageTypeDefinition<_keeper_v1_MemberStatus, _keeper_v1_MemberStatus__Output>
      Members: SubtypeConstructor<typeof grpc.Client, _keeper_v1_MembersClient> & { service: _keeper_v1_MembersDefinition }
      MembersResponse: MessageTypeDefinition<_keeper_v1_MembersResponse, _keeper_v1_MembersResponse__Output>
      MetricReading: MessageTypeDefinition<_keeper_v1_MetricReading, _keeper_v1_MetricReading__Output>
      MetricSelector: MessageTypeDefinition<_keeper_v1_MetricSelector, _keeper_v1_MetricSelector__Output>
      Omission: MessageTypeDefinition<_keeper_v1_Omission, _keeper_v1_Omission__Output>
      Operation: MessageTypeDefinition<_keeper_v1_Operation, _keeper_v1_Operation__Output>
      OperationResult: MessageTypeDefinition<_keeper_v1_OperationResult, _keeper_v1_OperationResult__Output>
      ParkedSet: MessageTypeDefinition<_keeper_v1_ParkedSet, _keeper_v1_ParkedSet__Output>
      PathChange: MessageTypeDefinition<_keeper_v1_PathChange, _keeper_v1_PathChange__Output>
      PauseRolloutRequest: MessageTypeDefinition<_keeper_v1_PauseRolloutRequest, _keeper_v1_PauseRolloutRequest__Output>
      Peer: MessageTypeDefinition<_keeper_v1_Peer, _keeper_v1_Peer__Output>
      PlanSecretRequest: MessageTypeDefinition<_keeper_v1_PlanSecretRequest, _keeper_v1_PlanSecretRequest__Output>
      PlanSecretResponse: MessageTypeDefinition<_keeper_v1_PlanSecretResponse, _keeper_v1_PlanSecretResponse__Output>
      PlannedName: MessageTypeDefinition<_keeper_v1_PlannedName, _keeper_v1_PlannedName__Output>
      PlannedRollout: MessageTypeDefinition<_keeper_v1_PlannedRollout, _keeper_v1_PlannedRollout__Output>
      PlannedStep: MessageTypeDefinition<_keeper_v1_PlannedStep, _keeper_v1_PlannedStep__Output>
      PlannedWatch: MessageTypeDefinition<_keeper_v1_PlannedWatch, _keeper_v1_PlannedWatch__Output>
      Presence: MessageTypeDefinition<_keeper_v1_Presence, _keeper_v1_Presence__Output>
      ProcessCause: MessageTypeDefinition<_keeper_v1_ProcessCause, _keeper_v1_ProcessCause__Output>
      ProcessIdentity: MessageTypeDefinition<_keeper_v1_ProcessIdentity, _keeper_v1_ProcessIdentity__Output>
      ProcessStack: MessageTypeDefinition<_keeper_v1_ProcessStack, _keeper_v1_ProcessStack__Output>
      ProcessTouches: MessageTypeDefinition<_keeper_v1_ProcessTouches, _keeper_v1_ProcessTouches__Output>
      ProfileKind: EnumTypeDefinition
      ProfileOrder: MessageTypeDefinition<_keeper_v1_ProfileOrder, _keeper_v1_ProfileOrder__Output>
      ProfilePart: MessageTypeDefinition<_keeper_v1_ProfilePart, _keeper_v1_ProfilePart__Output>
      PromoteMemberRequest: MessageTypeDefinition<_keeper_v1_PromoteMemberRequest, _keeper_v1_PromoteMemberRequest__Output>
      PublishResult: MessageTypeDefinition<_keeper_v1_PublishResult, _keeper_v1_PublishResult__Output>
      Push: MessageTypeDefinition<_keeper_v1_Push, _keeper_v1_Push__Output>
      PushChunk: MessageTypeDefinition<_keeper_v1_PushChunk, _keeper_v1_PushChunk__Output>
      PutRequest: MessageTypeDefinition<_keeper_v1_PutRequest, _keeper_v1_PutRequest__Output>
      PutResult: MessageTypeDefinition<_keeper_v1_PutResult, _keeper_v1_PutResult__Output>
      PutSecretRequest: MessageTypeDefinition<_keeper_v1_PutSecretRequest, _keeper_v1_PutSecretRequest__Output>
      PutSecretResponse: MessageTypeDefinition<_keeper_v1_PutSecretResponse, _keeper_v1_PutSecretResponse__Output>
      Queued: MessageTypeDefinition<_keeper_v1_Queued, _keeper_v1_Queued__Output>
      RangeRequest: MessageTypeDefinition<_keeper_v1_RangeRequest, _keeper_v1_RangeRequest__Output>
      RangeResponse: MessageTypeDefinition<_keeper_v1_RangeResponse, _keeper_v1_RangeResponse__Output>
      ReleaseRequest: MessageTypeDefinition<_keeper_v1_ReleaseRequest, _keeper_v1_ReleaseRequest__Output>
      ReleaseResponse: MessageTypeDefinition<_keeper_v1_ReleaseResponse, _keeper_v1_ReleaseResponse__Output>
      RemoveMemberRequest: MessageTypeDefinition<_keeper_v1_RemoveMemberRequest, _keeper_v1_RemoveMemberRequest__Output>
      RemoveSecretRequest: MessageTypeDefinition<_keeper_v1_RemoveSecretRequest, _keeper_v1_RemoveSecretRequest__Output>
      RemoveSecretResponse: MessageTypeDefinition<_keeper_v1_RemoveSecretResponse, _keeper_v1_RemoveSecretResponse__Output>
      Reply: MessageTypeDefinition<_keeper_v1_Reply, _keeper_v1_Reply__Output>
      ReplyBatch: MessageTypeDefinition<_keeper_v1_ReplyBatch, _keeper_v1_ReplyBatch__Output>
      Request: MessageTypeDefinition<_keeper_v1_Request, _keeper_v1_Request__Output>
      RequestBatch: MessageTypeDefinition<_keeper_v1_RequestBatch, _keeper_v1_RequestBatch__Output>
      ResealRequest: MessageTypeDefinition<_keeper_v1_ResealRequest, _keeper_v1_ResealRequest__Output>
      ResealResponse: MessageTypeDefinition<_keeper_v1_ResealResponse, _keeper_v1_ResealResponse__Output>
      Result: MessageTypeDefinition<_keeper_v1_Result, _keeper_v1_Result__Output>
      ResultBatch: MessageTypeDefinition<_keeper_v1_ResultBatch, _keeper_v1_ResultBatch__Output>
      RollbackRequest: MessageTypeDefinition<_keeper_v1_RollbackRequest, _keeper_v1_RollbackRequest__Output>
      RolloutList: MessageTypeDefinition<_keeper_v1_RolloutList, _keeper_v1_RolloutList__Output>
      RolloutView: MessageTypeDefinition<_keeper_v1_RolloutView, _keeper_v1_RolloutView__Output>
      Rollouts: SubtypeConstructor<typeof grpc.Client, _keeper_v1_RolloutsClient> & { service: _keeper_v1_RolloutsDefinition }
      RolloutsRequest: MessageTypeDefinition<_keeper_v1_RolloutsRequest, _keeper_v1_RolloutsRequest__Output>
      Sample: MessageTypeDefinition<_keeper_v1_Sample, _keeper_v1_Sample__Output>
      SaveSnapshotRequest: MessageTypeDefinition<_keeper_v1_SaveSnapshotRequest, _keeper_v1_SaveSnapshotRequest__Output>
      Scalar: MessageTypeDefinition<_keeper_v1_Scalar, _keeper_v1_Scalar__Output>
      ScalarList: MessageTypeDefinition<_keeper_v1_ScalarList, _keeper_v1_ScalarList__Output>
      ScalarMap: MessageTypeDefinition<_keeper_v1_ScalarMap, _keeper_v1_ScalarMap__Output>
      Schedule: MessageTypeDefinition<_keeper_v1_Schedule, _keeper_v1_Schedule__Output>
      SecretChange: MessageTypeDefinition<_keeper_v1_SecretChange, _keeper_v1_SecretChange__Output>
      SecretSummary: MessageTypeDefinition<_keeper_v1_SecretSummary, _keeper_v1_SecretSummary__Output>
      Secrets: SubtypeConstructor<typeof grpc.Client, _keeper_v1_SecretsClient> & { service: _keeper_v1_SecretsDefinition }
      ServerFrame: MessageTypeDefinition<_keeper_v1_ServerFrame, _keeper_v1_ServerFrame__Output>
      Sessions: SubtypeConstructor<typeof grpc.Client, _keeper_v1_SessionsClient> & { service: _keeper_v1_SessionsDefinition }
      SnapshotPiece: MessageTypeDefinition<_keeper_v1_SnapshotPiece, _keeper_v1_SnapshotPiece__Output>
      Snapshots: SubtypeConstructor<typeof grpc.Client, _keeper_v1_SnapshotsClient> & { service: _keeper_v1_SnapshotsDefinition }
      SourcePrefix: MessageTypeDefinition<_keeper_v1_SourcePrefix, _keeper_v1_SourcePrefix__Output>
      SourceStatus: MessageTypeDefinition<_keeper_v1_SourceStatus, _keeper_v1_SourceStatus__Output>
      StackFrame: MessageTypeDefinition<_keeper_v1_StackFrame, _keeper_v1_StackFrame__Output>
      StackThread: MessageTypeDefinition<_keeper_v1_StackThread, _keeper_v1_StackThread__Output>
      Status: MessageTypeDefinition<_keeper_v1_Status, _keeper_v1_Status__Output>
      StatusRequest: MessageTypeDefinition<_keeper_v1_StatusRequest, _keeper_v1_StatusRequest__Output>
      StatusResponse: MessageTypeDefinition<_keeper_v1_StatusResponse, _keeper_v1_StatusResponse__Output>
      StrategyAnswer: MessageTypeDefinition<_keeper_v1_StrategyAnswer, _keeper_v1_StrategyAnswer__Output>
      StrategyAsk: MessageTypeDefinition<_keeper_v1_StrategyAsk, _keeper_v1_StrategyAsk__Output>
      StrategyChoice: MessageTypeDefinition<_keeper_v1_StrategyChoice, _keeper_v1_StrategyChoice__Output>
      StrategyQuestion: MessageTypeDefinition<_keeper_v1_StrategyQuestion, _keeper_v1_StrategyQuestion__Output>
      Subscribe: MessageTypeDefinition<_keeper_v1_Subscribe, _keeper_v1_Subscribe__Output>
      SubscribeFailure: MessageTypeDefinition<_keeper_v1_SubscribeFailure, _keeper_v1_SubscribeFailure__Output>
      SubscribeResult: MessageTypeDefinition<_keeper_v1_SubscribeResult, _keeper_v1_SubscribeResult__Output>
      TelemetryBatch: MessageTypeDefinition<_keeper_v1_TelemetryBatch, _keeper_v1_TelemetryBatch__Output>
      TextMap: MessageTypeDefinition<_keeper_v1_TextMap, _keeper_v1_TextMap__Output>
      TouchGroup: MessageTypeDefinition<_keeper_v1_TouchGroup, _keeper_v1_TouchGroup__Output>
      TransferLeadershipRequest: MessageTypeDefinition<_keeper_v1_TransferLeadershipRequest, _keeper_v1_TransferLeadershipRequest__Output>
      TreeParts: MessageTypeDefinition<_keeper_v1_TreeParts, _keeper_v1_TreeParts__Output>
      TroubledProcess: MessageTypeDefinition<_keeper_v1_TroubledProcess, _keeper_v1_TroubledProcess__Output>
      TxnRequest: MessageTypeDefinition<_keeper_v1_TxnRequest, _keeper_v1_TxnRequest__Output>
      TxnResponse: MessageTypeDefinition<_keeper_v1_TxnResponse, _keeper_v1_TxnResponse__Output>
      TypeField: MessageTypeDefinition<_keeper_v1_TypeField, _keeper_v1_TypeField__Output>
      TypeKind: EnumTypeDefinition
      TypeNode: MessageTypeDefinition<_keeper_v1_TypeNode, _keeper_v1_TypeNode__Output>
      UnseenPublish: MessageTypeDefinition<_keeper_v1_UnseenPublish, _keeper_v1_UnseenPublish__Output>
      WaitingChangeSet: MessageTypeDefinition<_keeper_v1_WaitingChangeSet, _keeper_v1_WaitingChangeSet__Output>
      WatchView: MessageTypeDefinition<_keeper_v1_WatchView, _keeper_v1_WatchView__Output>
      Wave: MessageTypeDefinition<_keeper_v1_Wave, _keeper_v1_Wave__Output>
      Welcome: MessageTypeDefinition<_keeper_v1_Welcome, _keeper_v1_Welcome__Output>
      ZooKeeperStatus: MessageTypeDefinition<_keeper_v1_ZooKeeperStatus, _keeper_v1_ZooKeeperStatus__Output>
    }
  }
}

