// Generated from the .proto files by `npm run generate`.
import type { AccessVerdict, AccessVerdict__Output } from './keeper/v1/AccessVerdict.js'
import type { Ack, Ack__Output } from './keeper/v1/Ack.js'
import type { AckBatch, AckBatch__Output } from './keeper/v1/AckBatch.js'
import type { ActionRequest, ActionRequest__Output } from './keeper/v1/ActionRequest.js'
import type { ActionView, ActionView__Output } from './keeper/v1/ActionView.js'
import type { AddMemberRequest, AddMemberRequest__Output } from './keeper/v1/AddMemberRequest.js'
import type { AgentAbility, AgentAbility__Output } from './keeper/v1/AgentAbility.js'
import type { AgentAnswer, AgentAnswer__Output } from './keeper/v1/AgentAnswer.js'
import type { AgentAnswerRequest, AgentAnswerRequest__Output } from './keeper/v1/AgentAnswerRequest.js'
import type { AgentAnswerResponse, AgentAnswerResponse__Output } from './keeper/v1/AgentAnswerResponse.js'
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
import type { AgentQuestionsRequest, AgentQuestionsRequest__Output } from './keeper/v1/AgentQuestionsRequest.js'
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
import type { ApplyFile, ApplyFile__Output } from './keeper/v1/ApplyFile.js'
import type { ApplyHeader, ApplyHeader__Output } from './keeper/v1/ApplyHeader.js'
import type { ApplyRequest, ApplyRequest__Output } from './keeper/v1/ApplyRequest.js'
import type { ApplyResponse, ApplyResponse__Output } from './keeper/v1/ApplyResponse.js'
import type { ApproveAheadResponse, ApproveAheadResponse__Output } from './keeper/v1/ApproveAheadResponse.js'
import type { Assignment, Assignment__Output } from './keeper/v1/Assignment.js'
import type { AutomationRequest, AutomationRequest__Output } from './keeper/v1/AutomationRequest.js'
import type { AutomationView, AutomationView__Output } from './keeper/v1/AutomationView.js'
import type { Call, Call__Output } from './keeper/v1/Call.js'
import type { CallBatch, CallBatch__Output } from './keeper/v1/CallBatch.js'
import type { CanaryProfiles, CanaryProfiles__Output } from './keeper/v1/CanaryProfiles.js'
import type { CancelCommandRequest, CancelCommandRequest__Output } from './keeper/v1/CancelCommandRequest.js'
import type { ChangeDataRequest, ChangeDataRequest__Output } from './keeper/v1/ChangeDataRequest.js'
import type { ChangeDataResponse, ChangeDataResponse__Output } from './keeper/v1/ChangeDataResponse.js'
import type { ChangeHostRequest, ChangeHostRequest__Output } from './keeper/v1/ChangeHostRequest.js'
import type { ChangeHostResponse, ChangeHostResponse__Output } from './keeper/v1/ChangeHostResponse.js'
import type { ChangeSetsRequest, ChangeSetsRequest__Output } from './keeper/v1/ChangeSetsRequest.js'
import type { ChangeSetsResponse, ChangeSetsResponse__Output } from './keeper/v1/ChangeSetsResponse.js'
import type { ChangeSetView, ChangeSetView__Output } from './keeper/v1/ChangeSetView.js'
import type { ChangeVerdict, ChangeVerdict__Output } from './keeper/v1/ChangeVerdict.js'
import type { CheckAccessRequest, CheckAccessRequest__Output } from './keeper/v1/CheckAccessRequest.js'
import type { Checkout, Checkout__Output } from './keeper/v1/Checkout.js'
import type { ChosenInstance, ChosenInstance__Output } from './keeper/v1/ChosenInstance.js'
import type { ClientFrame, ClientFrame__Output } from './keeper/v1/ClientFrame.js'
import type { CloseSubtreeRequest, CloseSubtreeRequest__Output } from './keeper/v1/CloseSubtreeRequest.js'
import type { Command, Command__Output } from './keeper/v1/Command.js'
import type { CommandAck, CommandAck__Output } from './keeper/v1/CommandAck.js'
import type { CommandAckBatch, CommandAckBatch__Output } from './keeper/v1/CommandAckBatch.js'
import type { CommandAnswer, CommandAnswer__Output } from './keeper/v1/CommandAnswer.js'
import type { CommandAnswers, CommandAnswers__Output } from './keeper/v1/CommandAnswers.js'
import type { CommandBatch, CommandBatch__Output } from './keeper/v1/CommandBatch.js'
import type { CommandInfo, CommandInfo__Output } from './keeper/v1/CommandInfo.js'
import type { CommandRun, CommandRun__Output } from './keeper/v1/CommandRun.js'
import type { CommandsRequest, CommandsRequest__Output } from './keeper/v1/CommandsRequest.js'
import type { CommandsResponse, CommandsResponse__Output } from './keeper/v1/CommandsResponse.js'
import type { CommandUpdate, CommandUpdate__Output } from './keeper/v1/CommandUpdate.js'
import type { CommandView, CommandView__Output } from './keeper/v1/CommandView.js'
import type { Compare, Compare__Output } from './keeper/v1/Compare.js'
import type { ConfigChange, ConfigChange__Output } from './keeper/v1/ConfigChange.js'
import type { ConfigDelta, ConfigDelta__Output } from './keeper/v1/ConfigDelta.js'
import type { ConfigSelectors, ConfigSelectors__Output } from './keeper/v1/ConfigSelectors.js'
import type { ConfigSummary, ConfigSummary__Output } from './keeper/v1/ConfigSummary.js'
import type { ConfigType, ConfigType__Output } from './keeper/v1/ConfigType.js'
import type { ConfigTypes, ConfigTypes__Output } from './keeper/v1/ConfigTypes.js'
import type { ConfigView, ConfigView__Output } from './keeper/v1/ConfigView.js'
import type { ConfirmSnapshotRequest, ConfirmSnapshotRequest__Output } from './keeper/v1/ConfirmSnapshotRequest.js'
import type { ConfirmSnapshotResponse, ConfirmSnapshotResponse__Output } from './keeper/v1/ConfirmSnapshotResponse.js'
import type { CountedPiece, CountedPiece__Output } from './keeper/v1/CountedPiece.js'
import type { CreateTokenRequest, CreateTokenRequest__Output } from './keeper/v1/CreateTokenRequest.js'
import type { DataFoldersRequest, DataFoldersRequest__Output } from './keeper/v1/DataFoldersRequest.js'
import type { DataFoldersResponse, DataFoldersResponse__Output } from './keeper/v1/DataFoldersResponse.js'
import type { DataFolderView, DataFolderView__Output } from './keeper/v1/DataFolderView.js'
import type { DeleteRequest, DeleteRequest__Output } from './keeper/v1/DeleteRequest.js'
import type { DeleteResult, DeleteResult__Output } from './keeper/v1/DeleteResult.js'
import type { Diagnostic, Diagnostic__Output } from './keeper/v1/Diagnostic.js'
import type { Difference, Difference__Output } from './keeper/v1/Difference.js'
import type { DiffHunk, DiffHunk__Output } from './keeper/v1/DiffHunk.js'
import type { DiffPart, DiffPart__Output } from './keeper/v1/DiffPart.js'
import type { DiffRequest, DiffRequest__Output } from './keeper/v1/DiffRequest.js'
import type { Discover, Discover__Output } from './keeper/v1/Discover.js'
import type { DiscoverRequest, DiscoverRequest__Output } from './keeper/v1/DiscoverRequest.js'
import type { EditHeader, EditHeader__Output } from './keeper/v1/EditHeader.js'
import type { EditRequest, EditRequest__Output } from './keeper/v1/EditRequest.js'
import type { EndWaveRequest, EndWaveRequest__Output } from './keeper/v1/EndWaveRequest.js'
import type { EndWaveResponse, EndWaveResponse__Output } from './keeper/v1/EndWaveResponse.js'
import type { EventBatch, EventBatch__Output } from './keeper/v1/EventBatch.js'
import type { EventFilter, EventFilter__Output } from './keeper/v1/EventFilter.js'
import type { EventProblem, EventProblem__Output } from './keeper/v1/EventProblem.js'
import type { EventsRequest, EventsRequest__Output } from './keeper/v1/EventsRequest.js'
import type { EventView, EventView__Output } from './keeper/v1/EventView.js'
import type { ExitsRequest, ExitsRequest__Output } from './keeper/v1/ExitsRequest.js'
import type { ExitsResponse, ExitsResponse__Output } from './keeper/v1/ExitsResponse.js'
import type { ExitView, ExitView__Output } from './keeper/v1/ExitView.js'
import type { ExplainedLayer, ExplainedLayer__Output } from './keeper/v1/ExplainedLayer.js'
import type { ExplainedRef, ExplainedRef__Output } from './keeper/v1/ExplainedRef.js'
import type { ExplainRequest, ExplainRequest__Output } from './keeper/v1/ExplainRequest.js'
import type { ExplainResponse, ExplainResponse__Output } from './keeper/v1/ExplainResponse.js'
import type { Explanation, Explanation__Output } from './keeper/v1/Explanation.js'
import type { FilesRequest, FilesRequest__Output } from './keeper/v1/FilesRequest.js'
import type { FindChangeSetRequest, FindChangeSetRequest__Output } from './keeper/v1/FindChangeSetRequest.js'
import type { FollowRequest, FollowRequest__Output } from './keeper/v1/FollowRequest.js'
import type { FollowView, FollowView__Output } from './keeper/v1/FollowView.js'
import type { FoundChangeSet, FoundChangeSet__Output } from './keeper/v1/FoundChangeSet.js'
import type { GetConfigRequest, GetConfigRequest__Output } from './keeper/v1/GetConfigRequest.js'
import type { Goodbye, Goodbye__Output } from './keeper/v1/Goodbye.js'
import type { GuardedRollbackRequest, GuardedRollbackRequest__Output } from './keeper/v1/GuardedRollbackRequest.js'
import type { GuardedUndoRequest, GuardedUndoRequest__Output } from './keeper/v1/GuardedUndoRequest.js'
import type { GuardView, GuardView__Output } from './keeper/v1/GuardView.js'
import type { HandlerEvent, HandlerEvent__Output } from './keeper/v1/HandlerEvent.js'
import type { HandlerFence, HandlerFence__Output } from './keeper/v1/HandlerFence.js'
import type { HandlersDone, HandlersDone__Output } from './keeper/v1/HandlersDone.js'
import type { HandlersServe, HandlersServe__Output } from './keeper/v1/HandlersServe.js'
import type { HandlersWork, HandlersWork__Output } from './keeper/v1/HandlersWork.js'
import type { HandlerTask, HandlerTask__Output } from './keeper/v1/HandlerTask.js'
import type { HandlerTrouble, HandlerTrouble__Output } from './keeper/v1/HandlerTrouble.js'
import type { HealthCheckRequest, HealthCheckRequest__Output } from './grpc/health/v1/HealthCheckRequest.js'
import type { HealthCheckResponse, HealthCheckResponse__Output } from './grpc/health/v1/HealthCheckResponse.js'
import type { Heartbeat, Heartbeat__Output } from './keeper/v1/Heartbeat.js'
import type { HeartbeatReply, HeartbeatReply__Output } from './keeper/v1/HeartbeatReply.js'
import type { HeldConfig, HeldConfig__Output } from './keeper/v1/HeldConfig.js'
import type { HeldName, HeldName__Output } from './keeper/v1/HeldName.js'
import type { HeldSlot, HeldSlot__Output } from './keeper/v1/HeldSlot.js'
import type { Hello, Hello__Output } from './keeper/v1/Hello.js'
import type { Histogram, Histogram__Output } from './keeper/v1/Histogram.js'
import type { HistogramBucket, HistogramBucket__Output } from './keeper/v1/HistogramBucket.js'
import type { HistoryEntry, HistoryEntry__Output } from './keeper/v1/HistoryEntry.js'
import type { HistoryRequest, HistoryRequest__Output } from './keeper/v1/HistoryRequest.js'
import type { HistoryResponse, HistoryResponse__Output } from './keeper/v1/HistoryResponse.js'
import type { HostsRequest, HostsRequest__Output } from './keeper/v1/HostsRequest.js'
import type { HostsResponse, HostsResponse__Output } from './keeper/v1/HostsResponse.js'
import type { HostView, HostView__Output } from './keeper/v1/HostView.js'
import type { IdentifyRequest, IdentifyRequest__Output } from './keeper/v1/IdentifyRequest.js'
import type { IdentifyResponse, IdentifyResponse__Output } from './keeper/v1/IdentifyResponse.js'
import type { ImportedNode, ImportedNode__Output } from './keeper/v1/ImportedNode.js'
import type { ImportNodesRequest, ImportNodesRequest__Output } from './keeper/v1/ImportNodesRequest.js'
import type { ImportNodesResponse, ImportNodesResponse__Output } from './keeper/v1/ImportNodesResponse.js'
import type { InspectTreeRequest, InspectTreeRequest__Output } from './keeper/v1/InspectTreeRequest.js'
import type { InspectTreeResponse, InspectTreeResponse__Output } from './keeper/v1/InspectTreeResponse.js'
import type { InstanceAnswer, InstanceAnswer__Output } from './keeper/v1/InstanceAnswer.js'
import type { InstanceView, InstanceView__Output } from './keeper/v1/InstanceView.js'
import type { JobRun, JobRun__Output } from './keeper/v1/JobRun.js'
import type { KeptExit, KeptExit__Output } from './keeper/v1/KeptExit.js'
import type { KeptExitList, KeptExitList__Output } from './keeper/v1/KeptExitList.js'
import type { KeptProfileRequest, KeptProfileRequest__Output } from './keeper/v1/KeptProfileRequest.js'
import type { KeptProfileResponse, KeptProfileResponse__Output } from './keeper/v1/KeptProfileResponse.js'
import type { KeptProfilesRequest, KeptProfilesRequest__Output } from './keeper/v1/KeptProfilesRequest.js'
import type { KeptProfilesResponse, KeptProfilesResponse__Output } from './keeper/v1/KeptProfilesResponse.js'
import type { KeptProfileView, KeptProfileView__Output } from './keeper/v1/KeptProfileView.js'
import type { KeyList, KeyList__Output } from './keeper/v1/KeyList.js'
import type { KeyReport, KeyReport__Output } from './keeper/v1/KeyReport.js'
import type { KeyValue, KeyValue__Output } from './keeper/v1/KeyValue.js'
import type { KvCompactRequest, KvCompactRequest__Output } from './keeper/v1/KvCompactRequest.js'
import type { KvCompactResponse, KvCompactResponse__Output } from './keeper/v1/KvCompactResponse.js'
import type { KvEvent, KvEvent__Output } from './keeper/v1/KvEvent.js'
import type { KvTxnRequest, KvTxnRequest__Output } from './keeper/v1/KvTxnRequest.js'
import type { KvTxnResponse, KvTxnResponse__Output } from './keeper/v1/KvTxnResponse.js'
import type { KvWatchRequest, KvWatchRequest__Output } from './keeper/v1/KvWatchRequest.js'
import type { KvWatchResponse, KvWatchResponse__Output } from './keeper/v1/KvWatchResponse.js'
import type { LabelMatcher, LabelMatcher__Output } from './keeper/v1/LabelMatcher.js'
import type { LackingParts, LackingParts__Output } from './keeper/v1/LackingParts.js'
import type { LeaseGrantRequest, LeaseGrantRequest__Output } from './keeper/v1/LeaseGrantRequest.js'
import type { LeaseGrantResponse, LeaseGrantResponse__Output } from './keeper/v1/LeaseGrantResponse.js'
import type { LeaseKeepAliveRequest, LeaseKeepAliveRequest__Output } from './keeper/v1/LeaseKeepAliveRequest.js'
import type { LeaseKeepAliveResponse, LeaseKeepAliveResponse__Output } from './keeper/v1/LeaseKeepAliveResponse.js'
import type { LeaseRevokeRequest, LeaseRevokeRequest__Output } from './keeper/v1/LeaseRevokeRequest.js'
import type { LeaseRevokeResponse, LeaseRevokeResponse__Output } from './keeper/v1/LeaseRevokeResponse.js'
import type { Leave, Leave__Output } from './keeper/v1/Leave.js'
import type { LedgerRequest, LedgerRequest__Output } from './keeper/v1/LedgerRequest.js'
import type { LedgerRow, LedgerRow__Output } from './keeper/v1/LedgerRow.js'
import type { LedgerView, LedgerView__Output } from './keeper/v1/LedgerView.js'
import type { Life, Life__Output } from './keeper/v1/Life.js'
import type { LifeHidden, LifeHidden__Output } from './keeper/v1/LifeHidden.js'
import type { ListConfigsRequest, ListConfigsRequest__Output } from './keeper/v1/ListConfigsRequest.js'
import type { ListConfigsResponse, ListConfigsResponse__Output } from './keeper/v1/ListConfigsResponse.js'
import type { ListedNode, ListedNode__Output } from './keeper/v1/ListedNode.js'
import type { ListMembersRequest, ListMembersRequest__Output } from './keeper/v1/ListMembersRequest.js'
import type { ListNodesRequest, ListNodesRequest__Output } from './keeper/v1/ListNodesRequest.js'
import type { ListNodesResponse, ListNodesResponse__Output } from './keeper/v1/ListNodesResponse.js'
import type { ListProcessesRequest, ListProcessesRequest__Output } from './keeper/v1/ListProcessesRequest.js'
import type { ListSecretsRequest, ListSecretsRequest__Output } from './keeper/v1/ListSecretsRequest.js'
import type { ListSecretsResponse, ListSecretsResponse__Output } from './keeper/v1/ListSecretsResponse.js'
import type { ListTokensRequest, ListTokensRequest__Output } from './keeper/v1/ListTokensRequest.js'
import type { ListTokensResponse, ListTokensResponse__Output } from './keeper/v1/ListTokensResponse.js'
import type { LiveFile, LiveFile__Output } from './keeper/v1/LiveFile.js'
import type { LockAcquire, LockAcquire__Output } from './keeper/v1/LockAcquire.js'
import type { LockGrant, LockGrant__Output } from './keeper/v1/LockGrant.js'
import type { LockRelease, LockRelease__Output } from './keeper/v1/LockRelease.js'
import type { LogsRequest, LogsRequest__Output } from './keeper/v1/LogsRequest.js'
import type { LogsResponse, LogsResponse__Output } from './keeper/v1/LogsResponse.js'
import type { LostEdit, LostEdit__Output } from './keeper/v1/LostEdit.js'
import type { MemberPort, MemberPort__Output } from './keeper/v1/MemberPort.js'
import type { MembersResponse, MembersResponse__Output } from './keeper/v1/MembersResponse.js'
import type { MemberStatus, MemberStatus__Output } from './keeper/v1/MemberStatus.js'
import type { MergeProfilesRequest, MergeProfilesRequest__Output } from './keeper/v1/MergeProfilesRequest.js'
import type { MergeProfilesResponse, MergeProfilesResponse__Output } from './keeper/v1/MergeProfilesResponse.js'
import type { MetricReading, MetricReading__Output } from './keeper/v1/MetricReading.js'
import type { MetricSelector, MetricSelector__Output } from './keeper/v1/MetricSelector.js'
import type { NodeAclEntry, NodeAclEntry__Output } from './keeper/v1/NodeAclEntry.js'
import type { OfferStackRequest, OfferStackRequest__Output } from './keeper/v1/OfferStackRequest.js'
import type { OfferStackResponse, OfferStackResponse__Output } from './keeper/v1/OfferStackResponse.js'
import type { Omission, Omission__Output } from './keeper/v1/Omission.js'
import type { OpenSubtreeRequest, OpenSubtreeRequest__Output } from './keeper/v1/OpenSubtreeRequest.js'
import type { OpenSubtreeResponse, OpenSubtreeResponse__Output } from './keeper/v1/OpenSubtreeResponse.js'
import type { Operation, Operation__Output } from './keeper/v1/Operation.js'
import type { OperationResult, OperationResult__Output } from './keeper/v1/OperationResult.js'
import type { OtherProfile, OtherProfile__Output } from './keeper/v1/OtherProfile.js'
import type { ParkedSet, ParkedSet__Output } from './keeper/v1/ParkedSet.js'
import type { PathChange, PathChange__Output } from './keeper/v1/PathChange.js'
import type { PauseRolloutRequest, PauseRolloutRequest__Output } from './keeper/v1/PauseRolloutRequest.js'
import type { Peer, Peer__Output } from './keeper/v1/Peer.js'
import type { PendingRequest, PendingRequest__Output } from './keeper/v1/PendingRequest.js'
import type { PendingResponse, PendingResponse__Output } from './keeper/v1/PendingResponse.js'
import type { PendingSet, PendingSet__Output } from './keeper/v1/PendingSet.js'
import type { PlacementsRequest, PlacementsRequest__Output } from './keeper/v1/PlacementsRequest.js'
import type { PlacementsResponse, PlacementsResponse__Output } from './keeper/v1/PlacementsResponse.js'
import type { PlacementUsage, PlacementUsage__Output } from './keeper/v1/PlacementUsage.js'
import type { PlacementView, PlacementView__Output } from './keeper/v1/PlacementView.js'
import type { PlanGuard, PlanGuard__Output } from './keeper/v1/PlanGuard.js'
import type { PlanHold, PlanHold__Output } from './keeper/v1/PlanHold.js'
import type { PlannedConfig, PlannedConfig__Output } from './keeper/v1/PlannedConfig.js'
import type { PlannedName, PlannedName__Output } from './keeper/v1/PlannedName.js'
import type { PlannedOutcome, PlannedOutcome__Output } from './keeper/v1/PlannedOutcome.js'
import type { PlannedRollout, PlannedRollout__Output } from './keeper/v1/PlannedRollout.js'
import type { PlannedStep, PlannedStep__Output } from './keeper/v1/PlannedStep.js'
import type { PlannedWatch, PlannedWatch__Output } from './keeper/v1/PlannedWatch.js'
import type { PlanPiece, PlanPiece__Output } from './keeper/v1/PlanPiece.js'
import type { PlanSecretRequest, PlanSecretRequest__Output } from './keeper/v1/PlanSecretRequest.js'
import type { PlanSecretResponse, PlanSecretResponse__Output } from './keeper/v1/PlanSecretResponse.js'
import type { PlanSummary, PlanSummary__Output } from './keeper/v1/PlanSummary.js'
import type { Presence, Presence__Output } from './keeper/v1/Presence.js'
import type { ProblemConfig, ProblemConfig__Output } from './keeper/v1/ProblemConfig.js'
import type { ProblemKeeper, ProblemKeeper__Output } from './keeper/v1/ProblemKeeper.js'
import type { ProblemList, ProblemList__Output } from './keeper/v1/ProblemList.js'
import type { ProblemProfile, ProblemProfile__Output } from './keeper/v1/ProblemProfile.js'
import type { ProblemsRequest, ProblemsRequest__Output } from './keeper/v1/ProblemsRequest.js'
import type { ProblemSuspect, ProblemSuspect__Output } from './keeper/v1/ProblemSuspect.js'
import type { ProblemView, ProblemView__Output } from './keeper/v1/ProblemView.js'
import type { ProcessCause, ProcessCause__Output } from './keeper/v1/ProcessCause.js'
import type { ProcessEntry, ProcessEntry__Output } from './keeper/v1/ProcessEntry.js'
import type { ProcessesResponse, ProcessesResponse__Output } from './keeper/v1/ProcessesResponse.js'
import type { ProcessHealth, ProcessHealth__Output } from './keeper/v1/ProcessHealth.js'
import type { ProcessIdentity, ProcessIdentity__Output } from './keeper/v1/ProcessIdentity.js'
import type { ProcessList, ProcessList__Output } from './keeper/v1/ProcessList.js'
import type { ProcessProfile, ProcessProfile__Output } from './keeper/v1/ProcessProfile.js'
import type { ProcessStack, ProcessStack__Output } from './keeper/v1/ProcessStack.js'
import type { ProcessStatus, ProcessStatus__Output } from './keeper/v1/ProcessStatus.js'
import type { ProcessTouches, ProcessTouches__Output } from './keeper/v1/ProcessTouches.js'
import type { ProcessUsage, ProcessUsage__Output } from './keeper/v1/ProcessUsage.js'
import type { ProcessView, ProcessView__Output } from './keeper/v1/ProcessView.js'
import type { ProfileOrder, ProfileOrder__Output } from './keeper/v1/ProfileOrder.js'
import type { ProfilePart, ProfilePart__Output } from './keeper/v1/ProfilePart.js'
import type { ProfileRequest, ProfileRequest__Output } from './keeper/v1/ProfileRequest.js'
import type { ProfileResponse, ProfileResponse__Output } from './keeper/v1/ProfileResponse.js'
import type { ProfilingOff, ProfilingOff__Output } from './keeper/v1/ProfilingOff.js'
import type { PromoteMemberRequest, PromoteMemberRequest__Output } from './keeper/v1/PromoteMemberRequest.js'
import type { PublishResult, PublishResult__Output } from './keeper/v1/PublishResult.js'
import type { Push, Push__Output } from './keeper/v1/Push.js'
import type { PushChunk, PushChunk__Output } from './keeper/v1/PushChunk.js'
import type { PutRequest, PutRequest__Output } from './keeper/v1/PutRequest.js'
import type { PutResult, PutResult__Output } from './keeper/v1/PutResult.js'
import type { PutSecretRequest, PutSecretRequest__Output } from './keeper/v1/PutSecretRequest.js'
import type { PutSecretResponse, PutSecretResponse__Output } from './keeper/v1/PutSecretResponse.js'
import type { Queued, Queued__Output } from './keeper/v1/Queued.js'
import type { RangeRequest, RangeRequest__Output } from './keeper/v1/RangeRequest.js'
import type { RangeResponse, RangeResponse__Output } from './keeper/v1/RangeResponse.js'
import type { ReleaseRequest, ReleaseRequest__Output } from './keeper/v1/ReleaseRequest.js'
import type { ReleaseResponse, ReleaseResponse__Output } from './keeper/v1/ReleaseResponse.js'
import type { RemoveMemberRequest, RemoveMemberRequest__Output } from './keeper/v1/RemoveMemberRequest.js'
import type { RemoveSecretRequest, RemoveSecretRequest__Output } from './keeper/v1/RemoveSecretRequest.js'
import type { RemoveSecretResponse, RemoveSecretResponse__Output } from './keeper/v1/RemoveSecretResponse.js'
import type { Reply, Reply__Output } from './keeper/v1/Reply.js'
import type { ReplyBatch, ReplyBatch__Output } from './keeper/v1/ReplyBatch.js'
import type { Request, Request__Output } from './keeper/v1/Request.js'
import type { RequestBatch, RequestBatch__Output } from './keeper/v1/RequestBatch.js'
import type { ResealRequest, ResealRequest__Output } from './keeper/v1/ResealRequest.js'
import type { ResealResponse, ResealResponse__Output } from './keeper/v1/ResealResponse.js'
import type { RestartRequest, RestartRequest__Output } from './keeper/v1/RestartRequest.js'
import type { RestartResponse, RestartResponse__Output } from './keeper/v1/RestartResponse.js'
import type { Result, Result__Output } from './keeper/v1/Result.js'
import type { ResultBatch, ResultBatch__Output } from './keeper/v1/ResultBatch.js'
import type { RevisionsRequest, RevisionsRequest__Output } from './keeper/v1/RevisionsRequest.js'
import type { RevisionsResponse, RevisionsResponse__Output } from './keeper/v1/RevisionsResponse.js'
import type { RevisionUsage, RevisionUsage__Output } from './keeper/v1/RevisionUsage.js'
import type { RevokeTokenRequest, RevokeTokenRequest__Output } from './keeper/v1/RevokeTokenRequest.js'
import type { RoleSummary, RoleSummary__Output } from './keeper/v1/RoleSummary.js'
import type { RollbackRequest, RollbackRequest__Output } from './keeper/v1/RollbackRequest.js'
import type { RolloutList, RolloutList__Output } from './keeper/v1/RolloutList.js'
import type { RolloutsRequest, RolloutsRequest__Output } from './keeper/v1/RolloutsRequest.js'
import type { RolloutView, RolloutView__Output } from './keeper/v1/RolloutView.js'
import type { RunCommandRequest, RunCommandRequest__Output } from './keeper/v1/RunCommandRequest.js'
import type { RunsRequest, RunsRequest__Output } from './keeper/v1/RunsRequest.js'
import type { RunsResponse, RunsResponse__Output } from './keeper/v1/RunsResponse.js'
import type { Sample, Sample__Output } from './keeper/v1/Sample.js'
import type { SaveSnapshotRequest, SaveSnapshotRequest__Output } from './keeper/v1/SaveSnapshotRequest.js'
import type { Scalar, Scalar__Output } from './keeper/v1/Scalar.js'
import type { ScalarList, ScalarList__Output } from './keeper/v1/ScalarList.js'
import type { ScalarMap, ScalarMap__Output } from './keeper/v1/ScalarMap.js'
import type { Schedule, Schedule__Output } from './keeper/v1/Schedule.js'
import type { SecretChange, SecretChange__Output } from './keeper/v1/SecretChange.js'
import type { SecretSummary, SecretSummary__Output } from './keeper/v1/SecretSummary.js'
import type { SeriesConfig, SeriesConfig__Output } from './keeper/v1/SeriesConfig.js'
import type { SeriesLoss, SeriesLoss__Output } from './keeper/v1/SeriesLoss.js'
import type { SeriesPoint, SeriesPoint__Output } from './keeper/v1/SeriesPoint.js'
import type { SeriesRequest, SeriesRequest__Output } from './keeper/v1/SeriesRequest.js'
import type { SeriesResponse, SeriesResponse__Output } from './keeper/v1/SeriesResponse.js'
import type { ServedCommand, ServedCommand__Output } from './keeper/v1/ServedCommand.js'
import type { ServerFrame, ServerFrame__Output } from './keeper/v1/ServerFrame.js'
import type { SetPausedRequest, SetPausedRequest__Output } from './keeper/v1/SetPausedRequest.js'
import type { SetProfilingRequest, SetProfilingRequest__Output } from './keeper/v1/SetProfilingRequest.js'
import type { SetProfilingResponse, SetProfilingResponse__Output } from './keeper/v1/SetProfilingResponse.js'
import type { SetStoppedRequest, SetStoppedRequest__Output } from './keeper/v1/SetStoppedRequest.js'
import type { SetStoppedResponse, SetStoppedResponse__Output } from './keeper/v1/SetStoppedResponse.js'
import type { Settling, Settling__Output } from './keeper/v1/Settling.js'
import type { SnapshotPiece, SnapshotPiece__Output } from './keeper/v1/SnapshotPiece.js'
import type { SourcePrefix, SourcePrefix__Output } from './keeper/v1/SourcePrefix.js'
import type { SourceStatus, SourceStatus__Output } from './keeper/v1/SourceStatus.js'
import type { StackFrame, StackFrame__Output } from './keeper/v1/StackFrame.js'
import type { StackThread, StackThread__Output } from './keeper/v1/StackThread.js'
import type { Status, Status__Output } from './keeper/v1/Status.js'
import type { StatusRequest, StatusRequest__Output } from './keeper/v1/StatusRequest.js'
import type { StatusResponse, StatusResponse__Output } from './keeper/v1/StatusResponse.js'
import type { StoppingProcess, StoppingProcess__Output } from './keeper/v1/StoppingProcess.js'
import type { StoppingRequest, StoppingRequest__Output } from './keeper/v1/StoppingRequest.js'
import type { StoppingResponse, StoppingResponse__Output } from './keeper/v1/StoppingResponse.js'
import type { StrategyAnswer, StrategyAnswer__Output } from './keeper/v1/StrategyAnswer.js'
import type { StrategyAsk, StrategyAsk__Output } from './keeper/v1/StrategyAsk.js'
import type { StrategyChoice, StrategyChoice__Output } from './keeper/v1/StrategyChoice.js'
import type { StrategyQuestion, StrategyQuestion__Output } from './keeper/v1/StrategyQuestion.js'
import type { Subscribe, Subscribe__Output } from './keeper/v1/Subscribe.js'
import type { SubscribeFailure, SubscribeFailure__Output } from './keeper/v1/SubscribeFailure.js'
import type { SubscribeResult, SubscribeResult__Output } from './keeper/v1/SubscribeResult.js'
import type { TakeStacksRequest, TakeStacksRequest__Output } from './keeper/v1/TakeStacksRequest.js'
import type { TakeStacksResponse, TakeStacksResponse__Output } from './keeper/v1/TakeStacksResponse.js'
import type { TelemetryBatch, TelemetryBatch__Output } from './keeper/v1/TelemetryBatch.js'
import type { TextMap, TextMap__Output } from './keeper/v1/TextMap.js'
import type { TokenView, TokenView__Output } from './keeper/v1/TokenView.js'
import type { TouchGroup, TouchGroup__Output } from './keeper/v1/TouchGroup.js'
import type { TransferLeadershipRequest, TransferLeadershipRequest__Output } from './keeper/v1/TransferLeadershipRequest.js'
import type { TreeMove, TreeMove__Output } from './keeper/v1/TreeMove.js'
import type { TreeParts, TreeParts__Output } from './keeper/v1/TreeParts.js'
import type { TroubledProcess, TroubledProcess__Output } from './keeper/v1/TroubledProcess.js'
import type { TxnRequest, TxnRequest__Output } from './keeper/v1/TxnRequest.js'
import type { TxnResponse, TxnResponse__Output } from './keeper/v1/TxnResponse.js'
import type { TypeChange, TypeChange__Output } from './keeper/v1/TypeChange.js'
import type { TypeField, TypeField__Output } from './keeper/v1/TypeField.js'
import type { TypeNode, TypeNode__Output } from './keeper/v1/TypeNode.js'
import type { UnbridgedNode, UnbridgedNode__Output } from './keeper/v1/UnbridgedNode.js'
import type { UndoPartRequest, UndoPartRequest__Output } from './keeper/v1/UndoPartRequest.js'
import type { UndoRequest, UndoRequest__Output } from './keeper/v1/UndoRequest.js'
import type { UnseenPublish, UnseenPublish__Output } from './keeper/v1/UnseenPublish.js'
import type { UnsettledProcess, UnsettledProcess__Output } from './keeper/v1/UnsettledProcess.js'
import type { UsageRequest, UsageRequest__Output } from './keeper/v1/UsageRequest.js'
import type { UsageResponse, UsageResponse__Output } from './keeper/v1/UsageResponse.js'
import type { VerdictRequest, VerdictRequest__Output } from './keeper/v1/VerdictRequest.js'
import type { WaitingChangeSet, WaitingChangeSet__Output } from './keeper/v1/WaitingChangeSet.js'
import type { WatchView, WatchView__Output } from './keeper/v1/WatchView.js'
import type { Wave, Wave__Output } from './keeper/v1/Wave.js'
import type { Welcome, Welcome__Output } from './keeper/v1/Welcome.js'
import type { ZooKeeperStatus, ZooKeeperStatus__Output } from './keeper/v1/ZooKeeperStatus.js'
import { decode, encode, type MessageCodec, type Mutable, noBytes, readEntry, readMessageEntry, readPacked } from '../wire-codec.js'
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

const HealthCheckResponse_ServingStatusNumbers: Record<string, number> = { UNKNOWN: 0, SERVING: 1, NOT_SERVING: 2, SERVICE_UNKNOWN: 3 }
const HealthCheckResponse_ServingStatusNames: Record<number, string> = { 0: 'UNKNOWN', 1: 'SERVING', 2: 'NOT_SERVING', 3: 'SERVICE_UNKNOWN' }
const HealthCheckResponse_ServingStatusOf = (number: number): string | number => HealthCheckResponse_ServingStatusNames[number] ?? number

const AnswerStateNumbers: Record<string, number> = { ANSWER_STATE_UNSPECIFIED: 0, ANSWER_STATE_DONE: 1, ANSWER_STATE_FAILED: 2, ANSWER_STATE_REFUSED: 3, ANSWER_STATE_UNKNOWN: 4 }
const AnswerStateNames: Record<number, string> = { 0: 'ANSWER_STATE_UNSPECIFIED', 1: 'ANSWER_STATE_DONE', 2: 'ANSWER_STATE_FAILED', 3: 'ANSWER_STATE_REFUSED', 4: 'ANSWER_STATE_UNKNOWN' }
const AnswerStateOf = (number: number): string | number => AnswerStateNames[number] ?? number

const ProfileKindNumbers: Record<string, number> = { PROFILE_KIND_UNSPECIFIED: 0, PROFILE_KIND_CPU: 1, PROFILE_KIND_HEAP: 2, PROFILE_KIND_GOROUTINE: 3, PROFILE_KIND_MUTEX: 4 }
const ProfileKindNames: Record<number, string> = { 0: 'PROFILE_KIND_UNSPECIFIED', 1: 'PROFILE_KIND_CPU', 2: 'PROFILE_KIND_HEAP', 3: 'PROFILE_KIND_GOROUTINE', 4: 'PROFILE_KIND_MUTEX' }
const ProfileKindOf = (number: number): string | number => ProfileKindNames[number] ?? number

