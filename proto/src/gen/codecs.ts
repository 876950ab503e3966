// Generated from the .proto files by `npm run generate`.
import type { AccessVerdict, AccessVerdict__Output } from './keeper/v1/AccessVerdict.js'
import type { ActionRequest, ActionRequest__Output } from './keeper/v1/ActionRequest.js'
import type { ActionView, ActionView__Output } from './keeper/v1/ActionView.js'
import type { AddMemberRequest, AddMemberRequest__Output } from './keeper/v1/AddMemberRequest.js'
import type { AgentAnswerRequest, AgentAnswerRequest__Output } from './keeper/v1/AgentAnswerRequest.js'
import type { AgentAnswerResponse, AgentAnswerResponse__Output } from './keeper/v1/AgentAnswerResponse.js'
import type { AgentQuestionsRequest, AgentQuestionsRequest__Output } from './keeper/v1/AgentQuestionsRequest.js'
import type { ApplyFile, ApplyFile__Output } from './keeper/v1/ApplyFile.js'
import type { ApplyHeader, ApplyHeader__Output } from './keeper/v1/ApplyHeader.js'
import type { ApplyRequest, ApplyRequest__Output } from './keeper/v1/ApplyRequest.js'
import type { ApplyResponse, ApplyResponse__Output } from './keeper/v1/ApplyResponse.js'
import type { ApproveAheadResponse, ApproveAheadResponse__Output } from './keeper/v1/ApproveAheadResponse.js'
import type { AutomationRequest, AutomationRequest__Output } from './keeper/v1/AutomationRequest.js'
import type { AutomationView, AutomationView__Output } from './keeper/v1/AutomationView.js'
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
import type { CloseSubtreeRequest, CloseSubtreeRequest__Output } from './keeper/v1/CloseSubtreeRequest.js'
import type { CommandAnswer, CommandAnswer__Output } from './keeper/v1/CommandAnswer.js'
import type { CommandsRequest, CommandsRequest__Output } from './keeper/v1/CommandsRequest.js'
import type { CommandsResponse, CommandsResponse__Output } from './keeper/v1/CommandsResponse.js'
import type { CommandUpdate, CommandUpdate__Output } from './keeper/v1/CommandUpdate.js'
import type { CommandView, CommandView__Output } from './keeper/v1/CommandView.js'
import type { ConfigDelta, ConfigDelta__Output } from './keeper/v1/ConfigDelta.js'
import type { ConfigSummary, ConfigSummary__Output } from './keeper/v1/ConfigSummary.js'
import type { ConfigView, ConfigView__Output } from './keeper/v1/ConfigView.js'
import type { ConfirmSnapshotRequest, ConfirmSnapshotRequest__Output } from './keeper/v1/ConfirmSnapshotRequest.js'
import type { ConfirmSnapshotResponse, ConfirmSnapshotResponse__Output } from './keeper/v1/ConfirmSnapshotResponse.js'
import type { CountedPiece, CountedPiece__Output } from './keeper/v1/CountedPiece.js'
import type { CreateTokenRequest, CreateTokenRequest__Output } from './keeper/v1/CreateTokenRequest.js'
import type { DataFoldersRequest, DataFoldersRequest__Output } from './keeper/v1/DataFoldersRequest.js'
import type { DataFoldersResponse, DataFoldersResponse__Output } from './keeper/v1/DataFoldersResponse.js'
import type { DataFolderView, DataFolderView__Output } from './keeper/v1/DataFolderView.js'
import type { Diagnostic, Diagnostic__Output } from './keeper/v1/Diagnostic.js'
import type { Difference, Difference__Output } from './keeper/v1/Difference.js'
import type { DiffHunk, DiffHunk__Output } from './keeper/v1/DiffHunk.js'
import type { DiffPart, DiffPart__Output } from './keeper/v1/DiffPart.js'
import type { DiffRequest, DiffRequest__Output } from './keeper/v1/DiffRequest.js'
import type { DiscoverRequest, DiscoverRequest__Output } from './keeper/v1/DiscoverRequest.js'
import type { EditHeader, EditHeader__Output } from './keeper/v1/EditHeader.js'
import type { EditRequest, EditRequest__Output } from './keeper/v1/EditRequest.js'
import type { EndWaveRequest, EndWaveRequest__Output } from './keeper/v1/EndWaveRequest.js'
import type { EndWaveResponse, EndWaveResponse__Output } from './keeper/v1/EndWaveResponse.js'
import type { EventBatch, EventBatch__Output } from './keeper/v1/EventBatch.js'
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
import type { GuardedRollbackRequest, GuardedRollbackRequest__Output } from './keeper/v1/GuardedRollbackRequest.js'
import type { GuardedUndoRequest, GuardedUndoRequest__Output } from './keeper/v1/GuardedUndoRequest.js'
import type { GuardView, GuardView__Output } from './keeper/v1/GuardView.js'
import type { HandlerTrouble, HandlerTrouble__Output } from './keeper/v1/HandlerTrouble.js'
import type { HealthCheckRequest, HealthCheckRequest__Output } from './grpc/health/v1/HealthCheckRequest.js'
import type { HealthCheckResponse, HealthCheckResponse__Output } from './grpc/health/v1/HealthCheckResponse.js'
import type { HeldName, HeldName__Output } from './keeper/v1/HeldName.js'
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
import type { InstanceView, InstanceView__Output } from './keeper/v1/InstanceView.js'
import type { JobRun, JobRun__Output } from './keeper/v1/JobRun.js'
import type { KeptProfileRequest, KeptProfileRequest__Output } from './keeper/v1/KeptProfileRequest.js'
import type { KeptProfileResponse, KeptProfileResponse__Output } from './keeper/v1/KeptProfileResponse.js'
import type { KeptProfilesRequest, KeptProfilesRequest__Output } from './keeper/v1/KeptProfilesRequest.js'
import type { KeptProfilesResponse, KeptProfilesResponse__Output } from './keeper/v1/KeptProfilesResponse.js'
import type { KeptProfileView, KeptProfileView__Output } from './keeper/v1/KeptProfileView.js'
import type { KeyList, KeyList__Output } from './keeper/v1/KeyList.js'
import type { KeyReport, KeyReport__Output } from './keeper/v1/KeyReport.js'
import type { KvCompactRequest, KvCompactRequest__Output } from './keeper/v1/KvCompactRequest.js'
import type { KvCompactResponse, KvCompactResponse__Output } from './keeper/v1/KvCompactResponse.js'
import type { KvTxnRequest, KvTxnRequest__Output } from './keeper/v1/KvTxnRequest.js'
import type { KvTxnResponse, KvTxnResponse__Output } from './keeper/v1/KvTxnResponse.js'
import type { LackingParts, LackingParts__Output } from './keeper/v1/LackingParts.js'
import type { LedgerRequest, LedgerRequest__Output } from './keeper/v1/LedgerRequest.js'
import type { LedgerRow, LedgerRow__Output } from './keeper/v1/LedgerRow.js'
import type { LedgerView, LedgerView__Output } from './keeper/v1/LedgerView.js'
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
import type { LogsRequest, LogsRequest__Output } from './keeper/v1/LogsRequest.js'
import type { LogsResponse, LogsResponse__Output } from './keeper/v1/LogsResponse.js'
import type { LostEdit, LostEdit__Output } from './keeper/v1/LostEdit.js'
import type { MemberPort, MemberPort__Output } from './keeper/v1/MemberPort.js'
import type { MembersResponse, MembersResponse__Output } from './keeper/v1/MembersResponse.js'
import type { MemberStatus, MemberStatus__Output } from './keeper/v1/MemberStatus.js'
import type { MergeProfilesRequest, MergeProfilesRequest__Output } from './keeper/v1/MergeProfilesRequest.js'
import type { MergeProfilesResponse, MergeProfilesResponse__Output } from './keeper/v1/MergeProfilesResponse.js'
import type { NodeAclEntry, NodeAclEntry__Output } from './keeper/v1/NodeAclEntry.js'
import type { OfferStackRequest, OfferStackRequest__Output } from './keeper/v1/OfferStackRequest.js'
import type { OfferStackResponse, OfferStackResponse__Output } from './keeper/v1/OfferStackResponse.js'
import type { OpenSubtreeRequest, OpenSubtreeRequest__Output } from './keeper/v1/OpenSubtreeRequest.js'
import type { OpenSubtreeResponse, OpenSubtreeResponse__Output } from './keeper/v1/OpenSubtreeResponse.js'
import type { OtherProfile, OtherProfile__Output } from './keeper/v1/OtherProfile.js'
import type { ParkedSet, ParkedSet__Output } from './keeper/v1/ParkedSet.js'
import type { PathChange, PathChange__Output } from './keeper/v1/PathChange.js'
import type { PauseRolloutRequest, PauseRolloutRequest__Output } from './keeper/v1/PauseRolloutRequest.js'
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
import type { ProblemConfig, ProblemConfig__Output } from './keeper/v1/ProblemConfig.js'
import type { ProblemKeeper, ProblemKeeper__Output } from './keeper/v1/ProblemKeeper.js'
import type { ProblemList, ProblemList__Output } from './keeper/v1/ProblemList.js'
import type { ProblemProfile, ProblemProfile__Output } from './keeper/v1/ProblemProfile.js'
import type { ProblemsRequest, ProblemsRequest__Output } from './keeper/v1/ProblemsRequest.js'
import type { ProblemSuspect, ProblemSuspect__Output } from './keeper/v1/ProblemSuspect.js'
import type { ProblemView, ProblemView__Output } from './keeper/v1/ProblemView.js'
import type { ProcessEntry, ProcessEntry__Output } from './keeper/v1/ProcessEntry.js'
import type { ProcessesResponse, ProcessesResponse__Output } from './keeper/v1/ProcessesResponse.js'
import type { ProcessHealth, ProcessHealth__Output } from './keeper/v1/ProcessHealth.js'
import type { ProcessList, ProcessList__Output } from './keeper/v1/ProcessList.js'
import type { ProcessProfile, ProcessProfile__Output } from './keeper/v1/ProcessProfile.js'
import type { ProcessStatus, ProcessStatus__Output } from './keeper/v1/ProcessStatus.js'
import type { ProcessTouches, ProcessTouches__Output } from './keeper/v1/ProcessTouches.js'
import type { ProcessUsage, ProcessUsage__Output } from './keeper/v1/ProcessUsage.js'
import type { ProcessView, ProcessView__Output } from './keeper/v1/ProcessView.js'
import type { ProfileRequest, ProfileRequest__Output } from './keeper/v1/ProfileRequest.js'
import type { ProfileResponse, ProfileResponse__Output } from './keeper/v1/ProfileResponse.js'
import type { ProfilingOff, ProfilingOff__Output } from './keeper/v1/ProfilingOff.js'
import type { PromoteMemberRequest, PromoteMemberRequest__Output } from './keeper/v1/PromoteMemberRequest.js'
import type { PublishResult, PublishResult__Output } from './keeper/v1/PublishResult.js'
import type { PutSecretRequest, PutSecretRequest__Output } from './keeper/v1/PutSecretRequest.js'
import type { PutSecretResponse, PutSecretResponse__Output } from './keeper/v1/PutSecretResponse.js'
import type { ReleaseRequest, ReleaseRequest__Output } from './keeper/v1/ReleaseRequest.js'
import type { ReleaseResponse, ReleaseResponse__Output } from './keeper/v1/ReleaseResponse.js'
import type { RemoveMemberRequest, RemoveMemberRequest__Output } from './keeper/v1/RemoveMemberRequest.js'
import type { RemoveSecretRequest, RemoveSecretRequest__Output } from './keeper/v1/RemoveSecretRequest.js'
import type { RemoveSecretResponse, RemoveSecretResponse__Output } from './keeper/v1/RemoveSecretResponse.js'
import type { ResealRequest, ResealRequest__Output } from './keeper/v1/ResealRequest.js'
import type { ResealResponse, ResealResponse__Output } from './keeper/v1/ResealResponse.js'
import type { RestartRequest, RestartRequest__Output } from './keeper/v1/RestartRequest.js'
import type { RestartResponse, RestartResponse__Output } from './keeper/v1/RestartResponse.js'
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
import type { SaveSnapshotRequest, SaveSnapshotRequest__Output } from './keeper/v1/SaveSnapshotRequest.js'
import type { SecretChange, SecretChange__Output } from './keeper/v1/SecretChange.js'
import type { SecretSummary, SecretSummary__Output } from './keeper/v1/SecretSummary.js'
import type { SeriesConfig, SeriesConfig__Output } from './keeper/v1/SeriesConfig.js'
import type { SeriesLoss, SeriesLoss__Output } from './keeper/v1/SeriesLoss.js'
import type { SeriesPoint, SeriesPoint__Output } from './keeper/v1/SeriesPoint.js'
import type { SeriesRequest, SeriesRequest__Output } from './keeper/v1/SeriesRequest.js'
import type { SeriesResponse, SeriesResponse__Output } from './keeper/v1/SeriesResponse.js'
import type { ServedCommand, ServedCommand__Output } from './keeper/v1/ServedCommand.js'
import type { SetPausedRequest, SetPausedRequest__Output } from './keeper/v1/SetPausedRequest.js'
import type { SetProfilingRequest, SetProfilingRequest__Output } from './keeper/v1/SetProfilingRequest.js'
import type { SetProfilingResponse, SetProfilingResponse__Output } from './keeper/v1/SetProfilingResponse.js'
import type { SetStoppedRequest, SetStoppedRequest__Output } from './keeper/v1/SetStoppedRequest.js'
import type { SetStoppedResponse, SetStoppedResponse__Output } from './keeper/v1/SetStoppedResponse.js'
import type { Settling, Settling__Output } from './keeper/v1/Settling.js'
import type { SnapshotPiece, SnapshotPiece__Output } from './keeper/v1/SnapshotPiece.js'
import type { SourcePrefix, SourcePrefix__Output } from './keeper/v1/SourcePrefix.js'
import type { SourceStatus, SourceStatus__Output } from './keeper/v1/SourceStatus.js'
import type { StatusRequest, StatusRequest__Output } from './keeper/v1/StatusRequest.js'
import type { StatusResponse, StatusResponse__Output } from './keeper/v1/StatusResponse.js'
import type { StoppingProcess, StoppingProcess__Output } from './keeper/v1/StoppingProcess.js'
import type { StoppingRequest, StoppingRequest__Output } from './keeper/v1/StoppingRequest.js'
import type { StoppingResponse, StoppingResponse__Output } from './keeper/v1/StoppingResponse.js'
import type { TakeStacksRequest, TakeStacksRequest__Output } from './keeper/v1/TakeStacksRequest.js'
import type { TakeStacksResponse, TakeStacksResponse__Output } from './keeper/v1/TakeStacksResponse.js'
import type { TokenView, TokenView__Output } from './keeper/v1/TokenView.js'
import type { TouchGroup, TouchGroup__Output } from './keeper/v1/TouchGroup.js'
import type { TransferLeadershipRequest, TransferLeadershipRequest__Output } from './keeper/v1/TransferLeadershipRequest.js'
import type { TreeMove, TreeMove__Output } from './keeper/v1/TreeMove.js'
import type { TreeParts, TreeParts__Output } from './keeper/v1/TreeParts.js'
import type { TroubledProcess, TroubledProcess__Output } from './keeper/v1/TroubledProcess.js'
import type { TypeChange, TypeChange__Output } from './keeper/v1/TypeChange.js'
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
import type { ZooKeeperStatus, ZooKeeperStatus__Output } from './keeper/v1/ZooKeeperStatus.js'
import { type MessageCodec, type Mutable, noBytes, readEntry, readPacked } from '../wire-codec.js'
import type { WireReader } from '../wire-reader.js'
import type { WireWriter } from '../wire-writer.js'
import { writeAgentAnswer, readAgentAnswer, writeAgentAsk, readAgentAsk, writeClientFrame, readClientFrame, writeKeptExit, readKeptExit, writeKvWatchRequest, readKvWatchRequest, writeKvWatchResponse, readKvWatchResponse, writeLeaseGrantRequest, readLeaseGrantRequest, writeLeaseGrantResponse, readLeaseGrantResponse, writeLeaseKeepAliveRequest, readLeaseKeepAliveRequest, writeLeaseKeepAliveResponse, readLeaseKeepAliveResponse, writeLeaseRevokeRequest, readLeaseRevokeRequest, writeLeaseRevokeResponse, readLeaseRevokeResponse, writeProcessCause, readProcessCause, writeProcessIdentity, readProcessIdentity, writeProcessStack, readProcessStack, writeRangeRequest, readRangeRequest, writeRangeResponse, readRangeResponse, writeServerFrame, readServerFrame, writeStackFrame, readStackFrame, writeStatus, readStatus, writeTxnRequest, readTxnRequest, writeTxnResponse, readTxnResponse } from './session-codecs.js'

