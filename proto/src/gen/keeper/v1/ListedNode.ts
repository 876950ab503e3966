// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface ListedNode {
  'path'?: (string);
  'origin'?: (string);
  'ephemeral'?: (boolean);
  'czxid'?: (number | string | Long);
  'mzxid'?: (number | string | Long);
  'pzxid'?: (number | string | Long);
  'ctime'?: (number | string | Long);
  'aversion'?: (number);
  'creates'?: (number);
}

export interface ListedNode__Output {
  'path': (string);
  'origin': (string);
  'ephemeral': (boolean);
  'czxid': (string);
  'mzxid': (string);
  'pzxid': (string);
  'ctime': (string);
  'aversion': (number);
  'creates': (number);
}
