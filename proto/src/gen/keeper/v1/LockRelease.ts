// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface LockRelease {
  'name'?: (string);
  'epoch'?: (number | string | Long);
}

export interface LockRelease__Output {
  'name': (string);
  'epoch': (string);
}
