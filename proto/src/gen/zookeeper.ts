import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { CloseSubtreeRequest as _keeper_v1_CloseSubtreeRequest, CloseSubtreeRequest__Output as _keeper_v1_CloseSubtreeRequest__Output } from './keeper/v1/CloseSubtreeRequest.js';
import type { ImportNodesRequest as _keeper_v1_ImportNodesRequest, ImportNodesRequest__Output as _keeper_v1_ImportNodesRequest__Output } from './keeper/v1/ImportNodesRequest.js';
import type { ImportNodesResponse as _keeper_v1_ImportNodesResponse, ImportNodesResponse__Output as _keeper_v1_ImportNodesResponse__Output } from './keeper/v1/ImportNodesResponse.js';
import type { ImportedNode as _keeper_v1_ImportedNode, ImportedNode__Output as _keeper_v1_ImportedNode__Output } from './keeper/v1/ImportedNode.js';
import type { InspectTreeRequest as _keeper_v1_InspectTreeRequest, InspectTreeRequest__Output as _keeper_v1_InspectTreeRequest__Output } from './keeper/v1/InspectTreeRequest.js';
import type { InspectTreeResponse as _keeper_v1_InspectTreeResponse, InspectTreeResponse__Output as _keeper_v1_InspectTreeResponse__Output } from './keeper/v1/InspectTreeResponse.js';
import type { ListNodesRequest as _keeper_v1_ListNodesRequest, ListNodesRequest__Output as _keeper_v1_ListNodesRequest__Output } from './keeper/v1/ListNodesRequest.js';
import type { ListNodesResponse as _keeper_v1_ListNodesResponse, ListNodesResponse__Output as _keeper_v1_ListNodesResponse__Output } from './keeper/v1/ListNodesResponse.js';
import type { ListedNode as _keeper_v1_ListedNode, ListedNode__Output as _keeper_v1_ListedNode__Output } from './keeper/v1/ListedNode.js';
import type { MemberPort as _keeper_v1_MemberPort, MemberPort__Output as _keeper_v1_MemberPort__Output } from './keeper/v1/MemberPort.js';
import type { NodeAclEntry as _keeper_v1_NodeAclEntry, NodeAclEntry__Output as _keeper_v1_NodeAclEntry__Output } from './keeper/v1/NodeAclEntry.js';
import type { OpenSubtreeRequest as _keeper_v1_OpenSubtreeRequest, OpenSubtreeRequest__Output as _keeper_v1_OpenSubtreeRequest__Output } from './keeper/v1/OpenSubtreeRequest.js';
import type { OpenSubtreeResponse as _keeper_v1_OpenSubtreeResponse, OpenSubtreeResponse__Output as _keeper_v1_OpenSubtreeResponse__Output } from './keeper/v1/OpenSubtreeResponse.js';
import type { TreeMove as _keeper_v1_TreeMove, TreeMove__Output as _keeper_v1_TreeMove__Output } from './keeper/v1/TreeMove.js';
import type { ZooKeeperClient as _keeper_v1_ZooKeeperClient, ZooKeeperDefinition as _keeper_v1_ZooKeeperDefinition } from './keeper/v1/ZooKeeper.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      CloseSubtreeRequest: MessageTypeDefinition<_keeper_v1_CloseSubtreeRequest, _keeper_v1_CloseSubtreeRequest__Output>
      ImportNodesRequest: MessageTypeDefinition<_keeper_v1_ImportNodesRequest, _keeper_v1_ImportNodesRequest__Output>
      ImportNodesResponse: MessageTypeDefinition<_keeper_v1_ImportNodesResponse, _keeper_v1_ImportNodesResponse__Output>
      ImportedNode: MessageTypeDefinition<_keeper_v1_ImportedNode, _keeper_v1_ImportedNode__Output>
      InspectTreeRequest: MessageTypeDefinition<_keeper_v1_InspectTreeRequest, _keeper_v1_InspectTreeRequest__Output>
      InspectTreeResponse: MessageTypeDefinition<_keeper_v1_InspectTreeResponse, _keeper_v1_InspectTreeResponse__Output>
      ListNodesRequest: MessageTypeDefinition<_keeper_v1_ListNodesRequest, _keeper_v1_ListNodesRequest__Output>
      ListNodesResponse: MessageTypeDefinition<_keeper_v1_ListNodesResponse, _keeper_v1_ListNodesResponse__Output>
      ListedNode: MessageTypeDefinition<_keeper_v1_ListedNode, _keeper_v1_ListedNode__Output>
      MemberPort: MessageTypeDefinition<_keeper_v1_MemberPort, _keeper_v1_MemberPort__Output>
      NodeAclEntry: MessageTypeDefinition<_keeper_v1_NodeAclEntry, _keeper_v1_NodeAclEntry__Output>
      OpenSubtreeRequest: MessageTypeDefinition<_keeper_v1_OpenSubtreeRequest, _keeper_v1_OpenSubtreeRequest__Output>
      OpenSubtreeResponse: MessageTypeDefinition<_keeper_v1_OpenSubtreeResponse, _keeper_v1_OpenSubtreeResponse__Output>
      TreeMove: MessageTypeDefinition<_keeper_v1_TreeMove, _keeper_v1_TreeMove__Output>
      ZooKeeper: SubtypeConstructor<typeof grpc.Client, _keeper_v1_ZooKeeperClient> & { service: _keeper_v1_ZooKeeperDefinition }
    }
  }
}

