// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentLogLimits {
  'size'?: (number | string | Long);
  'keep'?: (number | string | Long);
  '_size'?: "size";
  '_keep'?: "keep";
}

export interface AgentLogLimits__Output {
  'size'?: (string);
  'keep'?: (string);
  '_size'?: "size";
  '_keep'?: "keep";
}
