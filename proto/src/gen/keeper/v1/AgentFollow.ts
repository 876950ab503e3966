// Original file: proto/keeper/v1/agent.proto

import type { AgentOrder as _keeper_v1_AgentOrder, AgentOrder__Output as _keeper_v1_AgentOrder__Output } from '../../keeper/v1/AgentOrder.js';
import type { AgentJobRun as _keeper_v1_AgentJobRun, AgentJobRun__Output as _keeper_v1_AgentJobRun__Output } from '../../keeper/v1/AgentJobRun.js';

export interface AgentFollow {
  'follows'?: (_keeper_v1_AgentOrder)[];
  'features'?: (string)[];
  'runs'?: (_keeper_v1_AgentJobRun)[];
}

export interface AgentFollow__Output {
  'follows': (_keeper_v1_AgentOrder__Output)[];
  'features': (string)[];
  'runs': (_keeper_v1_AgentJobRun__Output)[];
}
