// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface OpenSubtreeResponse {
  'zxid'?: (number | string | Long);
  'stillClosed'?: (boolean);
}

export interface OpenSubtreeResponse__Output {
  'zxid': (string);
  'stillClosed': (boolean);
}
