// Original file: proto/keeper/v1/zookeeper.proto

import type { ListedNode as _keeper_v1_ListedNode, ListedNode__Output as _keeper_v1_ListedNode__Output } from '../../keeper/v1/ListedNode.js';

export interface ListNodesResponse {
  'nodes'?: (_keeper_v1_ListedNode)[];
}

export interface ListNodesResponse__Output {
  'nodes': (_keeper_v1_ListedNode__Output)[];
}
