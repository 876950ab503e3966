// Original file: proto/keeper/v1/agent.proto

import type { AgentProgram as _keeper_v1_AgentProgram, AgentProgram__Output as _keeper_v1_AgentProgram__Output } from '../../keeper/v1/AgentProgram.js';

export interface AgentTrial {
  'id'?: (string);
  'program'?: (_keeper_v1_AgentProgram | null);
}

export interface AgentTrial__Output {
  'id': (string);
  'program': (_keeper_v1_AgentProgram__Output | null);
}
