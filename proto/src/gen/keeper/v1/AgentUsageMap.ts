// Original file: proto/keeper/v1/agent.proto

import type { AgentUsage as _keeper_v1_AgentUsage, AgentUsage__Output as _keeper_v1_AgentUsage__Output } from '../../keeper/v1/AgentUsage.js';

export interface AgentUsageMap {
  'items'?: ({[key: string]: _keeper_v1_AgentUsage});
}

export interface AgentUsageMap__Output {
  'items': ({[key: string]: _keeper_v1_AgentUsage__Output});
}
