// Original file: proto/keeper/v1/agent.proto


export interface AgentLogin {
  'from'?: (string);
  'login'?: (string);
  '_login'?: "login";
}

export interface AgentLogin__Output {
  'from': (string);
  'login'?: (string);
  '_login'?: "login";
}
