// Original file: proto/keeper/v1/stacks.proto

import type { StackFrame as _keeper_v1_StackFrame, StackFrame__Output as _keeper_v1_StackFrame__Output } from '../../keeper/v1/StackFrame.js';
import type { Long } from '@grpc/proto-loader';

export interface OfferStackRequest {
  'namespace'?: (string);
  'instance'?: (string);
  'host'?: (string);
  'pid'?: (number);
  'blockedMs'?: (number | string | Long);
  'id'?: (string);
  'frames'?: (_keeper_v1_StackFrame)[];
  'error'?: (string);
}

export interface OfferStackRequest__Output {
  'namespace': (string);
  'instance': (string);
  'host': (string);
  'pid': (number);
  'blockedMs': (string);
  'id': (string);
  'frames': (_keeper_v1_StackFrame__Output)[];
  'error': (string);
}
