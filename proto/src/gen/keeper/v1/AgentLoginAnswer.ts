// Original file: proto/keeper/v1/agent.proto


export interface AgentLoginAnswer {
  'login'?: (string);
  'error'?: (string);
  'kind'?: "login"|"error";
}

export interface AgentLoginAnswer__Output {
  'login'?: (string);
  'error'?: (string);
  'kind'?: "login"|"error";
}
