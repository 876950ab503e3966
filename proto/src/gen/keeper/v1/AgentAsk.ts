// Original file: proto/keeper/v1/agent.proto

import type { AgentQuestion as _keeper_v1_AgentQuestion, AgentQuestion__Output as _keeper_v1_AgentQuestion__Output } from '../../keeper/v1/AgentQuestion.js';

export interface AgentAsk {
  'id'?: (string);
  'question'?: (_keeper_v1_AgentQuestion | null);
}

export interface AgentAsk__Output {
  'id': (string);
  'question': (_keeper_v1_AgentQuestion__Output | null);
}
