// Original file: proto/keeper/v1/agent.proto

import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { Long } from '@grpc/proto-loader';

export interface AgentExit {
  'wallMs'?: (number | string | Long);
  'reason'?: (string);
  'ageMs'?: (number | string | Long);
  'cause'?: (_keeper_v1_ProcessCause | null);
  '_ageMs'?: "ageMs";
  '_cause'?: "cause";
}

export interface AgentExit__Output {
  'wallMs': (string);
  'reason': (string);
  'ageMs'?: (string);
  'cause'?: (_keeper_v1_ProcessCause__Output | null);
  '_ageMs'?: "ageMs";
  '_cause'?: "cause";
}
