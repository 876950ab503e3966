// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentExit {
  'wallMs'?: (number | string | Long);
  'reason'?: (string);
  'ageMs'?: (number | string | Long);
  '_ageMs'?: "ageMs";
}

export interface AgentExit__Output {
  'wallMs': (string);
  'reason': (string);
  'ageMs'?: (string);
  '_ageMs'?: "ageMs";
}
