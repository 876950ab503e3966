// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentJobRun {
  'path'?: (string);
  'generation'?: (number | string | Long);
}

export interface AgentJobRun__Output {
  'path': (string);
  'generation': (string);
}
