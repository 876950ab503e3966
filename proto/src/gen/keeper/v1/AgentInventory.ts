// Original file: proto/keeper/v1/agent.proto

import type { AgentWantedArtefact as _keeper_v1_AgentWantedArtefact, AgentWantedArtefact__Output as _keeper_v1_AgentWantedArtefact__Output } from '../../keeper/v1/AgentWantedArtefact.js';
import type { AgentTrialList as _keeper_v1_AgentTrialList, AgentTrialList__Output as _keeper_v1_AgentTrialList__Output } from '../../keeper/v1/AgentTrialList.js';

export interface AgentInventory {
  'paths'?: (string)[];
  'roles'?: (string)[];
  'fetch'?: (_keeper_v1_AgentWantedArtefact)[];
  'trials'?: (_keeper_v1_AgentTrialList | null);
  '_trials'?: "trials";
}

export interface AgentInventory__Output {
  'paths': (string)[];
  'roles': (string)[];
  'fetch': (_keeper_v1_AgentWantedArtefact__Output)[];
  'trials'?: (_keeper_v1_AgentTrialList__Output | null);
  '_trials'?: "trials";
}
