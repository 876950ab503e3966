// Original file: proto/keeper/v1/agent.proto

import type { ProcessStack as _keeper_v1_ProcessStack, ProcessStack__Output as _keeper_v1_ProcessStack__Output } from '../../keeper/v1/ProcessStack.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { Long } from '@grpc/proto-loader';

export interface KeptExit {
  'wallMs'?: (number | string | Long);
  'reason'?: (string);
  'ageMs'?: (number | string | Long);
  'host'?: (string);
  'pid'?: (number);
  'version'?: (string);
  'planned'?: (boolean);
  'log'?: (string);
  'stack'?: (_keeper_v1_ProcessStack | null);
  'omittedBefore'?: (number);
  'cause'?: (_keeper_v1_ProcessCause | null);
  '_stack'?: "stack";
  '_cause'?: "cause";
}

export interface KeptExit__Output {
  'wallMs': (string);
  'reason': (string);
  'ageMs': (string);
  'host': (string);
  'pid': (number);
  'version': (string);
  'planned': (boolean);
  'log': (string);
  'stack'?: (_keeper_v1_ProcessStack__Output | null);
  'omittedBefore': (number);
  'cause'?: (_keeper_v1_ProcessCause__Output | null);
  '_stack'?: "stack";
  '_cause'?: "cause";
}
