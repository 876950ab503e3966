// Original file: proto/keeper/v1/rollout.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { PauseRolloutRequest as _keeper_v1_PauseRolloutRequest, PauseRolloutRequest__Output as _keeper_v1_PauseRolloutRequest__Output } from '../../keeper/v1/PauseRolloutRequest.js';
import type { RolloutList as _keeper_v1_RolloutList, RolloutList__Output as _keeper_v1_RolloutList__Output } from '../../keeper/v1/RolloutList.js';
import type { RolloutsRequest as _keeper_v1_RolloutsRequest, RolloutsRequest__Output as _keeper_v1_RolloutsRequest__Output } from '../../keeper/v1/RolloutsRequest.js';

export interface RolloutsClient extends grpc.Client {
  List(argument: _keeper_v1_RolloutsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_RolloutsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_RolloutsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_RolloutsRequest, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_RolloutsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_RolloutsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_RolloutsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_RolloutsRequest, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  
  Pause(argument: _keeper_v1_PauseRolloutRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  Pause(argument: _keeper_v1_PauseRolloutRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  Pause(argument: _keeper_v1_PauseRolloutRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  Pause(argument: _keeper_v1_PauseRolloutRequest, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  pause(argument: _keeper_v1_PauseRolloutRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  pause(argument: _keeper_v1_PauseRolloutRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  pause(argument: _keeper_v1_PauseRolloutRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  pause(argument: _keeper_v1_PauseRolloutRequest, callback: grpc.requestCallback<_keeper_v1_RolloutList__Output>): grpc.ClientUnaryCall;
  
  Watch(argument: _keeper_v1_RolloutsRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_RolloutList__Output>;
  Watch(argument: _keeper_v1_RolloutsRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_RolloutList__Output>;
  watch(argument: _keeper_v1_RolloutsRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_RolloutList__Output>;
  watch(argument: _keeper_v1_RolloutsRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_RolloutList__Output>;
  
}

export interface RolloutsHandlers extends grpc.UntypedServiceImplementation {
  List: grpc.handleUnaryCall<_keeper_v1_RolloutsRequest__Output, _keeper_v1_RolloutList>;
  
  Pause: grpc.handleUnaryCall<_keeper_v1_PauseRolloutRequest__Output, _keeper_v1_RolloutList>;
  
  Watch: grpc.handleServerStreamingCall<_keeper_v1_RolloutsRequest__Output, _keeper_v1_RolloutList>;
  
}

export interface RolloutsDefinition extends grpc.ServiceDefinition {
  List: MethodDefinition<_keeper_v1_RolloutsRequest, _keeper_v1_RolloutList, _keeper_v1_RolloutsRequest__Output, _keeper_v1_RolloutList__Output>
  Pause: MethodDefinition<_keeper_v1_PauseRolloutRequest, _keeper_v1_RolloutList, _keeper_v1_PauseRolloutRequest__Output, _keeper_v1_RolloutList__Output>
  Watch: MethodDefinition<_keeper_v1_RolloutsRequest, _keeper_v1_RolloutList, _keeper_v1_RolloutsRequest__Output, _keeper_v1_RolloutList__Output>
}
