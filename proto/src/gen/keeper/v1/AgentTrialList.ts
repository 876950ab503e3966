// Original file: proto/keeper/v1/agent.proto

import type { AgentTrial as _keeper_v1_AgentTrial, AgentTrial__Output as _keeper_v1_AgentTrial__Output } from '../../keeper/v1/AgentTrial.js';

export interface AgentTrialList {
  'items'?: (_keeper_v1_AgentTrial)[];
}

export interface AgentTrialList__Output {
  'items': (_keeper_v1_AgentTrial__Output)[];
}
