// Original file: proto/keeper/v1/zookeeper.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { ImportNodesRequest as _keeper_v1_ImportNodesRequest, ImportNodesRequest__Output as _keeper_v1_ImportNodesRequest__Output } from '../../keeper/v1/ImportNodesRequest.js';
import type { ImportNodesResponse as _keeper_v1_ImportNodesResponse, ImportNodesResponse__Output as _keeper_v1_ImportNodesResponse__Output } from '../../keeper/v1/ImportNodesResponse.js';
import type { PrepareImportRequest as _keeper_v1_PrepareImportRequest, PrepareImportRequest__Output as _keeper_v1_PrepareImportRequest__Output } from '../../keeper/v1/PrepareImportRequest.js';
import type { PrepareImportResponse as _keeper_v1_PrepareImportResponse, PrepareImportResponse__Output as _keeper_v1_PrepareImportResponse__Output } from '../../keeper/v1/PrepareImportResponse.js';

export interface ZooKeeperClient extends grpc.Client {
  Import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  Import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  Import(argument: _keeper_v1_ImportNodesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  Import(argument: _keeper_v1_ImportNodesRequest, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  
  PrepareImport(argument: _keeper_v1_PrepareImportRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  PrepareImport(argument: _keeper_v1_PrepareImportRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  PrepareImport(argument: _keeper_v1_PrepareImportRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  PrepareImport(argument: _keeper_v1_PrepareImportRequest, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  prepareImport(argument: _keeper_v1_PrepareImportRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  prepareImport(argument: _keeper_v1_PrepareImportRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  prepareImport(argument: _keeper_v1_PrepareImportRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  prepareImport(argument: _keeper_v1_PrepareImportRequest, callback: grpc.requestCallback<_keeper_v1_PrepareImportResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface ZooKeeperHandlers extends grpc.UntypedServiceImplementation {
  Import: grpc.handleUnaryCall<_keeper_v1_ImportNodesRequest__Output, _keeper_v1_ImportNodesResponse>;
  
  PrepareImport: grpc.handleUnaryCall<_keeper_v1_PrepareImportRequest__Output, _keeper_v1_PrepareImportResponse>;
  
}

export interface ZooKeeperDefinition extends grpc.ServiceDefinition {
  Import: MethodDefinition<_keeper_v1_ImportNodesRequest, _keeper_v1_ImportNodesResponse, _keeper_v1_ImportNodesRequest__Output, _keeper_v1_ImportNodesResponse__Output>
  PrepareImport: MethodDefinition<_keeper_v1_PrepareImportRequest, _keeper_v1_PrepareImportResponse, _keeper_v1_PrepareImportRequest__Output, _keeper_v1_PrepareImportResponse__Output>
}
