// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentSlotHeir {
  'epoch'?: (number | string | Long);
  'session'?: (string);
}

export interface AgentSlotHeir__Output {
  'epoch': (string);
  'session': (string);
}
