// Original file: proto/keeper/v1/deploy.proto

import type { AgentAnswer as _keeper_v1_AgentAnswer, AgentAnswer__Output as _keeper_v1_AgentAnswer__Output } from '../../keeper/v1/AgentAnswer.js';

export interface AgentAnswerRequest {
  'namespace'?: (string);
  'host'?: (string);
  'answer'?: (_keeper_v1_AgentAnswer | null);
}

export interface AgentAnswerRequest__Output {
  'namespace': (string);
  'host': (string);
  'answer': (_keeper_v1_AgentAnswer__Output | null);
}