const HealthCheckResponse_ServingStatusNumbers: Record<string, number> = { UNKNOWN: 0, SERVING: 1, NOT_SERVING: 2, SERVICE_UNKNOWN: 3 }
const HealthCheckResponse_ServingStatusNames: Record<number, string> = { 0: 'UNKNOWN', 1: 'SERVING', 2: 'NOT_SERVING', 3: 'SERVICE_UNKNOWN' }
const HealthCheckResponse_ServingStatusOf = (number: number): string | number => HealthCheckResponse_ServingStatusNames[number] ?? number

const ProfileKindNumbers: Record<string, number> = { PROFILE_KIND_UNSPECIFIED: 0, PROFILE_KIND_CPU: 1, PROFILE_KIND_HEAP: 2, PROFILE_KIND_GOROUTINE: 3, PROFILE_KIND_MUTEX: 4 }
const ProfileKindNames: Record<number, string> = { 0: 'PROFILE_KIND_UNSPECIFIED', 1: 'PROFILE_KIND_CPU', 2: 'PROFILE_KIND_HEAP', 3: 'PROFILE_KIND_GOROUTINE', 4: 'PROFILE_KIND_MUTEX' }
const ProfileKindOf = (number: number): string | number => ProfileKindNames[number] ?? number

const AckStateNumbers: Record<string, number> = { ACK_STATE_UNSPECIFIED: 0, ACK_STATE_RECEIVED: 1, ACK_STATE_APPLIED: 2, ACK_STATE_REJECTED: 3, ACK_STATE_FAILED: 4 }
const AckStateNames: Record<number, string> = { 0: 'ACK_STATE_UNSPECIFIED', 1: 'ACK_STATE_RECEIVED', 2: 'ACK_STATE_APPLIED', 3: 'ACK_STATE_REJECTED', 4: 'ACK_STATE_FAILED' }
const AckStateOf = (number: number): string | number => AckStateNames[number] ?? number

