// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface HandlerFence {
  'task'?: (string);
  'attempt'?: (number | string | Long);
}

export interface HandlerFence__Output {
  'task': (string);
  'attempt': (string);
}
