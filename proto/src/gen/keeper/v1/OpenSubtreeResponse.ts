// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface OpenSubtreeResponse {
  'zxid'?: (number | string | Long);
}

export interface OpenSubtreeResponse__Output {
  'zxid': (string);
}
