// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentUsage {
  'cores'?: (number | string);
  'rssBytes'?: (number | string | Long);
  'descriptors'?: (number);
}

export interface AgentUsage__Output {
  'cores': (number);
  'rssBytes': (string);
  'descriptors': (number);
}
