// Original file: proto/keeper/v1/zookeeper.proto

import type { TreeMove as _keeper_v1_TreeMove, TreeMove__Output as _keeper_v1_TreeMove__Output } from '../../keeper/v1/TreeMove.js';
import type { MemberPort as _keeper_v1_MemberPort, MemberPort__Output as _keeper_v1_MemberPort__Output } from '../../keeper/v1/MemberPort.js';
import type { Long } from '@grpc/proto-loader';

export interface InspectTreeResponse {
  'moves'?: (_keeper_v1_TreeMove)[];
  'ephemerals'?: (string)[];
  'zxid'?: (number | string | Long);
  'nodeBytesMax'?: (number);
  'hasPort'?: (boolean);
  'movesDigest'?: (string);
  'ports'?: (_keeper_v1_MemberPort)[];
  'unreachable'?: (string)[];
  'freeBytes'?: (number | string | Long);
}

export interface InspectTreeResponse__Output {
  'moves': (_keeper_v1_TreeMove__Output)[];
  'ephemerals': (string)[];
  'zxid': (string);
  'nodeBytesMax': (number);
  'hasPort': (boolean);
  'movesDigest': (string);
  'ports': (_keeper_v1_MemberPort__Output)[];
  'unreachable': (string)[];
  'freeBytes': (string);
}
