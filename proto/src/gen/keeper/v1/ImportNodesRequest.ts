// Original file: proto/keeper/v1/zookeeper.proto

import type { ImportedNode as _keeper_v1_ImportedNode, ImportedNode__Output as _keeper_v1_ImportedNode__Output } from '../../keeper/v1/ImportedNode.js';
import type { Long } from '@grpc/proto-loader';

export interface ImportNodesRequest {
  'root'?: (string);
  'zxid'?: (number | string | Long);
  'nodes'?: (_keeper_v1_ImportedNode)[];
  'run'?: (string);
  'step'?: (number);
  'deletes'?: (string)[];
}

export interface ImportNodesRequest__Output {
  'root': (string);
  'zxid': (string);
  'nodes': (_keeper_v1_ImportedNode__Output)[];
  'run': (string);
  'step': (number);
  'deletes': (string)[];
}
