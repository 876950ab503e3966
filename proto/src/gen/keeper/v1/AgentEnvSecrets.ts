// Original file: proto/keeper/v1/agent.proto


export interface AgentEnvSecrets {
  'version'?: (string);
  'values'?: ({[key: string]: string});
  'error'?: (string);
  '_error'?: "error";
}

export interface AgentEnvSecrets__Output {
  'version': (string);
  'values': ({[key: string]: string});
  'error'?: (string);
  '_error'?: "error";
}
