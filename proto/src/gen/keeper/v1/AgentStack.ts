// Original file: proto/keeper/v1/agent.proto


export interface AgentStack {
  'path'?: (string);
}

export interface AgentStack__Output {
  'path': (string);
}
