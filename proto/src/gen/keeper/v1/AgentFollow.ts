// Original file: proto/keeper/v1/agent.proto

import type { AgentOrder as _keeper_v1_AgentOrder, AgentOrder__Output as _keeper_v1_AgentOrder__Output } from '../../keeper/v1/AgentOrder.js';

export interface AgentFollow {
  'follows'?: (_keeper_v1_AgentOrder)[];
  'features'?: (string)[];
}

export interface AgentFollow__Output {
  'follows': (_keeper_v1_AgentOrder__Output)[];
  'features': (string)[];
}
