// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface ImportNodesResponse {
  'zxid'?: (number | string | Long);
}

export interface ImportNodesResponse__Output {
  'zxid': (string);
}
