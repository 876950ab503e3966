// Original file: proto/keeper/v1/agent.proto

import type { AgentBinding as _keeper_v1_AgentBinding, AgentBinding__Output as _keeper_v1_AgentBinding__Output } from '../../keeper/v1/AgentBinding.js';

export interface AgentBindingList {
  'items'?: (_keeper_v1_AgentBinding)[];
}

export interface AgentBindingList__Output {
  'items': (_keeper_v1_AgentBinding__Output)[];
}
