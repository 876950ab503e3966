// Original file: proto/keeper/v1/admin.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { ConfirmSnapshotRequest as _keeper_v1_ConfirmSnapshotRequest, ConfirmSnapshotRequest__Output as _keeper_v1_ConfirmSnapshotRequest__Output } from '../../keeper/v1/ConfirmSnapshotRequest.js';
import type { ConfirmSnapshotResponse as _keeper_v1_ConfirmSnapshotResponse, ConfirmSnapshotResponse__Output as _keeper_v1_ConfirmSnapshotResponse__Output } from '../../keeper/v1/ConfirmSnapshotResponse.js';
import type { SaveSnapshotRequest as _keeper_v1_SaveSnapshotRequest, SaveSnapshotRequest__Output as _keeper_v1_SaveSnapshotRequest__Output } from '../../keeper/v1/SaveSnapshotRequest.js';
import type { SnapshotPiece as _keeper_v1_SnapshotPiece, SnapshotPiece__Output as _keeper_v1_SnapshotPiece__Output } from '../../keeper/v1/SnapshotPiece.js';

export interface SnapshotsClient extends grpc.Client {
  Confirm(argument: _keeper_v1_ConfirmSnapshotRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  Confirm(argument: _keeper_v1_ConfirmSnapshotRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  Confirm(argument: _keeper_v1_ConfirmSnapshotRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  Confirm(argument: _keeper_v1_ConfirmSnapshotRequest, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  confirm(argument: _keeper_v1_ConfirmSnapshotRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  confirm(argument: _keeper_v1_ConfirmSnapshotRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  confirm(argument: _keeper_v1_ConfirmSnapshotRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  confirm(argument: _keeper_v1_ConfirmSnapshotRequest, callback: grpc.requestCallback<_keeper_v1_ConfirmSnapshotResponse__Output>): grpc.ClientUnaryCall;
  
  Save(argument: _keeper_v1_SaveSnapshotRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_SnapshotPiece__Output>;
  Save(argument: _keeper_v1_SaveSnapshotRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_SnapshotPiece__Output>;
  save(argument: _keeper_v1_SaveSnapshotRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_SnapshotPiece__Output>;
  save(argument: _keeper_v1_SaveSnapshotRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_SnapshotPiece__Output>;
  
}

export interface SnapshotsHandlers extends grpc.UntypedServiceImplementation {
  Confirm: grpc.handleUnaryCall<_keeper_v1_ConfirmSnapshotRequest__Output, _keeper_v1_ConfirmSnapshotResponse>;
  
  Save: grpc.handleServerStreamingCall<_keeper_v1_SaveSnapshotRequest__Output, _keeper_v1_SnapshotPiece>;
  
}

export interface SnapshotsDefinition extends grpc.ServiceDefinition {
  Confirm: MethodDefinition<_keeper_v1_ConfirmSnapshotRequest, _keeper_v1_ConfirmSnapshotResponse, _keeper_v1_ConfirmSnapshotRequest__Output, _keeper_v1_ConfirmSnapshotResponse__Output>
  Save: MethodDefinition<_keeper_v1_SaveSnapshotRequest, _keeper_v1_SnapshotPiece, _keeper_v1_SaveSnapshotRequest__Output, _keeper_v1_SnapshotPiece__Output>
}
