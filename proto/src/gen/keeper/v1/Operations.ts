// Original file: proto/keeper/v1/operations.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { AutomationRequest as _keeper_v1_AutomationRequest, AutomationRequest__Output as _keeper_v1_AutomationRequest__Output } from '../../keeper/v1/AutomationRequest.js';
import type { AutomationView as _keeper_v1_AutomationView, AutomationView__Output as _keeper_v1_AutomationView__Output } from '../../keeper/v1/AutomationView.js';
import type { CancelCommandRequest as _keeper_v1_CancelCommandRequest, CancelCommandRequest__Output as _keeper_v1_CancelCommandRequest__Output } from '../../keeper/v1/CancelCommandRequest.js';
import type { CommandUpdate as _keeper_v1_CommandUpdate, CommandUpdate__Output as _keeper_v1_CommandUpdate__Output } from '../../keeper/v1/CommandUpdate.js';
import type { CommandView as _keeper_v1_CommandView, CommandView__Output as _keeper_v1_CommandView__Output } from '../../keeper/v1/CommandView.js';
import type { CommandsRequest as _keeper_v1_CommandsRequest, CommandsRequest__Output as _keeper_v1_CommandsRequest__Output } from '../../keeper/v1/CommandsRequest.js';
import type { CommandsResponse as _keeper_v1_CommandsResponse, CommandsResponse__Output as _keeper_v1_CommandsResponse__Output } from '../../keeper/v1/CommandsResponse.js';
import type { DiscoverRequest as _keeper_v1_DiscoverRequest, DiscoverRequest__Output as _keeper_v1_DiscoverRequest__Output } from '../../keeper/v1/DiscoverRequest.js';
import type { ListProcessesRequest as _keeper_v1_ListProcessesRequest, ListProcessesRequest__Output as _keeper_v1_ListProcessesRequest__Output } from '../../keeper/v1/ListProcessesRequest.js';
import type { ProcessList as _keeper_v1_ProcessList, ProcessList__Output as _keeper_v1_ProcessList__Output } from '../../keeper/v1/ProcessList.js';
import type { ProcessesResponse as _keeper_v1_ProcessesResponse, ProcessesResponse__Output as _keeper_v1_ProcessesResponse__Output } from '../../keeper/v1/ProcessesResponse.js';
import type { RunCommandRequest as _keeper_v1_RunCommandRequest, RunCommandRequest__Output as _keeper_v1_RunCommandRequest__Output } from '../../keeper/v1/RunCommandRequest.js';
import type { SetPausedRequest as _keeper_v1_SetPausedRequest, SetPausedRequest__Output as _keeper_v1_SetPausedRequest__Output } from '../../keeper/v1/SetPausedRequest.js';
import type { SetStoppedRequest as _keeper_v1_SetStoppedRequest, SetStoppedRequest__Output as _keeper_v1_SetStoppedRequest__Output } from '../../keeper/v1/SetStoppedRequest.js';
import type { SetStoppedResponse as _keeper_v1_SetStoppedResponse, SetStoppedResponse__Output as _keeper_v1_SetStoppedResponse__Output } from '../../keeper/v1/SetStoppedResponse.js';
import type { StoppingRequest as _keeper_v1_StoppingRequest, StoppingRequest__Output as _keeper_v1_StoppingRequest__Output } from '../../keeper/v1/StoppingRequest.js';
import type { StoppingResponse as _keeper_v1_StoppingResponse, StoppingResponse__Output as _keeper_v1_StoppingResponse__Output } from '../../keeper/v1/StoppingResponse.js';

