// Original file: proto/keeper/v1/calls.proto

import type { Long } from '@grpc/proto-loader';

export interface HandlersDone {
  'task'?: (string);
  'attempt'?: (number | string | Long);
  'event'?: (string);
  'reason'?: (string);
  '_reason'?: "reason";
}

export interface HandlersDone__Output {
  'task': (string);
  'attempt': (string);
  'event': (string);
  'reason'?: (string);
  '_reason'?: "reason";
}
