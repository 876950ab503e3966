// Original file: proto/keeper/v1/admin.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { IdentifyRequest as _keeper_v1_IdentifyRequest, IdentifyRequest__Output as _keeper_v1_IdentifyRequest__Output } from '../../keeper/v1/IdentifyRequest.js';
import type { IdentifyResponse as _keeper_v1_IdentifyResponse, IdentifyResponse__Output as _keeper_v1_IdentifyResponse__Output } from '../../keeper/v1/IdentifyResponse.js';
import type { StatusRequest as _keeper_v1_StatusRequest, StatusRequest__Output as _keeper_v1_StatusRequest__Output } from '../../keeper/v1/StatusRequest.js';
import type { StatusResponse as _keeper_v1_StatusResponse, StatusResponse__Output as _keeper_v1_StatusResponse__Output } from '../../keeper/v1/StatusResponse.js';

export interface ClusterClient extends grpc.Client {
  Identify(argument: _keeper_v1_IdentifyRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  Identify(argument: _keeper_v1_IdentifyRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  Identify(argument: _keeper_v1_IdentifyRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  Identify(argument: _keeper_v1_IdentifyRequest, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  identify(argument: _keeper_v1_IdentifyRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  identify(argument: _keeper_v1_IdentifyRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  identify(argument: _keeper_v1_IdentifyRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  identify(argument: _keeper_v1_IdentifyRequest, callback: grpc.requestCallback<_keeper_v1_IdentifyResponse__Output>): grpc.ClientUnaryCall;
  
  Status(argument: _keeper_v1_StatusRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  Status(argument: _keeper_v1_StatusRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  Status(argument: _keeper_v1_StatusRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  Status(argument: _keeper_v1_StatusRequest, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _keeper_v1_StatusRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _keeper_v1_StatusRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _keeper_v1_StatusRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _keeper_v1_StatusRequest, callback: grpc.requestCallback<_keeper_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface ClusterHandlers extends grpc.UntypedServiceImplementation {
  Identify: grpc.handleUnaryCall<_keeper_v1_IdentifyRequest__Output, _keeper_v1_IdentifyResponse>;
  
  Status: grpc.handleUnaryCall<_keeper_v1_StatusRequest__Output, _keeper_v1_StatusResponse>;
  
}

export interface ClusterDefinition extends grpc.ServiceDefinition {
  Identify: MethodDefinition<_keeper_v1_IdentifyRequest, _keeper_v1_IdentifyResponse, _keeper_v1_IdentifyRequest__Output, _keeper_v1_IdentifyResponse__Output>
  Status: MethodDefinition<_keeper_v1_StatusRequest, _keeper_v1_StatusResponse, _keeper_v1_StatusRequest__Output, _keeper_v1_StatusResponse__Output>
}
