// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface LockGrant {
  'epoch'?: (number | string | Long);
}

export interface LockGrant__Output {
  'epoch': (string);
}
