// Original file: proto/keeper/v1/zookeeper.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { CloseSubtreeRequest as _keeper_v1_CloseSubtreeRequest, CloseSubtreeRequest__Output as _keeper_v1_CloseSubtreeRequest__Output } from '../../keeper/v1/CloseSubtreeRequest.js';
import type { ImportNodesRequest as _keeper_v1_ImportNodesRequest, ImportNodesRequest__Output as _keeper_v1_ImportNodesRequest__Output } from '../../keeper/v1/ImportNodesRequest.js';
import type { ImportNodesResponse as _keeper_v1_ImportNodesResponse, ImportNodesResponse__Output as _keeper_v1_ImportNodesResponse__Output } from '../../keeper/v1/ImportNodesResponse.js';
import type { InspectTreeRequest as _keeper_v1_InspectTreeRequest, InspectTreeRequest__Output as _keeper_v1_InspectTreeRequest__Output } from '../../keeper/v1/InspectTreeRequest.js';
import type { InspectTreeResponse as _keeper_v1_InspectTreeResponse, InspectTreeResponse__Output as _keeper_v1_InspectTreeResponse__Output } from '../../keeper/v1/InspectTreeResponse.js';
import type { ListNodesRequest as _keeper_v1_ListNodesRequest, ListNodesRequest__Output as _keeper_v1_ListNodesRequest__Output } from '../../keeper/v1/ListNodesRequest.js';
import type { ListNodesResponse as _keeper_v1_ListNodesResponse, ListNodesResponse__Output as _keeper_v1_ListNodesResponse__Output } from '../../keeper/v1/ListNodesResponse.js';
import type { OpenSubtreeRequest as _keeper_v1_OpenSubtreeRequest, OpenSubtreeRequest__Output as _keeper_v1_OpenSubtreeRequest__Output } from '../../keeper/v1/OpenSubtreeRequest.js';
import type { OpenSubtreeResponse as _keeper_v1_OpenSubtreeResponse, OpenSubtreeResponse__Output as _keeper_v1_OpenSubtreeResponse__Output } from '../../keeper/v1/OpenSubtreeResponse.js';
import type { TreeMove as _keeper_v1_TreeMove, TreeMove__Output as _keeper_v1_TreeMove__Output } from '../../keeper/v1/TreeMove.js';

export interface ZooKeeperClient extends grpc.Client {
  CloseSubtree(argument: _keeper_v1_CloseSubtreeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  CloseSubtree(argument: _keeper_v1_CloseSubtreeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  CloseSubtree(argument: _keeper_v1_CloseSubtreeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  CloseSubtree(argument: _keeper_v1_CloseSubtreeRequest, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  closeSubtree(argument: _keeper_v1_CloseSubtreeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  closeSubtree(argument: _keeper_v1_CloseSubtreeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  closeSubtree(argument: _keeper_v1_CloseSubtreeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  closeSubtree(argument: _keeper_v1_CloseSubtreeRequest, callback: grpc.requestCallback<_keeper_v1_TreeMove__Output>): grpc.ClientUnaryCall;
  
  Import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  Import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  Import(argument: _keeper_v1_ImportNodesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  Import(argument: _keeper_v1_ImportNodesRequest, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  import(argument: _keeper_v1_ImportNodesRequest, callback: grpc.requestCallback<_keeper_v1_ImportNodesResponse__Output>): grpc.ClientUnaryCall;
  
  Inspect(argument: _keeper_v1_InspectTreeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  Inspect(argument: _keeper_v1_InspectTreeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  Inspect(argument: _keeper_v1_InspectTreeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  Inspect(argument: _keeper_v1_InspectTreeRequest, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  inspect(argument: _keeper_v1_InspectTreeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  inspect(argument: _keeper_v1_InspectTreeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  inspect(argument: _keeper_v1_InspectTreeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  inspect(argument: _keeper_v1_InspectTreeRequest, callback: grpc.requestCallback<_keeper_v1_InspectTreeResponse__Output>): grpc.ClientUnaryCall;
  
  ListNodes(argument: _keeper_v1_ListNodesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  ListNodes(argument: _keeper_v1_ListNodesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  ListNodes(argument: _keeper_v1_ListNodesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  ListNodes(argument: _keeper_v1_ListNodesRequest, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  listNodes(argument: _keeper_v1_ListNodesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  listNodes(argument: _keeper_v1_ListNodesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  listNodes(argument: _keeper_v1_ListNodesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  listNodes(argument: _keeper_v1_ListNodesRequest, callback: grpc.requestCallback<_keeper_v1_ListNodesResponse__Output>): grpc.ClientUnaryCall;
  
  OpenSubtree(argument: _keeper_v1_OpenSubtreeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  OpenSubtree(argument: _keeper_v1_OpenSubtreeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  OpenSubtree(argument: _keeper_v1_OpenSubtreeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  OpenSubtree(argument: _keeper_v1_OpenSubtreeRequest, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  openSubtree(argument: _keeper_v1_OpenSubtreeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  openSubtree(argument: _keeper_v1_OpenSubtreeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  openSubtree(argument: _keeper_v1_OpenSubtreeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  openSubtree(argument: _keeper_v1_OpenSubtreeRequest, callback: grpc.requestCallback<_keeper_v1_OpenSubtreeResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface ZooKeeperHandlers extends grpc.UntypedServiceImplementation {
  CloseSubtree: grpc.handleUnaryCall<_keeper_v1_CloseSubtreeRequest__Output, _keeper_v1_TreeMove>;
  
  Import: grpc.handleUnaryCall<_keeper_v1_ImportNodesRequest__Output, _keeper_v1_ImportNodesResponse>;
  
  Inspect: grpc.handleUnaryCall<_keeper_v1_InspectTreeRequest__Output, _keeper_v1_InspectTreeResponse>;
  
  ListNodes: grpc.handleUnaryCall<_keeper_v1_ListNodesRequest__Output, _keeper_v1_ListNodesResponse>;
  
  OpenSubtree: grpc.handleUnaryCall<_keeper_v1_OpenSubtreeRequest__Output, _keeper_v1_OpenSubtreeResponse>;
  
}

export interface ZooKeeperDefinition extends grpc.ServiceDefinition {
  CloseSubtree: MethodDefinition<_keeper_v1_CloseSubtreeRequest, _keeper_v1_TreeMove, _keeper_v1_CloseSubtreeRequest__Output, _keeper_v1_TreeMove__Output>
  Import: MethodDefinition<_keeper_v1_ImportNodesRequest, _keeper_v1_ImportNodesResponse, _keeper_v1_ImportNodesRequest__Output, _keeper_v1_ImportNodesResponse__Output>
  Inspect: MethodDefinition<_keeper_v1_InspectTreeRequest, _keeper_v1_InspectTreeResponse, _keeper_v1_InspectTreeRequest__Output, _keeper_v1_InspectTreeResponse__Output>
  ListNodes: MethodDefinition<_keeper_v1_ListNodesRequest, _keeper_v1_ListNodesResponse, _keeper_v1_ListNodesRequest__Output, _keeper_v1_ListNodesResponse__Output>
  OpenSubtree: MethodDefinition<_keeper_v1_OpenSubtreeRequest, _keeper_v1_OpenSubtreeResponse, _keeper_v1_OpenSubtreeRequest__Output, _keeper_v1_OpenSubtreeResponse__Output>
}
