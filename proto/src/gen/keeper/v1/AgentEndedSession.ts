// Original file: proto/keeper/v1/agent.proto


export interface AgentEndedSession {
  'session'?: (string);
  'wasAsked'?: (boolean);
  'reason'?: (string);
}

export interface AgentEndedSession__Output {
  'session': (string);
  'wasAsked': (boolean);
  'reason': (string);
}
