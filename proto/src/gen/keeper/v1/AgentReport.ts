// Original file: proto/keeper/v1/agent.proto

import type { AgentRun as _keeper_v1_AgentRun, AgentRun__Output as _keeper_v1_AgentRun__Output } from '../../keeper/v1/AgentRun.js';
import type { AgentFetched as _keeper_v1_AgentFetched, AgentFetched__Output as _keeper_v1_AgentFetched__Output } from '../../keeper/v1/AgentFetched.js';
import type { AgentAbility as _keeper_v1_AgentAbility, AgentAbility__Output as _keeper_v1_AgentAbility__Output } from '../../keeper/v1/AgentAbility.js';
import type { AgentTrialResult as _keeper_v1_AgentTrialResult, AgentTrialResult__Output as _keeper_v1_AgentTrialResult__Output } from '../../keeper/v1/AgentTrialResult.js';

export interface AgentReport {
  'runs'?: (_keeper_v1_AgentRun)[];
  'fetched'?: (_keeper_v1_AgentFetched)[];
  'ability'?: (_keeper_v1_AgentAbility | null);
  'trials'?: (_keeper_v1_AgentTrialResult)[];
  '_ability'?: "ability";
}

export interface AgentReport__Output {
  'runs': (_keeper_v1_AgentRun__Output)[];
  'fetched': (_keeper_v1_AgentFetched__Output)[];
  'ability'?: (_keeper_v1_AgentAbility__Output | null);
  'trials': (_keeper_v1_AgentTrialResult__Output)[];
  '_ability'?: "ability";
}
