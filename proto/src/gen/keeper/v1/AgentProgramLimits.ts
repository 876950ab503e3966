// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentProgramLimits {
  'memory'?: (number | string | Long);
  'openFiles'?: (number | string | Long);
  '_memory'?: "memory";
  '_openFiles'?: "openFiles";
}

export interface AgentProgramLimits__Output {
  'memory'?: (string);
  'openFiles'?: (string);
  '_memory'?: "memory";
  '_openFiles'?: "openFiles";
}
