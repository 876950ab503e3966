// Original file: proto/keeper/v1/agent.proto


export interface AgentArtefact {
  'from'?: (string);
  'sha256'?: (string);
  'login'?: (string);
  '_sha256'?: "sha256";
  '_login'?: "login";
}

export interface AgentArtefact__Output {
  'from': (string);
  'sha256'?: (string);
  'login'?: (string);
  '_sha256'?: "sha256";
  '_login'?: "login";
}
