// Original file: proto/keeper/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

export interface ConfirmSnapshotRequest {
  'clusterId'?: (string);
  'storeEpoch'?: (number | string | Long);
  'wallMs'?: (number | string | Long);
}

export interface ConfirmSnapshotRequest__Output {
  'clusterId': (string);
  'storeEpoch': (string);
  'wallMs': (string);
}