const ProcessCause_KindNumbers: Record<string, number> = { KIND_UNSPECIFIED: 0, KIND_OTHER: 1, KIND_EXITED: 2, KIND_SIGNALLED: 3, KIND_EXIT_LOST: 4, KIND_MEMORY_LIMIT: 5, KIND_STOP_TIMEOUT: 6, KIND_SLOT_LOST: 7, KIND_LATE: 8, KIND_JOB_TIMEOUT: 9, KIND_PORT_TAKEN: 10, KIND_NAME_TAKEN: 11, KIND_STOPPED_ON_HOST: 12, KIND_STOPPED_BY_OPERATOR: 13, KIND_HOST_SHUTDOWN: 14, KIND_UNHEALTHY: 15, KIND_NOT_ADMITTED: 16, KIND_BACKGROUND: 17 }
const ProcessCause_KindNames: Record<number, string> = { 0: 'KIND_UNSPECIFIED', 1: 'KIND_OTHER', 2: 'KIND_EXITED', 3: 'KIND_SIGNALLED', 4: 'KIND_EXIT_LOST', 5: 'KIND_MEMORY_LIMIT', 6: 'KIND_STOP_TIMEOUT', 7: 'KIND_SLOT_LOST', 8: 'KIND_LATE', 9: 'KIND_JOB_TIMEOUT', 10: 'KIND_PORT_TAKEN', 11: 'KIND_NAME_TAKEN', 12: 'KIND_STOPPED_ON_HOST', 13: 'KIND_STOPPED_BY_OPERATOR', 14: 'KIND_HOST_SHUTDOWN', 15: 'KIND_UNHEALTHY', 16: 'KIND_NOT_ADMITTED', 17: 'KIND_BACKGROUND' }
const ProcessCause_KindOf = (number: number): string | number => ProcessCause_KindNames[number] ?? number

const TypeKindNumbers: Record<string, number> = { TYPE_KIND_WHOLE: 0, TYPE_KIND_STRUCT: 1, TYPE_KIND_MAP: 2, TYPE_KIND_LIST: 3 }
const TypeKindNames: Record<number, string> = { 0: 'TYPE_KIND_WHOLE', 1: 'TYPE_KIND_STRUCT', 2: 'TYPE_KIND_MAP', 3: 'TYPE_KIND_LIST' }
const TypeKindOf = (number: number): string | number => TypeKindNames[number] ?? number

function writeAccessVerdict(writer: WireWriter, message: AccessVerdict): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.line) {
    writer.varint(message.line >>> 0)
    writer.byte(16)
  }
  if (message.allowed) {
    writer.byte(message.allowed ? 1 : 0)
    writer.byte(8)
  }
}

function readAccessVerdict(reader: WireReader, end: number): AccessVerdict__Output {
  let allowed = false
  let line = 0
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: allowed = reader.boolean(); break
      case 16: line = reader.varint(); break
      case 26: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { allowed, line, reason } as AccessVerdict__Output
}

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

function writeActionRequest(writer: WireWriter, message: ActionRequest): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readActionRequest(reader: WireReader, end: number): ActionRequest__Output {
  let namespace = ''
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 16: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, revision } as ActionRequest__Output
}

