// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentHighMemory {
  'usedBytes'?: (number | string | Long);
  'limitBytes'?: (number | string | Long);
}

export interface AgentHighMemory__Output {
  'usedBytes': (string);
  'limitBytes': (string);
}
