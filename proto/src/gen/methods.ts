// Generated from the .proto files by `npm run generate`.
/** Each method, by the short name of its service. */
export interface Methods {
  sessions: {
    Attach: { kind: 'bidi'; request: import('./keeper/v1/ClientFrame.js').ClientFrame; response: import('./keeper/v1/ServerFrame.js').ServerFrame__Output }
  }
  configs: {
    Apply: { kind: 'bidi'; request: import('./keeper/v1/ApplyRequest.js').ApplyRequest; response: import('./keeper/v1/ApplyResponse.js').ApplyResponse__Output }
    Get: { kind: 'unary'; request: import('./keeper/v1/GetConfigRequest.js').GetConfigRequest; response: import('./keeper/v1/ConfigView.js').ConfigView__Output }
    List: { kind: 'unary'; request: import('./keeper/v1/ListConfigsRequest.js').ListConfigsRequest; response: import('./keeper/v1/ListConfigsResponse.js').ListConfigsResponse__Output }
    Watch: { kind: 'serverStream'; request: import('./keeper/v1/GetConfigRequest.js').GetConfigRequest; response: import('./keeper/v1/ConfigView.js').ConfigView__Output }
    History: { kind: 'unary'; request: import('./keeper/v1/HistoryRequest.js').HistoryRequest; response: import('./keeper/v1/HistoryResponse.js').HistoryResponse__Output }
    Rollback: { kind: 'unary'; request: import('./keeper/v1/RollbackRequest.js').RollbackRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    Release: { kind: 'unary'; request: import('./keeper/v1/ReleaseRequest.js').ReleaseRequest; response: import('./keeper/v1/ReleaseResponse.js').ReleaseResponse__Output }
    Ledger: { kind: 'unary'; request: import('./keeper/v1/LedgerRequest.js').LedgerRequest; response: import('./keeper/v1/LedgerView.js').LedgerView__Output }
    WatchLedger: { kind: 'serverStream'; request: import('./keeper/v1/LedgerRequest.js').LedgerRequest; response: import('./keeper/v1/LedgerView.js').LedgerView__Output }
  }
  cluster: {
    Status: { kind: 'unary'; request: import('./keeper/v1/StatusRequest.js').StatusRequest; response: import('./keeper/v1/StatusResponse.js').StatusResponse__Output }
    Identify: { kind: 'unary'; request: import('./keeper/v1/IdentifyRequest.js').IdentifyRequest; response: import('./keeper/v1/IdentifyResponse.js').IdentifyResponse__Output }
  }
  members: {
    List: { kind: 'unary'; request: import('./keeper/v1/ListMembersRequest.js').ListMembersRequest; response: import('./keeper/v1/MembersResponse.js').MembersResponse__Output }
    Add: { kind: 'unary'; request: import('./keeper/v1/AddMemberRequest.js').AddMemberRequest; response: import('./keeper/v1/MembersResponse.js').MembersResponse__Output }
    Promote: { kind: 'unary'; request: import('./keeper/v1/PromoteMemberRequest.js').PromoteMemberRequest; response: import('./keeper/v1/MembersResponse.js').MembersResponse__Output }
    Remove: { kind: 'unary'; request: import('./keeper/v1/RemoveMemberRequest.js').RemoveMemberRequest; response: import('./keeper/v1/MembersResponse.js').MembersResponse__Output }
    TransferLeadership: { kind: 'unary'; request: import('./keeper/v1/TransferLeadershipRequest.js').TransferLeadershipRequest; response: import('./keeper/v1/MembersResponse.js').MembersResponse__Output }
  }
  snapshots: {
    Save: { kind: 'serverStream'; request: import('./keeper/v1/SaveSnapshotRequest.js').SaveSnapshotRequest; response: import('./keeper/v1/SnapshotPiece.js').SnapshotPiece__Output }
    Confirm: { kind: 'unary'; request: import('./keeper/v1/ConfirmSnapshotRequest.js').ConfirmSnapshotRequest; response: import('./keeper/v1/ConfirmSnapshotResponse.js').ConfirmSnapshotResponse__Output }
  }
  kv: {
    Range: { kind: 'unary'; request: import('./keeper/v1/RangeRequest.js').RangeRequest; response: import('./keeper/v1/RangeResponse.js').RangeResponse__Output }
    Txn: { kind: 'unary'; request: import('./keeper/v1/KvTxnRequest.js').KvTxnRequest; response: import('./keeper/v1/KvTxnResponse.js').KvTxnResponse__Output }
    Watch: { kind: 'serverStream'; request: import('./keeper/v1/KvWatchRequest.js').KvWatchRequest; response: import('./keeper/v1/KvWatchResponse.js').KvWatchResponse__Output }
    Compact: { kind: 'unary'; request: import('./keeper/v1/KvCompactRequest.js').KvCompactRequest; response: import('./keeper/v1/KvCompactResponse.js').KvCompactResponse__Output }
    LeaseGrant: { kind: 'unary'; request: import('./keeper/v1/LeaseGrantRequest.js').LeaseGrantRequest; response: import('./keeper/v1/LeaseGrantResponse.js').LeaseGrantResponse__Output }
    LeaseRevoke: { kind: 'unary'; request: import('./keeper/v1/LeaseRevokeRequest.js').LeaseRevokeRequest; response: import('./keeper/v1/LeaseRevokeResponse.js').LeaseRevokeResponse__Output }
    LeaseKeepAlive: { kind: 'unary'; request: import('./keeper/v1/LeaseKeepAliveRequest.js').LeaseKeepAliveRequest; response: import('./keeper/v1/LeaseKeepAliveResponse.js').LeaseKeepAliveResponse__Output }
  }
  rollouts: {
    List: { kind: 'unary'; request: import('./keeper/v1/RolloutsRequest.js').RolloutsRequest; response: import('./keeper/v1/RolloutList.js').RolloutList__Output }
    Watch: { kind: 'serverStream'; request: import('./keeper/v1/RolloutsRequest.js').RolloutsRequest; response: import('./keeper/v1/RolloutList.js').RolloutList__Output }
    Pause: { kind: 'unary'; request: import('./keeper/v1/PauseRolloutRequest.js').PauseRolloutRequest; response: import('./keeper/v1/RolloutList.js').RolloutList__Output }
  }
  changes: {
    Plan: { kind: 'bidi'; request: import('./keeper/v1/ApplyRequest.js').ApplyRequest; response: import('./keeper/v1/PlanPiece.js').PlanPiece__Output }
    Follow: { kind: 'serverStream'; request: import('./keeper/v1/FollowRequest.js').FollowRequest; response: import('./keeper/v1/FollowView.js').FollowView__Output }
    Undo: { kind: 'unary'; request: import('./keeper/v1/UndoRequest.js').UndoRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    FindChangeSet: { kind: 'unary'; request: import('./keeper/v1/FindChangeSetRequest.js').FindChangeSetRequest; response: import('./keeper/v1/FoundChangeSet.js').FoundChangeSet__Output }
    PlanUndo: { kind: 'unary'; request: import('./keeper/v1/UndoRequest.js').UndoRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    PlanRollback: { kind: 'unary'; request: import('./keeper/v1/RollbackRequest.js').RollbackRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    GuardedUndo: { kind: 'unary'; request: import('./keeper/v1/GuardedUndoRequest.js').GuardedUndoRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    UndoPart: { kind: 'unary'; request: import('./keeper/v1/UndoPartRequest.js').UndoPartRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    GuardedRollback: { kind: 'unary'; request: import('./keeper/v1/GuardedRollbackRequest.js').GuardedRollbackRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    GuardedEdit: { kind: 'bidi'; request: import('./keeper/v1/EditRequest.js').EditRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    EndWave: { kind: 'unary'; request: import('./keeper/v1/EndWaveRequest.js').EndWaveRequest; response: import('./keeper/v1/EndWaveResponse.js').EndWaveResponse__Output }
    Diff: { kind: 'unary'; request: import('./keeper/v1/DiffRequest.js').DiffRequest; response: import('./keeper/v1/PlannedConfig.js').PlannedConfig__Output }
    Files: { kind: 'serverStream'; request: import('./keeper/v1/FilesRequest.js').FilesRequest; response: import('./keeper/v1/LiveFile.js').LiveFile__Output }
    Edit: { kind: 'bidi'; request: import('./keeper/v1/EditRequest.js').EditRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    Explain: { kind: 'unary'; request: import('./keeper/v1/ExplainRequest.js').ExplainRequest; response: import('./keeper/v1/ExplainResponse.js').ExplainResponse__Output }
  }
  control: {
    Pending: { kind: 'unary'; request: import('./keeper/v1/PendingRequest.js').PendingRequest; response: import('./keeper/v1/PendingResponse.js').PendingResponse__Output }
    Approve: { kind: 'unary'; request: import('./keeper/v1/VerdictRequest.js').VerdictRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    PlanApproval: { kind: 'unary'; request: import('./keeper/v1/VerdictRequest.js').VerdictRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    ApproveAhead: { kind: 'unary'; request: import('./keeper/v1/VerdictRequest.js').VerdictRequest; response: import('./keeper/v1/ApproveAheadResponse.js').ApproveAheadResponse__Output }
    Reject: { kind: 'unary'; request: import('./keeper/v1/VerdictRequest.js').VerdictRequest; response: import('./keeper/v1/PendingSet.js').PendingSet__Output }
    ChangeSets: { kind: 'unary'; request: import('./keeper/v1/ChangeSetsRequest.js').ChangeSetsRequest; response: import('./keeper/v1/ChangeSetsResponse.js').ChangeSetsResponse__Output }
    Events: { kind: 'serverStream'; request: import('./keeper/v1/EventsRequest.js').EventsRequest; response: import('./keeper/v1/EventBatch.js').EventBatch__Output }
  }
  secrets: {
    Put: { kind: 'unary'; request: import('./keeper/v1/PutSecretRequest.js').PutSecretRequest; response: import('./keeper/v1/PutSecretResponse.js').PutSecretResponse__Output }
    RollOut: { kind: 'unary'; request: import('./keeper/v1/PutSecretRequest.js').PutSecretRequest; response: import('./keeper/v1/PublishResult.js').PublishResult__Output }
    Plan: { kind: 'unary'; request: import('./keeper/v1/PlanSecretRequest.js').PlanSecretRequest; response: import('./keeper/v1/PlanSecretResponse.js').PlanSecretResponse__Output }
    List: { kind: 'unary'; request: import('./keeper/v1/ListSecretsRequest.js').ListSecretsRequest; response: import('./keeper/v1/ListSecretsResponse.js').ListSecretsResponse__Output }
    Remove: { kind: 'unary'; request: import('./keeper/v1/RemoveSecretRequest.js').RemoveSecretRequest; response: import('./keeper/v1/RemoveSecretResponse.js').RemoveSecretResponse__Output }
    Reseal: { kind: 'unary'; request: import('./keeper/v1/ResealRequest.js').ResealRequest; response: import('./keeper/v1/ResealResponse.js').ResealResponse__Output }
  }
  access: {
    CreateToken: { kind: 'unary'; request: import('./keeper/v1/CreateTokenRequest.js').CreateTokenRequest; response: import('./keeper/v1/TokenView.js').TokenView__Output }
    ListTokens: { kind: 'unary'; request: import('./keeper/v1/ListTokensRequest.js').ListTokensRequest; response: import('./keeper/v1/ListTokensResponse.js').ListTokensResponse__Output }
    RevokeToken: { kind: 'unary'; request: import('./keeper/v1/RevokeTokenRequest.js').RevokeTokenRequest; response: import('./keeper/v1/TokenView.js').TokenView__Output }
    Check: { kind: 'unary'; request: import('./keeper/v1/CheckAccessRequest.js').CheckAccessRequest; response: import('./keeper/v1/AccessVerdict.js').AccessVerdict__Output }
  }
  deploy: {
    Hosts: { kind: 'unary'; request: import('./keeper/v1/HostsRequest.js').HostsRequest; response: import('./keeper/v1/HostsResponse.js').HostsResponse__Output }
    ChangeHost: { kind: 'unary'; request: import('./keeper/v1/ChangeHostRequest.js').ChangeHostRequest; response: import('./keeper/v1/ChangeHostResponse.js').ChangeHostResponse__Output }
    Placements: { kind: 'unary'; request: import('./keeper/v1/PlacementsRequest.js').PlacementsRequest; response: import('./keeper/v1/PlacementsResponse.js').PlacementsResponse__Output }
    Restart: { kind: 'unary'; request: import('./keeper/v1/RestartRequest.js').RestartRequest; response: import('./keeper/v1/RestartResponse.js').RestartResponse__Output }
    Action: { kind: 'unary'; request: import('./keeper/v1/ActionRequest.js').ActionRequest; response: import('./keeper/v1/ActionView.js').ActionView__Output }
    Logs: { kind: 'unary'; request: import('./keeper/v1/LogsRequest.js').LogsRequest; response: import('./keeper/v1/LogsResponse.js').LogsResponse__Output }
    Runs: { kind: 'unary'; request: import('./keeper/v1/RunsRequest.js').RunsRequest; response: import('./keeper/v1/RunsResponse.js').RunsResponse__Output }
    DataFolders: { kind: 'unary'; request: import('./keeper/v1/DataFoldersRequest.js').DataFoldersRequest; response: import('./keeper/v1/DataFoldersResponse.js').DataFoldersResponse__Output }
    ChangeData: { kind: 'unary'; request: import('./keeper/v1/ChangeDataRequest.js').ChangeDataRequest; response: import('./keeper/v1/ChangeDataResponse.js').ChangeDataResponse__Output }
    Questions: { kind: 'serverStream'; request: import('./keeper/v1/AgentQuestionsRequest.js').AgentQuestionsRequest; response: import('./keeper/v1/AgentAsk.js').AgentAsk__Output }
    Answer: { kind: 'unary'; request: import('./keeper/v1/AgentAnswerRequest.js').AgentAnswerRequest; response: import('./keeper/v1/AgentAnswerResponse.js').AgentAnswerResponse__Output }
  }
  stacks: {
    Take: { kind: 'unary'; request: import('./keeper/v1/TakeStacksRequest.js').TakeStacksRequest; response: import('./keeper/v1/TakeStacksResponse.js').TakeStacksResponse__Output }
    Exits: { kind: 'unary'; request: import('./keeper/v1/ExitsRequest.js').ExitsRequest; response: import('./keeper/v1/ExitsResponse.js').ExitsResponse__Output }
    Offer: { kind: 'unary'; request: import('./keeper/v1/OfferStackRequest.js').OfferStackRequest; response: import('./keeper/v1/OfferStackResponse.js').OfferStackResponse__Output }
  }
  operations: {
    List: { kind: 'unary'; request: import('./keeper/v1/ListProcessesRequest.js').ListProcessesRequest; response: import('./keeper/v1/ProcessList.js').ProcessList__Output }
    Run: { kind: 'serverStream'; request: import('./keeper/v1/RunCommandRequest.js').RunCommandRequest; response: import('./keeper/v1/CommandUpdate.js').CommandUpdate__Output }
    Commands: { kind: 'unary'; request: import('./keeper/v1/CommandsRequest.js').CommandsRequest; response: import('./keeper/v1/CommandsResponse.js').CommandsResponse__Output }
    Cancel: { kind: 'unary'; request: import('./keeper/v1/CancelCommandRequest.js').CancelCommandRequest; response: import('./keeper/v1/CommandView.js').CommandView__Output }
    SetStopped: { kind: 'unary'; request: import('./keeper/v1/SetStoppedRequest.js').SetStoppedRequest; response: import('./keeper/v1/SetStoppedResponse.js').SetStoppedResponse__Output }
    Stopping: { kind: 'unary'; request: import('./keeper/v1/StoppingRequest.js').StoppingRequest; response: import('./keeper/v1/StoppingResponse.js').StoppingResponse__Output }
    Discover: { kind: 'unary'; request: import('./keeper/v1/DiscoverRequest.js').DiscoverRequest; response: import('./keeper/v1/ProcessesResponse.js').ProcessesResponse__Output }
    Automation: { kind: 'unary'; request: import('./keeper/v1/AutomationRequest.js').AutomationRequest; response: import('./keeper/v1/AutomationView.js').AutomationView__Output }
    SetPaused: { kind: 'unary'; request: import('./keeper/v1/SetPausedRequest.js').SetPausedRequest; response: import('./keeper/v1/AutomationView.js').AutomationView__Output }
  }
  telemetry: {
    Usage: { kind: 'unary'; request: import('./keeper/v1/UsageRequest.js').UsageRequest; response: import('./keeper/v1/UsageResponse.js').UsageResponse__Output }
    Series: { kind: 'unary'; request: import('./keeper/v1/SeriesRequest.js').SeriesRequest; response: import('./keeper/v1/SeriesResponse.js').SeriesResponse__Output }
    Revisions: { kind: 'unary'; request: import('./keeper/v1/RevisionsRequest.js').RevisionsRequest; response: import('./keeper/v1/RevisionsResponse.js').RevisionsResponse__Output }
    Profile: { kind: 'serverStream'; request: import('./keeper/v1/ProfileRequest.js').ProfileRequest; response: import('./keeper/v1/ProfileResponse.js').ProfileResponse__Output }
    KeptProfiles: { kind: 'unary'; request: import('./keeper/v1/KeptProfilesRequest.js').KeptProfilesRequest; response: import('./keeper/v1/KeptProfilesResponse.js').KeptProfilesResponse__Output }
    KeptProfile: { kind: 'unary'; request: import('./keeper/v1/KeptProfileRequest.js').KeptProfileRequest; response: import('./keeper/v1/KeptProfileResponse.js').KeptProfileResponse__Output }
    MergeProfiles: { kind: 'unary'; request: import('./keeper/v1/MergeProfilesRequest.js').MergeProfilesRequest; response: import('./keeper/v1/MergeProfilesResponse.js').MergeProfilesResponse__Output }
    SetProfiling: { kind: 'unary'; request: import('./keeper/v1/SetProfilingRequest.js').SetProfilingRequest; response: import('./keeper/v1/SetProfilingResponse.js').SetProfilingResponse__Output }
  }
  problems: {
    List: { kind: 'unary'; request: import('./keeper/v1/ProblemsRequest.js').ProblemsRequest; response: import('./keeper/v1/ProblemList.js').ProblemList__Output }
  }
  zookeeper: {
    Import: { kind: 'unary'; request: import('./keeper/v1/ImportNodesRequest.js').ImportNodesRequest; response: import('./keeper/v1/ImportNodesResponse.js').ImportNodesResponse__Output }
    Inspect: { kind: 'unary'; request: import('./keeper/v1/InspectTreeRequest.js').InspectTreeRequest; response: import('./keeper/v1/InspectTreeResponse.js').InspectTreeResponse__Output }
    ListNodes: { kind: 'unary'; request: import('./keeper/v1/ListNodesRequest.js').ListNodesRequest; response: import('./keeper/v1/ListNodesResponse.js').ListNodesResponse__Output }
    CloseSubtree: { kind: 'unary'; request: import('./keeper/v1/CloseSubtreeRequest.js').CloseSubtreeRequest; response: import('./keeper/v1/TreeMove.js').TreeMove__Output }
    OpenSubtree: { kind: 'unary'; request: import('./keeper/v1/OpenSubtreeRequest.js').OpenSubtreeRequest; response: import('./keeper/v1/OpenSubtreeResponse.js').OpenSubtreeResponse__Output }
  }
  health: {
    Check: { kind: 'unary'; request: import('./grpc/health/v1/HealthCheckRequest.js').HealthCheckRequest; response: import('./grpc/health/v1/HealthCheckResponse.js').HealthCheckResponse__Output }
    Watch: { kind: 'serverStream'; request: import('./grpc/health/v1/HealthCheckRequest.js').HealthCheckRequest; response: import('./grpc/health/v1/HealthCheckResponse.js').HealthCheckResponse__Output }
  }
}
