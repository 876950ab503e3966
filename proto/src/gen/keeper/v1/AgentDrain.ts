// Original file: proto/keeper/v1/agent.proto


export interface AgentDrain {
  'path'?: (string);
  'session'?: (string);
  'why'?: (string);
}

export interface AgentDrain__Output {
  'path': (string);
  'session': (string);
  'why': (string);
}
