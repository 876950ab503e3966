// Original file: proto/keeper/v1/deploy.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { ActionRequest as _keeper_v1_ActionRequest, ActionRequest__Output as _keeper_v1_ActionRequest__Output } from '../../keeper/v1/ActionRequest.js';
import type { ActionView as _keeper_v1_ActionView, ActionView__Output as _keeper_v1_ActionView__Output } from '../../keeper/v1/ActionView.js';
import type { AgentAnswerRequest as _keeper_v1_AgentAnswerRequest, AgentAnswerRequest__Output as _keeper_v1_AgentAnswerRequest__Output } from '../../keeper/v1/AgentAnswerRequest.js';
import type { AgentAnswerResponse as _keeper_v1_AgentAnswerResponse, AgentAnswerResponse__Output as _keeper_v1_AgentAnswerResponse__Output } from '../../keeper/v1/AgentAnswerResponse.js';
import type { AgentAsk as _keeper_v1_AgentAsk, AgentAsk__Output as _keeper_v1_AgentAsk__Output } from '../../keeper/v1/AgentAsk.js';
import type { AgentQuestionsRequest as _keeper_v1_AgentQuestionsRequest, AgentQuestionsRequest__Output as _keeper_v1_AgentQuestionsRequest__Output } from '../../keeper/v1/AgentQuestionsRequest.js';
import type { ChangeDataRequest as _keeper_v1_ChangeDataRequest, ChangeDataRequest__Output as _keeper_v1_ChangeDataRequest__Output } from '../../keeper/v1/ChangeDataRequest.js';
import type { ChangeDataResponse as _keeper_v1_ChangeDataResponse, ChangeDataResponse__Output as _keeper_v1_ChangeDataResponse__Output } from '../../keeper/v1/ChangeDataResponse.js';
import type { ChangeHostRequest as _keeper_v1_ChangeHostRequest, ChangeHostRequest__Output as _keeper_v1_ChangeHostRequest__Output } from '../../keeper/v1/ChangeHostRequest.js';
import type { ChangeHostResponse as _keeper_v1_ChangeHostResponse, ChangeHostResponse__Output as _keeper_v1_ChangeHostResponse__Output } from '../../keeper/v1/ChangeHostResponse.js';
import type { DataFoldersRequest as _keeper_v1_DataFoldersRequest, DataFoldersRequest__Output as _keeper_v1_DataFoldersRequest__Output } from '../../keeper/v1/DataFoldersRequest.js';
import type { DataFoldersResponse as _keeper_v1_DataFoldersResponse, DataFoldersResponse__Output as _keeper_v1_DataFoldersResponse__Output } from '../../keeper/v1/DataFoldersResponse.js';
import type { HostsRequest as _keeper_v1_HostsRequest, HostsRequest__Output as _keeper_v1_HostsRequest__Output } from '../../keeper/v1/HostsRequest.js';
import type { HostsResponse as _keeper_v1_HostsResponse, HostsResponse__Output as _keeper_v1_HostsResponse__Output } from '../../keeper/v1/HostsResponse.js';
import type { LogsRequest as _keeper_v1_LogsRequest, LogsRequest__Output as _keeper_v1_LogsRequest__Output } from '../../keeper/v1/LogsRequest.js';
import type { LogsResponse as _keeper_v1_LogsResponse, LogsResponse__Output as _keeper_v1_LogsResponse__Output } from '../../keeper/v1/LogsResponse.js';
import type { PlacementsRequest as _keeper_v1_PlacementsRequest, PlacementsRequest__Output as _keeper_v1_PlacementsRequest__Output } from '../../keeper/v1/PlacementsRequest.js';
import type { PlacementsResponse as _keeper_v1_PlacementsResponse, PlacementsResponse__Output as _keeper_v1_PlacementsResponse__Output } from '../../keeper/v1/PlacementsResponse.js';
import type { RestartRequest as _keeper_v1_RestartRequest, RestartRequest__Output as _keeper_v1_RestartRequest__Output } from '../../keeper/v1/RestartRequest.js';
import type { RestartResponse as _keeper_v1_RestartResponse, RestartResponse__Output as _keeper_v1_RestartResponse__Output } from '../../keeper/v1/RestartResponse.js';
import type { RunsRequest as _keeper_v1_RunsRequest, RunsRequest__Output as _keeper_v1_RunsRequest__Output } from '../../keeper/v1/RunsRequest.js';
import type { RunsResponse as _keeper_v1_RunsResponse, RunsResponse__Output as _keeper_v1_RunsResponse__Output } from '../../keeper/v1/RunsResponse.js';

