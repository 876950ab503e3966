import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { ImportNodesRequest as _keeper_v1_ImportNodesRequest, ImportNodesRequest__Output as _keeper_v1_ImportNodesRequest__Output } from './keeper/v1/ImportNodesRequest.js';
import type { ImportNodesResponse as _keeper_v1_ImportNodesResponse, ImportNodesResponse__Output as _keeper_v1_ImportNodesResponse__Output } from './keeper/v1/ImportNodesResponse.js';
import type { ImportedNode as _keeper_v1_ImportedNode, ImportedNode__Output as _keeper_v1_ImportedNode__Output } from './keeper/v1/ImportedNode.js';
import type { NodeAclEntry as _keeper_v1_NodeAclEntry, NodeAclEntry__Output as _keeper_v1_NodeAclEntry__Output } from './keeper/v1/NodeAclEntry.js';
import type { PrepareImportRequest as _keeper_v1_PrepareImportRequest, PrepareImportRequest__Output as _keeper_v1_PrepareImportRequest__Output } from './keeper/v1/PrepareImportRequest.js';
import type { PrepareImportResponse as _keeper_v1_PrepareImportResponse, PrepareImportResponse__Output as _keeper_v1_PrepareImportResponse__Output } from './keeper/v1/PrepareImportResponse.js';
import type { ZooKeeperClient as _keeper_v1_ZooKeeperClient, ZooKeeperDefinition as _keeper_v1_ZooKeeperDefinition } from './keeper/v1/ZooKeeper.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      ImportNodesRequest: MessageTypeDefinition<_keeper_v1_ImportNodesRequest, _keeper_v1_ImportNodesRequest__Output>
      ImportNodesResponse: MessageTypeDefinition<_keeper_v1_ImportNodesResponse, _keeper_v1_ImportNodesResponse__Output>
      ImportedNode: MessageTypeDefinition<_keeper_v1_ImportedNode, _keeper_v1_ImportedNode__Output>
      NodeAclEntry: MessageTypeDefinition<_keeper_v1_NodeAclEntry, _keeper_v1_NodeAclEntry__Output>
      PrepareImportRequest: MessageTypeDefinition<_keeper_v1_PrepareImportRequest, _keeper_v1_PrepareImportRequest__Output>
      PrepareImportResponse: MessageTypeDefinition<_keeper_v1_PrepareImportResponse, _keeper_v1_PrepareImportResponse__Output>
      ZooKeeper: SubtypeConstructor<typeof grpc.Client, _keeper_v1_ZooKeeperClient> & { service: _keeper_v1_ZooKeeperDefinition }
    }
  }
}

