// Original file: proto/keeper/v1/stacks.proto

import type { ProcessStack as _keeper_v1_ProcessStack, ProcessStack__Output as _keeper_v1_ProcessStack__Output } from '../../keeper/v1/ProcessStack.js';

export interface TakeStacksResponse {
  'stacks'?: (_keeper_v1_ProcessStack)[];
  'processes'?: (number);
}

export interface TakeStacksResponse__Output {
  'stacks': (_keeper_v1_ProcessStack__Output)[];
  'processes': (number);
}
