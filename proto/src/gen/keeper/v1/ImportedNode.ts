// Original file: proto/keeper/v1/zookeeper.proto

import type { NodeAclEntry as _keeper_v1_NodeAclEntry, NodeAclEntry__Output as _keeper_v1_NodeAclEntry__Output } from '../../keeper/v1/NodeAclEntry.js';
import type { Long } from '@grpc/proto-loader';

export interface ImportedNode {
  'path'?: (string);
  'data'?: (Buffer | Uint8Array | string);
  'nullData'?: (boolean);
  'acl'?: (_keeper_v1_NodeAclEntry)[];
  'czxid'?: (number | string | Long);
  'mzxid'?: (number | string | Long);
  'pzxid'?: (number | string | Long);
  'ctime'?: (number | string | Long);
  'mtime'?: (number | string | Long);
  'version'?: (number);
  'aversion'?: (number);
  'creates'?: (number);
  'appends'?: (boolean);
}

export interface ImportedNode__Output {
  'path': (string);
  'data': (Buffer);
  'nullData': (boolean);
  'acl': (_keeper_v1_NodeAclEntry__Output)[];
  'czxid': (string);
  'mzxid': (string);
  'pzxid': (string);
  'ctime': (string);
  'mtime': (string);
  'version': (number);
  'aversion': (number);
  'creates': (number);
  'appends': (boolean);
}
