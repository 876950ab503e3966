// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface TreeMove {
  'root'?: (string);
  'hasMoved'?: (boolean);
  'closedFor'?: (string);
  'excluded'?: (string)[];
  'partial'?: (boolean);
  'sourceZxid'?: (number | string | Long);
  'leftOut'?: (string)[];
  'source'?: (string);
  'prefix'?: (string);
}

export interface TreeMove__Output {
  'root': (string);
  'hasMoved': (boolean);
  'closedFor': (string);
  'excluded': (string)[];
  'partial': (boolean);
  'sourceZxid': (string);
  'leftOut': (string)[];
  'source': (string);
  'prefix': (string);
}
