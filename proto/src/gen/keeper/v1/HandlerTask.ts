// Original file: proto/keeper/v1/calls.proto

import type { HandlerEvent as _keeper_v1_HandlerEvent, HandlerEvent__Output as _keeper_v1_HandlerEvent__Output } from '../../keeper/v1/HandlerEvent.js';
import type { Long } from '@grpc/proto-loader';

export interface HandlerTask {
  'task'?: (string);
  'attempt'?: (number | string | Long);
  'event'?: (_keeper_v1_HandlerEvent | null);
}

export interface HandlerTask__Output {
  'task': (string);
  'attempt': (string);
  'event': (_keeper_v1_HandlerEvent__Output | null);
}