const LifeStateNumbers: Record<string, number> = { LIFE_STATE_JOINED: 0, LIFE_STATE_STANDBY: 1, LIFE_STATE_STARTING: 2, LIFE_STATE_ACTIVE: 3, LIFE_STATE_DRAINING: 4, LIFE_STATE_STOPPING: 5 }
const LifeStateNames: Record<number, string> = { 0: 'LIFE_STATE_JOINED', 1: 'LIFE_STATE_STANDBY', 2: 'LIFE_STATE_STARTING', 3: 'LIFE_STATE_ACTIVE', 4: 'LIFE_STATE_DRAINING', 5: 'LIFE_STATE_STOPPING' }
const LifeStateOf = (number: number): string | number => LifeStateNames[number] ?? number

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

function writeAutomationRequest(writer: WireWriter, message: AutomationRequest): void {
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
  if (message.namespace?.length) {
    writer.string(message.namespace)
    writer.byte(10)
  }
}

function readAutomationRequest(reader: WireReader, end: number): AutomationRequest__Output {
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
  return { namespace, orOld } as AutomationRequest__Output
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
  if (message.unchanged) {
    writer.varint(message.unchanged >>> 0)
    writer.varint(288)
  }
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
  let unchanged = 0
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
      case 288: unchanged = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { processes, applied, rejected, failed, away, unknown, pending, waiting, ended, enough, missing, unreachableMembers, revision, settling, written, signalled, joining, unbridged, needsRestart, verdict, unchanged } as FollowView__Output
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

function writeHistoryEntry(writer: WireWriter, message: HistoryEntry): void {
  if (message.approvedReason?.length) {
    writer.string(message.approvedReason)
    writer.varint(514)
  }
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
  let approvedReason = ''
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
      case 514: approvedReason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { revision, author, reason, source, action, wallMs, removed, changeSet, hash, file, fileHash, approvedBy, paths, pathsTotal, fileHashes, secretChanges, diff, fromRevision, verdict, reverted, approvedReason } as HistoryEntry__Output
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
  if (message.stopped) {
    writer.varint(message.stopped >>> 0)
    writer.byte(112)
  }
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
  let stopped = 0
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
      case 112: stopped = reader.varint(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, state, sinceMs, labels, processes, up, drainedBy, drainedMs, drainedReason, users, folders, memoryBytes, version, stopped } as HostView__Output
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

function writePendingRequest(writer: WireWriter, message: PendingRequest): void {
  if (message.wholeDiff) {
    writer.byte(message.wholeDiff ? 1 : 0)
    writer.varint(480)
  }
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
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
  let orOld = false
  let wholeDiff = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: id = reader.string(); break
      case 80: orOld = reader.boolean(); break
      case 480: wholeDiff = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, id, orOld, wholeDiff } as PendingRequest__Output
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

function writeReleaseRequest(writer: WireWriter, message: ReleaseRequest): void {
  if (message.reason?.length) {
    writer.string(message.reason)
    writer.byte(34)
  }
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
  let reason = ''
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: name = reader.string(); break
      case 18: namespace = reader.string(); break
      case 26: author = reader.string(); break
      case 34: reason = reader.string(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { name, namespace, author, reason } as ReleaseRequest__Output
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
  if (message.orOld) {
    writer.byte(message.orOld ? 1 : 0)
    writer.byte(80)
  }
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
  let orOld = false
  while (reader.at < end) {
    const tag = reader.varint()
    switch (tag) {
      case 10: namespace = reader.string(); break
      case 18: target = reader.string(); break
      case 24: withWatches = reader.boolean(); break
      case 80: orOld = reader.boolean(); break
      default: reader.skip(tag)
    }
  }
  reader.close(end)
  return { namespace, target, withWatches, orOld } as RolloutsRequest__Output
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