function writeActionView(writer: WireWriter, message: ActionView): void {
  if (message.sick) for (let at = message.sick.length - 1; at >= 0; at--) {
    const item = message.sick[at] as NonNullable<(typeof message.sick)[number]>
    const before = writer.size
    writePlacementView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.unfinished) for (let at = message.unfinished.length - 1; at >= 0; at--) {
    const item = message.unfinished[at] as NonNullable<(typeof message.unfinished)[number]>
    const before = writer.size
    writePlacementView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readActionView(reader: WireReader, end: number): ActionView__Output {
  let verdict: ActionView__Output['verdict'] | undefined = null
  const unfinished: Mutable<ActionView__Output['unfinished']> = []
  const sick: Mutable<ActionView__Output['sick']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: verdict = readChangeVerdict(reader, reader.inner(end)) as ActionView__Output['verdict']; break
      case 18: unfinished.push(readPlacementView(reader, reader.inner(end))); break
      case 26: sick.push(readPlacementView(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { verdict, unfinished, sick } as ActionView__Output
}

function writeAddMemberRequest(writer: WireWriter, message: AddMemberRequest): void {
  if (message.learner) {
    writer.byte(message.learner ? 1 : 0)
    writer.byte(24)
  }
  if (message.peer?.length) {
    writer.string(message.peer)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readAddMemberRequest(reader: WireReader, end: number): AddMemberRequest__Output {
  let name = ''
  let peer = ''
  let learner = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: peer = reader.string(); break
      case 24: learner = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, peer, learner } as AddMemberRequest__Output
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

function writeAgentAnswerRequest(writer: WireWriter, message: AgentAnswerRequest): void {
  if (message.answer != null) {
    const before = writer.size
    writeAgentAnswer(writer, message.answer)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readAgentAnswerRequest(reader: WireReader, end: number): AgentAnswerRequest__Output {
  let namespace = ''
  let host = ''
  let answer: AgentAnswerRequest__Output['answer'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: host = reader.string(); break
      case 26: answer = readAgentAnswer(reader, reader.inner(end)) as AgentAnswerRequest__Output['answer']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, host, answer } as AgentAnswerRequest__Output
}

function writeAgentAnswerResponse(_writer: WireWriter, _message: AgentAnswerResponse): void {

}

function readAgentAnswerResponse(reader: WireReader, end: number): AgentAnswerResponse__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as AgentAnswerResponse__Output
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

function writeAgentQuestionsRequest(writer: WireWriter, message: AgentQuestionsRequest): void {
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readAgentQuestionsRequest(reader: WireReader, end: number): AgentQuestionsRequest__Output {
  let namespace = ''
  let host = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: host = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, host } as AgentQuestionsRequest__Output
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

function writeApplyFile(writer: WireWriter, message: ApplyFile): void {
  if (message.part) {
    writer.varint(message.part >>> 0)
    writer.byte(40)
  }
  if (message.length) {
    writer.varint(message.length >>> 0)
    writer.byte(32)
  }
  if (message.last) {
    writer.byte(message.last ? 1 : 0)
    writer.byte(24)
  }
  if (message.bytes?.length) {
    writer.bytes(message.bytes)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readApplyFile(reader: WireReader, end: number): ApplyFile__Output {
  let path = ''
  let bytes: Buffer = noBytes
  let last = false
  let length = 0
  let part = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: bytes = reader.bytes(); break
      case 24: last = reader.boolean(); break
      case 32: length = reader.varint(); break
      case 40: part = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, bytes, last, length, part } as ApplyFile__Output
}

function writeApplyHeader(writer: WireWriter, message: ApplyHeader): void {
  if (message.wholeDiffOf?.length) {
    writer.string(message.wholeDiffOf)
    writer.varint(482)
  }
  if (message.now) {
    writer.byte(message.now ? 1 : 0)
    writer.varint(392)
  }
  if (message.refuseUndone) {
    writer.byte(message.refuseUndone ? 1 : 0)
    writer.varint(384)
  }
  if (message.revertedWave?.length) {
    writer.string(message.revertedWave)
    writer.varint(378)
  }
  if (message.onlyRevert) {
    writer.byte(message.onlyRevert ? 1 : 0)
    writer.varint(368)
  }
  if (message.wave != null) {
    const before = writer.size
    writeWave(writer, message.wave)
    writer.varint(writer.size - before)
    writer.varint(362)
  }
  if (message.releaseCorrected) {
    writer.byte(message.releaseCorrected ? 1 : 0)
    writer.varint(352)
  }
  if (message.checkout != null) {
    const before = writer.size
    writeCheckout(writer, message.checkout)
    writer.varint(writer.size - before)
    writer.varint(346)
  }
  if (message.reportDrift) {
    writer.byte(message.reportDrift ? 1 : 0)
    writer.varint(336)
  }
  if (message.place?.length) {
    writer.string(message.place)
    writer.varint(330)
  }
  if (message.maxAffected != null && message.maxAffected !== 0) {
    writer.double(message.maxAffected)
    writer.varint(321)
  }
  if (message.againstLive) {
    writer.byte(message.againstLive ? 1 : 0)
    writer.varint(200)
  }
  if (message.refuseTypeChanges) {
    writer.byte(message.refuseTypeChanges ? 1 : 0)
    writer.varint(192)
  }
  if (message.spreadMs) {
    writer.varint(message.spreadMs >>> 0)
    writer.varint(184)
  }
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.varint(178)
  }
  if (message.planned) for (let at = message.planned.length - 1; at >= 0; at--) {
    const item = message.planned[at] as NonNullable<(typeof message.planned)[number]>
    const before = writer.size
    writePlannedName(writer, item)
    writer.varint(writer.size - before)
    writer.varint(170)
  }
  if (message.asPlanned) {
    writer.byte(message.asPlanned ? 1 : 0)
    writer.varint(160)
  }
  if (message.waitTimeoutMs) {
    writer.varint(message.waitTimeoutMs >>> 0)
    writer.byte(80)
  }
  if (message.waitShare != null && message.waitShare !== 0) {
    writer.double(message.waitShare)
    writer.byte(73)
  }
  if (message.gitCommit?.length) {
    writer.string(message.gitCommit)
    writer.byte(66)
  }
  if (message.release) for (let at = message.release.length - 1; at >= 0; at--) {
    const item = message.release[at] as NonNullable<(typeof message.release)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.takeover) {
    writer.byte(message.takeover ? 1 : 0)
    writer.byte(48)
  }
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(40)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(18)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(10)
  }
}

function readApplyHeader(reader: WireReader, end: number): ApplyHeader__Output {
  let source = ''
  let author = ''
  let reason = ''
  let namespace = ''
  let dryRun = false
  let takeover = false
  const release: Mutable<ApplyHeader__Output['release']> = []
  let gitCommit = ''
  let waitShare = 0
  let waitTimeoutMs = 0
  let asPlanned = false
  const planned: Mutable<ApplyHeader__Output['planned']> = []
  let clusterId = ''
  let spreadMs = 0
  let refuseTypeChanges = false
  let againstLive = false
  let maxAffected = 0
  let place = ''
  let reportDrift = false
  let checkout: ApplyHeader__Output['checkout'] | undefined = null
  let releaseCorrected = false
  let wave: ApplyHeader__Output['wave'] | undefined = null
  let onlyRevert = false
  let revertedWave = ''
  let refuseUndone = false
  let now = false
  let wholeDiffOf = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: source = reader.string(); break
      case 18: author = reader.string(); break
      case 26: reason = reader.string(); break
      case 34: namespace = reader.string(); break
      case 40: dryRun = reader.boolean(); break
      case 48: takeover = reader.boolean(); break
      case 58: release.push(reader.string()); break
      case 66: gitCommit = reader.string(); break
      case 73: waitShare = reader.double(); break
      case 80: waitTimeoutMs = reader.varint(); break
      case 160: asPlanned = reader.boolean(); break
      case 170: planned.push(readPlannedName(reader, reader.inner(end))); break
      case 178: clusterId = reader.string(); break
      case 184: spreadMs = reader.varint(); break
      case 192: refuseTypeChanges = reader.boolean(); break
      case 200: againstLive = reader.boolean(); break
      case 321: maxAffected = reader.double(); break
      case 330: place = reader.string(); break
      case 336: reportDrift = reader.boolean(); break
      case 346: checkout = readCheckout(reader, reader.inner(end)) as ApplyHeader__Output['checkout']; break
      case 352: releaseCorrected = reader.boolean(); break
      case 362: wave = readWave(reader, reader.inner(end)) as ApplyHeader__Output['wave']; break
      case 368: onlyRevert = reader.boolean(); break
      case 378: revertedWave = reader.string(); break
      case 384: refuseUndone = reader.boolean(); break
      case 392: now = reader.boolean(); break
      case 482: wholeDiffOf = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { source, author, reason, namespace, dryRun, takeover, release, gitCommit, waitShare, waitTimeoutMs, asPlanned, planned, clusterId, spreadMs, refuseTypeChanges, againstLive, maxAffected, place, reportDrift, checkout, releaseCorrected, wave, onlyRevert, revertedWave, refuseUndone, now, wholeDiffOf } as ApplyHeader__Output
}

function writeApplyRequest(writer: WireWriter, message: ApplyRequest): void {
  if (message.parts != null) {
    const before = writer.size
    writeTreeParts(writer, message.parts)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.problem != null) {
    const before = writer.size
    writeDiagnostic(writer, message.problem)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.file != null) {
    const before = writer.size
    writeApplyFile(writer, message.file)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.header != null) {
    const before = writer.size
    writeApplyHeader(writer, message.header)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readApplyRequest(reader: WireReader, end: number): ApplyRequest__Output {
  let header: ApplyRequest__Output['header'] | undefined = undefined
  let file: ApplyRequest__Output['file'] | undefined = undefined
  let problem: ApplyRequest__Output['problem'] | undefined = undefined
  let parts: ApplyRequest__Output['parts'] | undefined = undefined
  let kind: ApplyRequest__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: header = readApplyHeader(reader, reader.inner(end)) as ApplyRequest__Output['header']; kind = 'header'; break
      case 18: file = readApplyFile(reader, reader.inner(end)) as ApplyRequest__Output['file']; kind = 'file'; break
      case 26: problem = readDiagnostic(reader, reader.inner(end)) as ApplyRequest__Output['problem']; kind = 'problem'; break
      case 34: parts = readTreeParts(reader, reader.inner(end)) as ApplyRequest__Output['parts']; kind = 'parts'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { header, file, problem, parts, kind } as ApplyRequest__Output
}

function writeApplyResponse(writer: WireWriter, message: ApplyResponse): void {
  if (message.lacking != null) {
    const before = writer.size
    writeLackingParts(writer, message.lacking)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.progress != null) {
    const before = writer.size
    writeLedgerView(writer, message.progress)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.result != null) {
    const before = writer.size
    writePublishResult(writer, message.result)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readApplyResponse(reader: WireReader, end: number): ApplyResponse__Output {
  let result: ApplyResponse__Output['result'] | undefined = undefined
  let progress: ApplyResponse__Output['progress'] | undefined = undefined
  let lacking: ApplyResponse__Output['lacking'] | undefined = undefined
  let kind: ApplyResponse__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: result = readPublishResult(reader, reader.inner(end)) as ApplyResponse__Output['result']; kind = 'result'; break
      case 18: progress = readLedgerView(reader, reader.inner(end)) as ApplyResponse__Output['progress']; kind = 'progress'; break
      case 26: lacking = readLackingParts(reader, reader.inner(end)) as ApplyResponse__Output['lacking']; kind = 'lacking'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { result, progress, lacking, kind } as ApplyResponse__Output
}

function writeApproveAheadResponse(_writer: WireWriter, _message: ApproveAheadResponse): void {

}

function readApproveAheadResponse(reader: WireReader, end: number): ApproveAheadResponse__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as ApproveAheadResponse__Output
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

function writeAutomationRequest(writer: WireWriter, message: AutomationRequest): void {
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readAutomationRequest(reader: WireReader, end: number): AutomationRequest__Output {
  let namespace = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace } as AutomationRequest__Output
}

function writeAutomationView(writer: WireWriter, message: AutomationView): void {
  if (message.troubles) for (let at = message.troubles.length - 1; at >= 0; at--) {
    const item = message.troubles[at] as NonNullable<(typeof message.troubles)[number]>
    const before = writer.size
    writeHandlerTrouble(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.pausedMs != null && writer.uint64(message.pausedMs)) writer.byte(16)
  if (message.pausedBy?.length) {
    writer.string(message.pausedBy)
    writer.byte(10)
  }
}

function readAutomationView(reader: WireReader, end: number): AutomationView__Output {
  let pausedBy = ''
  let pausedMs = '0'
  let reason = ''
  const troubles: Mutable<AutomationView__Output['troubles']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: pausedBy = reader.string(); break
      case 16: pausedMs = reader.uint64(); break
      case 26: reason = reader.string(); break
      case 34: troubles.push(readHandlerTrouble(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { pausedBy, pausedMs, reason, troubles } as AutomationView__Output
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

function writeCanaryProfiles(writer: WireWriter, message: CanaryProfiles): void {
  if (message.costWithout != null && message.costWithout !== 0) {
    writer.double(message.costWithout)
    writer.byte(65)
  }
  if (message.cost != null && message.cost !== 0) {
    writer.double(message.cost)
    writer.byte(57)
  }
  if (message.place?.length) {
    writer.string(message.place)
    writer.byte(50)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(42)
  }
  if (message.error?.length) {
    writer.string(message.error)
    writer.byte(34)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(26)
  }
  if (message.unchanged?.length) {
    writer.string(message.unchanged)
    writer.byte(18)
  }
  if (message.changed?.length) {
    writer.string(message.changed)
    writer.byte(10)
  }
}

function readCanaryProfiles(reader: WireReader, end: number): CanaryProfiles__Output {
  let changed = ''
  let unchanged = ''
  let id = ''
  let error = ''
  let name = ''
  let place = ''
  let cost = 0
  let costWithout = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: changed = reader.string(); break
      case 18: unchanged = reader.string(); break
      case 26: id = reader.string(); break
      case 34: error = reader.string(); break
      case 42: name = reader.string(); break
      case 50: place = reader.string(); break
      case 57: cost = reader.double(); break
      case 65: costWithout = reader.double(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { changed, unchanged, id, error, name, place, cost, costWithout } as CanaryProfiles__Output
}

function writeCancelCommandRequest(writer: WireWriter, message: CancelCommandRequest): void {
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readCancelCommandRequest(reader: WireReader, end: number): CancelCommandRequest__Output {
  let namespace = ''
  let id = ''
  let author = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: id = reader.string(); break
      case 26: author = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, id, author } as CancelCommandRequest__Output
}

function writeChangeDataRequest(writer: WireWriter, message: ChangeDataRequest): void {
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(64)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(58)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(50)
  }
  if (message.empty) {
    writer.byte(message.empty ? 1 : 0)
    writer.byte(40)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(34)
  }
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readChangeDataRequest(reader: WireReader, end: number): ChangeDataRequest__Output {
  let namespace = ''
  let name = ''
  let action = ''
  let host = ''
  let empty = false
  let author = ''
  let reason = ''
  let dryRun = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 26: action = reader.string(); break
      case 34: host = reader.string(); break
      case 40: empty = reader.boolean(); break
      case 50: author = reader.string(); break
      case 58: reason = reader.string(); break
      case 64: dryRun = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, action, host, empty, author, reason, dryRun } as ChangeDataRequest__Output
}

function writeChangeDataResponse(writer: WireWriter, message: ChangeDataResponse): void {
  if (message.hasRefused) {
    writer.byte(message.hasRefused ? 1 : 0)
    writer.byte(32)
  }
  if (message.to?.length) {
    writer.string(message.to)
    writer.byte(26)
  }
  if (message.from?.length) {
    writer.string(message.from)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readChangeDataResponse(reader: WireReader, end: number): ChangeDataResponse__Output {
  let path = ''
  let from = ''
  let to = ''
  let hasRefused = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: from = reader.string(); break
      case 26: to = reader.string(); break
      case 32: hasRefused = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, from, to, hasRefused } as ChangeDataResponse__Output
}

function writeChangeHostRequest(writer: WireWriter, message: ChangeHostRequest): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readChangeHostRequest(reader: WireReader, end: number): ChangeHostRequest__Output {
  let namespace = ''
  let name = ''
  let action = ''
  let author = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 26: action = reader.string(); break
      case 34: author = reader.string(); break
      case 42: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, action, author, reason } as ChangeHostRequest__Output
}

function writeChangeHostResponse(writer: WireWriter, message: ChangeHostResponse): void {
  if (message.verdictRevision != null && writer.uint64(message.verdictRevision)) writer.byte(16)
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(8)
  }
}

function readChangeHostResponse(reader: WireReader, end: number): ChangeHostResponse__Output {
  let processes = 0
  let verdictRevision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: processes = reader.varint(); break
      case 16: verdictRevision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, verdictRevision } as ChangeHostResponse__Output
}

function writeChangeSetsRequest(writer: WireWriter, message: ChangeSetsRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.diff) {
    writer.byte(message.diff ? 1 : 0)
    writer.byte(24)
  }
  if (message.limit) {
    writer.varint(message.limit >>> 0)
    writer.byte(16)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readChangeSetsRequest(reader: WireReader, end: number): ChangeSetsRequest__Output {
  let namespace = ''
  let limit = 0
  let diff = false
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 16: limit = reader.varint(); break
      case 24: diff = reader.boolean(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, limit, diff, orOld } as ChangeSetsRequest__Output
}

function writeChangeSetsResponse(writer: WireWriter, message: ChangeSetsResponse): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.sets) for (let at = message.sets.length - 1; at >= 0; at--) {
    const item = message.sets[at] as NonNullable<(typeof message.sets)[number]>
    const before = writer.size
    writeChangeSetView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readChangeSetsResponse(reader: WireReader, end: number): ChangeSetsResponse__Output {
  const sets: Mutable<ChangeSetsResponse__Output['sets']> = []
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: sets.push(readChangeSetView(reader, reader.inner(end))); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sets, oldSinceMs } as ChangeSetsResponse__Output
}

function writeChangeSetView(writer: WireWriter, message: ChangeSetView): void {
  if (message.isDoubted) {
    writer.byte(message.isDoubted ? 1 : 0)
    writer.varint(248)
  }
  if (message.isKept) {
    writer.byte(message.isKept ? 1 : 0)
    writer.varint(240)
  }
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.varint(154)
  }
  if (message.isRevert) {
    writer.byte(message.isRevert ? 1 : 0)
    writer.varint(144)
  }
  if (message.rolloutRestored) {
    writer.byte(message.rolloutRestored ? 1 : 0)
    writer.varint(136)
  }
  if (message.waveEnded) {
    writer.byte(message.waveEnded ? 1 : 0)
    writer.varint(128)
  }
  if (message.undone) {
    writer.byte(message.undone ? 1 : 0)
    writer.byte(120)
  }
  if (message.undoneBy?.length) {
    writer.string(message.undoneBy)
    writer.byte(114)
  }
  if (message.secret != null) {
    const before = writer.size
    writeSecretChange(writer, message.secret)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.deltas) for (let at = message.deltas.length - 1; at >= 0; at--) {
    const item = message.deltas[at] as NonNullable<(typeof message.deltas)[number]>
    const before = writer.size
    writeConfigDelta(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.approvedReason?.length) {
    writer.string(message.approvedReason)
    writer.byte(90)
  }
  if (message.approvedBy?.length) {
    writer.string(message.approvedBy)
    writer.byte(82)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(72)
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(66)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(58)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(42)
  }
  if (message.removed) for (let at = message.removed.length - 1; at >= 0; at--) {
    const item = message.removed[at] as NonNullable<(typeof message.removed)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readChangeSetView(reader: WireReader, end: number): ChangeSetView__Output {
  let revision = '0'
  let id = ''
  const names: Mutable<ChangeSetView__Output['names']> = []
  const removed: Mutable<ChangeSetView__Output['removed']> = []
  let author = ''
  let reason = ''
  let source = ''
  let action = ''
  let wallMs = '0'
  let approvedBy = ''
  let approvedReason = ''
  const deltas: Mutable<ChangeSetView__Output['deltas']> = []
  let secret: ChangeSetView__Output['secret'] | undefined = null
  let undoneBy = ''
  let undone = false
  let waveEnded = false
  let rolloutRestored = false
  let isRevert = false
  let verdict: ChangeSetView__Output['verdict'] | undefined = null
  let isKept = false
  let isDoubted = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 18: id = reader.string(); break
      case 26: names.push(reader.string()); break
      case 34: removed.push(reader.string()); break
      case 42: author = reader.string(); break
      case 50: reason = reader.string(); break
      case 58: source = reader.string(); break
      case 66: action = reader.string(); break
      case 72: wallMs = reader.uint64(); break
      case 82: approvedBy = reader.string(); break
      case 90: approvedReason = reader.string(); break
      case 98: deltas.push(readConfigDelta(reader, reader.inner(end))); break
      case 106: secret = readSecretChange(reader, reader.inner(end)) as ChangeSetView__Output['secret']; break
      case 114: undoneBy = reader.string(); break
      case 120: undone = reader.boolean(); break
      case 128: waveEnded = reader.boolean(); break
      case 136: rolloutRestored = reader.boolean(); break
      case 144: isRevert = reader.boolean(); break
      case 154: verdict = readChangeVerdict(reader, reader.inner(end)) as ChangeSetView__Output['verdict']; break
      case 240: isKept = reader.boolean(); break
      case 248: isDoubted = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, id, names, removed, author, reason, source, action, wallMs, approvedBy, approvedReason, deltas, secret, undoneBy, undone, waveEnded, rolloutRestored, isRevert, verdict, isKept, isDoubted } as ChangeSetView__Output
}

function writeChangeVerdict(writer: WireWriter, message: ChangeVerdict): void {
  if (message.errors?.length) {
    writer.string(message.errors)
    writer.varint(130)
  }
  if (message.watchLeftMs) {
    writer.varint(message.watchLeftMs >>> 0)
    writer.byte(120)
  }
  if (message.fate?.length) {
    writer.string(message.fate)
    writer.byte(114)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(104)
  if (message.idleStandbys) {
    writer.varint(message.idleStandbys >>> 0)
    writer.byte(96)
  }
  if (message.doubted) for (let at = message.doubted.length - 1; at >= 0; at--) {
    const item = message.doubted[at] as NonNullable<(typeof message.doubted)[number]>
    writer.string(item)
    writer.byte(90)
  }
  if (message.sickBeforeCount) {
    writer.varint(message.sickBeforeCount >>> 0)
    writer.byte(80)
  }
  if (message.sickBefore) for (let at = message.sickBefore.length - 1; at >= 0; at--) {
    const item = message.sickBefore[at] as NonNullable<(typeof message.sickBefore)[number]>
    writer.string(item)
    writer.byte(74)
  }
  if (message.unchangedWell) {
    writer.varint(message.unchangedWell >>> 0)
    writer.byte(64)
  }
  if (message.unchanged) {
    writer.varint(message.unchanged >>> 0)
    writer.byte(56)
  }
  if (message.changedWell) {
    writer.varint(message.changedWell >>> 0)
    writer.byte(48)
  }
  if (message.changed) {
    writer.varint(message.changed >>> 0)
    writer.byte(40)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.cause?.length) {
    writer.string(message.cause)
    writer.byte(18)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(10)
  }
}

function readChangeVerdict(reader: WireReader, end: number): ChangeVerdict__Output {
  let state = ''
  let cause = ''
  let reason = ''
  let role = ''
  let changed = 0
  let changedWell = 0
  let unchanged = 0
  let unchangedWell = 0
  const sickBefore: Mutable<ChangeVerdict__Output['sickBefore']> = []
  let sickBeforeCount = 0
  const doubted: Mutable<ChangeVerdict__Output['doubted']> = []
  let idleStandbys = 0
  let revision = '0'
  let fate = ''
  let watchLeftMs = 0
  let errors = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: state = reader.string(); break
      case 18: cause = reader.string(); break
      case 26: reason = reader.string(); break
      case 34: role = reader.string(); break
      case 40: changed = reader.varint(); break
      case 48: changedWell = reader.varint(); break
      case 56: unchanged = reader.varint(); break
      case 64: unchangedWell = reader.varint(); break
      case 74: sickBefore.push(reader.string()); break
      case 80: sickBeforeCount = reader.varint(); break
      case 90: doubted.push(reader.string()); break
      case 96: idleStandbys = reader.varint(); break
      case 104: revision = reader.uint64(); break
      case 114: fate = reader.string(); break
      case 120: watchLeftMs = reader.varint(); break
      case 130: errors = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { state, cause, reason, role, changed, changedWell, unchanged, unchangedWell, sickBefore, sickBeforeCount, doubted, idleStandbys, revision, fate, watchLeftMs, errors } as ChangeVerdict__Output
}

function writeCheckAccessRequest(writer: WireWriter, message: CheckAccessRequest): void {
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(26)
  }
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(18)
  }
  if (message.who?.length) {
    writer.string(message.who)
    writer.byte(10)
  }
}

function readCheckAccessRequest(reader: WireReader, end: number): CheckAccessRequest__Output {
  let who = ''
  let action = ''
  let name = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: who = reader.string(); break
      case 18: action = reader.string(); break
      case 26: name = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { who, action, name } as CheckAccessRequest__Output
}

function writeCheckout(writer: WireWriter, message: Checkout): void {
  if (message.isUnpushed) {
    writer.byte(message.isUnpushed ? 1 : 0)
    writer.byte(64)
  }
  if (message.branch?.length) {
    writer.string(message.branch)
    writer.byte(58)
  }
  if (message.lacking) for (let at = message.lacking.length - 1; at >= 0; at--) {
    const item = message.lacking[at] as NonNullable<(typeof message.lacking)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.emails) for (let at = message.emails.length - 1; at >= 0; at--) {
    const item = message.emails[at] as NonNullable<(typeof message.emails)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.isAnswered) {
    writer.byte(message.isAnswered ? 1 : 0)
    writer.byte(32)
  }
  if (message.seen) for (let at = message.seen.length - 1; at >= 0; at--) {
    const item = message.seen[at] as NonNullable<(typeof message.seen)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.committedMs != null && writer.uint64(message.committedMs)) writer.byte(16)
  if (message.commits) for (let at = message.commits.length - 1; at >= 0; at--) {
    const item = message.commits[at] as NonNullable<(typeof message.commits)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readCheckout(reader: WireReader, end: number): Checkout__Output {
  const commits: Mutable<Checkout__Output['commits']> = []
  let committedMs = '0'
  const seen: Mutable<Checkout__Output['seen']> = []
  let isAnswered = false
  const emails: Mutable<Checkout__Output['emails']> = []
  const lacking: Mutable<Checkout__Output['lacking']> = []
  let branch = ''
  let isUnpushed = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: commits.push(reader.string()); break
      case 16: committedMs = reader.uint64(); break
      case 26: seen.push(reader.string()); break
      case 32: isAnswered = reader.boolean(); break
      case 42: emails.push(reader.string()); break
      case 50: lacking.push(reader.string()); break
      case 58: branch = reader.string(); break
      case 64: isUnpushed = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { commits, committedMs, seen, isAnswered, emails, lacking, branch, isUnpushed } as Checkout__Output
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

function writeCloseSubtreeRequest(writer: WireWriter, message: CloseSubtreeRequest): void {
  if (message.movesDigest?.length) {
    writer.string(message.movesDigest)
    writer.byte(58)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(50)
  }
  if (message.excluded) for (let at = message.excluded.length - 1; at >= 0; at--) {
    const item = message.excluded[at] as NonNullable<(typeof message.excluded)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(34)
  }
  if (message.purpose?.length) {
    writer.string(message.purpose)
    writer.byte(26)
  }
  if (message.run?.length) {
    writer.string(message.run)
    writer.byte(18)
  }
  if (message.root?.length) {
    writer.string(message.root)
    writer.byte(10)
  }
}

function readCloseSubtreeRequest(reader: WireReader, end: number): CloseSubtreeRequest__Output {
  let root = ''
  let run = ''
  let purpose = ''
  let source = ''
  const excluded: Mutable<CloseSubtreeRequest__Output['excluded']> = []
  let author = ''
  let movesDigest = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: root = reader.string(); break
      case 18: run = reader.string(); break
      case 26: purpose = reader.string(); break
      case 34: source = reader.string(); break
      case 42: excluded.push(reader.string()); break
      case 50: author = reader.string(); break
      case 58: movesDigest = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { root, run, purpose, source, excluded, author, movesDigest } as CloseSubtreeRequest__Output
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

function writeCommandAnswer(writer: WireWriter, message: CommandAnswer): void {
  if (message.progress) {
    writer.varint(message.progress >>> 0)
    writer.byte(40)
  }
  if (message.resultJson?.length) {
    writer.string(message.resultJson)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(18)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(10)
  }
}

function readCommandAnswer(reader: WireReader, end: number): CommandAnswer__Output {
  let instance = ''
  let state = ''
  let reason = ''
  let resultJson = ''
  let progress = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instance = reader.string(); break
      case 18: state = reader.string(); break
      case 26: reason = reader.string(); break
      case 34: resultJson = reader.string(); break
      case 40: progress = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instance, state, reason, resultJson, progress } as CommandAnswer__Output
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

function writeCommandsRequest(writer: WireWriter, message: CommandsRequest): void {
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(26)
  }
  if (message.limit) {
    writer.varint(message.limit >>> 0)
    writer.byte(16)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readCommandsRequest(reader: WireReader, end: number): CommandsRequest__Output {
  let namespace = ''
  let limit = 0
  let target = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 16: limit = reader.varint(); break
      case 26: target = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, limit, target } as CommandsRequest__Output
}

function writeCommandsResponse(writer: WireWriter, message: CommandsResponse): void {
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.served) for (let at = message.served.length - 1; at >= 0; at--) {
    const item = message.served[at] as NonNullable<(typeof message.served)[number]>
    const before = writer.size
    writeServedCommand(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.commands) for (let at = message.commands.length - 1; at >= 0; at--) {
    const item = message.commands[at] as NonNullable<(typeof message.commands)[number]>
    const before = writer.size
    writeCommandView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readCommandsResponse(reader: WireReader, end: number): CommandsResponse__Output {
  const commands: Mutable<CommandsResponse__Output['commands']> = []
  const served: Mutable<CommandsResponse__Output['served']> = []
  const unreachableMembers: Mutable<CommandsResponse__Output['unreachableMembers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: commands.push(readCommandView(reader, reader.inner(end))); break
      case 18: served.push(readServedCommand(reader, reader.inner(end))); break
      case 26: unreachableMembers.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { commands, served, unreachableMembers } as CommandsResponse__Output
}

function writeCommandUpdate(writer: WireWriter, message: CommandUpdate): void {
  if (message.ended) {
    writer.byte(message.ended ? 1 : 0)
    writer.byte(24)
  }
  if (message.answers) for (let at = message.answers.length - 1; at >= 0; at--) {
    const item = message.answers[at] as NonNullable<(typeof message.answers)[number]>
    const before = writer.size
    writeCommandAnswer(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.command != null) {
    const before = writer.size
    writeCommandView(writer, message.command)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readCommandUpdate(reader: WireReader, end: number): CommandUpdate__Output {
  let command: CommandUpdate__Output['command'] | undefined = null
  const answers: Mutable<CommandUpdate__Output['answers']> = []
  let ended = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: command = readCommandView(reader, reader.inner(end)) as CommandUpdate__Output['command']; break
      case 18: answers.push(readCommandAnswer(reader, reader.inner(end))); break
      case 24: ended = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { command, answers, ended } as CommandUpdate__Output
}

function writeCommandView(writer: WireWriter, message: CommandView): void {
  if (message.cancelled) {
    writer.byte(message.cancelled ? 1 : 0)
    writer.byte(104)
  }
  if (message.unknown) {
    writer.varint(message.unknown >>> 0)
    writer.byte(96)
  }
  if (message.refused) {
    writer.varint(message.refused >>> 0)
    writer.byte(88)
  }
  if (message.failed) {
    writer.varint(message.failed >>> 0)
    writer.byte(80)
  }
  if (message.done) {
    writer.varint(message.done >>> 0)
    writer.byte(72)
  }
  if (message.targets) {
    writer.varint(message.targets >>> 0)
    writer.byte(64)
  }
  if (message.endedMs != null && writer.uint64(message.endedMs)) writer.byte(56)
  if (message.startedMs != null && writer.uint64(message.startedMs)) writer.byte(48)
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(42)
  }
  if (message.argsJson?.length) {
    writer.string(message.argsJson)
    writer.byte(34)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readCommandView(reader: WireReader, end: number): CommandView__Output {
  let id = ''
  let name = ''
  let target = ''
  let argsJson = ''
  let author = ''
  let startedMs = '0'
  let endedMs = '0'
  let targets = 0
  let done = 0
  let failed = 0
  let refused = 0
  let unknown = 0
  let cancelled = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: name = reader.string(); break
      case 26: target = reader.string(); break
      case 34: argsJson = reader.string(); break
      case 42: author = reader.string(); break
      case 48: startedMs = reader.uint64(); break
      case 56: endedMs = reader.uint64(); break
      case 64: targets = reader.varint(); break
      case 72: done = reader.varint(); break
      case 80: failed = reader.varint(); break
      case 88: refused = reader.varint(); break
      case 96: unknown = reader.varint(); break
      case 104: cancelled = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, name, target, argsJson, author, startedMs, endedMs, targets, done, failed, refused, unknown, cancelled } as CommandView__Output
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

function writeConfigDelta(writer: WireWriter, message: ConfigDelta): void {
  if (message.diff != null) {
    const before = writer.size
    writeDifference(writer, message.diff)
    writer.varint(writer.size - before)
    writer.varint(482)
  }
  if (message.reaches) {
    writer.varint(message.reaches >>> 0)
    writer.byte(40)
  }
  if (message.paths) for (let at = message.paths.length - 1; at >= 0; at--) {
    const item = message.paths[at] as NonNullable<(typeof message.paths)[number]>
    const before = writer.size
    writePathChange(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.fromRevision != null && writer.uint64(message.fromRevision)) writer.byte(24)
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readConfigDelta(reader: WireReader, end: number): ConfigDelta__Output {
  let name = ''
  let kind = ''
  let fromRevision = '0'
  const paths: Mutable<ConfigDelta__Output['paths']> = []
  let reaches = 0
  let diff: ConfigDelta__Output['diff'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: kind = reader.string(); break
      case 24: fromRevision = reader.uint64(); break
      case 34: paths.push(readPathChange(reader, reader.inner(end))); break
      case 40: reaches = reader.varint(); break
      case 482: diff = readDifference(reader, reader.inner(end)) as ConfigDelta__Output['diff']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, kind, fromRevision, paths, reaches, diff } as ConfigDelta__Output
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

function writeConfigSummary(writer: WireWriter, message: ConfigSummary): void {
  if (message.sourceReadable) {
    writer.byte(message.sourceReadable ? 1 : 0)
    writer.byte(80)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(74)
  }
  if (message.applied) {
    writer.varint(message.applied >>> 0)
    writer.byte(64)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(56)
  }
  if (message.variants) {
    writer.varint(message.variants >>> 0)
    writer.byte(48)
  }
  if (message.audience) for (const [key, item] of Object.entries(message.audience).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.held) {
    writer.byte(message.held ? 1 : 0)
    writer.byte(32)
  }
  if (message.removed) {
    writer.byte(message.removed ? 1 : 0)
    writer.byte(24)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readConfigSummary(reader: WireReader, end: number): ConfigSummary__Output {
  let name = ''
  let revision = '0'
  let removed = false
  let held = false
  const audience: Mutable<ConfigSummary__Output['audience']> = {}
  let variants = 0
  let processes = 0
  let applied = 0
  let source = ''
  let sourceReadable = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: revision = reader.uint64(); break
      case 24: removed = reader.boolean(); break
      case 32: held = reader.boolean(); break
      case 42: readEntry(reader, reader.inner(end), audience); break
      case 48: variants = reader.varint(); break
      case 56: processes = reader.varint(); break
      case 64: applied = reader.varint(); break
      case 74: source = reader.string(); break
      case 80: sourceReadable = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, revision, removed, held, audience, variants, processes, applied, source, sourceReadable } as ConfigSummary__Output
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

function writeConfigView(writer: WireWriter, message: ConfigView): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(56)
  if (message.overlays) for (let at = message.overlays.length - 1; at >= 0; at--) {
    const item = message.overlays[at] as NonNullable<(typeof message.overlays)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.removed) {
    writer.byte(message.removed ? 1 : 0)
    writer.byte(40)
  }
  if (message.hash?.length) {
    writer.string(message.hash)
    writer.byte(34)
  }
  if (message.valueJson?.length) {
    writer.string(message.valueJson)
    writer.byte(26)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readConfigView(reader: WireReader, end: number): ConfigView__Output {
  let name = ''
  let revision = '0'
  let valueJson = ''
  let hash = ''
  let removed = false
  const overlays: Mutable<ConfigView__Output['overlays']> = []
  let storeEpoch = '0'
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: revision = reader.uint64(); break
      case 26: valueJson = reader.string(); break
      case 34: hash = reader.string(); break
      case 40: removed = reader.boolean(); break
      case 50: overlays.push(reader.string()); break
      case 56: storeEpoch = reader.uint64(); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, revision, valueJson, hash, removed, overlays, storeEpoch, oldSinceMs } as ConfigView__Output
}

function writeConfirmSnapshotRequest(writer: WireWriter, message: ConfirmSnapshotRequest): void {
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(24)
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(16)
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(10)
  }
}

function readConfirmSnapshotRequest(reader: WireReader, end: number): ConfirmSnapshotRequest__Output {
  let clusterId = ''
  let storeEpoch = '0'
  let wallMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: clusterId = reader.string(); break
      case 16: storeEpoch = reader.uint64(); break
      case 24: wallMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { clusterId, storeEpoch, wallMs } as ConfirmSnapshotRequest__Output
}

function writeConfirmSnapshotResponse(writer: WireWriter, message: ConfirmSnapshotResponse): void {
  if (message.failure != null) {
    const before = writer.size
    writeStatus(writer, message.failure)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readConfirmSnapshotResponse(reader: WireReader, end: number): ConfirmSnapshotResponse__Output {
  let failure: ConfirmSnapshotResponse__Output['failure'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: failure = readStatus(reader, reader.inner(end)) as ConfirmSnapshotResponse__Output['failure']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { failure } as ConfirmSnapshotResponse__Output
}

function writeCountedPiece(writer: WireWriter, message: CountedPiece): void {
  if (message.after) {
    writer.varint(message.after >>> 0)
    writer.byte(24)
  }
  if (message.before) {
    writer.varint(message.before >>> 0)
    writer.byte(16)
  }
  if (message.hash) {
    writer.varint(message.hash >>> 0)
    writer.byte(8)
  }
}

function readCountedPiece(reader: WireReader, end: number): CountedPiece__Output {
  let hash = 0
  let before = 0
  let after = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: hash = reader.varint(); break
      case 16: before = reader.varint(); break
      case 24: after = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { hash, before, after } as CountedPiece__Output
}

function writeCreateTokenRequest(writer: WireWriter, message: CreateTokenRequest): void {
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.ttlMs != null && writer.uint64(message.ttlMs)) writer.byte(24)
  if (message.hash?.length) {
    writer.string(message.hash)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readCreateTokenRequest(reader: WireReader, end: number): CreateTokenRequest__Output {
  let name = ''
  let hash = ''
  let ttlMs = '0'
  let author = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: hash = reader.string(); break
      case 24: ttlMs = reader.uint64(); break
      case 34: author = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, hash, ttlMs, author } as CreateTokenRequest__Output
}

function writeDataFoldersRequest(writer: WireWriter, message: DataFoldersRequest): void {
  if (message.after?.length) {
    writer.string(message.after)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readDataFoldersRequest(reader: WireReader, end: number): DataFoldersRequest__Output {
  let namespace = ''
  let after = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: after = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, after } as DataFoldersRequest__Output
}

function writeDataFoldersResponse(writer: WireWriter, message: DataFoldersResponse): void {
  if (message.next?.length) {
    writer.string(message.next)
    writer.byte(18)
  }
  if (message.folders) for (let at = message.folders.length - 1; at >= 0; at--) {
    const item = message.folders[at] as NonNullable<(typeof message.folders)[number]>
    const before = writer.size
    writeDataFolderView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readDataFoldersResponse(reader: WireReader, end: number): DataFoldersResponse__Output {
  const folders: Mutable<DataFoldersResponse__Output['folders']> = []
  let next = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: folders.push(readDataFolderView(reader, reader.inner(end))); break
      case 18: next = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { folders, next } as DataFoldersResponse__Output
}

function writeDataFolderView(writer: WireWriter, message: DataFolderView): void {
  if (message.hostState?.length) {
    writer.string(message.hostState)
    writer.byte(42)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(34)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readDataFolderView(reader: WireReader, end: number): DataFolderView__Output {
  let role = ''
  let name = ''
  let host = ''
  let state = ''
  let hostState = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 26: host = reader.string(); break
      case 34: state = reader.string(); break
      case 42: hostState = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, host, state, hostState } as DataFolderView__Output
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

function writeDiagnostic(writer: WireWriter, message: Diagnostic): void {
  if (message.message?.length) {
    writer.string(message.message)
    writer.byte(58)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(50)
  }
  if (message.column) {
    writer.varint(message.column >>> 0)
    writer.byte(40)
  }
  if (message.line) {
    writer.varint(message.line >>> 0)
    writer.byte(32)
  }
  if (message.file?.length) {
    writer.string(message.file)
    writer.byte(26)
  }
  if (message.rule?.length) {
    writer.string(message.rule)
    writer.byte(18)
  }
  if (message.severity?.length) {
    writer.string(message.severity)
    writer.byte(10)
  }
}

function readDiagnostic(reader: WireReader, end: number): Diagnostic__Output {
  let severity = ''
  let rule = ''
  let file = ''
  let line = 0
  let column = 0
  let pointer = ''
  let message = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: severity = reader.string(); break
      case 18: rule = reader.string(); break
      case 26: file = reader.string(); break
      case 32: line = reader.varint(); break
      case 40: column = reader.varint(); break
      case 50: pointer = reader.string(); break
      case 58: message = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { severity, rule, file, line, column, pointer, message } as Diagnostic__Output
}

function writeDifference(writer: WireWriter, message: Difference): void {
  if (message.skipped) {
    writer.byte(message.skipped ? 1 : 0)
    writer.byte(24)
  }
  if (message.omitted) {
    writer.varint(message.omitted >>> 0)
    writer.byte(16)
  }
  if (message.parts) for (let at = message.parts.length - 1; at >= 0; at--) {
    const item = message.parts[at] as NonNullable<(typeof message.parts)[number]>
    const before = writer.size
    writeDiffPart(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readDifference(reader: WireReader, end: number): Difference__Output {
  const parts: Mutable<Difference__Output['parts']> = []
  let omitted = 0
  let skipped = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: parts.push(readDiffPart(reader, reader.inner(end))); break
      case 16: omitted = reader.varint(); break
      case 24: skipped = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { parts, omitted, skipped } as Difference__Output
}

function writeDiffHunk(writer: WireWriter, message: DiffHunk): void {
  if (message.lines) for (let at = message.lines.length - 1; at >= 0; at--) {
    const item = message.lines[at] as NonNullable<(typeof message.lines)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.afterStart) {
    writer.varint(message.afterStart >>> 0)
    writer.byte(16)
  }
  if (message.beforeStart) {
    writer.varint(message.beforeStart >>> 0)
    writer.byte(8)
  }
}

function readDiffHunk(reader: WireReader, end: number): DiffHunk__Output {
  let beforeStart = 0
  let afterStart = 0
  const lines: Mutable<DiffHunk__Output['lines']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: beforeStart = reader.varint(); break
      case 16: afterStart = reader.varint(); break
      case 26: lines.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { beforeStart, afterStart, lines } as DiffHunk__Output
}

function writeDiffPart(writer: WireWriter, message: DiffPart): void {
  if (message.added) {
    writer.varint(message.added >>> 0)
    writer.byte(64)
  }
  if (message.removed) {
    writer.varint(message.removed >>> 0)
    writer.byte(56)
  }
  if (message.hunks) for (let at = message.hunks.length - 1; at >= 0; at--) {
    const item = message.hunks[at] as NonNullable<(typeof message.hunks)[number]>
    const before = writer.size
    writeDiffHunk(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.after?.length) {
    writer.string(message.after)
    writer.byte(42)
  }
  if (message.before?.length) {
    writer.string(message.before)
    writer.byte(34)
  }
  if (message.overlays) for (let at = message.overlays.length - 1; at >= 0; at--) {
    const item = message.overlays[at] as NonNullable<(typeof message.overlays)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readDiffPart(reader: WireReader, end: number): DiffPart__Output {
  let kind = ''
  let pointer = ''
  const overlays: Mutable<DiffPart__Output['overlays']> = []
  let before = ''
  let after = ''
  const hunks: Mutable<DiffPart__Output['hunks']> = []
  let removed = 0
  let added = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: pointer = reader.string(); break
      case 26: overlays.push(reader.string()); break
      case 34: before = reader.string(); break
      case 42: after = reader.string(); break
      case 50: hunks.push(readDiffHunk(reader, reader.inner(end))); break
      case 56: removed = reader.varint(); break
      case 64: added = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, pointer, overlays, before, after, hunks, removed, added } as DiffPart__Output
}

function writeDiffRequest(writer: WireWriter, message: DiffRequest): void {
  if (message.wholeDiff) {
    writer.byte(message.wholeDiff ? 1 : 0)
    writer.varint(480)
  }
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.toStepsBack) {
    writer.varint(message.toStepsBack >>> 0)
    writer.byte(48)
  }
  if (message.toRevision != null && writer.uint64(message.toRevision)) writer.byte(40)
  if (message.fromStepsBack) {
    writer.varint(message.fromStepsBack >>> 0)
    writer.byte(32)
  }
  if (message.fromRevision != null && writer.uint64(message.fromRevision)) writer.byte(24)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readDiffRequest(reader: WireReader, end: number): DiffRequest__Output {
  let namespace = ''
  let name = ''
  let fromRevision = '0'
  let fromStepsBack = 0
  let toRevision = '0'
  let toStepsBack = 0
  let orOld = false
  let wholeDiff = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 24: fromRevision = reader.uint64(); break
      case 32: fromStepsBack = reader.varint(); break
      case 40: toRevision = reader.uint64(); break
      case 48: toStepsBack = reader.varint(); break
      case 80: orOld = reader.boolean(); break
      case 480: wholeDiff = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, fromRevision, fromStepsBack, toRevision, toStepsBack, orOld, wholeDiff } as DiffRequest__Output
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

function writeDiscoverRequest(writer: WireWriter, message: DiscoverRequest): void {
  if (message.except) for (const [key, item] of Object.entries(message.except).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.near) for (const [key, item] of Object.entries(message.near).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.strategy?.length) {
    writer.string(message.strategy)
    writer.byte(42)
  }
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(32)
  }
  if (message.key?.length) {
    writer.string(message.key)
    writer.byte(26)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readDiscoverRequest(reader: WireReader, end: number): DiscoverRequest__Output {
  let namespace = ''
  let role = ''
  let key = ''
  let count = 0
  let strategy = ''
  const near: Mutable<DiscoverRequest__Output['near']> = {}
  const except: Mutable<DiscoverRequest__Output['except']> = {}
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: role = reader.string(); break
      case 26: key = reader.string(); break
      case 32: count = reader.varint(); break
      case 42: strategy = reader.string(); break
      case 50: readEntry(reader, reader.inner(end), near); break
      case 58: readEntry(reader, reader.inner(end), except); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, role, key, count, strategy, near, except } as DiscoverRequest__Output
}

function writeEditHeader(writer: WireWriter, message: EditHeader): void {
  if (message.maxAffected != null && message.maxAffected !== 0) {
    writer.double(message.maxAffected)
    writer.byte(65)
  }
  if (message.spreadMs) {
    writer.varint(message.spreadMs >>> 0)
    writer.byte(56)
  }
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(48)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.baseRevision != null && writer.uint64(message.baseRevision)) writer.byte(24)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readEditHeader(reader: WireReader, end: number): EditHeader__Output {
  let namespace = ''
  let name = ''
  let baseRevision = '0'
  let author = ''
  let reason = ''
  let dryRun = false
  let spreadMs = 0
  let maxAffected = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 24: baseRevision = reader.uint64(); break
      case 34: author = reader.string(); break
      case 42: reason = reader.string(); break
      case 48: dryRun = reader.boolean(); break
      case 56: spreadMs = reader.varint(); break
      case 65: maxAffected = reader.double(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, baseRevision, author, reason, dryRun, spreadMs, maxAffected } as EditHeader__Output
}

function writeEditRequest(writer: WireWriter, message: EditRequest): void {
  if (message.file != null) {
    const before = writer.size
    writeApplyFile(writer, message.file)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.header != null) {
    const before = writer.size
    writeEditHeader(writer, message.header)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readEditRequest(reader: WireReader, end: number): EditRequest__Output {
  let header: EditRequest__Output['header'] | undefined = undefined
  let file: EditRequest__Output['file'] | undefined = undefined
  let kind: EditRequest__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: header = readEditHeader(reader, reader.inner(end)) as EditRequest__Output['header']; kind = 'header'; break
      case 18: file = readApplyFile(reader, reader.inner(end)) as EditRequest__Output['file']; kind = 'file'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { header, file, kind } as EditRequest__Output
}

function writeEndWaveRequest(writer: WireWriter, message: EndWaveRequest): void {
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readEndWaveRequest(reader: WireReader, end: number): EndWaveRequest__Output {
  let namespace = ''
  let changeSet = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: changeSet = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, changeSet } as EndWaveRequest__Output
}

function writeEndWaveResponse(_writer: WireWriter, _message: EndWaveResponse): void {

}

function readEndWaveResponse(reader: WireReader, end: number): EndWaveResponse__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as EndWaveResponse__Output
}

function writeEventBatch(writer: WireWriter, message: EventBatch): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.byProcess) {
    writer.byte(message.byProcess ? 1 : 0)
    writer.byte(40)
  }
  if (message.oldest != null && writer.uint64(message.oldest)) writer.byte(32)
  if (message.caughtUp) {
    writer.byte(message.caughtUp ? 1 : 0)
    writer.byte(24)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.events) for (let at = message.events.length - 1; at >= 0; at--) {
    const item = message.events[at] as NonNullable<(typeof message.events)[number]>
    const before = writer.size
    writeEventView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readEventBatch(reader: WireReader, end: number): EventBatch__Output {
  const events: Mutable<EventBatch__Output['events']> = []
  let revision = '0'
  let caughtUp = false
  let oldest = '0'
  let byProcess = false
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: events.push(readEventView(reader, reader.inner(end))); break
      case 16: revision = reader.uint64(); break
      case 24: caughtUp = reader.boolean(); break
      case 32: oldest = reader.uint64(); break
      case 40: byProcess = reader.boolean(); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { events, revision, caughtUp, oldest, byProcess, oldSinceMs } as EventBatch__Output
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

function writeEventsRequest(writer: WireWriter, message: EventsRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.configs) for (let at = message.configs.length - 1; at >= 0; at--) {
    const item = message.configs[at] as NonNullable<(typeof message.configs)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.process?.length) {
    writer.string(message.process)
    writer.byte(42)
  }
  if (message.follow) {
    writer.byte(message.follow ? 1 : 0)
    writer.byte(32)
  }
  if (message.last) {
    writer.varint(message.last >>> 0)
    writer.byte(24)
  }
  if (message.after != null && writer.uint64(message.after)) writer.byte(16)
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readEventsRequest(reader: WireReader, end: number): EventsRequest__Output {
  let namespace = ''
  let after = '0'
  let last = 0
  let follow = false
  let process = ''
  const configs: Mutable<EventsRequest__Output['configs']> = []
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 16: after = reader.uint64(); break
      case 24: last = reader.varint(); break
      case 32: follow = reader.boolean(); break
      case 42: process = reader.string(); break
      case 50: configs.push(reader.string()); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, after, last, follow, process, configs, orOld } as EventsRequest__Output
}

function writeEventView(writer: WireWriter, message: EventView): void {
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.ending?.length) {
    writer.string(message.ending)
    writer.byte(98)
  }
  if (message.about?.length) {
    writer.string(message.about)
    writer.byte(90)
  }
  if (message.code?.length) {
    writer.string(message.code)
    writer.byte(82)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(74)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(66)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(58)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(42)
  }
  if (message.text?.length) {
    writer.string(message.text)
    writer.byte(34)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(26)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(16)
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readEventView(reader: WireReader, end: number): EventView__Output {
  let revision = '0'
  let wallMs = '0'
  let kind = ''
  let text = ''
  let author = ''
  let reason = ''
  let source = ''
  const names: Mutable<EventView__Output['names']> = []
  let changeSet = ''
  let code = ''
  let about = ''
  let ending = ''
  let cause: EventView__Output['cause'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 16: wallMs = reader.uint64(); break
      case 26: kind = reader.string(); break
      case 34: text = reader.string(); break
      case 42: author = reader.string(); break
      case 50: reason = reader.string(); break
      case 58: source = reader.string(); break
      case 66: names.push(reader.string()); break
      case 74: changeSet = reader.string(); break
      case 82: code = reader.string(); break
      case 90: about = reader.string(); break
      case 98: ending = reader.string(); break
      case 106: cause = readProcessCause(reader, reader.inner(end)) as EventView__Output['cause']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, wallMs, kind, text, author, reason, source, names, changeSet, code, about, ending, cause } as EventView__Output
}

function writeExitsRequest(writer: WireWriter, message: ExitsRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readExitsRequest(reader: WireReader, end: number): ExitsRequest__Output {
  let namespace = ''
  let target = ''
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, orOld } as ExitsRequest__Output
}

function writeExitsResponse(writer: WireWriter, message: ExitsResponse): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.missing) for (let at = message.missing.length - 1; at >= 0; at--) {
    const item = message.missing[at] as NonNullable<(typeof message.missing)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.exits) for (let at = message.exits.length - 1; at >= 0; at--) {
    const item = message.exits[at] as NonNullable<(typeof message.exits)[number]>
    const before = writer.size
    writeKeptExit(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(10)
  }
}

function readExitsResponse(reader: WireReader, end: number): ExitsResponse__Output {
  let instance = ''
  const exits: Mutable<ExitsResponse__Output['exits']> = []
  const missing: Mutable<ExitsResponse__Output['missing']> = []
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instance = reader.string(); break
      case 18: exits.push(readKeptExit(reader, reader.inner(end))); break
      case 26: missing.push(reader.string()); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instance, exits, missing, oldSinceMs } as ExitsResponse__Output
}

function writeExitView(writer: WireWriter, message: ExitView): void {
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(18)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(8)
}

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

function writeExplainedLayer(writer: WireWriter, message: ExplainedLayer): void {
  if (message.valueJson?.length) {
    writer.string(message.valueJson)
    writer.byte(66)
  }
  if (message.effect?.length) {
    writer.string(message.effect)
    writer.byte(58)
  }
  if (message.when) for (const [key, item] of Object.entries(message.when).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(42)
  }
  if (message.column) {
    writer.varint(message.column >>> 0)
    writer.byte(32)
  }
  if (message.line) {
    writer.varint(message.line >>> 0)
    writer.byte(24)
  }
  if (message.file?.length) {
    writer.string(message.file)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readExplainedLayer(reader: WireReader, end: number): ExplainedLayer__Output {
  let kind = ''
  let file = ''
  let line = 0
  let column = 0
  let pointer = ''
  const when: Mutable<ExplainedLayer__Output['when']> = {}
  let effect = ''
  let valueJson = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: file = reader.string(); break
      case 24: line = reader.varint(); break
      case 32: column = reader.varint(); break
      case 42: pointer = reader.string(); break
      case 50: readEntry(reader, reader.inner(end), when); break
      case 58: effect = reader.string(); break
      case 66: valueJson = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, file, line, column, pointer, when, effect, valueJson } as ExplainedLayer__Output
}

function writeExplainedRef(writer: WireWriter, message: ExplainedRef): void {
  if (message.from != null) {
    const before = writer.size
    writeExplanation(writer, message.from)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.text?.length) {
    writer.string(message.text)
    writer.byte(10)
  }
}

function readExplainedRef(reader: WireReader, end: number): ExplainedRef__Output {
  let text = ''
  let from: ExplainedRef__Output['from'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: text = reader.string(); break
      case 18: from = readExplanation(reader, reader.inner(end)) as ExplainedRef__Output['from']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { text, from } as ExplainedRef__Output
}

function writeExplainRequest(writer: WireWriter, message: ExplainRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.asLabels) for (const [key, item] of Object.entries(message.asLabels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.asInstance?.length) {
    writer.string(message.asInstance)
    writer.byte(34)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readExplainRequest(reader: WireReader, end: number): ExplainRequest__Output {
  let namespace = ''
  let name = ''
  let pointer = ''
  let asInstance = ''
  const asLabels: Mutable<ExplainRequest__Output['asLabels']> = {}
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 26: pointer = reader.string(); break
      case 34: asInstance = reader.string(); break
      case 42: readEntry(reader, reader.inner(end), asLabels); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, pointer, asInstance, asLabels, orOld } as ExplainRequest__Output
}

function writeExplainResponse(writer: WireWriter, message: ExplainResponse): void {
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(56)
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(50)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(42)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.values) for (let at = message.values.length - 1; at >= 0; at--) {
    const item = message.values[at] as NonNullable<(typeof message.values)[number]>
    const before = writer.size
    writeExplanation(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readExplainResponse(reader: WireReader, end: number): ExplainResponse__Output {
  const values: Mutable<ExplainResponse__Output['values']> = []
  let revision = '0'
  let author = ''
  let reason = ''
  let source = ''
  let action = ''
  let wallMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: values.push(readExplanation(reader, reader.inner(end))); break
      case 16: revision = reader.uint64(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      case 42: source = reader.string(); break
      case 50: action = reader.string(); break
      case 56: wallMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { values, revision, author, reason, source, action, wallMs } as ExplainResponse__Output
}

function writeExplanation(writer: WireWriter, message: Explanation): void {
  if (message.refs) for (let at = message.refs.length - 1; at >= 0; at--) {
    const item = message.refs[at] as NonNullable<(typeof message.refs)[number]>
    const before = writer.size
    writeExplainedRef(writer, item)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.layers) for (let at = message.layers.length - 1; at >= 0; at--) {
    const item = message.layers[at] as NonNullable<(typeof message.layers)[number]>
    const before = writer.size
    writeExplainedLayer(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.valueJson?.length) {
    writer.string(message.valueJson)
    writer.byte(26)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readExplanation(reader: WireReader, end: number): Explanation__Output {
  let name = ''
  let pointer = ''
  let valueJson = ''
  const layers: Mutable<Explanation__Output['layers']> = []
  const refs: Mutable<Explanation__Output['refs']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: pointer = reader.string(); break
      case 26: valueJson = reader.string(); break
      case 34: layers.push(readExplainedLayer(reader, reader.inner(end))); break
      case 42: refs.push(readExplainedRef(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, pointer, valueJson, layers, refs } as Explanation__Output
}

function writeFilesRequest(writer: WireWriter, message: FilesRequest): void {
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(26)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readFilesRequest(reader: WireReader, end: number): FilesRequest__Output {
  let namespace = ''
  const names: Mutable<FilesRequest__Output['names']> = []
  let source = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: names.push(reader.string()); break
      case 26: source = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, names, source } as FilesRequest__Output
}

function writeFindChangeSetRequest(writer: WireWriter, message: FindChangeSetRequest): void {
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readFindChangeSetRequest(reader: WireReader, end: number): FindChangeSetRequest__Output {
  let namespace = ''
  let changeSet = ''
  let author = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: changeSet = reader.string(); break
      case 26: author = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, changeSet, author } as FindChangeSetRequest__Output
}

function writeFollowRequest(writer: WireWriter, message: FollowRequest): void {
  if (message.watchMs != null) {
    writer.varint(message.watchMs >>> 0)
    writer.byte(72)
  }
  if (message.settled) {
    writer.byte(message.settled ? 1 : 0)
    writer.byte(64)
  }
  if (message.timeoutMs) {
    writer.varint(message.timeoutMs >>> 0)
    writer.byte(56)
  }
  if (message.selector) for (const [key, item] of Object.entries(message.selector).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(40)
  }
  if (message.share != null && message.share !== 0) {
    writer.double(message.share)
    writer.byte(33)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(24)
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readFollowRequest(reader: WireReader, end: number): FollowRequest__Output {
  let namespace = ''
  const names: Mutable<FollowRequest__Output['names']> = []
  let revision = '0'
  let share = 0
  let count = 0
  const selector: Mutable<FollowRequest__Output['selector']> = {}
  let timeoutMs = 0
  let settled = false
  let watchMs: FollowRequest__Output['watchMs'] | undefined = undefined
  let _watchMs: FollowRequest__Output['_watchMs'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: names.push(reader.string()); break
      case 24: revision = reader.uint64(); break
      case 33: share = reader.double(); break
      case 40: count = reader.varint(); break
      case 50: readEntry(reader, reader.inner(end), selector); break
      case 56: timeoutMs = reader.varint(); break
      case 64: settled = reader.boolean(); break
      case 72: watchMs = reader.varint(); _watchMs = 'watchMs'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, names, revision, share, count, selector, timeoutMs, settled, watchMs, _watchMs } as FollowRequest__Output
}

function writeFollowView(writer: WireWriter, message: FollowView): void {
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.varint(282)
  }
  if (message.needsRestart) {
    writer.varint(message.needsRestart >>> 0)
    writer.varint(272)
  }
  if (message.unbridged) for (let at = message.unbridged.length - 1; at >= 0; at--) {
    const item = message.unbridged[at] as NonNullable<(typeof message.unbridged)[number]>
    const before = writer.size
    writeUnbridgedNode(writer, item)
    writer.varint(writer.size - before)
    writer.varint(266)
  }
  if (message.joining) {
    writer.varint(message.joining >>> 0)
    writer.varint(256)
  }
  if (message.signalled) {
    writer.varint(message.signalled >>> 0)
    writer.varint(248)
  }
  if (message.written) {
    writer.varint(message.written >>> 0)
    writer.varint(240)
  }
  if (message.settling != null) {
    const before = writer.size
    writeSettling(writer, message.settling)
    writer.varint(writer.size - before)
    writer.varint(162)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(104)
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(98)
  }
  if (message.missing) for (let at = message.missing.length - 1; at >= 0; at--) {
    const item = message.missing[at] as NonNullable<(typeof message.missing)[number]>
    const before = writer.size
    writeLedgerRow(writer, item)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.enough) {
    writer.byte(message.enough ? 1 : 0)
    writer.byte(80)
  }
  if (message.ended) {
    writer.byte(message.ended ? 1 : 0)
    writer.byte(72)
  }
  if (message.waiting) {
    writer.varint(message.waiting >>> 0)
    writer.byte(64)
  }
  if (message.pending) {
    writer.varint(message.pending >>> 0)
    writer.byte(56)
  }
  if (message.unknown) {
    writer.varint(message.unknown >>> 0)
    writer.byte(48)
  }
  if (message.away) {
    writer.varint(message.away >>> 0)
    writer.byte(40)
  }
  if (message.failed) {
    writer.varint(message.failed >>> 0)
    writer.byte(32)
  }
  if (message.rejected) {
    writer.varint(message.rejected >>> 0)
    writer.byte(24)
  }
  if (message.applied) {
    writer.varint(message.applied >>> 0)
    writer.byte(16)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(8)
  }
}

function readFollowView(reader: WireReader, end: number): FollowView__Output {
  let processes = 0
  let applied = 0
  let rejected = 0
  let failed = 0
  let away = 0
  let unknown = 0
  let pending = 0
  let waiting = 0
  let ended = false
  let enough = false
  const missing: Mutable<FollowView__Output['missing']> = []
  const unreachableMembers: Mutable<FollowView__Output['unreachableMembers']> = []
  let revision = '0'
  let settling: FollowView__Output['settling'] | undefined = null
  let written = 0
  let signalled = 0
  let joining = 0
  const unbridged: Mutable<FollowView__Output['unbridged']> = []
  let needsRestart = 0
  let verdict: FollowView__Output['verdict'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: processes = reader.varint(); break
      case 16: applied = reader.varint(); break
      case 24: rejected = reader.varint(); break
      case 32: failed = reader.varint(); break
      case 40: away = reader.varint(); break
      case 48: unknown = reader.varint(); break
      case 56: pending = reader.varint(); break
      case 64: waiting = reader.varint(); break
      case 72: ended = reader.boolean(); break
      case 80: enough = reader.boolean(); break
      case 90: missing.push(readLedgerRow(reader, reader.inner(end))); break
      case 98: unreachableMembers.push(reader.string()); break
      case 104: revision = reader.uint64(); break
      case 162: settling = readSettling(reader, reader.inner(end)) as FollowView__Output['settling']; break
      case 240: written = reader.varint(); break
      case 248: signalled = reader.varint(); break
      case 256: joining = reader.varint(); break
      case 266: unbridged.push(readUnbridgedNode(reader, reader.inner(end))); break
      case 272: needsRestart = reader.varint(); break
      case 282: verdict = readChangeVerdict(reader, reader.inner(end)) as FollowView__Output['verdict']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, applied, rejected, failed, away, unknown, pending, waiting, ended, enough, missing, unreachableMembers, revision, settling, written, signalled, joining, unbridged, needsRestart, verdict } as FollowView__Output
}

function writeFoundChangeSet(writer: WireWriter, message: FoundChangeSet): void {
  if (message.wentBack != null) {
    const before = writer.size
    writeChangeSetView(writer, message.wentBack)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.afterRevert) {
    writer.byte(message.afterRevert ? 1 : 0)
    writer.byte(32)
  }
  if (message.secretUsers) for (let at = message.secretUsers.length - 1; at >= 0; at--) {
    const item = message.secretUsers[at] as NonNullable<(typeof message.secretUsers)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.afterUndo) {
    writer.byte(message.afterUndo ? 1 : 0)
    writer.byte(16)
  }
  if (message.set != null) {
    const before = writer.size
    writeChangeSetView(writer, message.set)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readFoundChangeSet(reader: WireReader, end: number): FoundChangeSet__Output {
  let set: FoundChangeSet__Output['set'] | undefined = null
  let afterUndo = false
  const secretUsers: Mutable<FoundChangeSet__Output['secretUsers']> = []
  let afterRevert = false
  let wentBack: FoundChangeSet__Output['wentBack'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: set = readChangeSetView(reader, reader.inner(end)) as FoundChangeSet__Output['set']; break
      case 16: afterUndo = reader.boolean(); break
      case 26: secretUsers.push(reader.string()); break
      case 32: afterRevert = reader.boolean(); break
      case 42: wentBack = readChangeSetView(reader, reader.inner(end)) as FoundChangeSet__Output['wentBack']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { set, afterUndo, secretUsers, afterRevert, wentBack } as FoundChangeSet__Output
}

function writeGetConfigRequest(writer: WireWriter, message: GetConfigRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.stepsBack) {
    writer.varint(message.stepsBack >>> 0)
    writer.byte(48)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(40)
  if (message.asLabels) for (const [key, item] of Object.entries(message.asLabels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.asInstance?.length) {
    writer.string(message.asInstance)
    writer.byte(26)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readGetConfigRequest(reader: WireReader, end: number): GetConfigRequest__Output {
  let name = ''
  let namespace = ''
  let asInstance = ''
  const asLabels: Mutable<GetConfigRequest__Output['asLabels']> = {}
  let revision = '0'
  let stepsBack = 0
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: namespace = reader.string(); break
      case 26: asInstance = reader.string(); break
      case 34: readEntry(reader, reader.inner(end), asLabels); break
      case 40: revision = reader.uint64(); break
      case 48: stepsBack = reader.varint(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, namespace, asInstance, asLabels, revision, stepsBack, orOld } as GetConfigRequest__Output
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

function writeGuardedRollbackRequest(writer: WireWriter, message: GuardedRollbackRequest): void {
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(24)
  }
  if (message.maxAffected != null && message.maxAffected !== 0) {
    writer.double(message.maxAffected)
    writer.byte(17)
  }
  if (message.rollback != null) {
    const before = writer.size
    writeRollbackRequest(writer, message.rollback)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readGuardedRollbackRequest(reader: WireReader, end: number): GuardedRollbackRequest__Output {
  let rollback: GuardedRollbackRequest__Output['rollback'] | undefined = null
  let maxAffected = 0
  let dryRun = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: rollback = readRollbackRequest(reader, reader.inner(end)) as GuardedRollbackRequest__Output['rollback']; break
      case 17: maxAffected = reader.double(); break
      case 24: dryRun = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { rollback, maxAffected, dryRun } as GuardedRollbackRequest__Output
}

function writeGuardedUndoRequest(writer: WireWriter, message: GuardedUndoRequest): void {
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(24)
  }
  if (message.maxAffected != null && message.maxAffected !== 0) {
    writer.double(message.maxAffected)
    writer.byte(17)
  }
  if (message.undo != null) {
    const before = writer.size
    writeUndoRequest(writer, message.undo)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readGuardedUndoRequest(reader: WireReader, end: number): GuardedUndoRequest__Output {
  let undo: GuardedUndoRequest__Output['undo'] | undefined = null
  let maxAffected = 0
  let dryRun = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: undo = readUndoRequest(reader, reader.inner(end)) as GuardedUndoRequest__Output['undo']; break
      case 17: maxAffected = reader.double(); break
      case 24: dryRun = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { undo, maxAffected, dryRun } as GuardedUndoRequest__Output
}

function writeGuardView(writer: WireWriter, message: GuardView): void {
  if (message.message?.length) {
    writer.string(message.message)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readGuardView(reader: WireReader, end: number): GuardView__Output {
  let kind = ''
  let message = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: message = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, message } as GuardView__Output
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

function writeHandlerTrouble(writer: WireWriter, message: HandlerTrouble): void {
  if (message.nextMs != null && writer.uint64(message.nextMs)) writer.byte(40)
  if (message.failures) {
    writer.varint(message.failures >>> 0)
    writer.byte(32)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.event?.length) {
    writer.string(message.event)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readHandlerTrouble(reader: WireReader, end: number): HandlerTrouble__Output {
  let role = ''
  let event = ''
  let reason = ''
  let failures = 0
  let nextMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: event = reader.string(); break
      case 26: reason = reader.string(); break
      case 32: failures = reader.varint(); break
      case 40: nextMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, event, reason, failures, nextMs } as HandlerTrouble__Output
}

function writeHealthCheckRequest(writer: WireWriter, message: HealthCheckRequest): void {
  if (message.service?.length) {
    writer.string(message.service)
    writer.byte(10)
  }
}

function readHealthCheckRequest(reader: WireReader, end: number): HealthCheckRequest__Output {
  let service = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: service = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { service } as HealthCheckRequest__Output
}

function writeHealthCheckResponse(writer: WireWriter, message: HealthCheckResponse): void {
  if (message.status != null) {
    const number = typeof message.status === 'number' ? message.status : (HealthCheckResponse_ServingStatusNumbers[message.status] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(8)
    }
  }
}

function readHealthCheckResponse(reader: WireReader, end: number): HealthCheckResponse__Output {
  let status: HealthCheckResponse__Output['status'] | undefined = 'UNKNOWN'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: status = HealthCheckResponse_ServingStatusOf(reader.varint()) as HealthCheckResponse__Output['status']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { status } as HealthCheckResponse__Output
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

function writeHeldName(writer: WireWriter, message: HeldName): void {
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(42)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(32)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readHeldName(reader: WireReader, end: number): HeldName__Output {
  let name = ''
  let author = ''
  let reason = ''
  let wallMs = '0'
  let action = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: author = reader.string(); break
      case 26: reason = reader.string(); break
      case 32: wallMs = reader.uint64(); break
      case 42: action = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, author, reason, wallMs, action } as HeldName__Output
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

function writeHistoryEntry(writer: WireWriter, message: HistoryEntry): void {
  if (message.reverted) {
    writer.byte(message.reverted ? 1 : 0)
    writer.varint(504)
  }
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.varint(498)
  }
  if (message.fromRevision != null && writer.uint64(message.fromRevision)) writer.varint(488)
  if (message.diff != null) {
    const before = writer.size
    writeDifference(writer, message.diff)
    writer.varint(writer.size - before)
    writer.varint(482)
  }
  if (message.secretChanges) for (let at = message.secretChanges.length - 1; at >= 0; at--) {
    const item = message.secretChanges[at] as NonNullable<(typeof message.secretChanges)[number]>
    const before = writer.size
    writeSecretChange(writer, item)
    writer.varint(writer.size - before)
    writer.varint(242)
  }
  if (message.fileHashes) for (let at = message.fileHashes.length - 1; at >= 0; at--) {
    const item = message.fileHashes[at] as NonNullable<(typeof message.fileHashes)[number]>
    writer.string(item)
    writer.varint(202)
  }
  if (message.pathsTotal) {
    writer.varint(message.pathsTotal >>> 0)
    writer.varint(192)
  }
  if (message.paths) for (let at = message.paths.length - 1; at >= 0; at--) {
    const item = message.paths[at] as NonNullable<(typeof message.paths)[number]>
    const before = writer.size
    writePathChange(writer, item)
    writer.varint(writer.size - before)
    writer.varint(186)
  }
  if (message.approvedBy?.length) {
    writer.string(message.approvedBy)
    writer.varint(178)
  }
  if (message.fileHash?.length) {
    writer.string(message.fileHash)
    writer.varint(170)
  }
  if (message.file?.length) {
    writer.string(message.file)
    writer.varint(162)
  }
  if (message.hash?.length) {
    writer.string(message.hash)
    writer.byte(74)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(66)
  }
  if (message.removed) {
    writer.byte(message.removed ? 1 : 0)
    writer.byte(56)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(48)
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(42)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(18)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readHistoryEntry(reader: WireReader, end: number): HistoryEntry__Output {
  let revision = '0'
  let author = ''
  let reason = ''
  let source = ''
  let action = ''
  let wallMs = '0'
  let removed = false
  let changeSet = ''
  let hash = ''
  let file = ''
  let fileHash = ''
  let approvedBy = ''
  const paths: Mutable<HistoryEntry__Output['paths']> = []
  let pathsTotal = 0
  const fileHashes: Mutable<HistoryEntry__Output['fileHashes']> = []
  const secretChanges: Mutable<HistoryEntry__Output['secretChanges']> = []
  let diff: HistoryEntry__Output['diff'] | undefined = null
  let fromRevision = '0'
  let verdict: HistoryEntry__Output['verdict'] | undefined = null
  let reverted = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 18: author = reader.string(); break
      case 26: reason = reader.string(); break
      case 34: source = reader.string(); break
      case 42: action = reader.string(); break
      case 48: wallMs = reader.uint64(); break
      case 56: removed = reader.boolean(); break
      case 66: changeSet = reader.string(); break
      case 74: hash = reader.string(); break
      case 162: file = reader.string(); break
      case 170: fileHash = reader.string(); break
      case 178: approvedBy = reader.string(); break
      case 186: paths.push(readPathChange(reader, reader.inner(end))); break
      case 192: pathsTotal = reader.varint(); break
      case 202: fileHashes.push(reader.string()); break
      case 242: secretChanges.push(readSecretChange(reader, reader.inner(end))); break
      case 482: diff = readDifference(reader, reader.inner(end)) as HistoryEntry__Output['diff']; break
      case 488: fromRevision = reader.uint64(); break
      case 498: verdict = readChangeVerdict(reader, reader.inner(end)) as HistoryEntry__Output['verdict']; break
      case 504: reverted = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, author, reason, source, action, wallMs, removed, changeSet, hash, file, fileHash, approvedBy, paths, pathsTotal, fileHashes, secretChanges, diff, fromRevision, verdict, reverted } as HistoryEntry__Output
}

function writeHistoryRequest(writer: WireWriter, message: HistoryRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.diff) {
    writer.byte(message.diff ? 1 : 0)
    writer.byte(32)
  }
  if (message.limit) {
    writer.varint(message.limit >>> 0)
    writer.byte(24)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readHistoryRequest(reader: WireReader, end: number): HistoryRequest__Output {
  let name = ''
  let namespace = ''
  let limit = 0
  let diff = false
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: namespace = reader.string(); break
      case 24: limit = reader.varint(); break
      case 32: diff = reader.boolean(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, namespace, limit, diff, orOld } as HistoryRequest__Output
}

function writeHistoryResponse(writer: WireWriter, message: HistoryResponse): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.entries) for (let at = message.entries.length - 1; at >= 0; at--) {
    const item = message.entries[at] as NonNullable<(typeof message.entries)[number]>
    const before = writer.size
    writeHistoryEntry(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readHistoryResponse(reader: WireReader, end: number): HistoryResponse__Output {
  const entries: Mutable<HistoryResponse__Output['entries']> = []
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: entries.push(readHistoryEntry(reader, reader.inner(end))); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { entries, oldSinceMs } as HistoryResponse__Output
}

function writeHostsRequest(writer: WireWriter, message: HostsRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readHostsRequest(reader: WireReader, end: number): HostsRequest__Output {
  let namespace = ''
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, orOld } as HostsRequest__Output
}

function writeHostsResponse(writer: WireWriter, message: HostsResponse): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.brakeMs != null && writer.uint64(message.brakeMs)) writer.byte(24)
  if (message.brake?.length) {
    writer.string(message.brake)
    writer.byte(18)
  }
  if (message.hosts) for (let at = message.hosts.length - 1; at >= 0; at--) {
    const item = message.hosts[at] as NonNullable<(typeof message.hosts)[number]>
    const before = writer.size
    writeHostView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readHostsResponse(reader: WireReader, end: number): HostsResponse__Output {
  const hosts: Mutable<HostsResponse__Output['hosts']> = []
  let brake = ''
  let brakeMs = '0'
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: hosts.push(readHostView(reader, reader.inner(end))); break
      case 18: brake = reader.string(); break
      case 24: brakeMs = reader.uint64(); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { hosts, brake, brakeMs, oldSinceMs } as HostsResponse__Output
}

function writeHostView(writer: WireWriter, message: HostView): void {
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(106)
  }
  if (message.memoryBytes != null && writer.uint64(message.memoryBytes)) writer.byte(96)
  if (message.folders) for (let at = message.folders.length - 1; at >= 0; at--) {
    const item = message.folders[at] as NonNullable<(typeof message.folders)[number]>
    writer.string(item)
    writer.byte(90)
  }
  if (message.users) for (let at = message.users.length - 1; at >= 0; at--) {
    const item = message.users[at] as NonNullable<(typeof message.users)[number]>
    writer.string(item)
    writer.byte(82)
  }
  if (message.drainedReason?.length) {
    writer.string(message.drainedReason)
    writer.byte(74)
  }
  if (message.drainedMs != null && writer.uint64(message.drainedMs)) writer.byte(64)
  if (message.drainedBy?.length) {
    writer.string(message.drainedBy)
    writer.byte(58)
  }
  if (message.up) {
    writer.varint(message.up >>> 0)
    writer.byte(48)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(40)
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
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(24)
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readHostView(reader: WireReader, end: number): HostView__Output {
  let name = ''
  let state = ''
  let sinceMs = '0'
  const labels: Mutable<HostView__Output['labels']> = {}
  let processes = 0
  let up = 0
  let drainedBy = ''
  let drainedMs = '0'
  let drainedReason = ''
  const users: Mutable<HostView__Output['users']> = []
  const folders: Mutable<HostView__Output['folders']> = []
  let memoryBytes = '0'
  let version = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: state = reader.string(); break
      case 24: sinceMs = reader.uint64(); break
      case 34: readEntry(reader, reader.inner(end), labels); break
      case 40: processes = reader.varint(); break
      case 48: up = reader.varint(); break
      case 58: drainedBy = reader.string(); break
      case 64: drainedMs = reader.uint64(); break
      case 74: drainedReason = reader.string(); break
      case 82: users.push(reader.string()); break
      case 90: folders.push(reader.string()); break
      case 96: memoryBytes = reader.uint64(); break
      case 106: version = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, state, sinceMs, labels, processes, up, drainedBy, drainedMs, drainedReason, users, folders, memoryBytes, version } as HostView__Output
}

function writeIdentifyRequest(writer: WireWriter, message: IdentifyRequest): void {
  if (message.tokenHash?.length) {
    writer.string(message.tokenHash)
    writer.byte(10)
  }
}

function readIdentifyRequest(reader: WireReader, end: number): IdentifyRequest__Output {
  let tokenHash = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: tokenHash = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { tokenHash } as IdentifyRequest__Output
}

function writeIdentifyResponse(writer: WireWriter, message: IdentifyResponse): void {
  if (message.release?.length) {
    writer.string(message.release)
    writer.byte(34)
  }
  if (message.endpoints) for (let at = message.endpoints.length - 1; at >= 0; at--) {
    const item = message.endpoints[at] as NonNullable<(typeof message.endpoints)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.isTokenUnknown) {
    writer.byte(message.isTokenUnknown ? 1 : 0)
    writer.byte(16)
  }
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(10)
  }
}

function readIdentifyResponse(reader: WireReader, end: number): IdentifyResponse__Output {
  let clusterId = ''
  let isTokenUnknown = false
  const endpoints: Mutable<IdentifyResponse__Output['endpoints']> = []
  let release = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: clusterId = reader.string(); break
      case 16: isTokenUnknown = reader.boolean(); break
      case 26: endpoints.push(reader.string()); break
      case 34: release = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { clusterId, isTokenUnknown, endpoints, release } as IdentifyResponse__Output
}

function writeImportedNode(writer: WireWriter, message: ImportedNode): void {
  if (message.appends) {
    writer.byte(message.appends ? 1 : 0)
    writer.byte(104)
  }
  if (message.creates) {
    writer.varint(message.creates >>> 0)
    writer.byte(96)
  }
  if (message.aversion != null && writer.int64(message.aversion)) writer.byte(88)
  if (message.version != null && writer.int64(message.version)) writer.byte(80)
  if (message.mtime != null && writer.uint64(message.mtime)) writer.byte(72)
  if (message.ctime != null && writer.uint64(message.ctime)) writer.byte(64)
  if (message.pzxid != null && writer.uint64(message.pzxid)) writer.byte(56)
  if (message.mzxid != null && writer.uint64(message.mzxid)) writer.byte(48)
  if (message.czxid != null && writer.uint64(message.czxid)) writer.byte(40)
  if (message.acl) for (let at = message.acl.length - 1; at >= 0; at--) {
    const item = message.acl[at] as NonNullable<(typeof message.acl)[number]>
    const before = writer.size
    writeNodeAclEntry(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.nullData) {
    writer.byte(message.nullData ? 1 : 0)
    writer.byte(24)
  }
  if (message.data?.length) {
    writer.bytes(message.data)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readImportedNode(reader: WireReader, end: number): ImportedNode__Output {
  let path = ''
  let data: Buffer = noBytes
  let nullData = false
  const acl: Mutable<ImportedNode__Output['acl']> = []
  let czxid = '0'
  let mzxid = '0'
  let pzxid = '0'
  let ctime = '0'
  let mtime = '0'
  let version = 0
  let aversion = 0
  let creates = 0
  let appends = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: data = reader.bytes(); break
      case 24: nullData = reader.boolean(); break
      case 34: acl.push(readNodeAclEntry(reader, reader.inner(end))); break
      case 40: czxid = reader.uint64(); break
      case 48: mzxid = reader.uint64(); break
      case 56: pzxid = reader.uint64(); break
      case 64: ctime = reader.uint64(); break
      case 72: mtime = reader.uint64(); break
      case 80: version = (reader.varint() | 0); break
      case 88: aversion = (reader.varint() | 0); break
      case 96: creates = reader.varint(); break
      case 104: appends = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, data, nullData, acl, czxid, mzxid, pzxid, ctime, mtime, version, aversion, creates, appends } as ImportedNode__Output
}

function writeImportNodesRequest(writer: WireWriter, message: ImportNodesRequest): void {
  if (message.deletes) for (let at = message.deletes.length - 1; at >= 0; at--) {
    const item = message.deletes[at] as NonNullable<(typeof message.deletes)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.step) {
    writer.varint(message.step >>> 0)
    writer.byte(40)
  }
  if (message.run?.length) {
    writer.string(message.run)
    writer.byte(34)
  }
  if (message.nodes) for (let at = message.nodes.length - 1; at >= 0; at--) {
    const item = message.nodes[at] as NonNullable<(typeof message.nodes)[number]>
    const before = writer.size
    writeImportedNode(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.zxid != null && writer.uint64(message.zxid)) writer.byte(16)
  if (message.root?.length) {
    writer.string(message.root)
    writer.byte(10)
  }
}

function readImportNodesRequest(reader: WireReader, end: number): ImportNodesRequest__Output {
  let root = ''
  let zxid = '0'
  const nodes: Mutable<ImportNodesRequest__Output['nodes']> = []
  let run = ''
  let step = 0
  const deletes: Mutable<ImportNodesRequest__Output['deletes']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: root = reader.string(); break
      case 16: zxid = reader.uint64(); break
      case 26: nodes.push(readImportedNode(reader, reader.inner(end))); break
      case 34: run = reader.string(); break
      case 40: step = reader.varint(); break
      case 50: deletes.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { root, zxid, nodes, run, step, deletes } as ImportNodesRequest__Output
}

function writeImportNodesResponse(writer: WireWriter, message: ImportNodesResponse): void {
  if (message.zxid != null && writer.uint64(message.zxid)) writer.byte(8)
}

function readImportNodesResponse(reader: WireReader, end: number): ImportNodesResponse__Output {
  let zxid = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: zxid = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { zxid } as ImportNodesResponse__Output
}

function writeInspectTreeRequest(writer: WireWriter, message: InspectTreeRequest): void {
  if (message.withPorts) {
    writer.byte(message.withPorts ? 1 : 0)
    writer.byte(24)
  }
  if (message.sourceSession != null && writer.int64(message.sourceSession)) writer.byte(16)
  if (message.root?.length) {
    writer.string(message.root)
    writer.byte(10)
  }
}

function readInspectTreeRequest(reader: WireReader, end: number): InspectTreeRequest__Output {
  let root = ''
  let sourceSession = '0'
  let withPorts = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: root = reader.string(); break
      case 16: sourceSession = reader.int64(); break
      case 24: withPorts = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { root, sourceSession, withPorts } as InspectTreeRequest__Output
}

function writeInspectTreeResponse(writer: WireWriter, message: InspectTreeResponse): void {
  if (message.freeBytes != null && writer.uint64(message.freeBytes)) writer.byte(72)
  if (message.unreachable) for (let at = message.unreachable.length - 1; at >= 0; at--) {
    const item = message.unreachable[at] as NonNullable<(typeof message.unreachable)[number]>
    writer.string(item)
    writer.byte(66)
  }
  if (message.ports) for (let at = message.ports.length - 1; at >= 0; at--) {
    const item = message.ports[at] as NonNullable<(typeof message.ports)[number]>
    const before = writer.size
    writeMemberPort(writer, item)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.movesDigest?.length) {
    writer.string(message.movesDigest)
    writer.byte(50)
  }
  if (message.hasPort) {
    writer.byte(message.hasPort ? 1 : 0)
    writer.byte(40)
  }
  if (message.nodeBytesMax) {
    writer.varint(message.nodeBytesMax >>> 0)
    writer.byte(32)
  }
  if (message.zxid != null && writer.uint64(message.zxid)) writer.byte(24)
  if (message.ephemerals) for (let at = message.ephemerals.length - 1; at >= 0; at--) {
    const item = message.ephemerals[at] as NonNullable<(typeof message.ephemerals)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.moves) for (let at = message.moves.length - 1; at >= 0; at--) {
    const item = message.moves[at] as NonNullable<(typeof message.moves)[number]>
    const before = writer.size
    writeTreeMove(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readInspectTreeResponse(reader: WireReader, end: number): InspectTreeResponse__Output {
  const moves: Mutable<InspectTreeResponse__Output['moves']> = []
  const ephemerals: Mutable<InspectTreeResponse__Output['ephemerals']> = []
  let zxid = '0'
  let nodeBytesMax = 0
  let hasPort = false
  let movesDigest = ''
  const ports: Mutable<InspectTreeResponse__Output['ports']> = []
  const unreachable: Mutable<InspectTreeResponse__Output['unreachable']> = []
  let freeBytes = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: moves.push(readTreeMove(reader, reader.inner(end))); break
      case 18: ephemerals.push(reader.string()); break
      case 24: zxid = reader.uint64(); break
      case 32: nodeBytesMax = reader.varint(); break
      case 40: hasPort = reader.boolean(); break
      case 50: movesDigest = reader.string(); break
      case 58: ports.push(readMemberPort(reader, reader.inner(end))); break
      case 66: unreachable.push(reader.string()); break
      case 72: freeBytes = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { moves, ephemerals, zxid, nodeBytesMax, hasPort, movesDigest, ports, unreachable, freeBytes } as InspectTreeResponse__Output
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

function writeInstanceView(writer: WireWriter, message: InstanceView): void {
  if (message.fenced) {
    writer.byte(message.fenced ? 1 : 0)
    writer.varint(240)
  }
  if (message.silentMs != null && writer.uint64(message.silentMs)) writer.byte(72)
  if (message.configsCurrent) {
    writer.varint(message.configsCurrent >>> 0)
    writer.byte(64)
  }
  if (message.configs) {
    writer.varint(message.configs >>> 0)
    writer.byte(56)
  }
  if (message.eventLoopLagMs) {
    writer.varint(message.eventLoopLagMs >>> 0)
    writer.byte(48)
  }
  if (message.startedUnixMs != null && writer.uint64(message.startedUnixMs)) writer.byte(40)
  if (message.member?.length) {
    writer.string(message.member)
    writer.byte(34)
  }
  if (message.connected) {
    writer.byte(message.connected ? 1 : 0)
    writer.byte(24)
  }
  if (message.sessionId != null && writer.fixed64(message.sessionId)) writer.byte(17)
  if (message.identity != null) {
    const before = writer.size
    writeProcessIdentity(writer, message.identity)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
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

function writeJobRun(writer: WireWriter, message: JobRun): void {
  if (message.endCause != null) {
    const before = writer.size
    writeProcessCause(writer, message.endCause)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.skipped) {
    writer.varint(message.skipped >>> 0)
    writer.byte(88)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(82)
  }
  if (message.result?.length) {
    writer.string(message.result)
    writer.byte(74)
  }
  if (message.endedMs != null && writer.uint64(message.endedMs)) writer.byte(64)
  if (message.startedMs != null && writer.uint64(message.startedMs)) writer.byte(56)
  if (message.attempts) {
    writer.varint(message.attempts >>> 0)
    writer.byte(48)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(42)
  }
  if (message.cause?.length) {
    writer.string(message.cause)
    writer.byte(34)
  }
  if (message.firingMs != null && writer.uint64(message.firingMs)) writer.byte(24)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readJobRun(reader: WireReader, end: number): JobRun__Output {
  let role = ''
  let name = ''
  let firingMs = '0'
  let cause = ''
  let host = ''
  let attempts = 0
  let startedMs = '0'
  let endedMs = '0'
  let result = ''
  let reason = ''
  let skipped = 0
  let endCause: JobRun__Output['endCause'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 24: firingMs = reader.uint64(); break
      case 34: cause = reader.string(); break
      case 42: host = reader.string(); break
      case 48: attempts = reader.varint(); break
      case 56: startedMs = reader.uint64(); break
      case 64: endedMs = reader.uint64(); break
      case 74: result = reader.string(); break
      case 82: reason = reader.string(); break
      case 88: skipped = reader.varint(); break
      case 98: endCause = readProcessCause(reader, reader.inner(end)) as JobRun__Output['endCause']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, firingMs, cause, host, attempts, startedMs, endedMs, result, reason, skipped, endCause } as JobRun__Output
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

function writeKeptProfileRequest(writer: WireWriter, message: KeptProfileRequest): void {
  if (message.compare) {
    writer.byte(message.compare ? 1 : 0)
    writer.byte(40)
  }
  if (message.withPprof) {
    writer.byte(message.withPprof ? 1 : 0)
    writer.byte(32)
  }
  if (message.beforeRevision != null && writer.uint64(message.beforeRevision)) writer.byte(24)
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readKeptProfileRequest(reader: WireReader, end: number): KeptProfileRequest__Output {
  let namespace = ''
  let id = ''
  let beforeRevision = '0'
  let withPprof = false
  let compare = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: id = reader.string(); break
      case 24: beforeRevision = reader.uint64(); break
      case 32: withPprof = reader.boolean(); break
      case 40: compare = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, id, beforeRevision, withPprof, compare } as KeptProfileRequest__Output
}

function writeKeptProfileResponse(writer: WireWriter, message: KeptProfileResponse): void {
  if (message.pprof?.length) {
    writer.bytes(message.pprof)
    writer.byte(42)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.before) for (let at = message.before.length - 1; at >= 0; at--) {
    const item = message.before[at] as NonNullable<(typeof message.before)[number]>
    const before = writer.size
    writeProcessProfile(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.profile?.length) {
    writer.bytes(message.profile)
    writer.byte(18)
  }
  if (message.info != null) {
    const before = writer.size
    writeKeptProfileView(writer, message.info)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readKeptProfileResponse(reader: WireReader, end: number): KeptProfileResponse__Output {
  let info: KeptProfileResponse__Output['info'] | undefined = null
  let profile: Buffer = noBytes
  const before: Mutable<KeptProfileResponse__Output['before']> = []
  const unreachableMembers: Mutable<KeptProfileResponse__Output['unreachableMembers']> = []
  let pprof: Buffer = noBytes
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: info = readKeptProfileView(reader, reader.inner(end)) as KeptProfileResponse__Output['info']; break
      case 18: profile = reader.bytes(); break
      case 26: before.push(readProcessProfile(reader, reader.inner(end))); break
      case 34: unreachableMembers.push(reader.string()); break
      case 42: pprof = reader.bytes(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { info, profile, before, unreachableMembers, pprof } as KeptProfileResponse__Output
}

function writeKeptProfilesRequest(writer: WireWriter, message: KeptProfilesRequest): void {
  if (message.untilMs != null && writer.uint64(message.untilMs)) writer.byte(48)
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(40)
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (ProfileKindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(32)
    }
  }
  if (message.allKinds) {
    writer.byte(message.allKinds ? 1 : 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readKeptProfilesRequest(reader: WireReader, end: number): KeptProfilesRequest__Output {
  let namespace = ''
  let target = ''
  let allKinds = false
  let kind: KeptProfilesRequest__Output['kind'] | undefined = 'PROFILE_KIND_UNSPECIFIED'
  let sinceMs = '0'
  let untilMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: allKinds = reader.boolean(); break
      case 32: kind = ProfileKindOf(reader.varint()) as KeptProfilesRequest__Output['kind']; break
      case 40: sinceMs = reader.uint64(); break
      case 48: untilMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, allKinds, kind, sinceMs, untilMs } as KeptProfilesRequest__Output
}

function writeKeptProfilesResponse(writer: WireWriter, message: KeptProfilesResponse): void {
  if (message.more) {
    writer.byte(message.more ? 1 : 0)
    writer.byte(32)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.offBy?.length) {
    writer.string(message.offBy)
    writer.byte(18)
  }
  if (message.profiles) for (let at = message.profiles.length - 1; at >= 0; at--) {
    const item = message.profiles[at] as NonNullable<(typeof message.profiles)[number]>
    const before = writer.size
    writeKeptProfileView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readKeptProfilesResponse(reader: WireReader, end: number): KeptProfilesResponse__Output {
  const profiles: Mutable<KeptProfilesResponse__Output['profiles']> = []
  let offBy = ''
  const unreachableMembers: Mutable<KeptProfilesResponse__Output['unreachableMembers']> = []
  let more = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: profiles.push(readKeptProfileView(reader, reader.inner(end))); break
      case 18: offBy = reader.string(); break
      case 26: unreachableMembers.push(reader.string()); break
      case 32: more = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { profiles, offBy, unreachableMembers, more } as KeptProfilesResponse__Output
}

function writeKeptProfileView(writer: WireWriter, message: KeptProfileView): void {
  if (message.amount != null && message.amount !== 0) {
    writer.double(message.amount)
    writer.byte(73)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(66)
  }
  if (message.problem?.length) {
    writer.string(message.problem)
    writer.byte(58)
  }
  if (message.purpose?.length) {
    writer.string(message.purpose)
    writer.byte(50)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(42)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(32)
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(24)
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readKeptProfileView(reader: WireReader, end: number): KeptProfileView__Output {
  let id = ''
  let instance = ''
  let wallMs = '0'
  let revision = '0'
  let kind = ''
  let purpose = ''
  let problem = ''
  let version = ''
  let amount = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: instance = reader.string(); break
      case 24: wallMs = reader.uint64(); break
      case 32: revision = reader.uint64(); break
      case 42: kind = reader.string(); break
      case 50: purpose = reader.string(); break
      case 58: problem = reader.string(); break
      case 66: version = reader.string(); break
      case 73: amount = reader.double(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, instance, wallMs, revision, kind, purpose, problem, version, amount } as KeptProfileView__Output
}

function writeKeyList(writer: WireWriter, message: KeyList): void {
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(16)
  }
  if (message.first) for (let at = message.first.length - 1; at >= 0; at--) {
    const item = message.first[at] as NonNullable<(typeof message.first)[number]>
    writer.string(item)
    writer.byte(10)
  }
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

function writeKeyReport(writer: WireWriter, message: KeyReport): void {
  if (message.unset != null) {
    const before = writer.size
    writeKeyList(writer, message.unset)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.ignored != null) {
    const before = writer.size
    writeKeyList(writer, message.ignored)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.instances) for (let at = message.instances.length - 1; at >= 0; at--) {
    const item = message.instances[at] as NonNullable<(typeof message.instances)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(24)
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

function writeKvCompactRequest(writer: WireWriter, message: KvCompactRequest): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readKvCompactRequest(reader: WireReader, end: number): KvCompactRequest__Output {
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision } as KvCompactRequest__Output
}

function writeKvCompactResponse(_writer: WireWriter, _message: KvCompactResponse): void {

}

function readKvCompactResponse(reader: WireReader, end: number): KvCompactResponse__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as KvCompactResponse__Output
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

function writeKvTxnRequest(writer: WireWriter, message: KvTxnRequest): void {
  if (message.sequence != null && writer.uint64(message.sequence)) writer.byte(24)
  if (message.sessionId != null && writer.fixed64(message.sessionId)) writer.byte(17)
  if (message.txn != null) {
    const before = writer.size
    writeTxnRequest(writer, message.txn)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readKvTxnRequest(reader: WireReader, end: number): KvTxnRequest__Output {
  let txn: KvTxnRequest__Output['txn'] | undefined = null
  let sessionId = '0'
  let sequence = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: txn = readTxnRequest(reader, reader.inner(end)) as KvTxnRequest__Output['txn']; break
      case 17: sessionId = reader.fixed64(); break
      case 24: sequence = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { txn, sessionId, sequence } as KvTxnRequest__Output
}

function writeKvTxnResponse(writer: WireWriter, message: KvTxnResponse): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.txn != null) {
    const before = writer.size
    writeTxnResponse(writer, message.txn)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readKvTxnResponse(reader: WireReader, end: number): KvTxnResponse__Output {
  let txn: KvTxnResponse__Output['txn'] | undefined = null
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: txn = readTxnResponse(reader, reader.inner(end)) as KvTxnResponse__Output['txn']; break
      case 16: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { txn, revision } as KvTxnResponse__Output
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

function writeLackingParts(writer: WireWriter, message: LackingParts): void {
  if (message.parts?.length) {
    const before = writer.size
    for (const item of message.parts.toReversed()) writer.varint(item >>> 0)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readLackingParts(reader: WireReader, end: number): LackingParts__Output {
  const parts: Mutable<LackingParts__Output['parts']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: parts.push(reader.varint()); break
      case 10: readPacked(reader, reader.inner(end), parts, () => reader.varint()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { parts } as LackingParts__Output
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

function writeLedgerRequest(writer: WireWriter, message: LedgerRequest): void {
  if (message.withLost) {
    writer.byte(message.withLost ? 1 : 0)
    writer.byte(88)
  }
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readLedgerRequest(reader: WireReader, end: number): LedgerRequest__Output {
  let name = ''
  let namespace = ''
  let orOld = false
  let withLost = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: namespace = reader.string(); break
      case 80: orOld = reader.boolean(); break
      case 88: withLost = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, namespace, orOld, withLost } as LedgerRequest__Output
}

function writeLedgerRow(writer: WireWriter, message: LedgerRow): void {
  if (message.taken?.length) {
    writer.string(message.taken)
    writer.varint(178)
  }
  if (message.standing?.length) {
    writer.string(message.standing)
    writer.varint(170)
  }
  if (message.dueUnixMs != null && writer.uint64(message.dueUnixMs)) writer.varint(160)
  if (message.member?.length) {
    writer.string(message.member)
    writer.byte(98)
  }
  if (message.connected) {
    writer.byte(message.connected ? 1 : 0)
    writer.byte(88)
  }
  if (message.current) {
    writer.byte(message.current ? 1 : 0)
    writer.byte(80)
  }
  if (message.atUnixMs != null && writer.uint64(message.atUnixMs)) writer.byte(72)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(66)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (AckStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(56)
    }
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(48)
  if (message.wantedRevision != null && writer.uint64(message.wantedRevision)) writer.byte(40)
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(34)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(26)
  }
  if (message.cluster?.length) {
    writer.string(message.cluster)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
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

function writeLedgerView(writer: WireWriter, message: LedgerView): void {
  if (message.lostWith) for (let at = message.lostWith.length - 1; at >= 0; at--) {
    const item = message.lostWith[at] as NonNullable<(typeof message.lostWith)[number]>
    writer.string(item)
    writer.byte(114)
  }
  if (message.keys) for (let at = message.keys.length - 1; at >= 0; at--) {
    const item = message.keys[at] as NonNullable<(typeof message.keys)[number]>
    const before = writer.size
    writeKeyReport(writer, item)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.unbridged) for (let at = message.unbridged.length - 1; at >= 0; at--) {
    const item = message.unbridged[at] as NonNullable<(typeof message.unbridged)[number]>
    writer.string(item)
    writer.byte(98)
  }
  if (message.joining) {
    writer.varint(message.joining >>> 0)
    writer.byte(88)
  }
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.failed) {
    writer.varint(message.failed >>> 0)
    writer.byte(56)
  }
  if (message.rejected) {
    writer.varint(message.rejected >>> 0)
    writer.byte(48)
  }
  if (message.current) {
    writer.varint(message.current >>> 0)
    writer.byte(40)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(32)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.rows) for (let at = message.rows.length - 1; at >= 0; at--) {
    const item = message.rows[at] as NonNullable<(typeof message.rows)[number]>
    const before = writer.size
    writeLedgerRow(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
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

function writeListConfigsRequest(writer: WireWriter, message: ListConfigsRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.prefix?.length) {
    writer.string(message.prefix)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readListConfigsRequest(reader: WireReader, end: number): ListConfigsRequest__Output {
  let namespace = ''
  let prefix = ''
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: prefix = reader.string(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, prefix, orOld } as ListConfigsRequest__Output
}

function writeListConfigsResponse(writer: WireWriter, message: ListConfigsResponse): void {
  if (message.configs) for (let at = message.configs.length - 1; at >= 0; at--) {
    const item = message.configs[at] as NonNullable<(typeof message.configs)[number]>
    const before = writer.size
    writeConfigSummary(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readListConfigsResponse(reader: WireReader, end: number): ListConfigsResponse__Output {
  const configs: Mutable<ListConfigsResponse__Output['configs']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: configs.push(readConfigSummary(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { configs } as ListConfigsResponse__Output
}

function writeListedNode(writer: WireWriter, message: ListedNode): void {
  if (message.creates) {
    writer.varint(message.creates >>> 0)
    writer.byte(72)
  }
  if (message.aversion != null && writer.int64(message.aversion)) writer.byte(64)
  if (message.ctime != null && writer.uint64(message.ctime)) writer.byte(56)
  if (message.pzxid != null && writer.uint64(message.pzxid)) writer.byte(48)
  if (message.mzxid != null && writer.uint64(message.mzxid)) writer.byte(40)
  if (message.czxid != null && writer.uint64(message.czxid)) writer.byte(32)
  if (message.ephemeral) {
    writer.byte(message.ephemeral ? 1 : 0)
    writer.byte(24)
  }
  if (message.origin?.length) {
    writer.string(message.origin)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readListedNode(reader: WireReader, end: number): ListedNode__Output {
  let path = ''
  let origin = ''
  let ephemeral = false
  let czxid = '0'
  let mzxid = '0'
  let pzxid = '0'
  let ctime = '0'
  let aversion = 0
  let creates = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: origin = reader.string(); break
      case 24: ephemeral = reader.boolean(); break
      case 32: czxid = reader.uint64(); break
      case 40: mzxid = reader.uint64(); break
      case 48: pzxid = reader.uint64(); break
      case 56: ctime = reader.uint64(); break
      case 64: aversion = (reader.varint() | 0); break
      case 72: creates = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, origin, ephemeral, czxid, mzxid, pzxid, ctime, aversion, creates } as ListedNode__Output
}

function writeListMembersRequest(writer: WireWriter, message: ListMembersRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
}

function readListMembersRequest(reader: WireReader, end: number): ListMembersRequest__Output {
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { orOld } as ListMembersRequest__Output
}

function writeListNodesRequest(writer: WireWriter, message: ListNodesRequest): void {
  if (message.after?.length) {
    writer.string(message.after)
    writer.byte(18)
  }
  if (message.root?.length) {
    writer.string(message.root)
    writer.byte(10)
  }
}

function readListNodesRequest(reader: WireReader, end: number): ListNodesRequest__Output {
  let root = ''
  let after = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: root = reader.string(); break
      case 18: after = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { root, after } as ListNodesRequest__Output
}

function writeListNodesResponse(writer: WireWriter, message: ListNodesResponse): void {
  if (message.nodes) for (let at = message.nodes.length - 1; at >= 0; at--) {
    const item = message.nodes[at] as NonNullable<(typeof message.nodes)[number]>
    const before = writer.size
    writeListedNode(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readListNodesResponse(reader: WireReader, end: number): ListNodesResponse__Output {
  const nodes: Mutable<ListNodesResponse__Output['nodes']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: nodes.push(readListedNode(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { nodes } as ListNodesResponse__Output
}

function writeListProcessesRequest(writer: WireWriter, message: ListProcessesRequest): void {
  if (message.withoutSession) {
    writer.byte(message.withoutSession ? 1 : 0)
    writer.byte(56)
  }
  if (message.withReaders) {
    writer.byte(message.withReaders ? 1 : 0)
    writer.byte(48)
  }
  if (message.withAgentUsage) {
    writer.byte(message.withAgentUsage ? 1 : 0)
    writer.byte(40)
  }
  if (message.sessionsOnly) {
    writer.byte(message.sessionsOnly ? 1 : 0)
    writer.byte(32)
  }
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readListProcessesRequest(reader: WireReader, end: number): ListProcessesRequest__Output {
  let namespace = ''
  let target = ''
  let orOld = false
  let sessionsOnly = false
  let withAgentUsage = false
  let withReaders = false
  let withoutSession = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: orOld = reader.boolean(); break
      case 32: sessionsOnly = reader.boolean(); break
      case 40: withAgentUsage = reader.boolean(); break
      case 48: withReaders = reader.boolean(); break
      case 56: withoutSession = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, orOld, sessionsOnly, withAgentUsage, withReaders, withoutSession } as ListProcessesRequest__Output
}

function writeListSecretsRequest(writer: WireWriter, message: ListSecretsRequest): void {
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readListSecretsRequest(reader: WireReader, end: number): ListSecretsRequest__Output {
  let namespace = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace } as ListSecretsRequest__Output
}

function writeListSecretsResponse(writer: WireWriter, message: ListSecretsResponse): void {
  if (message.sealsWith?.length) {
    writer.string(message.sealsWith)
    writer.byte(18)
  }
  if (message.secrets) for (let at = message.secrets.length - 1; at >= 0; at--) {
    const item = message.secrets[at] as NonNullable<(typeof message.secrets)[number]>
    const before = writer.size
    writeSecretSummary(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readListSecretsResponse(reader: WireReader, end: number): ListSecretsResponse__Output {
  const secrets: Mutable<ListSecretsResponse__Output['secrets']> = []
  let sealsWith = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: secrets.push(readSecretSummary(reader, reader.inner(end))); break
      case 18: sealsWith = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { secrets, sealsWith } as ListSecretsResponse__Output
}

function writeListTokensRequest(_writer: WireWriter, _message: ListTokensRequest): void {

}

function readListTokensRequest(reader: WireReader, end: number): ListTokensRequest__Output {

  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {

      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return {  } as ListTokensRequest__Output
}

function writeListTokensResponse(writer: WireWriter, message: ListTokensResponse): void {
  if (message.tokens) for (let at = message.tokens.length - 1; at >= 0; at--) {
    const item = message.tokens[at] as NonNullable<(typeof message.tokens)[number]>
    const before = writer.size
    writeTokenView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readListTokensResponse(reader: WireReader, end: number): ListTokensResponse__Output {
  const tokens: Mutable<ListTokensResponse__Output['tokens']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: tokens.push(readTokenView(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { tokens } as ListTokensResponse__Output
}

function writeLiveFile(writer: WireWriter, message: LiveFile): void {
  if (message.format?.length) {
    writer.string(message.format)
    writer.byte(58)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(50)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(40)
  if (message.config?.length) {
    writer.string(message.config)
    writer.byte(34)
  }
  if (message.last) {
    writer.byte(message.last ? 1 : 0)
    writer.byte(24)
  }
  if (message.bytes?.length) {
    writer.bytes(message.bytes)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readLiveFile(reader: WireReader, end: number): LiveFile__Output {
  let path = ''
  let bytes: Buffer = noBytes
  let last = false
  let config = ''
  let revision = '0'
  let source = ''
  let format = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: bytes = reader.bytes(); break
      case 24: last = reader.boolean(); break
      case 34: config = reader.string(); break
      case 40: revision = reader.uint64(); break
      case 50: source = reader.string(); break
      case 58: format = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, bytes, last, config, revision, source, format } as LiveFile__Output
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

function writeLogsRequest(writer: WireWriter, message: LogsRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.cursor?.length) {
    writer.string(message.cursor)
    writer.byte(34)
  }
  if (message.lines) {
    writer.varint(message.lines >>> 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readLogsRequest(reader: WireReader, end: number): LogsRequest__Output {
  let namespace = ''
  let target = ''
  let lines = 0
  let cursor = ''
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: lines = reader.varint(); break
      case 34: cursor = reader.string(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, lines, cursor, orOld } as LogsRequest__Output
}

function writeLogsResponse(writer: WireWriter, message: LogsResponse): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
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

function readLogsResponse(reader: WireReader, end: number): LogsResponse__Output {
  let text: Buffer = noBytes
  let cursor = ''
  let more = false
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: text = reader.bytes(); break
      case 18: cursor = reader.string(); break
      case 24: more = reader.boolean(); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { text, cursor, more, oldSinceMs } as LogsResponse__Output
}

function writeLostEdit(writer: WireWriter, message: LostEdit): void {
  if (message.parts) for (let at = message.parts.length - 1; at >= 0; at--) {
    const item = message.parts[at] as NonNullable<(typeof message.parts)[number]>
    const before = writer.size
    writeCountedPiece(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.lines) for (let at = message.lines.length - 1; at >= 0; at--) {
    const item = message.lines[at] as NonNullable<(typeof message.lines)[number]>
    const before = writer.size
    writeCountedPiece(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.fate?.length) {
    writer.string(message.fate)
    writer.byte(18)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(10)
  }
}

function readLostEdit(reader: WireReader, end: number): LostEdit__Output {
  let path = ''
  let fate = ''
  const lines: Mutable<LostEdit__Output['lines']> = []
  const parts: Mutable<LostEdit__Output['parts']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: path = reader.string(); break
      case 18: fate = reader.string(); break
      case 26: lines.push(readCountedPiece(reader, reader.inner(end))); break
      case 34: parts.push(readCountedPiece(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { path, fate, lines, parts } as LostEdit__Output
}

function writeMemberPort(writer: WireWriter, message: MemberPort): void {
  if (message.timeoutMsMax) {
    writer.varint(message.timeoutMsMax >>> 0)
    writer.byte(32)
  }
  if (message.timeoutMsMin) {
    writer.varint(message.timeoutMsMin >>> 0)
    writer.byte(24)
  }
  if (message.requestBytesMax) {
    writer.varint(message.requestBytesMax >>> 0)
    writer.byte(16)
  }
  if (message.member?.length) {
    writer.string(message.member)
    writer.byte(10)
  }
}

function readMemberPort(reader: WireReader, end: number): MemberPort__Output {
  let member = ''
  let requestBytesMax = 0
  let timeoutMsMin = 0
  let timeoutMsMax = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: member = reader.string(); break
      case 16: requestBytesMax = reader.varint(); break
      case 24: timeoutMsMin = reader.varint(); break
      case 32: timeoutMsMax = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { member, requestBytesMax, timeoutMsMin, timeoutMsMax } as MemberPort__Output
}

function writeMembersResponse(writer: WireWriter, message: MembersResponse): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(26)
  }
  if (message.members) for (let at = message.members.length - 1; at >= 0; at--) {
    const item = message.members[at] as NonNullable<(typeof message.members)[number]>
    const before = writer.size
    writeMemberStatus(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.memberId != null && writer.fixed64(message.memberId)) writer.byte(9)
}

function readMembersResponse(reader: WireReader, end: number): MembersResponse__Output {
  let memberId = '0'
  const members: Mutable<MembersResponse__Output['members']> = []
  let clusterId = ''
  let oldSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: memberId = reader.fixed64(); break
      case 18: members.push(readMemberStatus(reader, reader.inner(end))); break
      case 26: clusterId = reader.string(); break
      case 80: oldSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { memberId, members, clusterId, oldSinceMs } as MembersResponse__Output
}

function writeMemberStatus(writer: WireWriter, message: MemberStatus): void {
  if (message.silentSinceMs != null && writer.uint64(message.silentSinceMs)) writer.varint(480)
  if (message.replication?.length) {
    writer.string(message.replication)
    writer.byte(98)
  }
  if (message.lag != null && writer.uint64(message.lag)) writer.byte(88)
  if (message.match != null && writer.uint64(message.match)) writer.byte(80)
  if (message.wanted?.length) {
    writer.string(message.wanted)
    writer.byte(74)
  }
  if (message.active) {
    writer.byte(message.active ? 1 : 0)
    writer.byte(64)
  }
  if (message.joined) {
    writer.byte(message.joined ? 1 : 0)
    writer.byte(56)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(50)
  }
  if (message.clients) for (let at = message.clients.length - 1; at >= 0; at--) {
    const item = message.clients[at] as NonNullable<(typeof message.clients)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.peer?.length) {
    writer.string(message.peer)
    writer.byte(34)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.id != null && writer.fixed64(message.id)) writer.byte(9)
}

function readMemberStatus(reader: WireReader, end: number): MemberStatus__Output {
  let id = '0'
  let name = ''
  let role = ''
  let peer = ''
  const clients: Mutable<MemberStatus__Output['clients']> = []
  let version = ''
  let joined = false
  let active = false
  let wanted = ''
  let match = '0'
  let lag = '0'
  let replication = ''
  let silentSinceMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 9: id = reader.fixed64(); break
      case 18: name = reader.string(); break
      case 26: role = reader.string(); break
      case 34: peer = reader.string(); break
      case 42: clients.push(reader.string()); break
      case 50: version = reader.string(); break
      case 56: joined = reader.boolean(); break
      case 64: active = reader.boolean(); break
      case 74: wanted = reader.string(); break
      case 80: match = reader.uint64(); break
      case 88: lag = reader.uint64(); break
      case 98: replication = reader.string(); break
      case 480: silentSinceMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, name, role, peer, clients, version, joined, active, wanted, match, lag, replication, silentSinceMs } as MemberStatus__Output
}

function writeMergeProfilesRequest(writer: WireWriter, message: MergeProfilesRequest): void {
  if (message.withPprof) {
    writer.byte(message.withPprof ? 1 : 0)
    writer.byte(56)
  }
  if (message.beforeRevision != null && writer.uint64(message.beforeRevision)) writer.byte(48)
  if (message.untilMs != null && writer.uint64(message.untilMs)) writer.byte(40)
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(32)
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (ProfileKindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(24)
    }
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readMergeProfilesRequest(reader: WireReader, end: number): MergeProfilesRequest__Output {
  let namespace = ''
  let target = ''
  let kind: MergeProfilesRequest__Output['kind'] | undefined = 'PROFILE_KIND_UNSPECIFIED'
  let sinceMs = '0'
  let untilMs = '0'
  let beforeRevision = '0'
  let withPprof = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: kind = ProfileKindOf(reader.varint()) as MergeProfilesRequest__Output['kind']; break
      case 32: sinceMs = reader.uint64(); break
      case 40: untilMs = reader.uint64(); break
      case 48: beforeRevision = reader.uint64(); break
      case 56: withPprof = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, kind, sinceMs, untilMs, beforeRevision, withPprof } as MergeProfilesRequest__Output
}

function writeMergeProfilesResponse(writer: WireWriter, message: MergeProfilesResponse): void {
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(74)
  }
  if (message.unreadable) {
    writer.varint(message.unreadable >>> 0)
    writer.byte(64)
  }
  if (message.ofOtherLanguage) {
    writer.varint(message.ofOtherLanguage >>> 0)
    writer.byte(56)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(48)
  }
  if (message.kept) {
    writer.varint(message.kept >>> 0)
    writer.byte(40)
  }
  if (message.merged) for (let at = message.merged.length - 1; at >= 0; at--) {
    const item = message.merged[at] as NonNullable<(typeof message.merged)[number]>
    const before = writer.size
    writeKeptProfileView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.pprof?.length) {
    writer.bytes(message.pprof)
    writer.byte(26)
  }
  if (message.before) for (let at = message.before.length - 1; at >= 0; at--) {
    const item = message.before[at] as NonNullable<(typeof message.before)[number]>
    const before = writer.size
    writeProcessProfile(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.profile?.length) {
    writer.bytes(message.profile)
    writer.byte(10)
  }
}

function readMergeProfilesResponse(reader: WireReader, end: number): MergeProfilesResponse__Output {
  let profile: Buffer = noBytes
  const before: Mutable<MergeProfilesResponse__Output['before']> = []
  let pprof: Buffer = noBytes
  const merged: Mutable<MergeProfilesResponse__Output['merged']> = []
  let kept = 0
  let processes = 0
  let ofOtherLanguage = 0
  let unreadable = 0
  const unreachableMembers: Mutable<MergeProfilesResponse__Output['unreachableMembers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: profile = reader.bytes(); break
      case 18: before.push(readProcessProfile(reader, reader.inner(end))); break
      case 26: pprof = reader.bytes(); break
      case 34: merged.push(readKeptProfileView(reader, reader.inner(end))); break
      case 40: kept = reader.varint(); break
      case 48: processes = reader.varint(); break
      case 56: ofOtherLanguage = reader.varint(); break
      case 64: unreadable = reader.varint(); break
      case 74: unreachableMembers.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { profile, before, pprof, merged, kept, processes, ofOtherLanguage, unreadable, unreachableMembers } as MergeProfilesResponse__Output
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

function writeNodeAclEntry(writer: WireWriter, message: NodeAclEntry): void {
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(26)
  }
  if (message.scheme?.length) {
    writer.string(message.scheme)
    writer.byte(18)
  }
  if (message.permissions != null && writer.int64(message.permissions)) writer.byte(8)
}

function readNodeAclEntry(reader: WireReader, end: number): NodeAclEntry__Output {
  let permissions = 0
  let scheme = ''
  let id = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: permissions = (reader.varint() | 0); break
      case 18: scheme = reader.string(); break
      case 26: id = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { permissions, scheme, id } as NodeAclEntry__Output
}

function writeOfferStackRequest(writer: WireWriter, message: OfferStackRequest): void {
  if (message.error?.length) {
    writer.string(message.error)
    writer.byte(66)
  }
  if (message.frames) for (let at = message.frames.length - 1; at >= 0; at--) {
    const item = message.frames[at] as NonNullable<(typeof message.frames)[number]>
    const before = writer.size
    writeStackFrame(writer, item)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(50)
  }
  if (message.blockedMs != null && writer.uint64(message.blockedMs)) writer.byte(40)
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(32)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(26)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readOfferStackRequest(reader: WireReader, end: number): OfferStackRequest__Output {
  let namespace = ''
  let instance = ''
  let host = ''
  let pid = 0
  let blockedMs = '0'
  let id = ''
  const frames: Mutable<OfferStackRequest__Output['frames']> = []
  let error = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: instance = reader.string(); break
      case 26: host = reader.string(); break
      case 32: pid = reader.varint(); break
      case 40: blockedMs = reader.uint64(); break
      case 50: id = reader.string(); break
      case 58: frames.push(readStackFrame(reader, reader.inner(end))); break
      case 66: error = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, instance, host, pid, blockedMs, id, frames, error } as OfferStackRequest__Output
}

function writeOfferStackResponse(writer: WireWriter, message: OfferStackResponse): void {
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readOfferStackResponse(reader: WireReader, end: number): OfferStackResponse__Output {
  let id = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id } as OfferStackResponse__Output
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

function writeOpenSubtreeRequest(writer: WireWriter, message: OpenSubtreeRequest): void {
  if (message.prefix?.length) {
    writer.string(message.prefix)
    writer.byte(58)
  }
  if (message.sourceZxid != null && writer.uint64(message.sourceZxid)) writer.byte(48)
  if (message.discarded) {
    writer.varint(message.discarded >>> 0)
    writer.byte(40)
  }
  if (message.nodes) {
    writer.varint(message.nodes >>> 0)
    writer.byte(32)
  }
  if (message.aborted) {
    writer.byte(message.aborted ? 1 : 0)
    writer.byte(24)
  }
  if (message.run?.length) {
    writer.string(message.run)
    writer.byte(18)
  }
  if (message.root?.length) {
    writer.string(message.root)
    writer.byte(10)
  }
}

function readOpenSubtreeRequest(reader: WireReader, end: number): OpenSubtreeRequest__Output {
  let root = ''
  let run = ''
  let aborted = false
  let nodes = 0
  let discarded = 0
  let sourceZxid = '0'
  let prefix = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: root = reader.string(); break
      case 18: run = reader.string(); break
      case 24: aborted = reader.boolean(); break
      case 32: nodes = reader.varint(); break
      case 40: discarded = reader.varint(); break
      case 48: sourceZxid = reader.uint64(); break
      case 58: prefix = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { root, run, aborted, nodes, discarded, sourceZxid, prefix } as OpenSubtreeRequest__Output
}

function writeOpenSubtreeResponse(writer: WireWriter, message: OpenSubtreeResponse): void {
  if (message.stillClosed) {
    writer.byte(message.stillClosed ? 1 : 0)
    writer.byte(16)
  }
  if (message.zxid != null && writer.uint64(message.zxid)) writer.byte(8)
}

function readOpenSubtreeResponse(reader: WireReader, end: number): OpenSubtreeResponse__Output {
  let zxid = '0'
  let stillClosed = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: zxid = reader.uint64(); break
      case 16: stillClosed = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { zxid, stillClosed } as OpenSubtreeResponse__Output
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

function writeOtherProfile(writer: WireWriter, message: OtherProfile): void {
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readOtherProfile(reader: WireReader, end: number): OtherProfile__Output {
  let kind = ''
  let id = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: id = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, id } as OtherProfile__Output
}

function writeParkedSet(writer: WireWriter, message: ParkedSet): void {
  if (message.guards) for (let at = message.guards.length - 1; at >= 0; at--) {
    const item = message.guards[at] as NonNullable<(typeof message.guards)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readParkedSet(reader: WireReader, end: number): ParkedSet__Output {
  let id = ''
  const guards: Mutable<ParkedSet__Output['guards']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: guards.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, guards } as ParkedSet__Output
}

function writePathChange(writer: WireWriter, message: PathChange): void {
  if (message.afterJson?.length) {
    writer.string(message.afterJson)
    writer.byte(26)
  }
  if (message.beforeJson?.length) {
    writer.string(message.beforeJson)
    writer.byte(18)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(10)
  }
}

function readPathChange(reader: WireReader, end: number): PathChange__Output {
  let pointer = ''
  let beforeJson = ''
  let afterJson = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: pointer = reader.string(); break
      case 18: beforeJson = reader.string(); break
      case 26: afterJson = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { pointer, beforeJson, afterJson } as PathChange__Output
}

function writePauseRolloutRequest(writer: WireWriter, message: PauseRolloutRequest): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.paused) {
    writer.byte(message.paused ? 1 : 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readPauseRolloutRequest(reader: WireReader, end: number): PauseRolloutRequest__Output {
  let namespace = ''
  let target = ''
  let paused = false
  let author = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: paused = reader.boolean(); break
      case 34: author = reader.string(); break
      case 42: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, paused, author, reason } as PauseRolloutRequest__Output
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

function writePendingRequest(writer: WireWriter, message: PendingRequest): void {
  if (message.wholeDiff) {
    writer.byte(message.wholeDiff ? 1 : 0)
    writer.varint(480)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readPendingRequest(reader: WireReader, end: number): PendingRequest__Output {
  let namespace = ''
  let id = ''
  let wholeDiff = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: id = reader.string(); break
      case 480: wholeDiff = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, id, wholeDiff } as PendingRequest__Output
}

function writePendingResponse(writer: WireWriter, message: PendingResponse): void {
  if (message.sets) for (let at = message.sets.length - 1; at >= 0; at--) {
    const item = message.sets[at] as NonNullable<(typeof message.sets)[number]>
    const before = writer.size
    writePendingSet(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readPendingResponse(reader: WireReader, end: number): PendingResponse__Output {
  const sets: Mutable<PendingResponse__Output['sets']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: sets.push(readPendingSet(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sets } as PendingResponse__Output
}

function writePendingSet(writer: WireWriter, message: PendingSet): void {
  if (message.filesDigest?.length) {
    writer.string(message.filesDigest)
    writer.varint(146)
  }
  if (message.touches != null) {
    const before = writer.size
    writeProcessTouches(writer, message.touches)
    writer.varint(writer.size - before)
    writer.varint(138)
  }
  if (message.lacksSecrets) for (let at = message.lacksSecrets.length - 1; at >= 0; at--) {
    const item = message.lacksSecrets[at] as NonNullable<(typeof message.lacksSecrets)[number]>
    writer.string(item)
    writer.varint(130)
  }
  if (message.rejectedReason?.length) {
    writer.string(message.rejectedReason)
    writer.byte(122)
  }
  if (message.rejectedBy?.length) {
    writer.string(message.rejectedBy)
    writer.byte(114)
  }
  if (message.stale) {
    writer.byte(message.stale ? 1 : 0)
    writer.byte(104)
  }
  if (message.deltas) for (let at = message.deltas.length - 1; at >= 0; at--) {
    const item = message.deltas[at] as NonNullable<(typeof message.deltas)[number]>
    const before = writer.size
    writeConfigDelta(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.changes) {
    writer.varint(message.changes >>> 0)
    writer.byte(88)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(82)
  }
  if (message.guards) for (let at = message.guards.length - 1; at >= 0; at--) {
    const item = message.guards[at] as NonNullable<(typeof message.guards)[number]>
    const before = writer.size
    writeGuardView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.expiresMs != null && writer.uint64(message.expiresMs)) writer.byte(64)
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(56)
  if (message.gitCommit?.length) {
    writer.string(message.gitCommit)
    writer.byte(50)
  }
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(42)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readPendingSet(reader: WireReader, end: number): PendingSet__Output {
  let id = ''
  let source = ''
  let author = ''
  let reason = ''
  let action = ''
  let gitCommit = ''
  let wallMs = '0'
  let expiresMs = '0'
  const guards: Mutable<PendingSet__Output['guards']> = []
  const names: Mutable<PendingSet__Output['names']> = []
  let changes = 0
  const deltas: Mutable<PendingSet__Output['deltas']> = []
  let stale = false
  let rejectedBy = ''
  let rejectedReason = ''
  const lacksSecrets: Mutable<PendingSet__Output['lacksSecrets']> = []
  let touches: PendingSet__Output['touches'] | undefined = null
  let filesDigest = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: source = reader.string(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      case 42: action = reader.string(); break
      case 50: gitCommit = reader.string(); break
      case 56: wallMs = reader.uint64(); break
      case 64: expiresMs = reader.uint64(); break
      case 74: guards.push(readGuardView(reader, reader.inner(end))); break
      case 82: names.push(reader.string()); break
      case 88: changes = reader.varint(); break
      case 98: deltas.push(readConfigDelta(reader, reader.inner(end))); break
      case 104: stale = reader.boolean(); break
      case 114: rejectedBy = reader.string(); break
      case 122: rejectedReason = reader.string(); break
      case 130: lacksSecrets.push(reader.string()); break
      case 138: touches = readProcessTouches(reader, reader.inner(end)) as PendingSet__Output['touches']; break
      case 146: filesDigest = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, source, author, reason, action, gitCommit, wallMs, expiresMs, guards, names, changes, deltas, stale, rejectedBy, rejectedReason, lacksSecrets, touches, filesDigest } as PendingSet__Output
}

function writePlacementsRequest(writer: WireWriter, message: PlacementsRequest): void {
  if (message.after?.length) {
    writer.string(message.after)
    writer.byte(34)
  }
  if (message.withUsage) {
    writer.byte(message.withUsage ? 1 : 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readPlacementsRequest(reader: WireReader, end: number): PlacementsRequest__Output {
  let namespace = ''
  let target = ''
  let withUsage = false
  let after = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: withUsage = reader.boolean(); break
      case 34: after = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, withUsage, after } as PlacementsRequest__Output
}

function writePlacementsResponse(writer: WireWriter, message: PlacementsResponse): void {
  if (message.next?.length) {
    writer.string(message.next)
    writer.byte(18)
  }
  if (message.placements) for (let at = message.placements.length - 1; at >= 0; at--) {
    const item = message.placements[at] as NonNullable<(typeof message.placements)[number]>
    const before = writer.size
    writePlacementView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readPlacementsResponse(reader: WireReader, end: number): PlacementsResponse__Output {
  const placements: Mutable<PlacementsResponse__Output['placements']> = []
  let next = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: placements.push(readPlacementView(reader, reader.inner(end))); break
      case 18: next = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { placements, next } as PlacementsResponse__Output
}

function writePlacementUsage(writer: WireWriter, message: PlacementUsage): void {
  if (message.descriptors) {
    writer.varint(message.descriptors >>> 0)
    writer.byte(24)
  }
  if (message.rssBytes != null && writer.uint64(message.rssBytes)) writer.byte(16)
  if (message.cpu) {
    writer.varint(message.cpu >>> 0)
    writer.byte(8)
  }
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

function writePlacementView(writer: WireWriter, message: PlacementView): void {
  if (message.dataHost?.length) {
    writer.string(message.dataHost)
    writer.varint(162)
  }
  if (message.usage != null) {
    const before = writer.size
    writePlacementUsage(writer, message.usage)
    writer.varint(writer.size - before)
    writer.byte(122)
  }
  if (message.addresses) for (const [key, item] of Object.entries(message.addresses).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(114)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.exits) for (let at = message.exits.length - 1; at >= 0; at--) {
    const item = message.exits[at] as NonNullable<(typeof message.exits)[number]>
    const before = writer.size
    writeExitView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.restarts) {
    writer.varint(message.restarts >>> 0)
    writer.byte(88)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(82)
  }
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(72)
  }
  if (message.restartDue) {
    writer.byte(message.restartDue ? 1 : 0)
    writer.byte(64)
  }
  if (message.up) {
    writer.byte(message.up ? 1 : 0)
    writer.byte(56)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(40)
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(34)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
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

function writePlanGuard(writer: WireWriter, message: PlanGuard): void {
  if (message.message?.length) {
    writer.string(message.message)
    writer.byte(18)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(10)
  }
}

function readPlanGuard(reader: WireReader, end: number): PlanGuard__Output {
  let kind = ''
  let message = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: message = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, message } as PlanGuard__Output
}

function writePlanHold(writer: WireWriter, message: PlanHold): void {
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(32)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readPlanHold(reader: WireReader, end: number): PlanHold__Output {
  let name = ''
  let author = ''
  let reason = ''
  let wallMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: author = reader.string(); break
      case 26: reason = reader.string(); break
      case 32: wallMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, author, reason, wallMs } as PlanHold__Output
}

function writePlannedConfig(writer: WireWriter, message: PlannedConfig): void {
  if (message.diff != null) {
    const before = writer.size
    writeDifference(writer, message.diff)
    writer.varint(writer.size - before)
    writer.varint(482)
  }
  if (message.toRevision != null && writer.uint64(message.toRevision)) writer.byte(104)
  if (message.types) for (let at = message.types.length - 1; at >= 0; at--) {
    const item = message.types[at] as NonNullable<(typeof message.types)[number]>
    const before = writer.size
    writeTypeChange(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.outcomesTotal) {
    writer.varint(message.outcomesTotal >>> 0)
    writer.byte(88)
  }
  if (message.outcomes) for (let at = message.outcomes.length - 1; at >= 0; at--) {
    const item = message.outcomes[at] as NonNullable<(typeof message.outcomes)[number]>
    const before = writer.size
    writePlannedOutcome(writer, item)
    writer.varint(writer.size - before)
    writer.byte(82)
  }
  if (message.affected) {
    writer.varint(message.affected >>> 0)
    writer.byte(72)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(64)
  }
  if (message.hasSchema) {
    writer.byte(message.hasSchema ? 1 : 0)
    writer.byte(56)
  }
  if (message.nobody) {
    writer.byte(message.nobody ? 1 : 0)
    writer.byte(48)
  }
  if (message.audience) for (const [key, item] of Object.entries(message.audience).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.digest?.length) {
    writer.string(message.digest)
    writer.byte(34)
  }
  if (message.fromRevision != null && writer.uint64(message.fromRevision)) writer.byte(24)
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readPlannedConfig(reader: WireReader, end: number): PlannedConfig__Output {
  let name = ''
  let kind = ''
  let fromRevision = '0'
  let digest = ''
  const audience: Mutable<PlannedConfig__Output['audience']> = {}
  let nobody = false
  let hasSchema = false
  let processes = 0
  let affected = 0
  const outcomes: Mutable<PlannedConfig__Output['outcomes']> = []
  let outcomesTotal = 0
  const types: Mutable<PlannedConfig__Output['types']> = []
  let toRevision = '0'
  let diff: PlannedConfig__Output['diff'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: kind = reader.string(); break
      case 24: fromRevision = reader.uint64(); break
      case 34: digest = reader.string(); break
      case 42: readEntry(reader, reader.inner(end), audience); break
      case 48: nobody = reader.boolean(); break
      case 56: hasSchema = reader.boolean(); break
      case 64: processes = reader.varint(); break
      case 72: affected = reader.varint(); break
      case 82: outcomes.push(readPlannedOutcome(reader, reader.inner(end))); break
      case 88: outcomesTotal = reader.varint(); break
      case 98: types.push(readTypeChange(reader, reader.inner(end))); break
      case 104: toRevision = reader.uint64(); break
      case 482: diff = readDifference(reader, reader.inner(end)) as PlannedConfig__Output['diff']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, kind, fromRevision, digest, audience, nobody, hasSchema, processes, affected, outcomes, outcomesTotal, types, toRevision, diff } as PlannedConfig__Output
}

function writePlannedName(writer: WireWriter, message: PlannedName): void {
  if (message.digest?.length) {
    writer.string(message.digest)
    writer.byte(26)
  }
  if (message.fromRevision != null && writer.uint64(message.fromRevision)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readPlannedName(reader: WireReader, end: number): PlannedName__Output {
  let name = ''
  let fromRevision = '0'
  let digest = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: fromRevision = reader.uint64(); break
      case 26: digest = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, fromRevision, digest } as PlannedName__Output
}

function writePlannedOutcome(writer: WireWriter, message: PlannedOutcome): void {
  if (message.diff != null) {
    const before = writer.size
    writeDifference(writer, message.diff)
    writer.varint(writer.size - before)
    writer.varint(482)
  }
  if (message.instances) for (let at = message.instances.length - 1; at >= 0; at--) {
    const item = message.instances[at] as NonNullable<(typeof message.instances)[number]>
    writer.string(item)
    writer.byte(90)
  }
  if (message.unknown) {
    writer.varint(message.unknown >>> 0)
    writer.byte(80)
  }
  if (message.away) {
    writer.varint(message.away >>> 0)
    writer.byte(72)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(64)
  }
  if (message.pathsTotal) {
    writer.varint(message.pathsTotal >>> 0)
    writer.byte(56)
  }
  if (message.paths) for (let at = message.paths.length - 1; at >= 0; at--) {
    const item = message.paths[at] as NonNullable<(typeof message.paths)[number]>
    const before = writer.size
    writePathChange(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.changed) {
    writer.byte(message.changed ? 1 : 0)
    writer.byte(40)
  }
  if (message.hasValue) {
    writer.byte(message.hasValue ? 1 : 0)
    writer.byte(32)
  }
  if (message.hadValue) {
    writer.byte(message.hadValue ? 1 : 0)
    writer.byte(24)
  }
  if (message.overlaysBefore) for (let at = message.overlaysBefore.length - 1; at >= 0; at--) {
    const item = message.overlaysBefore[at] as NonNullable<(typeof message.overlaysBefore)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.overlays) for (let at = message.overlays.length - 1; at >= 0; at--) {
    const item = message.overlays[at] as NonNullable<(typeof message.overlays)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readPlannedOutcome(reader: WireReader, end: number): PlannedOutcome__Output {
  const overlays: Mutable<PlannedOutcome__Output['overlays']> = []
  const overlaysBefore: Mutable<PlannedOutcome__Output['overlaysBefore']> = []
  let hadValue = false
  let hasValue = false
  let changed = false
  const paths: Mutable<PlannedOutcome__Output['paths']> = []
  let pathsTotal = 0
  let processes = 0
  let away = 0
  let unknown = 0
  const instances: Mutable<PlannedOutcome__Output['instances']> = []
  let diff: PlannedOutcome__Output['diff'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: overlays.push(reader.string()); break
      case 18: overlaysBefore.push(reader.string()); break
      case 24: hadValue = reader.boolean(); break
      case 32: hasValue = reader.boolean(); break
      case 40: changed = reader.boolean(); break
      case 50: paths.push(readPathChange(reader, reader.inner(end))); break
      case 56: pathsTotal = reader.varint(); break
      case 64: processes = reader.varint(); break
      case 72: away = reader.varint(); break
      case 80: unknown = reader.varint(); break
      case 90: instances.push(reader.string()); break
      case 482: diff = readDifference(reader, reader.inner(end)) as PlannedOutcome__Output['diff']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { overlays, overlaysBefore, hadValue, hasValue, changed, paths, pathsTotal, processes, away, unknown, instances, diff } as PlannedOutcome__Output
}

function writePlannedRollout(writer: WireWriter, message: PlannedRollout): void {
  if (message.estimateMs != null && writer.uint64(message.estimateMs)) writer.byte(48)
  if (message.restartsAtOnce) {
    writer.varint(message.restartsAtOnce >>> 0)
    writer.byte(40)
  }
  if (message.restarts) {
    writer.varint(message.restarts >>> 0)
    writer.byte(32)
  }
  if (message.watchMs) {
    writer.varint(message.watchMs >>> 0)
    writer.byte(24)
  }
  if (message.steps) for (let at = message.steps.length - 1; at >= 0; at--) {
    const item = message.steps[at] as NonNullable<(typeof message.steps)[number]>
    const before = writer.size
    writePlannedStep(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readPlannedRollout(reader: WireReader, end: number): PlannedRollout__Output {
  let role = ''
  const steps: Mutable<PlannedRollout__Output['steps']> = []
  let watchMs = 0
  let restarts = 0
  let restartsAtOnce = 0
  let estimateMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: steps.push(readPlannedStep(reader, reader.inner(end))); break
      case 24: watchMs = reader.varint(); break
      case 32: restarts = reader.varint(); break
      case 40: restartsAtOnce = reader.varint(); break
      case 48: estimateMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, steps, watchMs, restarts, restartsAtOnce, estimateMs } as PlannedRollout__Output
}

function writePlannedStep(writer: WireWriter, message: PlannedStep): void {
  if (message.instances) for (let at = message.instances.length - 1; at >= 0; at--) {
    const item = message.instances[at] as NonNullable<(typeof message.instances)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readPlannedStep(reader: WireReader, end: number): PlannedStep__Output {
  const instances: Mutable<PlannedStep__Output['instances']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instances.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instances } as PlannedStep__Output
}

function writePlannedWatch(writer: WireWriter, message: PlannedWatch): void {
  if (message.goesBack) {
    writer.byte(message.goesBack ? 1 : 0)
    writer.byte(16)
  }
  if (message.watchMs) {
    writer.varint(message.watchMs >>> 0)
    writer.byte(8)
  }
}

function readPlannedWatch(reader: WireReader, end: number): PlannedWatch__Output {
  let watchMs = 0
  let goesBack = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: watchMs = reader.varint(); break
      case 16: goesBack = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { watchMs, goesBack } as PlannedWatch__Output
}

function writePlanPiece(writer: WireWriter, message: PlanPiece): void {
  if (message.lacking != null) {
    const before = writer.size
    writeLackingParts(writer, message.lacking)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.config != null) {
    const before = writer.size
    writePlannedConfig(writer, message.config)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.summary != null) {
    const before = writer.size
    writePlanSummary(writer, message.summary)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readPlanPiece(reader: WireReader, end: number): PlanPiece__Output {
  let summary: PlanPiece__Output['summary'] | undefined = undefined
  let config: PlanPiece__Output['config'] | undefined = undefined
  let lacking: PlanPiece__Output['lacking'] | undefined = undefined
  let kind: PlanPiece__Output['kind'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: summary = readPlanSummary(reader, reader.inner(end)) as PlanPiece__Output['summary']; kind = 'summary'; break
      case 18: config = readPlannedConfig(reader, reader.inner(end)) as PlanPiece__Output['config']; kind = 'config'; break
      case 26: lacking = readLackingParts(reader, reader.inner(end)) as PlanPiece__Output['lacking']; kind = 'lacking'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { summary, config, lacking, kind } as PlanPiece__Output
}

function writePlanSecretRequest(writer: WireWriter, message: PlanSecretRequest): void {
  if (message.now) {
    writer.byte(message.now ? 1 : 0)
    writer.byte(48)
  }
  if (message.rollout) {
    writer.byte(message.rollout ? 1 : 0)
    writer.byte(40)
  }
  if (message.mustExist) {
    writer.byte(message.mustExist ? 1 : 0)
    writer.byte(32)
  }
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readPlanSecretRequest(reader: WireReader, end: number): PlanSecretRequest__Output {
  let namespace = ''
  let name = ''
  let value: Buffer = noBytes
  let mustExist = false
  let rollout = false
  let now = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 26: value = reader.bytes(); break
      case 32: mustExist = reader.boolean(); break
      case 40: rollout = reader.boolean(); break
      case 48: now = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, value, mustExist, rollout, now } as PlanSecretRequest__Output
}

function writePlanSecretResponse(writer: WireWriter, message: PlanSecretResponse): void {
  if (message.isLive) {
    writer.byte(message.isLive ? 1 : 0)
    writer.byte(16)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readPlanSecretResponse(reader: WireReader, end: number): PlanSecretResponse__Output {
  let revision = '0'
  let isLive = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 16: isLive = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, isLive } as PlanSecretResponse__Output
}

function writePlanSummary(writer: WireWriter, message: PlanSummary): void {
  if (message.watch != null) {
    const before = writer.size
    writePlannedWatch(writer, message.watch)
    writer.varint(writer.size - before)
    writer.varint(458)
  }
  if (message.leftOut) for (let at = message.leftOut.length - 1; at >= 0; at--) {
    const item = message.leftOut[at] as NonNullable<(typeof message.leftOut)[number]>
    writer.string(item)
    writer.varint(442)
  }
  if (message.released) for (let at = message.released.length - 1; at >= 0; at--) {
    const item = message.released[at] as NonNullable<(typeof message.released)[number]>
    writer.string(item)
    writer.varint(426)
  }
  if (message.differing) for (let at = message.differing.length - 1; at >= 0; at--) {
    const item = message.differing[at] as NonNullable<(typeof message.differing)[number]>
    writer.string(item)
    writer.varint(418)
  }
  if (message.unseen) for (let at = message.unseen.length - 1; at >= 0; at--) {
    const item = message.unseen[at] as NonNullable<(typeof message.unseen)[number]>
    const before = writer.size
    writeUnseenPublish(writer, item)
    writer.varint(writer.size - before)
    writer.varint(410)
  }
  if (message.touches != null) {
    const before = writer.size
    writeProcessTouches(writer, message.touches)
    writer.varint(writer.size - before)
    writer.varint(402)
  }
  if (message.rollouts) for (let at = message.rollouts.length - 1; at >= 0; at--) {
    const item = message.rollouts[at] as NonNullable<(typeof message.rollouts)[number]>
    const before = writer.size
    writePlannedRollout(writer, item)
    writer.varint(writer.size - before)
    writer.varint(362)
  }
  if (message.guards) for (let at = message.guards.length - 1; at >= 0; at--) {
    const item = message.guards[at] as NonNullable<(typeof message.guards)[number]>
    const before = writer.size
    writePlanGuard(writer, item)
    writer.varint(writer.size - before)
    writer.byte(106)
  }
  if (message.holds) for (let at = message.holds.length - 1; at >= 0; at--) {
    const item = message.holds[at] as NonNullable<(typeof message.holds)[number]>
    const before = writer.size
    writePlanHold(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(90)
  }
  if (message.unknown) {
    writer.varint(message.unknown >>> 0)
    writer.byte(80)
  }
  if (message.affected) {
    writer.varint(message.affected >>> 0)
    writer.byte(72)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(64)
  }
  if (message.configs) {
    writer.varint(message.configs >>> 0)
    writer.byte(56)
  }
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(48)
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(42)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(32)
  if (message.refusals) for (let at = message.refusals.length - 1; at >= 0; at--) {
    const item = message.refusals[at] as NonNullable<(typeof message.refusals)[number]>
    const before = writer.size
    writeStatus(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.diagnostics) for (let at = message.diagnostics.length - 1; at >= 0; at--) {
    const item = message.diagnostics[at] as NonNullable<(typeof message.diagnostics)[number]>
    const before = writer.size
    writeDiagnostic(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.ok) {
    writer.byte(message.ok ? 1 : 0)
    writer.byte(8)
  }
}

function readPlanSummary(reader: WireReader, end: number): PlanSummary__Output {
  let ok = false
  const diagnostics: Mutable<PlanSummary__Output['diagnostics']> = []
  const refusals: Mutable<PlanSummary__Output['refusals']> = []
  let revision = '0'
  let clusterId = ''
  let storeEpoch = '0'
  let configs = 0
  let processes = 0
  let affected = 0
  let unknown = 0
  const unreachableMembers: Mutable<PlanSummary__Output['unreachableMembers']> = []
  const holds: Mutable<PlanSummary__Output['holds']> = []
  const guards: Mutable<PlanSummary__Output['guards']> = []
  const rollouts: Mutable<PlanSummary__Output['rollouts']> = []
  let touches: PlanSummary__Output['touches'] | undefined = null
  const unseen: Mutable<PlanSummary__Output['unseen']> = []
  const differing: Mutable<PlanSummary__Output['differing']> = []
  const released: Mutable<PlanSummary__Output['released']> = []
  const leftOut: Mutable<PlanSummary__Output['leftOut']> = []
  let watch: PlanSummary__Output['watch'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: ok = reader.boolean(); break
      case 18: diagnostics.push(readDiagnostic(reader, reader.inner(end))); break
      case 26: refusals.push(readStatus(reader, reader.inner(end))); break
      case 32: revision = reader.uint64(); break
      case 42: clusterId = reader.string(); break
      case 48: storeEpoch = reader.uint64(); break
      case 56: configs = reader.varint(); break
      case 64: processes = reader.varint(); break
      case 72: affected = reader.varint(); break
      case 80: unknown = reader.varint(); break
      case 90: unreachableMembers.push(reader.string()); break
      case 98: holds.push(readPlanHold(reader, reader.inner(end))); break
      case 106: guards.push(readPlanGuard(reader, reader.inner(end))); break
      case 362: rollouts.push(readPlannedRollout(reader, reader.inner(end))); break
      case 402: touches = readProcessTouches(reader, reader.inner(end)) as PlanSummary__Output['touches']; break
      case 410: unseen.push(readUnseenPublish(reader, reader.inner(end))); break
      case 418: differing.push(reader.string()); break
      case 426: released.push(reader.string()); break
      case 442: leftOut.push(reader.string()); break
      case 458: watch = readPlannedWatch(reader, reader.inner(end)) as PlanSummary__Output['watch']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { ok, diagnostics, refusals, revision, clusterId, storeEpoch, configs, processes, affected, unknown, unreachableMembers, holds, guards, rollouts, touches, unseen, differing, released, leftOut, watch } as PlanSummary__Output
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

function writeProblemConfig(writer: WireWriter, message: ProblemConfig): void {
  if (message.of) {
    writer.varint(message.of >>> 0)
    writer.byte(24)
  }
  if (message.runs != null && writer.uint64(message.runs)) writer.byte(16)
  if (message.wanted != null && writer.uint64(message.wanted)) writer.byte(8)
}

function readProblemConfig(reader: WireReader, end: number): ProblemConfig__Output {
  let wanted = '0'
  let runs = '0'
  let of = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: wanted = reader.uint64(); break
      case 16: runs = reader.uint64(); break
      case 24: of = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { wanted, runs, of } as ProblemConfig__Output
}

function writeProblemKeeper(writer: WireWriter, message: ProblemKeeper): void {
  if (message.spare) {
    writer.sint32(message.spare)
    writer.byte(16)
  }
  if (message.peer?.length) {
    writer.string(message.peer)
    writer.byte(10)
  }
}

function readProblemKeeper(reader: WireReader, end: number): ProblemKeeper__Output {
  let peer = ''
  let spare = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: peer = reader.string(); break
      case 16: spare = reader.sint32(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { peer, spare } as ProblemKeeper__Output
}

function writeProblemList(writer: WireWriter, message: ProblemList): void {
  if (message.undoDenied?.length) {
    const before = writer.size
    for (const item of message.undoDenied.toReversed()) if (!writer.uint64(item)) writer.byte(0)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.undone?.length) {
    const before = writer.size
    for (const item of message.undone.toReversed()) if (!writer.uint64(item)) writer.byte(0)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.readsAll) {
    writer.byte(message.readsAll ? 1 : 0)
    writer.byte(16)
  }
  if (message.problems) for (let at = message.problems.length - 1; at >= 0; at--) {
    const item = message.problems[at] as NonNullable<(typeof message.problems)[number]>
    const before = writer.size
    writeProblemView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readProblemList(reader: WireReader, end: number): ProblemList__Output {
  const problems: Mutable<ProblemList__Output['problems']> = []
  let readsAll = false
  const undone: Mutable<ProblemList__Output['undone']> = []
  const undoDenied: Mutable<ProblemList__Output['undoDenied']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: problems.push(readProblemView(reader, reader.inner(end))); break
      case 16: readsAll = reader.boolean(); break
      case 24: undone.push(reader.uint64()); break
      case 26: readPacked(reader, reader.inner(end), undone, () => reader.uint64()); break
      case 32: undoDenied.push(reader.uint64()); break
      case 34: readPacked(reader, reader.inner(end), undoDenied, () => reader.uint64()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { problems, readsAll, undone, undoDenied } as ProblemList__Output
}

function writeProblemProfile(writer: WireWriter, message: ProblemProfile): void {
  if (message.others) for (let at = message.others.length - 1; at >= 0; at--) {
    const item = message.others[at] as NonNullable<(typeof message.others)[number]>
    const before = writer.size
    writeOtherProfile(writer, item)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.beforeRevision != null && writer.uint64(message.beforeRevision)) writer.byte(40)
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(34)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(26)
  }
  if (message.kind?.length) {
    writer.string(message.kind)
    writer.byte(18)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(10)
  }
}

function readProblemProfile(reader: WireReader, end: number): ProblemProfile__Output {
  let state = ''
  let kind = ''
  let id = ''
  let instance = ''
  let beforeRevision = '0'
  let reason = ''
  const others: Mutable<ProblemProfile__Output['others']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: state = reader.string(); break
      case 18: kind = reader.string(); break
      case 26: id = reader.string(); break
      case 34: instance = reader.string(); break
      case 40: beforeRevision = reader.uint64(); break
      case 50: reason = reader.string(); break
      case 58: others.push(readOtherProfile(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { state, kind, id, instance, beforeRevision, reason, others } as ProblemProfile__Output
}

function writeProblemsRequest(writer: WireWriter, message: ProblemsRequest): void {
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readProblemsRequest(reader: WireReader, end: number): ProblemsRequest__Output {
  let namespace = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace } as ProblemsRequest__Output
}

function writeProblemSuspect(writer: WireWriter, message: ProblemSuspect): void {
  if (message.reachedMs != null && writer.uint64(message.reachedMs)) writer.byte(64)
  if (message.others) {
    writer.varint(message.others >>> 0)
    writer.byte(56)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(50)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(26)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(16)
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readProblemSuspect(reader: WireReader, end: number): ProblemSuspect__Output {
  let revision = '0'
  let wallMs = '0'
  let action = ''
  let author = ''
  let reason = ''
  let name = ''
  let others = 0
  let reachedMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 16: wallMs = reader.uint64(); break
      case 26: action = reader.string(); break
      case 34: author = reader.string(); break
      case 42: reason = reader.string(); break
      case 50: name = reader.string(); break
      case 56: others = reader.varint(); break
      case 64: reachedMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, wallMs, action, author, reason, name, others, reachedMs } as ProblemSuspect__Output
}

function writeProblemView(writer: WireWriter, message: ProblemView): void {
  if (message.withoutAgent) {
    writer.byte(message.withoutAgent ? 1 : 0)
    writer.varint(192)
  }
  if (message.reasonOf?.length) {
    writer.string(message.reasonOf)
    writer.varint(186)
  }
  if (message.cause != null) {
    const before = writer.size
    writeProcessCause(writer, message.cause)
    writer.varint(writer.size - before)
    writer.varint(178)
  }
  if (message.profile != null) {
    const before = writer.size
    writeProblemProfile(writer, message.profile)
    writer.varint(writer.size - before)
    writer.varint(170)
  }
  if (message.errors != null && message.errors !== 0) {
    writer.double(message.errors)
    writer.varint(161)
  }
  if (message.stallMs != null && message.stallMs !== 0) {
    writer.double(message.stallMs)
    writer.varint(153)
  }
  if (message.lagMs != null && message.lagMs !== 0) {
    writer.double(message.lagMs)
    writer.varint(145)
  }
  if (message.rollout != null && writer.uint64(message.rollout)) writer.varint(136)
  if (message.wanted) {
    writer.varint(message.wanted >>> 0)
    writer.varint(128)
  }
  if (message.keeper != null) {
    const before = writer.size
    writeProblemKeeper(writer, message.keeper)
    writer.varint(writer.size - before)
    writer.byte(122)
  }
  if (message.config != null) {
    const before = writer.size
    writeProblemConfig(writer, message.config)
    writer.varint(writer.size - before)
    writer.byte(114)
  }
  if (message.command) for (let at = message.command.length - 1; at >= 0; at--) {
    const item = message.command[at] as NonNullable<(typeof message.command)[number]>
    writer.string(item)
    writer.byte(106)
  }
  if (message.advice?.length) {
    writer.string(message.advice)
    writer.byte(98)
  }
  if (message.detail?.length) {
    writer.string(message.detail)
    writer.byte(90)
  }
  if (message.title?.length) {
    writer.string(message.title)
    writer.byte(82)
  }
  if (message.undo?.length) {
    writer.string(message.undo)
    writer.byte(74)
  }
  if (message.suspects) for (let at = message.suspects.length - 1; at >= 0; at--) {
    const item = message.suspects[at] as NonNullable<(typeof message.suspects)[number]>
    const before = writer.size
    writeProblemSuspect(writer, item)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(56)
  }
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(32)
  if (message.role?.length) {
    writer.string(message.role)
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

function readProblemView(reader: WireReader, end: number): ProblemView__Output {
  let kind = ''
  let subject = ''
  let role = ''
  let sinceMs = '0'
  let reason = ''
  const processes: Mutable<ProblemView__Output['processes']> = []
  let count = 0
  const suspects: Mutable<ProblemView__Output['suspects']> = []
  let undo = ''
  let title = ''
  let detail = ''
  let advice = ''
  const command: Mutable<ProblemView__Output['command']> = []
  let config: ProblemView__Output['config'] | undefined = null
  let keeper: ProblemView__Output['keeper'] | undefined = null
  let wanted = 0
  let rollout = '0'
  let lagMs = 0
  let stallMs = 0
  let errors = 0
  let profile: ProblemView__Output['profile'] | undefined = null
  let cause: ProblemView__Output['cause'] | undefined = null
  let reasonOf = ''
  let withoutAgent = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: kind = reader.string(); break
      case 18: subject = reader.string(); break
      case 26: role = reader.string(); break
      case 32: sinceMs = reader.uint64(); break
      case 42: reason = reader.string(); break
      case 50: processes.push(reader.string()); break
      case 56: count = reader.varint(); break
      case 66: suspects.push(readProblemSuspect(reader, reader.inner(end))); break
      case 74: undo = reader.string(); break
      case 82: title = reader.string(); break
      case 90: detail = reader.string(); break
      case 98: advice = reader.string(); break
      case 106: command.push(reader.string()); break
      case 114: config = readProblemConfig(reader, reader.inner(end)) as ProblemView__Output['config']; break
      case 122: keeper = readProblemKeeper(reader, reader.inner(end)) as ProblemView__Output['keeper']; break
      case 128: wanted = reader.varint(); break
      case 136: rollout = reader.uint64(); break
      case 145: lagMs = reader.double(); break
      case 153: stallMs = reader.double(); break
      case 161: errors = reader.double(); break
      case 170: profile = readProblemProfile(reader, reader.inner(end)) as ProblemView__Output['profile']; break
      case 178: cause = readProcessCause(reader, reader.inner(end)) as ProblemView__Output['cause']; break
      case 186: reasonOf = reader.string(); break
      case 192: withoutAgent = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { kind, subject, role, sinceMs, reason, processes, count, suspects, undo, title, detail, advice, command, config, keeper, wanted, rollout, lagMs, stallMs, errors, profile, cause, reasonOf, withoutAgent } as ProblemView__Output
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

function writeProcessEntry(writer: WireWriter, message: ProcessEntry): void {
  if (message.status != null) {
    const before = writer.size
    writeProcessStatus(writer, message.status)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.health != null) {
    const before = writer.size
    writeProcessHealth(writer, message.health)
    writer.varint(writer.size - before)
    writer.byte(66)
  }
  if (message.fenced != null) {
    const before = writer.size
    writeInstanceView(writer, message.fenced)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.usage != null) {
    const before = writer.size
    writeProcessUsage(writer, message.usage)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.placement != null) {
    const before = writer.size
    writePlacementView(writer, message.placement)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.life != null) {
    const before = writer.size
    writeProcessView(writer, message.life)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.session != null) {
    const before = writer.size
    writeInstanceView(writer, message.session)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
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

function writeProcessesResponse(writer: WireWriter, message: ProcessesResponse): void {
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    const before = writer.size
    writeProcessView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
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

function writeProcessHealth(writer: WireWriter, message: ProcessHealth): void {
  if (message.wantedProgram) {
    writer.byte(message.wantedProgram ? 1 : 0)
    writer.byte(40)
  }
  if (message.cause?.length) {
    writer.string(message.cause)
    writer.byte(34)
  }
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(24)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(18)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(10)
  }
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

function writeProcessList(writer: WireWriter, message: ProcessList): void {
  if (message.oldSinceMs != null && writer.uint64(message.oldSinceMs)) writer.byte(80)
  if (message.roles) for (let at = message.roles.length - 1; at >= 0; at--) {
    const item = message.roles[at] as NonNullable<(typeof message.roles)[number]>
    const before = writer.size
    writeRoleSummary(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.membersWithoutUsage) for (let at = message.membersWithoutUsage.length - 1; at >= 0; at--) {
    const item = message.membersWithoutUsage[at] as NonNullable<(typeof message.membersWithoutUsage)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    const before = writer.size
    writeProcessEntry(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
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

function writeProcessProfile(writer: WireWriter, message: ProcessProfile): void {
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(58)
  }
  if (message.pprof?.length) {
    writer.bytes(message.pprof)
    writer.byte(50)
  }
  if (message.longPause) {
    writer.byte(message.longPause ? 1 : 0)
    writer.byte(40)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(34)
  }
  if (message.error?.length) {
    writer.string(message.error)
    writer.byte(26)
  }
  if (message.profile?.length) {
    writer.bytes(message.profile)
    writer.byte(18)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(10)
  }
}

function readProcessProfile(reader: WireReader, end: number): ProcessProfile__Output {
  let instance = ''
  let profile: Buffer = noBytes
  let error = ''
  let id = ''
  let longPause = false
  let pprof: Buffer = noBytes
  let version = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: instance = reader.string(); break
      case 18: profile = reader.bytes(); break
      case 26: error = reader.string(); break
      case 34: id = reader.string(); break
      case 40: longPause = reader.boolean(); break
      case 50: pprof = reader.bytes(); break
      case 58: version = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { instance, profile, error, id, longPause, pprof, version } as ProcessProfile__Output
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

function writeProcessStatus(writer: WireWriter, message: ProcessStatus): void {
  if (message.warnings) for (let at = message.warnings.length - 1; at >= 0; at--) {
    const item = message.warnings[at] as NonNullable<(typeof message.warnings)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.condition?.length) {
    writer.string(message.condition)
    writer.byte(18)
  }
  if (message.level?.length) {
    writer.string(message.level)
    writer.byte(10)
  }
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

function writeProcessTouches(writer: WireWriter, message: ProcessTouches): void {
  if (message.groups) for (let at = message.groups.length - 1; at >= 0; at--) {
    const item = message.groups[at] as NonNullable<(typeof message.groups)[number]>
    const before = writer.size
    writeTouchGroup(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readProcessTouches(reader: WireReader, end: number): ProcessTouches__Output {
  const groups: Mutable<ProcessTouches__Output['groups']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: groups.push(readTouchGroup(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { groups } as ProcessTouches__Output
}

function writeProcessUsage(writer: WireWriter, message: ProcessUsage): void {
  if (message.mutexWait) {
    writer.varint(message.mutexWait >>> 0)
    writer.byte(112)
  }
  if (message.goroutines) {
    writer.varint(message.goroutines >>> 0)
    writer.byte(104)
  }
  if (message.gcPauseUs) {
    writer.varint(message.gcPauseUs >>> 0)
    writer.byte(96)
  }
  if (message.heapBytes != null && writer.uint64(message.heapBytes)) writer.byte(88)
  if (message.stallUs) {
    writer.varint(message.stallUs >>> 0)
    writer.byte(80)
  }
  if (message.slow) {
    writer.byte(message.slow ? 1 : 0)
    writer.byte(72)
  }
  if (message.metricsJson?.length) {
    writer.string(message.metricsJson)
    writer.byte(66)
  }
  if (message.ageMs) {
    writer.varint(message.ageMs >>> 0)
    writer.byte(56)
  }
  if (message.lagUs) {
    writer.varint(message.lagUs >>> 0)
    writer.byte(48)
  }
  if (message.rssBytes != null && writer.uint64(message.rssBytes)) writer.byte(40)
  if (message.cpu) {
    writer.varint(message.cpu >>> 0)
    writer.byte(32)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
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

function writeProcessView(writer: WireWriter, message: ProcessView): void {
  if (message.awaitedKeepers) for (let at = message.awaitedKeepers.length - 1; at >= 0; at--) {
    const item = message.awaitedKeepers[at] as NonNullable<(typeof message.awaitedKeepers)[number]>
    writer.string(item)
    writer.varint(154)
  }
  if (message.unknown) {
    writer.byte(message.unknown ? 1 : 0)
    writer.varint(144)
  }
  if (message.weight != null) {
    writer.varint(message.weight >>> 0)
    writer.varint(136)
  }
  if (message.metadata) for (const [key, item] of Object.entries(message.metadata).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.varint(130)
  }
  if (message.addresses) for (const [key, item] of Object.entries(message.addresses).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(122)
  }
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.byte(114)
  }
  if (message.startedMs != null && writer.uint64(message.startedMs)) writer.byte(104)
  if (message.pid) {
    writer.varint(message.pid >>> 0)
    writer.byte(96)
  }
  if (message.host?.length) {
    writer.string(message.host)
    writer.byte(90)
  }
  if (message.stoppedMs != null && writer.uint64(message.stoppedMs)) writer.byte(80)
  if (message.stoppedBy?.length) {
    writer.string(message.stoppedBy)
    writer.byte(74)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(66)
  }
  if (message.epoch != null && writer.uint64(message.epoch)) writer.byte(56)
  if (message.slot) {
    writer.varint(message.slot >>> 0)
    writer.byte(48)
  }
  if (message.load) {
    writer.varint(message.load >>> 0)
    writer.byte(40)
  }
  if (message.away) {
    writer.byte(message.away ? 1 : 0)
    writer.byte(32)
  }
  if (message.state != null) {
    const number = typeof message.state === 'number' ? message.state : (LifeStateNumbers[message.state] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(24)
    }
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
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

function writeProfileRequest(writer: WireWriter, message: ProfileRequest): void {
  if (message.withPprof) {
    writer.byte(message.withPprof ? 1 : 0)
    writer.byte(64)
  }
  if (message.kind != null) {
    const number = typeof message.kind === 'number' ? message.kind : (ProfileKindNumbers[message.kind] ?? 0)
    if (number !== 0) {
      writer.varint(number)
      writer.byte(56)
    }
  }
  if (message.allowLongPause) {
    writer.byte(message.allowLongPause ? 1 : 0)
    writer.byte(48)
  }
  if (message.heap) {
    writer.byte(message.heap ? 1 : 0)
    writer.byte(40)
  }
  if (message.beforeRevision != null && writer.uint64(message.beforeRevision)) writer.byte(32)
  if (message.seconds) {
    writer.varint(message.seconds >>> 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readProfileRequest(reader: WireReader, end: number): ProfileRequest__Output {
  let namespace = ''
  let target = ''
  let seconds = 0
  let beforeRevision = '0'
  let heap = false
  let allowLongPause = false
  let kind: ProfileRequest__Output['kind'] | undefined = 'PROFILE_KIND_UNSPECIFIED'
  let withPprof = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: seconds = reader.varint(); break
      case 32: beforeRevision = reader.uint64(); break
      case 40: heap = reader.boolean(); break
      case 48: allowLongPause = reader.boolean(); break
      case 56: kind = ProfileKindOf(reader.varint()) as ProfileRequest__Output['kind']; break
      case 64: withPprof = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, seconds, beforeRevision, heap, allowLongPause, kind, withPprof } as ProfileRequest__Output
}

function writeProfileResponse(writer: WireWriter, message: ProfileResponse): void {
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.before) for (let at = message.before.length - 1; at >= 0; at--) {
    const item = message.before[at] as NonNullable<(typeof message.before)[number]>
    const before = writer.size
    writeProcessProfile(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(16)
  }
  if (message.profiles) for (let at = message.profiles.length - 1; at >= 0; at--) {
    const item = message.profiles[at] as NonNullable<(typeof message.profiles)[number]>
    const before = writer.size
    writeProcessProfile(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readProfileResponse(reader: WireReader, end: number): ProfileResponse__Output {
  const profiles: Mutable<ProfileResponse__Output['profiles']> = []
  let processes = 0
  const before: Mutable<ProfileResponse__Output['before']> = []
  const unreachableMembers: Mutable<ProfileResponse__Output['unreachableMembers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: profiles.push(readProcessProfile(reader, reader.inner(end))); break
      case 16: processes = reader.varint(); break
      case 26: before.push(readProcessProfile(reader, reader.inner(end))); break
      case 34: unreachableMembers.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { profiles, processes, before, unreachableMembers } as ProfileResponse__Output
}

function writeProfilingOff(writer: WireWriter, message: ProfilingOff): void {
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(24)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(18)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(10)
  }
}

function readProfilingOff(reader: WireReader, end: number): ProfilingOff__Output {
  let author = ''
  let reason = ''
  let wallMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: author = reader.string(); break
      case 18: reason = reader.string(); break
      case 24: wallMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { author, reason, wallMs } as ProfilingOff__Output
}

function writePromoteMemberRequest(writer: WireWriter, message: PromoteMemberRequest): void {
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readPromoteMemberRequest(reader: WireReader, end: number): PromoteMemberRequest__Output {
  let name = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name } as PromoteMemberRequest__Output
}

function writePublishResult(writer: WireWriter, message: PublishResult): void {
  if (message.watch != null) {
    const before = writer.size
    writePlannedWatch(writer, message.watch)
    writer.varint(writer.size - before)
    writer.varint(458)
  }
  if (message.waiting) for (let at = message.waiting.length - 1; at >= 0; at--) {
    const item = message.waiting[at] as NonNullable<(typeof message.waiting)[number]>
    writer.string(item)
    writer.varint(450)
  }
  if (message.leftOut) for (let at = message.leftOut.length - 1; at >= 0; at--) {
    const item = message.leftOut[at] as NonNullable<(typeof message.leftOut)[number]>
    writer.string(item)
    writer.varint(442)
  }
  if (message.secret != null) {
    const before = writer.size
    writeSecretChange(writer, message.secret)
    writer.varint(writer.size - before)
    writer.varint(434)
  }
  if (message.released) for (let at = message.released.length - 1; at >= 0; at--) {
    const item = message.released[at] as NonNullable<(typeof message.released)[number]>
    writer.string(item)
    writer.varint(426)
  }
  if (message.differing) for (let at = message.differing.length - 1; at >= 0; at--) {
    const item = message.differing[at] as NonNullable<(typeof message.differing)[number]>
    writer.string(item)
    writer.varint(418)
  }
  if (message.unseen) for (let at = message.unseen.length - 1; at >= 0; at--) {
    const item = message.unseen[at] as NonNullable<(typeof message.unseen)[number]>
    const before = writer.size
    writeUnseenPublish(writer, item)
    writer.varint(writer.size - before)
    writer.varint(410)
  }
  if (message.touches != null) {
    const before = writer.size
    writeProcessTouches(writer, message.touches)
    writer.varint(writer.size - before)
    writer.varint(402)
  }
  if (message.rollouts) for (let at = message.rollouts.length - 1; at >= 0; at--) {
    const item = message.rollouts[at] as NonNullable<(typeof message.rollouts)[number]>
    const before = writer.size
    writePlannedRollout(writer, item)
    writer.varint(writer.size - before)
    writer.varint(362)
  }
  if (message.parked != null) {
    const before = writer.size
    writeParkedSet(writer, message.parked)
    writer.varint(writer.size - before)
    writer.varint(170)
  }
  if (message.held) for (let at = message.held.length - 1; at >= 0; at--) {
    const item = message.held[at] as NonNullable<(typeof message.held)[number]>
    const before = writer.size
    writeHeldName(writer, item)
    writer.varint(writer.size - before)
    writer.varint(162)
  }
  if (message.status != null) {
    const before = writer.size
    writeStatus(writer, message.status)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.ok) {
    writer.byte(message.ok ? 1 : 0)
    writer.byte(48)
  }
  if (message.diagnostics) for (let at = message.diagnostics.length - 1; at >= 0; at--) {
    const item = message.diagnostics[at] as NonNullable<(typeof message.diagnostics)[number]>
    const before = writer.size
    writeDiagnostic(writer, item)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.deltas) for (let at = message.deltas.length - 1; at >= 0; at--) {
    const item = message.deltas[at] as NonNullable<(typeof message.deltas)[number]>
    const before = writer.size
    writeConfigDelta(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(26)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.changed) {
    writer.byte(message.changed ? 1 : 0)
    writer.byte(8)
  }
}

function readPublishResult(reader: WireReader, end: number): PublishResult__Output {
  let changed = false
  let revision = '0'
  let changeSet = ''
  const deltas: Mutable<PublishResult__Output['deltas']> = []
  const diagnostics: Mutable<PublishResult__Output['diagnostics']> = []
  let ok = false
  let status: PublishResult__Output['status'] | undefined = null
  const held: Mutable<PublishResult__Output['held']> = []
  let parked: PublishResult__Output['parked'] | undefined = null
  const rollouts: Mutable<PublishResult__Output['rollouts']> = []
  let touches: PublishResult__Output['touches'] | undefined = null
  const unseen: Mutable<PublishResult__Output['unseen']> = []
  const differing: Mutable<PublishResult__Output['differing']> = []
  const released: Mutable<PublishResult__Output['released']> = []
  let secret: PublishResult__Output['secret'] | undefined = null
  const leftOut: Mutable<PublishResult__Output['leftOut']> = []
  const waiting: Mutable<PublishResult__Output['waiting']> = []
  let watch: PublishResult__Output['watch'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: changed = reader.boolean(); break
      case 16: revision = reader.uint64(); break
      case 26: changeSet = reader.string(); break
      case 34: deltas.push(readConfigDelta(reader, reader.inner(end))); break
      case 42: diagnostics.push(readDiagnostic(reader, reader.inner(end))); break
      case 48: ok = reader.boolean(); break
      case 58: status = readStatus(reader, reader.inner(end)) as PublishResult__Output['status']; break
      case 162: held.push(readHeldName(reader, reader.inner(end))); break
      case 170: parked = readParkedSet(reader, reader.inner(end)) as PublishResult__Output['parked']; break
      case 362: rollouts.push(readPlannedRollout(reader, reader.inner(end))); break
      case 402: touches = readProcessTouches(reader, reader.inner(end)) as PublishResult__Output['touches']; break
      case 410: unseen.push(readUnseenPublish(reader, reader.inner(end))); break
      case 418: differing.push(reader.string()); break
      case 426: released.push(reader.string()); break
      case 434: secret = readSecretChange(reader, reader.inner(end)) as PublishResult__Output['secret']; break
      case 442: leftOut.push(reader.string()); break
      case 450: waiting.push(reader.string()); break
      case 458: watch = readPlannedWatch(reader, reader.inner(end)) as PublishResult__Output['watch']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { changed, revision, changeSet, deltas, diagnostics, ok, status, held, parked, rollouts, touches, unseen, differing, released, secret, leftOut, waiting, watch } as PublishResult__Output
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

function writePutSecretRequest(writer: WireWriter, message: PutSecretRequest): void {
  if (message.now) {
    writer.byte(message.now ? 1 : 0)
    writer.byte(64)
  }
  if (message.wave != null) {
    const before = writer.size
    writeWave(writer, message.wave)
    writer.varint(writer.size - before)
    writer.byte(58)
  }
  if (message.mustExist) {
    writer.byte(message.mustExist ? 1 : 0)
    writer.byte(48)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.value?.length) {
    writer.bytes(message.value)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readPutSecretRequest(reader: WireReader, end: number): PutSecretRequest__Output {
  let namespace = ''
  let name = ''
  let value: Buffer = noBytes
  let author = ''
  let reason = ''
  let mustExist = false
  let wave: PutSecretRequest__Output['wave'] | undefined = null
  let now = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      case 26: value = reader.bytes(); break
      case 34: author = reader.string(); break
      case 42: reason = reader.string(); break
      case 48: mustExist = reader.boolean(); break
      case 58: wave = readWave(reader, reader.inner(end)) as PutSecretRequest__Output['wave']; break
      case 64: now = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name, value, author, reason, mustExist, wave, now } as PutSecretRequest__Output
}

function writePutSecretResponse(writer: WireWriter, message: PutSecretResponse): void {
  if (message.watch != null) {
    const before = writer.size
    writePlannedWatch(writer, message.watch)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.skippedSteps) for (let at = message.skippedSteps.length - 1; at >= 0; at--) {
    const item = message.skippedSteps[at] as NonNullable<(typeof message.skippedSteps)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.touches != null) {
    const before = writer.size
    writeProcessTouches(writer, message.touches)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.usedBy) for (let at = message.usedBy.length - 1; at >= 0; at--) {
    const item = message.usedBy[at] as NonNullable<(typeof message.usedBy)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.version != null && writer.uint64(message.version)) writer.byte(16)
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readPutSecretResponse(reader: WireReader, end: number): PutSecretResponse__Output {
  let revision = '0'
  let version = '0'
  const usedBy: Mutable<PutSecretResponse__Output['usedBy']> = []
  let touches: PutSecretResponse__Output['touches'] | undefined = null
  const skippedSteps: Mutable<PutSecretResponse__Output['skippedSteps']> = []
  let watch: PutSecretResponse__Output['watch'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 16: version = reader.uint64(); break
      case 26: usedBy.push(reader.string()); break
      case 34: touches = readProcessTouches(reader, reader.inner(end)) as PutSecretResponse__Output['touches']; break
      case 42: skippedSteps.push(reader.string()); break
      case 50: watch = readPlannedWatch(reader, reader.inner(end)) as PutSecretResponse__Output['watch']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, version, usedBy, touches, skippedSteps, watch } as PutSecretResponse__Output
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

function writeReleaseRequest(writer: WireWriter, message: ReleaseRequest): void {
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readReleaseRequest(reader: WireReader, end: number): ReleaseRequest__Output {
  let name = ''
  let namespace = ''
  let author = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: namespace = reader.string(); break
      case 26: author = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, namespace, author } as ReleaseRequest__Output
}

function writeReleaseResponse(writer: WireWriter, message: ReleaseResponse): void {
  if (message.released) {
    writer.byte(message.released ? 1 : 0)
    writer.byte(8)
  }
}

function readReleaseResponse(reader: WireReader, end: number): ReleaseResponse__Output {
  let released = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: released = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { released } as ReleaseResponse__Output
}

function writeRemoveMemberRequest(writer: WireWriter, message: RemoveMemberRequest): void {
  if (message.force) {
    writer.byte(message.force ? 1 : 0)
    writer.byte(16)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readRemoveMemberRequest(reader: WireReader, end: number): RemoveMemberRequest__Output {
  let name = ''
  let force = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: force = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, force } as RemoveMemberRequest__Output
}

function writeRemoveSecretRequest(writer: WireWriter, message: RemoveSecretRequest): void {
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readRemoveSecretRequest(reader: WireReader, end: number): RemoveSecretRequest__Output {
  let namespace = ''
  let name = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name } as RemoveSecretRequest__Output
}

function writeRemoveSecretResponse(writer: WireWriter, message: RemoveSecretResponse): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readRemoveSecretResponse(reader: WireReader, end: number): RemoveSecretResponse__Output {
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision } as RemoveSecretResponse__Output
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

function writeResealRequest(writer: WireWriter, message: ResealRequest): void {
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readResealRequest(reader: WireReader, end: number): ResealRequest__Output {
  let namespace = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace } as ResealRequest__Output
}

function writeResealResponse(writer: WireWriter, message: ResealResponse): void {
  if (message.already) {
    writer.varint(message.already >>> 0)
    writer.byte(16)
  }
  if (message.resealed) {
    writer.varint(message.resealed >>> 0)
    writer.byte(8)
  }
}

function readResealResponse(reader: WireReader, end: number): ResealResponse__Output {
  let resealed = 0
  let already = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: resealed = reader.varint(); break
      case 16: already = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { resealed, already } as ResealResponse__Output
}

function writeRestartRequest(writer: WireWriter, message: RestartRequest): void {
  if (message.watchMs) {
    writer.varint(message.watchMs >>> 0)
    writer.byte(48)
  }
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(40)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readRestartRequest(reader: WireReader, end: number): RestartRequest__Output {
  let namespace = ''
  let target = ''
  let author = ''
  let reason = ''
  let dryRun = false
  let watchMs = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      case 40: dryRun = reader.boolean(); break
      case 48: watchMs = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, author, reason, dryRun, watchMs } as RestartRequest__Output
}

function writeRestartResponse(writer: WireWriter, message: RestartResponse): void {
  if (message.verdictRevision != null && writer.uint64(message.verdictRevision)) writer.byte(16)
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readRestartResponse(reader: WireReader, end: number): RestartResponse__Output {
  const processes: Mutable<RestartResponse__Output['processes']> = []
  let verdictRevision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: processes.push(reader.string()); break
      case 16: verdictRevision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, verdictRevision } as RestartResponse__Output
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

function writeRevisionsRequest(writer: WireWriter, message: RevisionsRequest): void {
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readRevisionsRequest(reader: WireReader, end: number): RevisionsRequest__Output {
  let namespace = ''
  let name = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: name = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, name } as RevisionsRequest__Output
}

function writeRevisionsResponse(writer: WireWriter, message: RevisionsResponse): void {
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.versions) for (let at = message.versions.length - 1; at >= 0; at--) {
    const item = message.versions[at] as NonNullable<(typeof message.versions)[number]>
    const before = writer.size
    writeRevisionUsage(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.revisions) for (let at = message.revisions.length - 1; at >= 0; at--) {
    const item = message.revisions[at] as NonNullable<(typeof message.revisions)[number]>
    const before = writer.size
    writeRevisionUsage(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readRevisionsResponse(reader: WireReader, end: number): RevisionsResponse__Output {
  const revisions: Mutable<RevisionsResponse__Output['revisions']> = []
  const versions: Mutable<RevisionsResponse__Output['versions']> = []
  const unreachableMembers: Mutable<RevisionsResponse__Output['unreachableMembers']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: revisions.push(readRevisionUsage(reader, reader.inner(end))); break
      case 18: versions.push(readRevisionUsage(reader, reader.inner(end))); break
      case 26: unreachableMembers.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revisions, versions, unreachableMembers } as RevisionsResponse__Output
}

function writeRevisionUsage(writer: WireWriter, message: RevisionUsage): void {
  if (message.rssGrowthBytes != null && message.rssGrowthBytes !== 0) {
    writer.double(message.rssGrowthBytes)
    writer.byte(89)
  }
  if (message.stallUs) {
    writer.varint(message.stallUs >>> 0)
    writer.byte(80)
  }
  if (message.histograms) for (let at = message.histograms.length - 1; at >= 0; at--) {
    const item = message.histograms[at] as NonNullable<(typeof message.histograms)[number]>
    writer.string(item)
    writer.byte(74)
  }
  if (message.metricsJson?.length) {
    writer.string(message.metricsJson)
    writer.byte(66)
  }
  if (message.lagUs) {
    writer.varint(message.lagUs >>> 0)
    writer.byte(56)
  }
  if (message.rssBytes != null && writer.uint64(message.rssBytes)) writer.byte(48)
  if (message.cpu) {
    writer.varint(message.cpu >>> 0)
    writer.byte(40)
  }
  if (message.samples) {
    writer.varint(message.samples >>> 0)
    writer.byte(32)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(24)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(18)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readRevisionUsage(reader: WireReader, end: number): RevisionUsage__Output {
  let revision = '0'
  let version = ''
  let processes = 0
  let samples = 0
  let cpu = 0
  let rssBytes = '0'
  let lagUs = 0
  let metricsJson = ''
  const histograms: Mutable<RevisionUsage__Output['histograms']> = []
  let stallUs = 0
  let rssGrowthBytes = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 18: version = reader.string(); break
      case 24: processes = reader.varint(); break
      case 32: samples = reader.varint(); break
      case 40: cpu = reader.varint(); break
      case 48: rssBytes = reader.uint64(); break
      case 56: lagUs = reader.varint(); break
      case 66: metricsJson = reader.string(); break
      case 74: histograms.push(reader.string()); break
      case 80: stallUs = reader.varint(); break
      case 89: rssGrowthBytes = reader.double(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, version, processes, samples, cpu, rssBytes, lagUs, metricsJson, histograms, stallUs, rssGrowthBytes } as RevisionUsage__Output
}

function writeRevokeTokenRequest(writer: WireWriter, message: RevokeTokenRequest): void {
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readRevokeTokenRequest(reader: WireReader, end: number): RevokeTokenRequest__Output {
  let name = ''
  let author = ''
  const names: Mutable<RevokeTokenRequest__Output['names']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: author = reader.string(); break
      case 26: names.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, author, names } as RevokeTokenRequest__Output
}

function writeRoleSummary(writer: WireWriter, message: RoleSummary): void {
  if (message.job) {
    writer.byte(message.job ? 1 : 0)
    writer.byte(40)
  }
  if (message.deployed) {
    writer.byte(message.deployed ? 1 : 0)
    writer.byte(32)
  }
  if (message.slots) {
    writer.varint(message.slots >>> 0)
    writer.byte(24)
  }
  if (message.wanted != null) {
    writer.varint(message.wanted >>> 0)
    writer.byte(16)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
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

function writeRollbackRequest(writer: WireWriter, message: RollbackRequest): void {
  if (message.spreadMs) {
    writer.varint(message.spreadMs >>> 0)
    writer.varint(160)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(42)
  }
  if (message.stepsBack) {
    writer.varint(message.stepsBack >>> 0)
    writer.byte(32)
  }
  if (message.toRevision != null && writer.uint64(message.toRevision)) writer.byte(24)
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readRollbackRequest(reader: WireReader, end: number): RollbackRequest__Output {
  let name = ''
  let namespace = ''
  let toRevision = '0'
  let stepsBack = 0
  let author = ''
  let reason = ''
  let spreadMs = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: namespace = reader.string(); break
      case 24: toRevision = reader.uint64(); break
      case 32: stepsBack = reader.varint(); break
      case 42: author = reader.string(); break
      case 50: reason = reader.string(); break
      case 160: spreadMs = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, namespace, toRevision, stepsBack, author, reason, spreadMs } as RollbackRequest__Output
}

function writeRolloutList(writer: WireWriter, message: RolloutList): void {
  if (message.watches) for (let at = message.watches.length - 1; at >= 0; at--) {
    const item = message.watches[at] as NonNullable<(typeof message.watches)[number]>
    const before = writer.size
    writeWatchView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(18)
  }
  if (message.rollouts) for (let at = message.rollouts.length - 1; at >= 0; at--) {
    const item = message.rollouts[at] as NonNullable<(typeof message.rollouts)[number]>
    const before = writer.size
    writeRolloutView(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readRolloutList(reader: WireReader, end: number): RolloutList__Output {
  const rollouts: Mutable<RolloutList__Output['rollouts']> = []
  const watches: Mutable<RolloutList__Output['watches']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: rollouts.push(readRolloutView(reader, reader.inner(end))); break
      case 18: watches.push(readWatchView(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { rollouts, watches } as RolloutList__Output
}

function writeRolloutsRequest(writer: WireWriter, message: RolloutsRequest): void {
  if (message.withWatches) {
    writer.byte(message.withWatches ? 1 : 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readRolloutsRequest(reader: WireReader, end: number): RolloutsRequest__Output {
  let namespace = ''
  let target = ''
  let withWatches = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: withWatches = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, withWatches } as RolloutsRequest__Output
}

function writeRolloutView(writer: WireWriter, message: RolloutView): void {
  if (message.undone) for (let at = message.undone.length - 1; at >= 0; at--) {
    const item = message.undone[at] as NonNullable<(typeof message.undone)[number]>
    writer.string(item)
    writer.varint(322)
  }
  if (message.profiles != null) {
    const before = writer.size
    writeCanaryProfiles(writer, message.profiles)
    writer.varint(writer.size - before)
    writer.varint(226)
  }
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.varint(218)
  }
  if (message.troubled) for (let at = message.troubled.length - 1; at >= 0; at--) {
    const item = message.troubled[at] as NonNullable<(typeof message.troubled)[number]>
    const before = writer.size
    writeTroubledProcess(writer, item)
    writer.varint(writer.size - before)
    writer.varint(210)
  }
  if (message.blockedMs) {
    writer.varint(message.blockedMs >>> 0)
    writer.varint(200)
  }
  if (message.waiting) for (let at = message.waiting.length - 1; at >= 0; at--) {
    const item = message.waiting[at] as NonNullable<(typeof message.waiting)[number]>
    const before = writer.size
    writeWaitingChangeSet(writer, item)
    writer.varint(writer.size - before)
    writer.varint(194)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.varint(186)
  }
  if (message.silent) {
    writer.varint(message.silent >>> 0)
    writer.varint(176)
  }
  if (message.errorsOfOthers != null && message.errorsOfOthers !== 0) {
    writer.double(message.errorsOfOthers)
    writer.varint(169)
  }
  if (message.errors != null && message.errors !== 0) {
    writer.double(message.errors)
    writer.varint(161)
  }
  if (message.exits) {
    writer.varint(message.exits >>> 0)
    writer.varint(152)
  }
  if (message.braked) {
    writer.byte(message.braked ? 1 : 0)
    writer.varint(144)
  }
  if (message.waitsFor?.length) {
    writer.string(message.waitsFor)
    writer.varint(138)
  }
  if (message.watchMs) {
    writer.varint(message.watchMs >>> 0)
    writer.varint(128)
  }
  if (message.goodMs) {
    writer.varint(message.goodMs >>> 0)
    writer.byte(120)
  }
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(112)
  }
  if (message.have) {
    writer.varint(message.have >>> 0)
    writer.byte(104)
  }
  if (message.steps) {
    writer.varint(message.steps >>> 0)
    writer.byte(96)
  }
  if (message.step) {
    writer.varint(message.step >>> 0)
    writer.byte(88)
  }
  if (message.stateMs != null && writer.uint64(message.stateMs)) writer.byte(80)
  if (message.stateReason?.length) {
    writer.string(message.stateReason)
    writer.byte(74)
  }
  if (message.stateBy?.length) {
    writer.string(message.stateBy)
    writer.byte(66)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(58)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(48)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(34)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(26)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readRolloutView(reader: WireReader, end: number): RolloutView__Output {
  let role = ''
  let revision = '0'
  let changeSet = ''
  let author = ''
  let reason = ''
  let wallMs = '0'
  let state = ''
  let stateBy = ''
  let stateReason = ''
  let stateMs = '0'
  let step = 0
  let steps = 0
  let have = 0
  let processes = 0
  let goodMs = 0
  let watchMs = 0
  let waitsFor = ''
  let braked = false
  let exits = 0
  let errors = 0
  let errorsOfOthers = 0
  let silent = 0
  const names: Mutable<RolloutView__Output['names']> = []
  const waiting: Mutable<RolloutView__Output['waiting']> = []
  let blockedMs = 0
  const troubled: Mutable<RolloutView__Output['troubled']> = []
  let verdict: RolloutView__Output['verdict'] | undefined = null
  let profiles: RolloutView__Output['profiles'] | undefined = null
  const undone: Mutable<RolloutView__Output['undone']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 16: revision = reader.uint64(); break
      case 26: changeSet = reader.string(); break
      case 34: author = reader.string(); break
      case 42: reason = reader.string(); break
      case 48: wallMs = reader.uint64(); break
      case 58: state = reader.string(); break
      case 66: stateBy = reader.string(); break
      case 74: stateReason = reader.string(); break
      case 80: stateMs = reader.uint64(); break
      case 88: step = reader.varint(); break
      case 96: steps = reader.varint(); break
      case 104: have = reader.varint(); break
      case 112: processes = reader.varint(); break
      case 120: goodMs = reader.varint(); break
      case 128: watchMs = reader.varint(); break
      case 138: waitsFor = reader.string(); break
      case 144: braked = reader.boolean(); break
      case 152: exits = reader.varint(); break
      case 161: errors = reader.double(); break
      case 169: errorsOfOthers = reader.double(); break
      case 176: silent = reader.varint(); break
      case 186: names.push(reader.string()); break
      case 194: waiting.push(readWaitingChangeSet(reader, reader.inner(end))); break
      case 200: blockedMs = reader.varint(); break
      case 210: troubled.push(readTroubledProcess(reader, reader.inner(end))); break
      case 218: verdict = readChangeVerdict(reader, reader.inner(end)) as RolloutView__Output['verdict']; break
      case 226: profiles = readCanaryProfiles(reader, reader.inner(end)) as RolloutView__Output['profiles']; break
      case 322: undone.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, revision, changeSet, author, reason, wallMs, state, stateBy, stateReason, stateMs, step, steps, have, processes, goodMs, watchMs, waitsFor, braked, exits, errors, errorsOfOthers, silent, names, waiting, blockedMs, troubled, verdict, profiles, undone } as RolloutView__Output
}

function writeRunCommandRequest(writer: WireWriter, message: RunCommandRequest): void {
  if (message.attempt?.length) {
    writer.string(message.attempt)
    writer.byte(74)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(66)
  }
  if (message.timeoutMs) {
    writer.varint(message.timeoutMs >>> 0)
    writer.byte(56)
  }
  if (message.atOnce) {
    writer.varint(message.atOnce >>> 0)
    writer.byte(48)
  }
  if (message.argsJson?.length) {
    writer.string(message.argsJson)
    writer.byte(42)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(34)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(26)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readRunCommandRequest(reader: WireReader, end: number): RunCommandRequest__Output {
  let namespace = ''
  let id = ''
  let target = ''
  let name = ''
  let argsJson = ''
  let atOnce = 0
  let timeoutMs = 0
  let author = ''
  let attempt = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: id = reader.string(); break
      case 26: target = reader.string(); break
      case 34: name = reader.string(); break
      case 42: argsJson = reader.string(); break
      case 48: atOnce = reader.varint(); break
      case 56: timeoutMs = reader.varint(); break
      case 66: author = reader.string(); break
      case 74: attempt = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, id, target, name, argsJson, atOnce, timeoutMs, author, attempt } as RunCommandRequest__Output
}

function writeRunsRequest(writer: WireWriter, message: RunsRequest): void {
  if (message.limit) {
    writer.varint(message.limit >>> 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readRunsRequest(reader: WireReader, end: number): RunsRequest__Output {
  let namespace = ''
  let target = ''
  let limit = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: limit = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, limit } as RunsRequest__Output
}

function writeRunsResponse(writer: WireWriter, message: RunsResponse): void {
  if (message.more) {
    writer.varint(message.more >>> 0)
    writer.byte(16)
  }
  if (message.runs) for (let at = message.runs.length - 1; at >= 0; at--) {
    const item = message.runs[at] as NonNullable<(typeof message.runs)[number]>
    const before = writer.size
    writeJobRun(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readRunsResponse(reader: WireReader, end: number): RunsResponse__Output {
  const runs: Mutable<RunsResponse__Output['runs']> = []
  let more = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: runs.push(readJobRun(reader, reader.inner(end))); break
      case 16: more = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { runs, more } as RunsResponse__Output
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

function writeSaveSnapshotRequest(writer: WireWriter, message: SaveSnapshotRequest): void {
  if (message.needsConfirm) {
    writer.byte(message.needsConfirm ? 1 : 0)
    writer.byte(8)
  }
}

function readSaveSnapshotRequest(reader: WireReader, end: number): SaveSnapshotRequest__Output {
  let needsConfirm = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: needsConfirm = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { needsConfirm } as SaveSnapshotRequest__Output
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

function writeSecretChange(writer: WireWriter, message: SecretChange): void {
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.byte(74)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(64)
  if (message.action?.length) {
    writer.string(message.action)
    writer.byte(58)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(42)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(34)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(24)
  if (message.version != null && writer.uint64(message.version)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readSecretChange(reader: WireReader, end: number): SecretChange__Output {
  let name = ''
  let version = '0'
  let revision = '0'
  let changeSet = ''
  let author = ''
  let reason = ''
  let action = ''
  let wallMs = '0'
  let verdict: SecretChange__Output['verdict'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: version = reader.uint64(); break
      case 24: revision = reader.uint64(); break
      case 34: changeSet = reader.string(); break
      case 42: author = reader.string(); break
      case 50: reason = reader.string(); break
      case 58: action = reader.string(); break
      case 64: wallMs = reader.uint64(); break
      case 74: verdict = readChangeVerdict(reader, reader.inner(end)) as SecretChange__Output['verdict']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, version, revision, changeSet, author, reason, action, wallMs, verdict } as SecretChange__Output
}

function writeSecretSummary(writer: WireWriter, message: SecretSummary): void {
  if (message.usedBy) for (let at = message.usedBy.length - 1; at >= 0; at--) {
    const item = message.usedBy[at] as NonNullable<(typeof message.usedBy)[number]>
    writer.string(item)
    writer.byte(74)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(64)
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(58)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(50)
  }
  if (message.opens) {
    writer.byte(message.opens ? 1 : 0)
    writer.byte(40)
  }
  if (message.key?.length) {
    writer.string(message.key)
    writer.byte(34)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(24)
  if (message.version != null && writer.uint64(message.version)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readSecretSummary(reader: WireReader, end: number): SecretSummary__Output {
  let name = ''
  let version = '0'
  let revision = '0'
  let key = ''
  let opens = false
  let author = ''
  let reason = ''
  let wallMs = '0'
  const usedBy: Mutable<SecretSummary__Output['usedBy']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: version = reader.uint64(); break
      case 24: revision = reader.uint64(); break
      case 34: key = reader.string(); break
      case 40: opens = reader.boolean(); break
      case 50: author = reader.string(); break
      case 58: reason = reader.string(); break
      case 64: wallMs = reader.uint64(); break
      case 74: usedBy.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, version, revision, key, opens, author, reason, wallMs, usedBy } as SecretSummary__Output
}

function writeSeriesConfig(writer: WireWriter, message: SeriesConfig): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(42)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(34)
  }
  if (message.wantedRevision != null && writer.uint64(message.wantedRevision)) writer.byte(24)
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readSeriesConfig(reader: WireReader, end: number): SeriesConfig__Output {
  let name = ''
  let revision = '0'
  let wantedRevision = '0'
  let state = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 16: revision = reader.uint64(); break
      case 24: wantedRevision = reader.uint64(); break
      case 34: state = reader.string(); break
      case 42: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, revision, wantedRevision, state, reason } as SeriesConfig__Output
}

function writeSeriesLoss(writer: WireWriter, message: SeriesLoss): void {
  if (message.cause?.length) {
    writer.string(message.cause)
    writer.byte(34)
  }
  if (message.untilMs != null && writer.uint64(message.untilMs)) writer.byte(24)
  if (message.fromMs != null && writer.uint64(message.fromMs)) writer.byte(16)
  if (message.member?.length) {
    writer.string(message.member)
    writer.byte(10)
  }
}

function readSeriesLoss(reader: WireReader, end: number): SeriesLoss__Output {
  let member = ''
  let fromMs = '0'
  let untilMs = '0'
  let cause = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: member = reader.string(); break
      case 16: fromMs = reader.uint64(); break
      case 24: untilMs = reader.uint64(); break
      case 34: cause = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { member, fromMs, untilMs, cause } as SeriesLoss__Output
}

function writeSeriesPoint(writer: WireWriter, message: SeriesPoint): void {
  if (message.mutexWait) {
    writer.varint(message.mutexWait >>> 0)
    writer.byte(96)
  }
  if (message.goroutines) {
    writer.varint(message.goroutines >>> 0)
    writer.byte(88)
  }
  if (message.gcPauseUs) {
    writer.varint(message.gcPauseUs >>> 0)
    writer.byte(80)
  }
  if (message.heapBytes != null && writer.uint64(message.heapBytes)) writer.byte(72)
  if (message.noMetric) {
    writer.byte(message.noMetric ? 1 : 0)
    writer.byte(64)
  }
  if (message.first) {
    writer.byte(message.first ? 1 : 0)
    writer.byte(56)
  }
  if (message.stallUs) {
    writer.varint(message.stallUs >>> 0)
    writer.byte(48)
  }
  if (message.metric != null && message.metric !== 0) {
    writer.double(message.metric)
    writer.byte(41)
  }
  if (message.lagUs) {
    writer.varint(message.lagUs >>> 0)
    writer.byte(32)
  }
  if (message.rssBytes != null && writer.uint64(message.rssBytes)) writer.byte(24)
  if (message.cpu) {
    writer.varint(message.cpu >>> 0)
    writer.byte(16)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(8)
}

function readSeriesPoint(reader: WireReader, end: number): SeriesPoint__Output {
  let wallMs = '0'
  let cpu = 0
  let rssBytes = '0'
  let lagUs = 0
  let metric = 0
  let stallUs = 0
  let first = false
  let noMetric = false
  let heapBytes = '0'
  let gcPauseUs = 0
  let goroutines = 0
  let mutexWait = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: wallMs = reader.uint64(); break
      case 16: cpu = reader.varint(); break
      case 24: rssBytes = reader.uint64(); break
      case 32: lagUs = reader.varint(); break
      case 41: metric = reader.double(); break
      case 48: stallUs = reader.varint(); break
      case 56: first = reader.boolean(); break
      case 64: noMetric = reader.boolean(); break
      case 72: heapBytes = reader.uint64(); break
      case 80: gcPauseUs = reader.varint(); break
      case 88: goroutines = reader.varint(); break
      case 96: mutexWait = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { wallMs, cpu, rssBytes, lagUs, metric, stallUs, first, noMetric, heapBytes, gcPauseUs, goroutines, mutexWait } as SeriesPoint__Output
}

function writeSeriesRequest(writer: WireWriter, message: SeriesRequest): void {
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readSeriesRequest(reader: WireReader, end: number): SeriesRequest__Output {
  let namespace = ''
  let instance = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: instance = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, instance } as SeriesRequest__Output
}

function writeSeriesResponse(writer: WireWriter, message: SeriesResponse): void {
  if (message.lagMeasured) {
    writer.byte(message.lagMeasured ? 1 : 0)
    writer.byte(64)
  }
  if (message.configsMs != null && writer.uint64(message.configsMs)) writer.byte(56)
  if (message.configs) for (let at = message.configs.length - 1; at >= 0; at--) {
    const item = message.configs[at] as NonNullable<(typeof message.configs)[number]>
    const before = writer.size
    writeSeriesConfig(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.startsMs?.length) {
    const before = writer.size
    for (const item of message.startsMs.toReversed()) if (!writer.uint64(item)) writer.byte(0)
    writer.varint(writer.size - before)
    writer.byte(42)
  }
  if (message.losses) for (let at = message.losses.length - 1; at >= 0; at--) {
    const item = message.losses[at] as NonNullable<(typeof message.losses)[number]>
    const before = writer.size
    writeSeriesLoss(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.metric?.length) {
    writer.string(message.metric)
    writer.byte(18)
  }
  if (message.points) for (let at = message.points.length - 1; at >= 0; at--) {
    const item = message.points[at] as NonNullable<(typeof message.points)[number]>
    const before = writer.size
    writeSeriesPoint(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readSeriesResponse(reader: WireReader, end: number): SeriesResponse__Output {
  const points: Mutable<SeriesResponse__Output['points']> = []
  let metric = ''
  const unreachableMembers: Mutable<SeriesResponse__Output['unreachableMembers']> = []
  const losses: Mutable<SeriesResponse__Output['losses']> = []
  const startsMs: Mutable<SeriesResponse__Output['startsMs']> = []
  const configs: Mutable<SeriesResponse__Output['configs']> = []
  let configsMs = '0'
  let lagMeasured = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: points.push(readSeriesPoint(reader, reader.inner(end))); break
      case 18: metric = reader.string(); break
      case 26: unreachableMembers.push(reader.string()); break
      case 34: losses.push(readSeriesLoss(reader, reader.inner(end))); break
      case 40: startsMs.push(reader.uint64()); break
      case 42: readPacked(reader, reader.inner(end), startsMs, () => reader.uint64()); break
      case 50: configs.push(readSeriesConfig(reader, reader.inner(end))); break
      case 56: configsMs = reader.uint64(); break
      case 64: lagMeasured = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { points, metric, unreachableMembers, losses, startsMs, configs, configsMs, lagMeasured } as SeriesResponse__Output
}

function writeServedCommand(writer: WireWriter, message: ServedCommand): void {
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(40)
  }
  if (message.schemaJson?.length) {
    writer.string(message.schemaJson)
    writer.byte(34)
  }
  if (message.description?.length) {
    writer.string(message.description)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readServedCommand(reader: WireReader, end: number): ServedCommand__Output {
  let role = ''
  let name = ''
  let description = ''
  let schemaJson = ''
  let processes = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 26: description = reader.string(); break
      case 34: schemaJson = reader.string(); break
      case 40: processes = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, description, schemaJson, processes } as ServedCommand__Output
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

function writeSetPausedRequest(writer: WireWriter, message: SetPausedRequest): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.paused) {
    writer.byte(message.paused ? 1 : 0)
    writer.byte(16)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readSetPausedRequest(reader: WireReader, end: number): SetPausedRequest__Output {
  let namespace = ''
  let paused = false
  let author = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 16: paused = reader.boolean(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, paused, author, reason } as SetPausedRequest__Output
}

function writeSetProfilingRequest(writer: WireWriter, message: SetProfilingRequest): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.off) {
    writer.byte(message.off ? 1 : 0)
    writer.byte(16)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readSetProfilingRequest(reader: WireReader, end: number): SetProfilingRequest__Output {
  let namespace = ''
  let off = false
  let author = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 16: off = reader.boolean(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, off, author, reason } as SetProfilingRequest__Output
}

function writeSetProfilingResponse(writer: WireWriter, message: SetProfilingResponse): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readSetProfilingResponse(reader: WireReader, end: number): SetProfilingResponse__Output {
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision } as SetProfilingResponse__Output
}

function writeSetStoppedRequest(writer: WireWriter, message: SetStoppedRequest): void {
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(56)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(50)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(42)
  }
  if (message.atOnce) {
    writer.byte(message.atOnce ? 1 : 0)
    writer.byte(32)
  }
  if (message.stopped) {
    writer.byte(message.stopped ? 1 : 0)
    writer.byte(24)
  }
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readSetStoppedRequest(reader: WireReader, end: number): SetStoppedRequest__Output {
  let namespace = ''
  let target = ''
  let stopped = false
  let atOnce = false
  let author = ''
  let reason = ''
  let dryRun = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: stopped = reader.boolean(); break
      case 32: atOnce = reader.boolean(); break
      case 42: author = reader.string(); break
      case 50: reason = reader.string(); break
      case 56: dryRun = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, stopped, atOnce, author, reason, dryRun } as SetStoppedRequest__Output
}

function writeSetStoppedResponse(writer: WireWriter, message: SetStoppedResponse): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(16)
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    writer.string(item)
    writer.byte(10)
  }
}

function readSetStoppedResponse(reader: WireReader, end: number): SetStoppedResponse__Output {
  const processes: Mutable<SetStoppedResponse__Output['processes']> = []
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: processes.push(reader.string()); break
      case 16: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, revision } as SetStoppedResponse__Output
}

function writeSettling(writer: WireWriter, message: Settling): void {
  if (message.idleMetrics) for (let at = message.idleMetrics.length - 1; at >= 0; at--) {
    const item = message.idleMetrics[at] as NonNullable<(typeof message.idleMetrics)[number]>
    writer.string(item)
    writer.byte(98)
  }
  if (message.troubled) for (let at = message.troubled.length - 1; at >= 0; at--) {
    const item = message.troubled[at] as NonNullable<(typeof message.troubled)[number]>
    const before = writer.size
    writeTroubledProcess(writer, item)
    writer.varint(writer.size - before)
    writer.byte(90)
  }
  if (message.unchecked) {
    writer.varint(message.unchecked >>> 0)
    writer.byte(80)
  }
  if (message.unknownRoles) for (let at = message.unknownRoles.length - 1; at >= 0; at--) {
    const item = message.unknownRoles[at] as NonNullable<(typeof message.unknownRoles)[number]>
    writer.string(item)
    writer.byte(50)
  }
  if (message.skippedCount) {
    writer.varint(message.skippedCount >>> 0)
    writer.byte(40)
  }
  if (message.skipped) for (let at = message.skipped.length - 1; at >= 0; at--) {
    const item = message.skipped[at] as NonNullable<(typeof message.skipped)[number]>
    const before = writer.size
    writeUnsettledProcess(writer, item)
    writer.varint(writer.size - before)
    writer.byte(34)
  }
  if (message.unsettled) for (let at = message.unsettled.length - 1; at >= 0; at--) {
    const item = message.unsettled[at] as NonNullable<(typeof message.unsettled)[number]>
    const before = writer.size
    writeUnsettledProcess(writer, item)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.deploying) {
    writer.varint(message.deploying >>> 0)
    writer.byte(16)
  }
  if (message.unhealthy) {
    writer.varint(message.unhealthy >>> 0)
    writer.byte(8)
  }
}

function readSettling(reader: WireReader, end: number): Settling__Output {
  let unhealthy = 0
  let deploying = 0
  const unsettled: Mutable<Settling__Output['unsettled']> = []
  const skipped: Mutable<Settling__Output['skipped']> = []
  let skippedCount = 0
  const unknownRoles: Mutable<Settling__Output['unknownRoles']> = []
  let unchecked = 0
  const troubled: Mutable<Settling__Output['troubled']> = []
  const idleMetrics: Mutable<Settling__Output['idleMetrics']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: unhealthy = reader.varint(); break
      case 16: deploying = reader.varint(); break
      case 26: unsettled.push(readUnsettledProcess(reader, reader.inner(end))); break
      case 34: skipped.push(readUnsettledProcess(reader, reader.inner(end))); break
      case 40: skippedCount = reader.varint(); break
      case 50: unknownRoles.push(reader.string()); break
      case 80: unchecked = reader.varint(); break
      case 90: troubled.push(readTroubledProcess(reader, reader.inner(end))); break
      case 98: idleMetrics.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { unhealthy, deploying, unsettled, skipped, skippedCount, unknownRoles, unchecked, troubled, idleMetrics } as Settling__Output
}

function writeSnapshotPiece(writer: WireWriter, message: SnapshotPiece): void {
  if (message.records != null && writer.uint64(message.records)) writer.byte(24)
  if (message.recordsTotal != null && writer.uint64(message.recordsTotal)) writer.byte(16)
  if (message.bytes?.length) {
    writer.bytes(message.bytes)
    writer.byte(10)
  }
}

function readSnapshotPiece(reader: WireReader, end: number): SnapshotPiece__Output {
  let bytes: Buffer = noBytes
  let recordsTotal = '0'
  let records = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: bytes = reader.bytes(); break
      case 16: recordsTotal = reader.uint64(); break
      case 24: records = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { bytes, recordsTotal, records } as SnapshotPiece__Output
}

function writeSourcePrefix(writer: WireWriter, message: SourcePrefix): void {
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.sinceMs != null && writer.uint64(message.sinceMs)) writer.byte(16)
  if (message.prefix?.length) {
    writer.string(message.prefix)
    writer.byte(10)
  }
}

function readSourcePrefix(reader: WireReader, end: number): SourcePrefix__Output {
  let prefix = ''
  let sinceMs = '0'
  let author = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: prefix = reader.string(); break
      case 16: sinceMs = reader.uint64(); break
      case 26: author = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { prefix, sinceMs, author } as SourcePrefix__Output
}

function writeSourceStatus(writer: WireWriter, message: SourceStatus): void {
  if (message.filesDigest?.length) {
    writer.string(message.filesDigest)
    writer.varint(154)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.varint(146)
  }
  if (message.drift) for (let at = message.drift.length - 1; at >= 0; at--) {
    const item = message.drift[at] as NonNullable<(typeof message.drift)[number]>
    writer.string(item)
    writer.varint(138)
  }
  if (message.pending?.length) {
    writer.string(message.pending)
    writer.varint(130)
  }
  if (message.held) for (let at = message.held.length - 1; at >= 0; at--) {
    const item = message.held[at] as NonNullable<(typeof message.held)[number]>
    writer.string(item)
    writer.byte(122)
  }
  if (message.place?.length) {
    writer.string(message.place)
    writer.byte(114)
  }
  if (message.gitCommit?.length) {
    writer.string(message.gitCommit)
    writer.byte(106)
  }
  if (message.prefixes) for (let at = message.prefixes.length - 1; at >= 0; at--) {
    const item = message.prefixes[at] as NonNullable<(typeof message.prefixes)[number]>
    const before = writer.size
    writeSourcePrefix(writer, item)
    writer.varint(writer.size - before)
    writer.byte(98)
  }
  if (message.waitsFor?.length) {
    writer.string(message.waitsFor)
    writer.byte(90)
  }
  if (message.lastErrorCode?.length) {
    writer.string(message.lastErrorCode)
    writer.byte(82)
  }
  if (message.lastPublishedRevision != null && writer.uint64(message.lastPublishedRevision)) writer.byte(40)
  if (message.lastError?.length) {
    writer.string(message.lastError)
    writer.byte(34)
  }
  if (message.directory?.length) {
    writer.string(message.directory)
    writer.byte(26)
  }
  if (message.configs) {
    writer.varint(message.configs >>> 0)
    writer.byte(16)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(10)
  }
}

function readSourceStatus(reader: WireReader, end: number): SourceStatus__Output {
  let source = ''
  let configs = 0
  let directory = ''
  let lastError = ''
  let lastPublishedRevision = '0'
  let lastErrorCode = ''
  let waitsFor = ''
  const prefixes: Mutable<SourceStatus__Output['prefixes']> = []
  let gitCommit = ''
  let place = ''
  const held: Mutable<SourceStatus__Output['held']> = []
  let pending = ''
  const drift: Mutable<SourceStatus__Output['drift']> = []
  let changeSet = ''
  let filesDigest = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: source = reader.string(); break
      case 16: configs = reader.varint(); break
      case 26: directory = reader.string(); break
      case 34: lastError = reader.string(); break
      case 40: lastPublishedRevision = reader.uint64(); break
      case 82: lastErrorCode = reader.string(); break
      case 90: waitsFor = reader.string(); break
      case 98: prefixes.push(readSourcePrefix(reader, reader.inner(end))); break
      case 106: gitCommit = reader.string(); break
      case 114: place = reader.string(); break
      case 122: held.push(reader.string()); break
      case 130: pending = reader.string(); break
      case 138: drift.push(reader.string()); break
      case 146: changeSet = reader.string(); break
      case 154: filesDigest = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { source, configs, directory, lastError, lastPublishedRevision, lastErrorCode, waitsFor, prefixes, gitCommit, place, held, pending, drift, changeSet, filesDigest } as SourceStatus__Output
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

function writeStatusRequest(writer: WireWriter, message: StatusRequest): void {
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readStatusRequest(reader: WireReader, end: number): StatusRequest__Output {
  let namespace = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace } as StatusRequest__Output
}

function writeStatusResponse(writer: WireWriter, message: StatusResponse): void {
  if (message.labels) for (const [key, item] of Object.entries(message.labels).reverse()) {
    const before = writer.size
    writer.string(item)
    writer.byte(18)
    writer.string(key)
    writer.byte(10)
    writer.varint(writer.size - before)
    writer.varint(610)
  }
  if (message.httpPort) {
    writer.varint(message.httpPort >>> 0)
    writer.varint(600)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.varint(592)
  if (message.clusterVersion) {
    writer.varint(message.clusterVersion >>> 0)
    writer.varint(584)
  }
  if (message.backupMaxAgeMs != null && writer.uint64(message.backupMaxAgeMs)) writer.varint(576)
  if (message.lastBackupMs != null && writer.uint64(message.lastBackupMs)) writer.varint(568)
  if (message.trouble?.length) {
    writer.string(message.trouble)
    writer.varint(562)
  }
  if (message.agentsHere) {
    writer.varint(message.agentsHere >>> 0)
    writer.varint(456)
  }
  if (message.agents) {
    writer.varint(message.agents >>> 0)
    writer.varint(448)
  }
  if (message.zookeeper != null) {
    const before = writer.size
    writeZooKeeperStatus(writer, message.zookeeper)
    writer.varint(writer.size - before)
    writer.varint(442)
  }
  if (message.warnings) for (let at = message.warnings.length - 1; at >= 0; at--) {
    const item = message.warnings[at] as NonNullable<(typeof message.warnings)[number]>
    writer.string(item)
    writer.varint(434)
  }
  if (message.parked) for (let at = message.parked.length - 1; at >= 0; at--) {
    const item = message.parked[at] as NonNullable<(typeof message.parked)[number]>
    const before = writer.size
    writeHeldName(writer, item)
    writer.varint(writer.size - before)
    writer.varint(426)
  }
  if (message.stopped) for (let at = message.stopped.length - 1; at >= 0; at--) {
    const item = message.stopped[at] as NonNullable<(typeof message.stopped)[number]>
    const before = writer.size
    writeHeldName(writer, item)
    writer.varint(writer.size - before)
    writer.varint(418)
  }
  if (message.waitsFor) for (let at = message.waitsFor.length - 1; at >= 0; at--) {
    const item = message.waitsFor[at] as NonNullable<(typeof message.waitsFor)[number]>
    writer.string(item)
    writer.varint(410)
  }
  if (message.noLeaderSinceMs != null && writer.uint64(message.noLeaderSinceMs)) writer.varint(400)
  if (message.disagreements) for (let at = message.disagreements.length - 1; at >= 0; at--) {
    const item = message.disagreements[at] as NonNullable<(typeof message.disagreements)[number]>
    const before = writer.size
    writeStatus(writer, item)
    writer.varint(writer.size - before)
    writer.varint(354)
  }
  if (message.sessionsHere) {
    writer.varint(message.sessionsHere >>> 0)
    writer.varint(344)
  }
  if (message.unowned) for (let at = message.unowned.length - 1; at >= 0; at--) {
    const item = message.unowned[at] as NonNullable<(typeof message.unowned)[number]>
    writer.string(item)
    writer.varint(338)
  }
  if (message.pending) {
    writer.varint(message.pending >>> 0)
    writer.varint(328)
  }
  if (message.held) for (let at = message.held.length - 1; at >= 0; at--) {
    const item = message.held[at] as NonNullable<(typeof message.held)[number]>
    const before = writer.size
    writeHeldName(writer, item)
    writer.varint(writer.size - before)
    writer.varint(322)
  }
  if (message.freeBytes != null && writer.uint64(message.freeBytes)) writer.varint(192)
  if (message.alarms) for (let at = message.alarms.length - 1; at >= 0; at--) {
    const item = message.alarms[at] as NonNullable<(typeof message.alarms)[number]>
    writer.string(item)
    writer.varint(186)
  }
  if (message.startedUnixMs != null && writer.uint64(message.startedUnixMs)) writer.varint(176)
  if (message.bytesInUse != null && writer.uint64(message.bytesInUse)) writer.varint(168)
  if (message.logBytes != null && writer.uint64(message.logBytes)) writer.varint(160)
  if (message.sources) for (let at = message.sources.length - 1; at >= 0; at--) {
    const item = message.sources[at] as NonNullable<(typeof message.sources)[number]>
    const before = writer.size
    writeSourceStatus(writer, item)
    writer.varint(writer.size - before)
    writer.varint(154)
  }
  if (message.holds) for (let at = message.holds.length - 1; at >= 0; at--) {
    const item = message.holds[at] as NonNullable<(typeof message.holds)[number]>
    writer.string(item)
    writer.varint(146)
  }
  if (message.configs) {
    writer.varint(message.configs >>> 0)
    writer.varint(136)
  }
  if (message.sessions) {
    writer.varint(message.sessions >>> 0)
    writer.varint(128)
  }
  if (message.condition?.length) {
    writer.string(message.condition)
    writer.byte(122)
  }
  if (message.stateHash?.length) {
    writer.string(message.stateHash)
    writer.byte(114)
  }
  if (message.userRevision != null && writer.uint64(message.userRevision)) writer.byte(104)
  if (message.systemRevision != null && writer.uint64(message.systemRevision)) writer.byte(96)
  if (message.flushedIndex != null && writer.uint64(message.flushedIndex)) writer.byte(88)
  if (message.appliedIndex != null && writer.uint64(message.appliedIndex)) writer.byte(80)
  if (message.commitIndex != null && writer.uint64(message.commitIndex)) writer.byte(72)
  if (message.leader?.length) {
    writer.string(message.leader)
    writer.byte(66)
  }
  if (message.term != null && writer.uint64(message.term)) writer.byte(56)
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(50)
  }
  if (message.memberId != null && writer.fixed64(message.memberId)) writer.byte(41)
  if (message.memberName?.length) {
    writer.string(message.memberName)
    writer.byte(34)
  }
  if (message.storeEpoch != null && writer.uint64(message.storeEpoch)) writer.byte(24)
  if (message.clusterId?.length) {
    writer.string(message.clusterId)
    writer.byte(18)
  }
  if (message.version?.length) {
    writer.string(message.version)
    writer.byte(10)
  }
}

function readStatusResponse(reader: WireReader, end: number): StatusResponse__Output {
  let version = ''
  let clusterId = ''
  let storeEpoch = '0'
  let memberName = ''
  let memberId = '0'
  let role = ''
  let term = '0'
  let leader = ''
  let commitIndex = '0'
  let appliedIndex = '0'
  let flushedIndex = '0'
  let systemRevision = '0'
  let userRevision = '0'
  let stateHash = ''
  let condition = ''
  let sessions = 0
  let configs = 0
  const holds: Mutable<StatusResponse__Output['holds']> = []
  const sources: Mutable<StatusResponse__Output['sources']> = []
  let logBytes = '0'
  let bytesInUse = '0'
  let startedUnixMs = '0'
  const alarms: Mutable<StatusResponse__Output['alarms']> = []
  let freeBytes = '0'
  const held: Mutable<StatusResponse__Output['held']> = []
  let pending = 0
  const unowned: Mutable<StatusResponse__Output['unowned']> = []
  let sessionsHere = 0
  const disagreements: Mutable<StatusResponse__Output['disagreements']> = []
  let noLeaderSinceMs = '0'
  const waitsFor: Mutable<StatusResponse__Output['waitsFor']> = []
  const stopped: Mutable<StatusResponse__Output['stopped']> = []
  const parked: Mutable<StatusResponse__Output['parked']> = []
  const warnings: Mutable<StatusResponse__Output['warnings']> = []
  let zookeeper: StatusResponse__Output['zookeeper'] | undefined = null
  let agents = 0
  let agentsHere = 0
  let trouble = ''
  let lastBackupMs = '0'
  let backupMaxAgeMs = '0'
  let clusterVersion = 0
  let wallMs = '0'
  let httpPort = 0
  const labels: Mutable<StatusResponse__Output['labels']> = {}
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: version = reader.string(); break
      case 18: clusterId = reader.string(); break
      case 24: storeEpoch = reader.uint64(); break
      case 34: memberName = reader.string(); break
      case 41: memberId = reader.fixed64(); break
      case 50: role = reader.string(); break
      case 56: term = reader.uint64(); break
      case 66: leader = reader.string(); break
      case 72: commitIndex = reader.uint64(); break
      case 80: appliedIndex = reader.uint64(); break
      case 88: flushedIndex = reader.uint64(); break
      case 96: systemRevision = reader.uint64(); break
      case 104: userRevision = reader.uint64(); break
      case 114: stateHash = reader.string(); break
      case 122: condition = reader.string(); break
      case 128: sessions = reader.varint(); break
      case 136: configs = reader.varint(); break
      case 146: holds.push(reader.string()); break
      case 154: sources.push(readSourceStatus(reader, reader.inner(end))); break
      case 160: logBytes = reader.uint64(); break
      case 168: bytesInUse = reader.uint64(); break
      case 176: startedUnixMs = reader.uint64(); break
      case 186: alarms.push(reader.string()); break
      case 192: freeBytes = reader.uint64(); break
      case 322: held.push(readHeldName(reader, reader.inner(end))); break
      case 328: pending = reader.varint(); break
      case 338: unowned.push(reader.string()); break
      case 344: sessionsHere = reader.varint(); break
      case 354: disagreements.push(readStatus(reader, reader.inner(end))); break
      case 400: noLeaderSinceMs = reader.uint64(); break
      case 410: waitsFor.push(reader.string()); break
      case 418: stopped.push(readHeldName(reader, reader.inner(end))); break
      case 426: parked.push(readHeldName(reader, reader.inner(end))); break
      case 434: warnings.push(reader.string()); break
      case 442: zookeeper = readZooKeeperStatus(reader, reader.inner(end)) as StatusResponse__Output['zookeeper']; break
      case 448: agents = reader.varint(); break
      case 456: agentsHere = reader.varint(); break
      case 562: trouble = reader.string(); break
      case 568: lastBackupMs = reader.uint64(); break
      case 576: backupMaxAgeMs = reader.uint64(); break
      case 584: clusterVersion = reader.varint(); break
      case 592: wallMs = reader.uint64(); break
      case 600: httpPort = reader.varint(); break
      case 610: readEntry(reader, reader.inner(end), labels); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { version, clusterId, storeEpoch, memberName, memberId, role, term, leader, commitIndex, appliedIndex, flushedIndex, systemRevision, userRevision, stateHash, condition, sessions, configs, holds, sources, logBytes, bytesInUse, startedUnixMs, alarms, freeBytes, held, pending, unowned, sessionsHere, disagreements, noLeaderSinceMs, waitsFor, stopped, parked, warnings, zookeeper, agents, agentsHere, trouble, lastBackupMs, backupMaxAgeMs, clusterVersion, wallMs, httpPort, labels } as StatusResponse__Output
}

function writeStoppingProcess(writer: WireWriter, message: StoppingProcess): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(26)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readStoppingProcess(reader: WireReader, end: number): StoppingProcess__Output {
  let role = ''
  let name = ''
  let state = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: name = reader.string(); break
      case 26: state = reader.string(); break
      case 34: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, name, state, reason } as StoppingProcess__Output
}

function writeStoppingRequest(writer: WireWriter, message: StoppingRequest): void {
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(24)
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readStoppingRequest(reader: WireReader, end: number): StoppingRequest__Output {
  let namespace = ''
  const processes: Mutable<StoppingRequest__Output['processes']> = []
  let revision = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: processes.push(reader.string()); break
      case 24: revision = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, processes, revision } as StoppingRequest__Output
}

function writeStoppingResponse(writer: WireWriter, message: StoppingResponse): void {
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    const before = writer.size
    writeStoppingProcess(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readStoppingResponse(reader: WireReader, end: number): StoppingResponse__Output {
  const processes: Mutable<StoppingResponse__Output['processes']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: processes.push(readStoppingProcess(reader, reader.inner(end))); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes } as StoppingResponse__Output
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

function writeTakeStacksRequest(writer: WireWriter, message: TakeStacksRequest): void {
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readTakeStacksRequest(reader: WireReader, end: number): TakeStacksRequest__Output {
  let namespace = ''
  let target = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target } as TakeStacksRequest__Output
}

function writeTakeStacksResponse(writer: WireWriter, message: TakeStacksResponse): void {
  if (message.processes) {
    writer.varint(message.processes >>> 0)
    writer.byte(16)
  }
  if (message.stacks) for (let at = message.stacks.length - 1; at >= 0; at--) {
    const item = message.stacks[at] as NonNullable<(typeof message.stacks)[number]>
    const before = writer.size
    writeProcessStack(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readTakeStacksResponse(reader: WireReader, end: number): TakeStacksResponse__Output {
  const stacks: Mutable<TakeStacksResponse__Output['stacks']> = []
  let processes = 0
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: stacks.push(readProcessStack(reader, reader.inner(end))); break
      case 16: processes = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { stacks, processes } as TakeStacksResponse__Output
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

function writeTokenView(writer: WireWriter, message: TokenView): void {
  if (message.endsMs != null && writer.uint64(message.endsMs)) writer.byte(40)
  if (message.createdMs != null && writer.uint64(message.createdMs)) writer.byte(32)
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readTokenView(reader: WireReader, end: number): TokenView__Output {
  let name = ''
  let state = ''
  let author = ''
  let createdMs = '0'
  let endsMs = '0'
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: state = reader.string(); break
      case 26: author = reader.string(); break
      case 32: createdMs = reader.uint64(); break
      case 40: endsMs = reader.uint64(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, state, author, createdMs, endsMs } as TokenView__Output
}

function writeTouchGroup(writer: WireWriter, message: TouchGroup): void {
  if (message.startOnly) for (let at = message.startOnly.length - 1; at >= 0; at--) {
    const item = message.startOnly[at] as NonNullable<(typeof message.startOnly)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    writer.string(item)
    writer.byte(26)
  }
  if (message.count) {
    writer.varint(message.count >>> 0)
    writer.byte(16)
  }
  if (message.how?.length) {
    writer.string(message.how)
    writer.byte(10)
  }
}

function readTouchGroup(reader: WireReader, end: number): TouchGroup__Output {
  let how = ''
  let count = 0
  const processes: Mutable<TouchGroup__Output['processes']> = []
  const startOnly: Mutable<TouchGroup__Output['startOnly']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: how = reader.string(); break
      case 16: count = reader.varint(); break
      case 26: processes.push(reader.string()); break
      case 34: startOnly.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { how, count, processes, startOnly } as TouchGroup__Output
}

function writeTransferLeadershipRequest(writer: WireWriter, message: TransferLeadershipRequest): void {
  if (message.to?.length) {
    writer.string(message.to)
    writer.byte(10)
  }
}

function readTransferLeadershipRequest(reader: WireReader, end: number): TransferLeadershipRequest__Output {
  let to = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: to = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { to } as TransferLeadershipRequest__Output
}

function writeTreeMove(writer: WireWriter, message: TreeMove): void {
  if (message.prefix?.length) {
    writer.string(message.prefix)
    writer.byte(74)
  }
  if (message.source?.length) {
    writer.string(message.source)
    writer.byte(66)
  }
  if (message.leftOut) for (let at = message.leftOut.length - 1; at >= 0; at--) {
    const item = message.leftOut[at] as NonNullable<(typeof message.leftOut)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.sourceZxid != null && writer.uint64(message.sourceZxid)) writer.byte(48)
  if (message.partial) {
    writer.byte(message.partial ? 1 : 0)
    writer.byte(40)
  }
  if (message.excluded) for (let at = message.excluded.length - 1; at >= 0; at--) {
    const item = message.excluded[at] as NonNullable<(typeof message.excluded)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.closedFor?.length) {
    writer.string(message.closedFor)
    writer.byte(26)
  }
  if (message.hasMoved) {
    writer.byte(message.hasMoved ? 1 : 0)
    writer.byte(16)
  }
  if (message.root?.length) {
    writer.string(message.root)
    writer.byte(10)
  }
}

function readTreeMove(reader: WireReader, end: number): TreeMove__Output {
  let root = ''
  let hasMoved = false
  let closedFor = ''
  const excluded: Mutable<TreeMove__Output['excluded']> = []
  let partial = false
  let sourceZxid = '0'
  const leftOut: Mutable<TreeMove__Output['leftOut']> = []
  let source = ''
  let prefix = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: root = reader.string(); break
      case 16: hasMoved = reader.boolean(); break
      case 26: closedFor = reader.string(); break
      case 34: excluded.push(reader.string()); break
      case 40: partial = reader.boolean(); break
      case 48: sourceZxid = reader.uint64(); break
      case 58: leftOut.push(reader.string()); break
      case 66: source = reader.string(); break
      case 74: prefix = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { root, hasMoved, closedFor, excluded, partial, sourceZxid, leftOut, source, prefix } as TreeMove__Output
}

function writeTreeParts(writer: WireWriter, message: TreeParts): void {
  if (message.hashes) for (let at = message.hashes.length - 1; at >= 0; at--) {
    const item = message.hashes[at] as NonNullable<(typeof message.hashes)[number]>
    writer.bytes(item)
    writer.byte(10)
  }
}

function readTreeParts(reader: WireReader, end: number): TreeParts__Output {
  const hashes: Mutable<TreeParts__Output['hashes']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: hashes.push(reader.bytes()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { hashes } as TreeParts__Output
}

function writeTroubledProcess(writer: WireWriter, message: TroubledProcess): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.condition?.length) {
    writer.string(message.condition)
    writer.byte(26)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readTroubledProcess(reader: WireReader, end: number): TroubledProcess__Output {
  let role = ''
  let instance = ''
  let condition = ''
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: instance = reader.string(); break
      case 26: condition = reader.string(); break
      case 34: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, instance, condition, reason } as TroubledProcess__Output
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

function writeTypeChange(writer: WireWriter, message: TypeChange): void {
  if (message.overlays) for (let at = message.overlays.length - 1; at >= 0; at--) {
    const item = message.overlays[at] as NonNullable<(typeof message.overlays)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.after?.length) {
    writer.string(message.after)
    writer.byte(26)
  }
  if (message.before?.length) {
    writer.string(message.before)
    writer.byte(18)
  }
  if (message.pointer?.length) {
    writer.string(message.pointer)
    writer.byte(10)
  }
}

function readTypeChange(reader: WireReader, end: number): TypeChange__Output {
  let pointer = ''
  let before = ''
  let after = ''
  const overlays: Mutable<TypeChange__Output['overlays']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: pointer = reader.string(); break
      case 18: before = reader.string(); break
      case 26: after = reader.string(); break
      case 34: overlays.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { pointer, before, after, overlays } as TypeChange__Output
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

function writeUnbridgedNode(writer: WireWriter, message: UnbridgedNode): void {
  if (message.failed) {
    writer.byte(message.failed ? 1 : 0)
    writer.byte(32)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(26)
  }
  if (message.path?.length) {
    writer.string(message.path)
    writer.byte(18)
  }
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(10)
  }
}

function readUnbridgedNode(reader: WireReader, end: number): UnbridgedNode__Output {
  let name = ''
  let path = ''
  let reason = ''
  let failed = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: path = reader.string(); break
      case 26: reason = reader.string(); break
      case 32: failed = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, path, reason, failed } as UnbridgedNode__Output
}

function writeUndoPartRequest(writer: WireWriter, message: UndoPartRequest): void {
  if (message.name?.length) {
    writer.string(message.name)
    writer.byte(34)
  }
  if (message.dryRun) {
    writer.byte(message.dryRun ? 1 : 0)
    writer.byte(24)
  }
  if (message.maxAffected != null && message.maxAffected !== 0) {
    writer.double(message.maxAffected)
    writer.byte(17)
  }
  if (message.undo != null) {
    const before = writer.size
    writeUndoRequest(writer, message.undo)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readUndoPartRequest(reader: WireReader, end: number): UndoPartRequest__Output {
  let undo: UndoPartRequest__Output['undo'] | undefined = null
  let maxAffected = 0
  let dryRun = false
  let name = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: undo = readUndoRequest(reader, reader.inner(end)) as UndoPartRequest__Output['undo']; break
      case 17: maxAffected = reader.double(); break
      case 24: dryRun = reader.boolean(); break
      case 34: name = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { undo, maxAffected, dryRun, name } as UndoPartRequest__Output
}

function writeUndoRequest(writer: WireWriter, message: UndoRequest): void {
  if (message.takeBackId?.length) {
    writer.string(message.takeBackId)
    writer.byte(50)
  }
  if (message.spreadMs) {
    writer.varint(message.spreadMs >>> 0)
    writer.byte(40)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readUndoRequest(reader: WireReader, end: number): UndoRequest__Output {
  let namespace = ''
  let changeSet = ''
  let author = ''
  let reason = ''
  let spreadMs = 0
  let takeBackId = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: changeSet = reader.string(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      case 40: spreadMs = reader.varint(); break
      case 50: takeBackId = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, changeSet, author, reason, spreadMs, takeBackId } as UndoRequest__Output
}

function writeUnseenPublish(writer: WireWriter, message: UnseenPublish): void {
  if (message.isUnpushed) {
    writer.byte(message.isUnpushed ? 1 : 0)
    writer.byte(72)
  }
  if (message.branch?.length) {
    writer.string(message.branch)
    writer.byte(66)
  }
  if (message.emails) for (let at = message.emails.length - 1; at >= 0; at--) {
    const item = message.emails[at] as NonNullable<(typeof message.emails)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.edits) for (let at = message.edits.length - 1; at >= 0; at--) {
    const item = message.edits[at] as NonNullable<(typeof message.edits)[number]>
    const before = writer.size
    writeLostEdit(writer, item)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.place?.length) {
    writer.string(message.place)
    writer.byte(42)
  }
  if (message.commits) for (let at = message.commits.length - 1; at >= 0; at--) {
    const item = message.commits[at] as NonNullable<(typeof message.commits)[number]>
    writer.string(item)
    writer.byte(34)
  }
  if (message.committedMs != null && writer.uint64(message.committedMs)) writer.byte(24)
  if (message.gitCommit?.length) {
    writer.string(message.gitCommit)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readUnseenPublish(reader: WireReader, end: number): UnseenPublish__Output {
  let id = ''
  let gitCommit = ''
  let committedMs = '0'
  const commits: Mutable<UnseenPublish__Output['commits']> = []
  let place = ''
  const edits: Mutable<UnseenPublish__Output['edits']> = []
  const emails: Mutable<UnseenPublish__Output['emails']> = []
  let branch = ''
  let isUnpushed = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: gitCommit = reader.string(); break
      case 24: committedMs = reader.uint64(); break
      case 34: commits.push(reader.string()); break
      case 42: place = reader.string(); break
      case 50: edits.push(readLostEdit(reader, reader.inner(end))); break
      case 58: emails.push(reader.string()); break
      case 66: branch = reader.string(); break
      case 72: isUnpushed = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, gitCommit, committedMs, commits, place, edits, emails, branch, isUnpushed } as UnseenPublish__Output
}

function writeUnsettledProcess(writer: WireWriter, message: UnsettledProcess): void {
  if (message.wasSick) {
    writer.byte(message.wasSick ? 1 : 0)
    writer.byte(40)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.state?.length) {
    writer.string(message.state)
    writer.byte(26)
  }
  if (message.instance?.length) {
    writer.string(message.instance)
    writer.byte(18)
  }
  if (message.role?.length) {
    writer.string(message.role)
    writer.byte(10)
  }
}

function readUnsettledProcess(reader: WireReader, end: number): UnsettledProcess__Output {
  let role = ''
  let instance = ''
  let state = ''
  let reason = ''
  let wasSick = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: role = reader.string(); break
      case 18: instance = reader.string(); break
      case 26: state = reader.string(); break
      case 34: reason = reader.string(); break
      case 40: wasSick = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { role, instance, state, reason, wasSick } as UnsettledProcess__Output
}

function writeUsageRequest(writer: WireWriter, message: UsageRequest): void {
  if (message.target?.length) {
    writer.string(message.target)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readUsageRequest(reader: WireReader, end: number): UsageRequest__Output {
  let namespace = ''
  let target = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target } as UsageRequest__Output
}

function writeUsageResponse(writer: WireWriter, message: UsageResponse): void {
  if (message.profilingOff != null) {
    const before = writer.size
    writeProfilingOff(writer, message.profilingOff)
    writer.varint(writer.size - before)
    writer.byte(26)
  }
  if (message.unreachableMembers) for (let at = message.unreachableMembers.length - 1; at >= 0; at--) {
    const item = message.unreachableMembers[at] as NonNullable<(typeof message.unreachableMembers)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.processes) for (let at = message.processes.length - 1; at >= 0; at--) {
    const item = message.processes[at] as NonNullable<(typeof message.processes)[number]>
    const before = writer.size
    writeProcessUsage(writer, item)
    writer.varint(writer.size - before)
    writer.byte(10)
  }
}

function readUsageResponse(reader: WireReader, end: number): UsageResponse__Output {
  const processes: Mutable<UsageResponse__Output['processes']> = []
  const unreachableMembers: Mutable<UsageResponse__Output['unreachableMembers']> = []
  let profilingOff: UsageResponse__Output['profilingOff'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: processes.push(readProcessUsage(reader, reader.inner(end))); break
      case 18: unreachableMembers.push(reader.string()); break
      case 26: profilingOff = readProfilingOff(reader, reader.inner(end)) as UsageResponse__Output['profilingOff']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, unreachableMembers, profilingOff } as UsageResponse__Output
}

function writeVerdictRequest(writer: WireWriter, message: VerdictRequest): void {
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(58)
  }
  if (message.filesDigest?.length) {
    writer.string(message.filesDigest)
    writer.byte(50)
  }
  if (message.stop) {
    writer.byte(message.stop ? 1 : 0)
    writer.byte(40)
  }
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(18)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readVerdictRequest(reader: WireReader, end: number): VerdictRequest__Output {
  let namespace = ''
  let id = ''
  let author = ''
  let reason = ''
  let stop = false
  let filesDigest = ''
  const names: Mutable<VerdictRequest__Output['names']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: id = reader.string(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      case 40: stop = reader.boolean(); break
      case 50: filesDigest = reader.string(); break
      case 58: names.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, id, author, reason, stop, filesDigest, names } as VerdictRequest__Output
}

function writeWaitingChangeSet(writer: WireWriter, message: WaitingChangeSet): void {
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(18)
  }
  if (message.id?.length) {
    writer.string(message.id)
    writer.byte(10)
  }
}

function readWaitingChangeSet(reader: WireReader, end: number): WaitingChangeSet__Output {
  let id = ''
  const names: Mutable<WaitingChangeSet__Output['names']> = []
  let author = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: id = reader.string(); break
      case 18: names.push(reader.string()); break
      case 26: author = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { id, names, author } as WaitingChangeSet__Output
}

function writeWatchView(writer: WireWriter, message: WatchView): void {
  if (message.verdict != null) {
    const before = writer.size
    writeChangeVerdict(writer, message.verdict)
    writer.varint(writer.size - before)
    writer.byte(50)
  }
  if (message.names) for (let at = message.names.length - 1; at >= 0; at--) {
    const item = message.names[at] as NonNullable<(typeof message.names)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.wallMs != null && writer.uint64(message.wallMs)) writer.byte(32)
  if (message.author?.length) {
    writer.string(message.author)
    writer.byte(26)
  }
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(18)
  }
  if (message.revision != null && writer.uint64(message.revision)) writer.byte(8)
}

function readWatchView(reader: WireReader, end: number): WatchView__Output {
  let revision = '0'
  let changeSet = ''
  let author = ''
  let wallMs = '0'
  const names: Mutable<WatchView__Output['names']> = []
  let verdict: WatchView__Output['verdict'] | undefined = null
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: revision = reader.uint64(); break
      case 18: changeSet = reader.string(); break
      case 26: author = reader.string(); break
      case 32: wallMs = reader.uint64(); break
      case 42: names.push(reader.string()); break
      case 50: verdict = readChangeVerdict(reader, reader.inner(end)) as WatchView__Output['verdict']; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, changeSet, author, wallMs, names, verdict } as WatchView__Output
}

function writeWave(writer: WireWriter, message: Wave): void {
  if (message.watchMs != null) {
    writer.varint(message.watchMs >>> 0)
    writer.byte(48)
  }
  if (message.leftOut) for (let at = message.leftOut.length - 1; at >= 0; at--) {
    const item = message.leftOut[at] as NonNullable<(typeof message.leftOut)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.leavesOut) {
    writer.byte(message.leavesOut ? 1 : 0)
    writer.byte(32)
  }
  if (message.needsUndo) {
    writer.byte(message.needsUndo ? 1 : 0)
    writer.byte(24)
  }
  if (message.checkedRevision != null && writer.uint64(message.checkedRevision)) writer.byte(16)
  if (message.changeSet?.length) {
    writer.string(message.changeSet)
    writer.byte(10)
  }
}

function readWave(reader: WireReader, end: number): Wave__Output {
  let changeSet = ''
  let checkedRevision = '0'
  let needsUndo = false
  let leavesOut = false
  const leftOut: Mutable<Wave__Output['leftOut']> = []
  let watchMs: Wave__Output['watchMs'] | undefined = undefined
  let _watchMs: Wave__Output['_watchMs'] | undefined
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: changeSet = reader.string(); break
      case 16: checkedRevision = reader.uint64(); break
      case 24: needsUndo = reader.boolean(); break
      case 32: leavesOut = reader.boolean(); break
      case 42: leftOut.push(reader.string()); break
      case 48: watchMs = reader.varint(); _watchMs = 'watchMs'; break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { changeSet, checkedRevision, needsUndo, leavesOut, leftOut, watchMs, _watchMs } as Wave__Output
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

function writeZooKeeperStatus(writer: WireWriter, message: ZooKeeperStatus): void {
  if (message.closed) for (let at = message.closed.length - 1; at >= 0; at--) {
    const item = message.closed[at] as NonNullable<(typeof message.closed)[number]>
    writer.string(item)
    writer.byte(42)
  }
  if (message.zxid != null && writer.uint64(message.zxid)) writer.byte(32)
  if (message.bytes != null && writer.uint64(message.bytes)) writer.byte(24)
  if (message.nodes != null && writer.uint64(message.nodes)) writer.byte(16)
  if (message.sessions) {
    writer.varint(message.sessions >>> 0)
    writer.byte(8)
  }
}

function readZooKeeperStatus(reader: WireReader, end: number): ZooKeeperStatus__Output {
  let sessions = 0
  let nodes = '0'
  let bytes = '0'
  let zxid = '0'
  const closed: Mutable<ZooKeeperStatus__Output['closed']> = []
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 8: sessions = reader.varint(); break
      case 16: nodes = reader.uint64(); break
      case 24: bytes = reader.uint64(); break
      case 32: zxid = reader.uint64(); break
      case 42: closed.push(reader.string()); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { sessions, nodes, bytes, zxid, closed } as ZooKeeperStatus__Output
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

/** The requests and responses of all methods. */
export const messageCodecs: Readonly<Record<string, MessageCodec>> = {
  ClientFrame: { write: writeClientFrame, read: readClientFrame },
  ServerFrame: { write: writeServerFrame, read: readServerFrame },
  ApplyRequest: { write: writeApplyRequest, read: readApplyRequest },
  ApplyResponse: { write: writeApplyResponse, read: readApplyResponse },
  GetConfigRequest: { write: writeGetConfigRequest, read: readGetConfigRequest },
  ConfigView: { write: writeConfigView, read: readConfigView },
  ListConfigsRequest: { write: writeListConfigsRequest, read: readListConfigsRequest },
  ListConfigsResponse: { write: writeListConfigsResponse, read: readListConfigsResponse },
  HistoryRequest: { write: writeHistoryRequest, read: readHistoryRequest },
  HistoryResponse: { write: writeHistoryResponse, read: readHistoryResponse },
  RollbackRequest: { write: writeRollbackRequest, read: readRollbackRequest },
  PublishResult: { write: writePublishResult, read: readPublishResult },
  ReleaseRequest: { write: writeReleaseRequest, read: readReleaseRequest },
  ReleaseResponse: { write: writeReleaseResponse, read: readReleaseResponse },
  LedgerRequest: { write: writeLedgerRequest, read: readLedgerRequest },
  LedgerView: { write: writeLedgerView, read: readLedgerView },
  StatusRequest: { write: writeStatusRequest, read: readStatusRequest },
  StatusResponse: { write: writeStatusResponse, read: readStatusResponse },
  IdentifyRequest: { write: writeIdentifyRequest, read: readIdentifyRequest },
  IdentifyResponse: { write: writeIdentifyResponse, read: readIdentifyResponse },
  ListMembersRequest: { write: writeListMembersRequest, read: readListMembersRequest },
  MembersResponse: { write: writeMembersResponse, read: readMembersResponse },
  AddMemberRequest: { write: writeAddMemberRequest, read: readAddMemberRequest },
  PromoteMemberRequest: { write: writePromoteMemberRequest, read: readPromoteMemberRequest },
  RemoveMemberRequest: { write: writeRemoveMemberRequest, read: readRemoveMemberRequest },
  TransferLeadershipRequest: { write: writeTransferLeadershipRequest, read: readTransferLeadershipRequest },
  SaveSnapshotRequest: { write: writeSaveSnapshotRequest, read: readSaveSnapshotRequest },
  SnapshotPiece: { write: writeSnapshotPiece, read: readSnapshotPiece },
  ConfirmSnapshotRequest: { write: writeConfirmSnapshotRequest, read: readConfirmSnapshotRequest },
  ConfirmSnapshotResponse: { write: writeConfirmSnapshotResponse, read: readConfirmSnapshotResponse },
  RangeRequest: { write: writeRangeRequest, read: readRangeRequest },
  RangeResponse: { write: writeRangeResponse, read: readRangeResponse },
  KvTxnRequest: { write: writeKvTxnRequest, read: readKvTxnRequest },
  KvTxnResponse: { write: writeKvTxnResponse, read: readKvTxnResponse },
  KvWatchRequest: { write: writeKvWatchRequest, read: readKvWatchRequest },
  KvWatchResponse: { write: writeKvWatchResponse, read: readKvWatchResponse },
  KvCompactRequest: { write: writeKvCompactRequest, read: readKvCompactRequest },
  KvCompactResponse: { write: writeKvCompactResponse, read: readKvCompactResponse },
  LeaseGrantRequest: { write: writeLeaseGrantRequest, read: readLeaseGrantRequest },
  LeaseGrantResponse: { write: writeLeaseGrantResponse, read: readLeaseGrantResponse },
  LeaseRevokeRequest: { write: writeLeaseRevokeRequest, read: readLeaseRevokeRequest },
  LeaseRevokeResponse: { write: writeLeaseRevokeResponse, read: readLeaseRevokeResponse },
  LeaseKeepAliveRequest: { write: writeLeaseKeepAliveRequest, read: readLeaseKeepAliveRequest },
  LeaseKeepAliveResponse: { write: writeLeaseKeepAliveResponse, read: readLeaseKeepAliveResponse },
  RolloutsRequest: { write: writeRolloutsRequest, read: readRolloutsRequest },
  RolloutList: { write: writeRolloutList, read: readRolloutList },
  PauseRolloutRequest: { write: writePauseRolloutRequest, read: readPauseRolloutRequest },
  PlanPiece: { write: writePlanPiece, read: readPlanPiece },
  FollowRequest: { write: writeFollowRequest, read: readFollowRequest },
  FollowView: { write: writeFollowView, read: readFollowView },
  UndoRequest: { write: writeUndoRequest, read: readUndoRequest },
  FindChangeSetRequest: { write: writeFindChangeSetRequest, read: readFindChangeSetRequest },
  FoundChangeSet: { write: writeFoundChangeSet, read: readFoundChangeSet },
  GuardedUndoRequest: { write: writeGuardedUndoRequest, read: readGuardedUndoRequest },
  UndoPartRequest: { write: writeUndoPartRequest, read: readUndoPartRequest },
  GuardedRollbackRequest: { write: writeGuardedRollbackRequest, read: readGuardedRollbackRequest },
  EditRequest: { write: writeEditRequest, read: readEditRequest },
  EndWaveRequest: { write: writeEndWaveRequest, read: readEndWaveRequest },
  EndWaveResponse: { write: writeEndWaveResponse, read: readEndWaveResponse },
  DiffRequest: { write: writeDiffRequest, read: readDiffRequest },
  PlannedConfig: { write: writePlannedConfig, read: readPlannedConfig },
  FilesRequest: { write: writeFilesRequest, read: readFilesRequest },
  LiveFile: { write: writeLiveFile, read: readLiveFile },
  ExplainRequest: { write: writeExplainRequest, read: readExplainRequest },
  ExplainResponse: { write: writeExplainResponse, read: readExplainResponse },
  PendingRequest: { write: writePendingRequest, read: readPendingRequest },
  PendingResponse: { write: writePendingResponse, read: readPendingResponse },
  VerdictRequest: { write: writeVerdictRequest, read: readVerdictRequest },
  ApproveAheadResponse: { write: writeApproveAheadResponse, read: readApproveAheadResponse },
  PendingSet: { write: writePendingSet, read: readPendingSet },
  ChangeSetsRequest: { write: writeChangeSetsRequest, read: readChangeSetsRequest },
  ChangeSetsResponse: { write: writeChangeSetsResponse, read: readChangeSetsResponse },
  EventsRequest: { write: writeEventsRequest, read: readEventsRequest },
  EventBatch: { write: writeEventBatch, read: readEventBatch },
  PutSecretRequest: { write: writePutSecretRequest, read: readPutSecretRequest },
  PutSecretResponse: { write: writePutSecretResponse, read: readPutSecretResponse },
  PlanSecretRequest: { write: writePlanSecretRequest, read: readPlanSecretRequest },
  PlanSecretResponse: { write: writePlanSecretResponse, read: readPlanSecretResponse },
  ListSecretsRequest: { write: writeListSecretsRequest, read: readListSecretsRequest },
  ListSecretsResponse: { write: writeListSecretsResponse, read: readListSecretsResponse },
  RemoveSecretRequest: { write: writeRemoveSecretRequest, read: readRemoveSecretRequest },
  RemoveSecretResponse: { write: writeRemoveSecretResponse, read: readRemoveSecretResponse },
  ResealRequest: { write: writeResealRequest, read: readResealRequest },
  ResealResponse: { write: writeResealResponse, read: readResealResponse },
  CreateTokenRequest: { write: writeCreateTokenRequest, read: readCreateTokenRequest },
  TokenView: { write: writeTokenView, read: readTokenView },
  ListTokensRequest: { write: writeListTokensRequest, read: readListTokensRequest },
  ListTokensResponse: { write: writeListTokensResponse, read: readListTokensResponse },
  RevokeTokenRequest: { write: writeRevokeTokenRequest, read: readRevokeTokenRequest },
  CheckAccessRequest: { write: writeCheckAccessRequest, read: readCheckAccessRequest },
  AccessVerdict: { write: writeAccessVerdict, read: readAccessVerdict },
  HostsRequest: { write: writeHostsRequest, read: readHostsRequest },
  HostsResponse: { write: writeHostsResponse, read: readHostsResponse },
  ChangeHostRequest: { write: writeChangeHostRequest, read: readChangeHostRequest },
  ChangeHostResponse: { write: writeChangeHostResponse, read: readChangeHostResponse },
  PlacementsRequest: { write: writePlacementsRequest, read: readPlacementsRequest },
  PlacementsResponse: { write: writePlacementsResponse, read: readPlacementsResponse },
  RestartRequest: { write: writeRestartRequest, read: readRestartRequest },
  RestartResponse: { write: writeRestartResponse, read: readRestartResponse },
  ActionRequest: { write: writeActionRequest, read: readActionRequest },
  ActionView: { write: writeActionView, read: readActionView },
  LogsRequest: { write: writeLogsRequest, read: readLogsRequest },
  LogsResponse: { write: writeLogsResponse, read: readLogsResponse },
  RunsRequest: { write: writeRunsRequest, read: readRunsRequest },
  RunsResponse: { write: writeRunsResponse, read: readRunsResponse },
  DataFoldersRequest: { write: writeDataFoldersRequest, read: readDataFoldersRequest },
  DataFoldersResponse: { write: writeDataFoldersResponse, read: readDataFoldersResponse },
  ChangeDataRequest: { write: writeChangeDataRequest, read: readChangeDataRequest },
  ChangeDataResponse: { write: writeChangeDataResponse, read: readChangeDataResponse },
  AgentQuestionsRequest: { write: writeAgentQuestionsRequest, read: readAgentQuestionsRequest },
  AgentAsk: { write: writeAgentAsk, read: readAgentAsk },
  AgentAnswerRequest: { write: writeAgentAnswerRequest, read: readAgentAnswerRequest },
  AgentAnswerResponse: { write: writeAgentAnswerResponse, read: readAgentAnswerResponse },
  TakeStacksRequest: { write: writeTakeStacksRequest, read: readTakeStacksRequest },
  TakeStacksResponse: { write: writeTakeStacksResponse, read: readTakeStacksResponse },
  ExitsRequest: { write: writeExitsRequest, read: readExitsRequest },
  ExitsResponse: { write: writeExitsResponse, read: readExitsResponse },
  OfferStackRequest: { write: writeOfferStackRequest, read: readOfferStackRequest },
  OfferStackResponse: { write: writeOfferStackResponse, read: readOfferStackResponse },
  ListProcessesRequest: { write: writeListProcessesRequest, read: readListProcessesRequest },
  ProcessList: { write: writeProcessList, read: readProcessList },
  RunCommandRequest: { write: writeRunCommandRequest, read: readRunCommandRequest },
  CommandUpdate: { write: writeCommandUpdate, read: readCommandUpdate },
  CommandsRequest: { write: writeCommandsRequest, read: readCommandsRequest },
  CommandsResponse: { write: writeCommandsResponse, read: readCommandsResponse },
  CancelCommandRequest: { write: writeCancelCommandRequest, read: readCancelCommandRequest },
  CommandView: { write: writeCommandView, read: readCommandView },
  SetStoppedRequest: { write: writeSetStoppedRequest, read: readSetStoppedRequest },
  SetStoppedResponse: { write: writeSetStoppedResponse, read: readSetStoppedResponse },
  StoppingRequest: { write: writeStoppingRequest, read: readStoppingRequest },
  StoppingResponse: { write: writeStoppingResponse, read: readStoppingResponse },
  DiscoverRequest: { write: writeDiscoverRequest, read: readDiscoverRequest },
  ProcessesResponse: { write: writeProcessesResponse, read: readProcessesResponse },
  AutomationRequest: { write: writeAutomationRequest, read: readAutomationRequest },
  AutomationView: { write: writeAutomationView, read: readAutomationView },
  SetPausedRequest: { write: writeSetPausedRequest, read: readSetPausedRequest },
  UsageRequest: { write: writeUsageRequest, read: readUsageRequest },
  UsageResponse: { write: writeUsageResponse, read: readUsageResponse },
  SeriesRequest: { write: writeSeriesRequest, read: readSeriesRequest },
  SeriesResponse: { write: writeSeriesResponse, read: readSeriesResponse },
  RevisionsRequest: { write: writeRevisionsRequest, read: readRevisionsRequest },
  RevisionsResponse: { write: writeRevisionsResponse, read: readRevisionsResponse },
  ProfileRequest: { write: writeProfileRequest, read: readProfileRequest },
  ProfileResponse: { write: writeProfileResponse, read: readProfileResponse },
  KeptProfilesRequest: { write: writeKeptProfilesRequest, read: readKeptProfilesRequest },
  KeptProfilesResponse: { write: writeKeptProfilesResponse, read: readKeptProfilesResponse },
  KeptProfileRequest: { write: writeKeptProfileRequest, read: readKeptProfileRequest },
  KeptProfileResponse: { write: writeKeptProfileResponse, read: readKeptProfileResponse },
  MergeProfilesRequest: { write: writeMergeProfilesRequest, read: readMergeProfilesRequest },
  MergeProfilesResponse: { write: writeMergeProfilesResponse, read: readMergeProfilesResponse },
  SetProfilingRequest: { write: writeSetProfilingRequest, read: readSetProfilingRequest },
  SetProfilingResponse: { write: writeSetProfilingResponse, read: readSetProfilingResponse },
  ProblemsRequest: { write: writeProblemsRequest, read: readProblemsRequest },
  ProblemList: { write: writeProblemList, read: readProblemList },
  ImportNodesRequest: { write: writeImportNodesRequest, read: readImportNodesRequest },
  ImportNodesResponse: { write: writeImportNodesResponse, read: readImportNodesResponse },
  InspectTreeRequest: { write: writeInspectTreeRequest, read: readInspectTreeRequest },
  InspectTreeResponse: { write: writeInspectTreeResponse, read: readInspectTreeResponse },
  ListNodesRequest: { write: writeListNodesRequest, read: readListNodesRequest },
  ListNodesResponse: { write: writeListNodesResponse, read: readListNodesResponse },
  CloseSubtreeRequest: { write: writeCloseSubtreeRequest, read: readCloseSubtreeRequest },
  TreeMove: { write: writeTreeMove, read: readTreeMove },
  OpenSubtreeRequest: { write: writeOpenSubtreeRequest, read: readOpenSubtreeRequest },
  OpenSubtreeResponse: { write: writeOpenSubtreeResponse, read: readOpenSubtreeResponse },
  HealthCheckRequest: { write: writeHealthCheckRequest, read: readHealthCheckRequest },
  HealthCheckResponse: { write: writeHealthCheckResponse, read: readHealthCheckResponse },
}
