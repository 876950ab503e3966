// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface HeldSlot {
  'number'?: (number);
  'epoch'?: (number | string | Long);
}

export interface HeldSlot__Output {
  'number': (number);
  'epoch': (string);
}
