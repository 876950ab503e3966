// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentUsage {
  'cores'?: (number | string);
  'rssBytes'?: (number | string | Long);
  'descriptors'?: (number);
  'isSuspended'?: (boolean);
  '_isSuspended'?: "isSuspended";
}

export interface AgentUsage__Output {
  'cores': (number);
  'rssBytes': (string);
  'descriptors': (number);
  'isSuspended'?: (boolean);
  '_isSuspended'?: "isSuspended";
}
