// Original file: proto/keeper/v1/agent.proto


export interface AgentSecrets {
  'path'?: (string);
  'values'?: (string)[];
}

export interface AgentSecrets__Output {
  'path': (string);
  'values': (string)[];
}
