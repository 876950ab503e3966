// Original file: proto/keeper/v1/agent.proto

import type { AgentWantedArtefact as _keeper_v1_AgentWantedArtefact, AgentWantedArtefact__Output as _keeper_v1_AgentWantedArtefact__Output } from '../../keeper/v1/AgentWantedArtefact.js';

export interface AgentFetched {
  'artefact'?: (_keeper_v1_AgentWantedArtefact | null);
  'isForUser'?: (boolean);
  'isForRole'?: (boolean);
  'error'?: (string);
  '_isForUser'?: "isForUser";
  '_isForRole'?: "isForRole";
  '_error'?: "error";
}

export interface AgentFetched__Output {
  'artefact': (_keeper_v1_AgentWantedArtefact__Output | null);
  'isForUser'?: (boolean);
  'isForRole'?: (boolean);
  'error'?: (string);
  '_isForUser'?: "isForUser";
  '_isForRole'?: "isForRole";
  '_error'?: "error";
}