export interface DeployClient extends grpc.Client {
  Action(argument: _keeper_v1_ActionRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  Action(argument: _keeper_v1_ActionRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  Action(argument: _keeper_v1_ActionRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  Action(argument: _keeper_v1_ActionRequest, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  action(argument: _keeper_v1_ActionRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  action(argument: _keeper_v1_ActionRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  action(argument: _keeper_v1_ActionRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  action(argument: _keeper_v1_ActionRequest, callback: grpc.requestCallback<_keeper_v1_ActionView__Output>): grpc.ClientUnaryCall;
  
  Answer(argument: _keeper_v1_AgentAnswerRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  Answer(argument: _keeper_v1_AgentAnswerRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  Answer(argument: _keeper_v1_AgentAnswerRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  Answer(argument: _keeper_v1_AgentAnswerRequest, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  answer(argument: _keeper_v1_AgentAnswerRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  answer(argument: _keeper_v1_AgentAnswerRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  answer(argument: _keeper_v1_AgentAnswerRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  answer(argument: _keeper_v1_AgentAnswerRequest, callback: grpc.requestCallback<_keeper_v1_AgentAnswerResponse__Output>): grpc.ClientUnaryCall;
  
  ChangeData(argument: _keeper_v1_ChangeDataRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  ChangeData(argument: _keeper_v1_ChangeDataRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  ChangeData(argument: _keeper_v1_ChangeDataRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  ChangeData(argument: _keeper_v1_ChangeDataRequest, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  changeData(argument: _keeper_v1_ChangeDataRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  changeData(argument: _keeper_v1_ChangeDataRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  changeData(argument: _keeper_v1_ChangeDataRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  changeData(argument: _keeper_v1_ChangeDataRequest, callback: grpc.requestCallback<_keeper_v1_ChangeDataResponse__Output>): grpc.ClientUnaryCall;
  
  ChangeHost(argument: _keeper_v1_ChangeHostRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  ChangeHost(argument: _keeper_v1_ChangeHostRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  ChangeHost(argument: _keeper_v1_ChangeHostRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  ChangeHost(argument: _keeper_v1_ChangeHostRequest, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  changeHost(argument: _keeper_v1_ChangeHostRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  changeHost(argument: _keeper_v1_ChangeHostRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  changeHost(argument: _keeper_v1_ChangeHostRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  changeHost(argument: _keeper_v1_ChangeHostRequest, callback: grpc.requestCallback<_keeper_v1_ChangeHostResponse__Output>): grpc.ClientUnaryCall;
  
  DataFolders(argument: _keeper_v1_DataFoldersRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  DataFolders(argument: _keeper_v1_DataFoldersRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  DataFolders(argument: _keeper_v1_DataFoldersRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  DataFolders(argument: _keeper_v1_DataFoldersRequest, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  dataFolders(argument: _keeper_v1_DataFoldersRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  dataFolders(argument: _keeper_v1_DataFoldersRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  dataFolders(argument: _keeper_v1_DataFoldersRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  dataFolders(argument: _keeper_v1_DataFoldersRequest, callback: grpc.requestCallback<_keeper_v1_DataFoldersResponse__Output>): grpc.ClientUnaryCall;
  
  Hosts(argument: _keeper_v1_HostsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  Hosts(argument: _keeper_v1_HostsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  Hosts(argument: _keeper_v1_HostsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  Hosts(argument: _keeper_v1_HostsRequest, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  hosts(argument: _keeper_v1_HostsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  hosts(argument: _keeper_v1_HostsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  hosts(argument: _keeper_v1_HostsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  hosts(argument: _keeper_v1_HostsRequest, callback: grpc.requestCallback<_keeper_v1_HostsResponse__Output>): grpc.ClientUnaryCall;
  
  Logs(argument: _keeper_v1_LogsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  Logs(argument: _keeper_v1_LogsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  Logs(argument: _keeper_v1_LogsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  Logs(argument: _keeper_v1_LogsRequest, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  logs(argument: _keeper_v1_LogsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  logs(argument: _keeper_v1_LogsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  logs(argument: _keeper_v1_LogsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  logs(argument: _keeper_v1_LogsRequest, callback: grpc.requestCallback<_keeper_v1_LogsResponse__Output>): grpc.ClientUnaryCall;
  
  Placements(argument: _keeper_v1_PlacementsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  Placements(argument: _keeper_v1_PlacementsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  Placements(argument: _keeper_v1_PlacementsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  Placements(argument: _keeper_v1_PlacementsRequest, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  placements(argument: _keeper_v1_PlacementsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  placements(argument: _keeper_v1_PlacementsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  placements(argument: _keeper_v1_PlacementsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  placements(argument: _keeper_v1_PlacementsRequest, callback: grpc.requestCallback<_keeper_v1_PlacementsResponse__Output>): grpc.ClientUnaryCall;
  
  Questions(argument: _keeper_v1_AgentQuestionsRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_AgentAsk__Output>;
  Questions(argument: _keeper_v1_AgentQuestionsRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_AgentAsk__Output>;
  questions(argument: _keeper_v1_AgentQuestionsRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_AgentAsk__Output>;
  questions(argument: _keeper_v1_AgentQuestionsRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_AgentAsk__Output>;
  
  Restart(argument: _keeper_v1_RestartRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  Restart(argument: _keeper_v1_RestartRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  Restart(argument: _keeper_v1_RestartRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  Restart(argument: _keeper_v1_RestartRequest, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  restart(argument: _keeper_v1_RestartRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  restart(argument: _keeper_v1_RestartRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  restart(argument: _keeper_v1_RestartRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  restart(argument: _keeper_v1_RestartRequest, callback: grpc.requestCallback<_keeper_v1_RestartResponse__Output>): grpc.ClientUnaryCall;
  
  Runs(argument: _keeper_v1_RunsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  Runs(argument: _keeper_v1_RunsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  Runs(argument: _keeper_v1_RunsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  Runs(argument: _keeper_v1_RunsRequest, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  runs(argument: _keeper_v1_RunsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  runs(argument: _keeper_v1_RunsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  runs(argument: _keeper_v1_RunsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  runs(argument: _keeper_v1_RunsRequest, callback: grpc.requestCallback<_keeper_v1_RunsResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface DeployHandlers extends grpc.UntypedServiceImplementation {
  Action: grpc.handleUnaryCall<_keeper_v1_ActionRequest__Output, _keeper_v1_ActionView>;
  
  Answer: grpc.handleUnaryCall<_keeper_v1_AgentAnswerRequest__Output, _keeper_v1_AgentAnswerResponse>;
  
  ChangeData: grpc.handleUnaryCall<_keeper_v1_ChangeDataRequest__Output, _keeper_v1_ChangeDataResponse>;
  
  ChangeHost: grpc.handleUnaryCall<_keeper_v1_ChangeHostRequest__Output, _keeper_v1_ChangeHostResponse>;
  
  DataFolders: grpc.handleUnaryCall<_keeper_v1_DataFoldersRequest__Output, _keeper_v1_DataFoldersResponse>;
  
  Hosts: grpc.handleUnaryCall<_keeper_v1_HostsRequest__Output, _keeper_v1_HostsResponse>;
  
  Logs: grpc.handleUnaryCall<_keeper_v1_LogsRequest__Output, _keeper_v1_LogsResponse>;
  
  Placements: grpc.handleUnaryCall<_keeper_v1_PlacementsRequest__Output, _keeper_v1_PlacementsResponse>;
  
  Questions: grpc.handleServerStreamingCall<_keeper_v1_AgentQuestionsRequest__Output, _keeper_v1_AgentAsk>;
  
  Restart: grpc.handleUnaryCall<_keeper_v1_RestartRequest__Output, _keeper_v1_RestartResponse>;
  
  Runs: grpc.handleUnaryCall<_keeper_v1_RunsRequest__Output, _keeper_v1_RunsResponse>;
  
}

export interface DeployDefinition extends grpc.ServiceDefinition {
  Action: MethodDefinition<_keeper_v1_ActionRequest, _keeper_v1_ActionView, _keeper_v1_ActionRequest__Output, _keeper_v1_ActionView__Output>
  Answer: MethodDefinition<_keeper_v1_AgentAnswerRequest, _keeper_v1_AgentAnswerResponse, _keeper_v1_AgentAnswerRequest__Output, _keeper_v1_AgentAnswerResponse__Output>
  ChangeData: MethodDefinition<_keeper_v1_ChangeDataRequest, _keeper_v1_ChangeDataResponse, _keeper_v1_ChangeDataRequest__Output, _keeper_v1_ChangeDataResponse__Output>
  ChangeHost: MethodDefinition<_keeper_v1_ChangeHostRequest, _keeper_v1_ChangeHostResponse, _keeper_v1_ChangeHostRequest__Output, _keeper_v1_ChangeHostResponse__Output>
  DataFolders: MethodDefinition<_keeper_v1_DataFoldersRequest, _keeper_v1_DataFoldersResponse, _keeper_v1_DataFoldersRequest__Output, _keeper_v1_DataFoldersResponse__Output>
  Hosts: MethodDefinition<_keeper_v1_HostsRequest, _keeper_v1_HostsResponse, _keeper_v1_HostsRequest__Output, _keeper_v1_HostsResponse__Output>
  Logs: MethodDefinition<_keeper_v1_LogsRequest, _keeper_v1_LogsResponse, _keeper_v1_LogsRequest__Output, _keeper_v1_LogsResponse__Output>
  Placements: MethodDefinition<_keeper_v1_PlacementsRequest, _keeper_v1_PlacementsResponse, _keeper_v1_PlacementsRequest__Output, _keeper_v1_PlacementsResponse__Output>
  Questions: MethodDefinition<_keeper_v1_AgentQuestionsRequest, _keeper_v1_AgentAsk, _keeper_v1_AgentQuestionsRequest__Output, _keeper_v1_AgentAsk__Output>
  Restart: MethodDefinition<_keeper_v1_RestartRequest, _keeper_v1_RestartResponse, _keeper_v1_RestartRequest__Output, _keeper_v1_RestartResponse__Output>
  Runs: MethodDefinition<_keeper_v1_RunsRequest, _keeper_v1_RunsResponse, _keeper_v1_RunsRequest__Output, _keeper_v1_RunsResponse__Output>
}