export interface OperationsClient extends grpc.Client {
  Automation(argument: _keeper_v1_AutomationRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  Automation(argument: _keeper_v1_AutomationRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  Automation(argument: _keeper_v1_AutomationRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  Automation(argument: _keeper_v1_AutomationRequest, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  automation(argument: _keeper_v1_AutomationRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  automation(argument: _keeper_v1_AutomationRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  automation(argument: _keeper_v1_AutomationRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  automation(argument: _keeper_v1_AutomationRequest, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  
  Cancel(argument: _keeper_v1_CancelCommandRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  Cancel(argument: _keeper_v1_CancelCommandRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  Cancel(argument: _keeper_v1_CancelCommandRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  Cancel(argument: _keeper_v1_CancelCommandRequest, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  cancel(argument: _keeper_v1_CancelCommandRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  cancel(argument: _keeper_v1_CancelCommandRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  cancel(argument: _keeper_v1_CancelCommandRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  cancel(argument: _keeper_v1_CancelCommandRequest, callback: grpc.requestCallback<_keeper_v1_CommandView__Output>): grpc.ClientUnaryCall;
  
  Commands(argument: _keeper_v1_CommandsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  Commands(argument: _keeper_v1_CommandsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  Commands(argument: _keeper_v1_CommandsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  Commands(argument: _keeper_v1_CommandsRequest, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  commands(argument: _keeper_v1_CommandsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  commands(argument: _keeper_v1_CommandsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  commands(argument: _keeper_v1_CommandsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  commands(argument: _keeper_v1_CommandsRequest, callback: grpc.requestCallback<_keeper_v1_CommandsResponse__Output>): grpc.ClientUnaryCall;
  
  Discover(argument: _keeper_v1_DiscoverRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  Discover(argument: _keeper_v1_DiscoverRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  Discover(argument: _keeper_v1_DiscoverRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  Discover(argument: _keeper_v1_DiscoverRequest, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  discover(argument: _keeper_v1_DiscoverRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  discover(argument: _keeper_v1_DiscoverRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  discover(argument: _keeper_v1_DiscoverRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  discover(argument: _keeper_v1_DiscoverRequest, callback: grpc.requestCallback<_keeper_v1_ProcessesResponse__Output>): grpc.ClientUnaryCall;
  
  List(argument: _keeper_v1_ListProcessesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_ListProcessesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_ListProcessesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_ListProcessesRequest, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ListProcessesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ListProcessesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ListProcessesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ListProcessesRequest, callback: grpc.requestCallback<_keeper_v1_ProcessList__Output>): grpc.ClientUnaryCall;
  
  Run(argument: _keeper_v1_RunCommandRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_CommandUpdate__Output>;
  Run(argument: _keeper_v1_RunCommandRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_CommandUpdate__Output>;
  run(argument: _keeper_v1_RunCommandRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_CommandUpdate__Output>;
  run(argument: _keeper_v1_RunCommandRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_CommandUpdate__Output>;
  
  SetPaused(argument: _keeper_v1_SetPausedRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  SetPaused(argument: _keeper_v1_SetPausedRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  SetPaused(argument: _keeper_v1_SetPausedRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  SetPaused(argument: _keeper_v1_SetPausedRequest, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  setPaused(argument: _keeper_v1_SetPausedRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  setPaused(argument: _keeper_v1_SetPausedRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  setPaused(argument: _keeper_v1_SetPausedRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  setPaused(argument: _keeper_v1_SetPausedRequest, callback: grpc.requestCallback<_keeper_v1_AutomationView__Output>): grpc.ClientUnaryCall;
  
  SetStopped(argument: _keeper_v1_SetStoppedRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  SetStopped(argument: _keeper_v1_SetStoppedRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  SetStopped(argument: _keeper_v1_SetStoppedRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  SetStopped(argument: _keeper_v1_SetStoppedRequest, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  setStopped(argument: _keeper_v1_SetStoppedRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  setStopped(argument: _keeper_v1_SetStoppedRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  setStopped(argument: _keeper_v1_SetStoppedRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  setStopped(argument: _keeper_v1_SetStoppedRequest, callback: grpc.requestCallback<_keeper_v1_SetStoppedResponse__Output>): grpc.ClientUnaryCall;
  
  Stopping(argument: _keeper_v1_StoppingRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  Stopping(argument: _keeper_v1_StoppingRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  Stopping(argument: _keeper_v1_StoppingRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  Stopping(argument: _keeper_v1_StoppingRequest, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  stopping(argument: _keeper_v1_StoppingRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  stopping(argument: _keeper_v1_StoppingRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  stopping(argument: _keeper_v1_StoppingRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  stopping(argument: _keeper_v1_StoppingRequest, callback: grpc.requestCallback<_keeper_v1_StoppingResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface OperationsHandlers extends grpc.UntypedServiceImplementation {
  Automation: grpc.handleUnaryCall<_keeper_v1_AutomationRequest__Output, _keeper_v1_AutomationView>;
  
  Cancel: grpc.handleUnaryCall<_keeper_v1_CancelCommandRequest__Output, _keeper_v1_CommandView>;
  
  Commands: grpc.handleUnaryCall<_keeper_v1_CommandsRequest__Output, _keeper_v1_CommandsResponse>;
  
  Discover: grpc.handleUnaryCall<_keeper_v1_DiscoverRequest__Output, _keeper_v1_ProcessesResponse>;
  
  List: grpc.handleUnaryCall<_keeper_v1_ListProcessesRequest__Output, _keeper_v1_ProcessList>;
  
  Run: grpc.handleServerStreamingCall<_keeper_v1_RunCommandRequest__Output, _keeper_v1_CommandUpdate>;
  
  SetPaused: grpc.handleUnaryCall<_keeper_v1_SetPausedRequest__Output, _keeper_v1_AutomationView>;
  
  SetStopped: grpc.handleUnaryCall<_keeper_v1_SetStoppedRequest__Output, _keeper_v1_SetStoppedResponse>;
  
  Stopping: grpc.handleUnaryCall<_keeper_v1_StoppingRequest__Output, _keeper_v1_StoppingResponse>;
  
}

export interface OperationsDefinition extends grpc.ServiceDefinition {
  Automation: MethodDefinition<_keeper_v1_AutomationRequest, _keeper_v1_AutomationView, _keeper_v1_AutomationRequest__Output, _keeper_v1_AutomationView__Output>
  Cancel: MethodDefinition<_keeper_v1_CancelCommandRequest, _keeper_v1_CommandView, _keeper_v1_CancelCommandRequest__Output, _keeper_v1_CommandView__Output>
  Commands: MethodDefinition<_keeper_v1_CommandsRequest, _keeper_v1_CommandsResponse, _keeper_v1_CommandsRequest__Output, _keeper_v1_CommandsResponse__Output>
  Discover: MethodDefinition<_keeper_v1_DiscoverRequest, _keeper_v1_ProcessesResponse, _keeper_v1_DiscoverRequest__Output, _keeper_v1_ProcessesResponse__Output>
  List: MethodDefinition<_keeper_v1_ListProcessesRequest, _keeper_v1_ProcessList, _keeper_v1_ListProcessesRequest__Output, _keeper_v1_ProcessList__Output>
  Run: MethodDefinition<_keeper_v1_RunCommandRequest, _keeper_v1_CommandUpdate, _keeper_v1_RunCommandRequest__Output, _keeper_v1_CommandUpdate__Output>
  SetPaused: MethodDefinition<_keeper_v1_SetPausedRequest, _keeper_v1_AutomationView, _keeper_v1_SetPausedRequest__Output, _keeper_v1_AutomationView__Output>
  SetStopped: MethodDefinition<_keeper_v1_SetStoppedRequest, _keeper_v1_SetStoppedResponse, _keeper_v1_SetStoppedRequest__Output, _keeper_v1_SetStoppedResponse__Output>
  Stopping: MethodDefinition<_keeper_v1_StoppingRequest, _keeper_v1_StoppingResponse, _keeper_v1_StoppingRequest__Output, _keeper_v1_StoppingResponse__Output>
}
