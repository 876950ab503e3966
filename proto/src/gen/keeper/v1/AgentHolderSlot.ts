// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentHolderSlot {
  'number'?: (number);
  'epoch'?: (number | string | Long);
  'of'?: (number);
  'incarnation'?: (string);
}

export interface AgentHolderSlot__Output {
  'number': (number);
  'epoch': (string);
  'of': (number);
  'incarnation': (string);
}
