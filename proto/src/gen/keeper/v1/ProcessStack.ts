// Original file: proto/keeper/v1/agent.proto

import type { StackThread as _keeper_v1_StackThread, StackThread__Output as _keeper_v1_StackThread__Output } from '../../keeper/v1/StackThread.js';
import type { Long } from '@grpc/proto-loader';

export interface ProcessStack {
  'instance'?: (string);
  'wallMs'?: (number | string | Long);
  'kind'?: (string);
  'threads'?: (_keeper_v1_StackThread)[];
  'error'?: (string);
  'blockedMs'?: (number | string | Long);
  'omittedThreads'?: (number);
}

export interface ProcessStack__Output {
  'instance': (string);
  'wallMs': (string);
  'kind': (string);
  'threads': (_keeper_v1_StackThread__Output)[];
  'error': (string);
  'blockedMs': (string);
  'omittedThreads': (number);
}
