// Original file: proto/keeper/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

export interface ZooKeeperStatus {
  'sessions'?: (number);
  'nodes'?: (number | string | Long);
  'bytes'?: (number | string | Long);
  'zxid'?: (number | string | Long);
  'closed'?: (string)[];
}

export interface ZooKeeperStatus__Output {
  'sessions': (number);
  'nodes': (string);
  'bytes': (string);
  'zxid': (string);
  'closed': (string)[];
}
