// Original file: proto/keeper/v1/agent.proto

import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';

export interface AgentEndedSession {
  'session'?: (string);
  'wasAsked'?: (boolean);
  'reason'?: (string);
  'cause'?: (_keeper_v1_ProcessCause | null);
  '_cause'?: "cause";
}

export interface AgentEndedSession__Output {
  'session': (string);
  'wasAsked': (boolean);
  'reason': (string);
  'cause'?: (_keeper_v1_ProcessCause__Output | null);
  '_cause'?: "cause";
}
