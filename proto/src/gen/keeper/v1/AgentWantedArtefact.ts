// Original file: proto/keeper/v1/agent.proto


export interface AgentWantedArtefact {
  'from'?: (string);
  'sha256'?: (string);
  'login'?: (string);
  'user'?: (string);
  'staysFile'?: (boolean);
  'role'?: (string);
  'version'?: (string);
  '_sha256'?: "sha256";
  '_login'?: "login";
  '_user'?: "user";
  '_staysFile'?: "staysFile";
  '_role'?: "role";
  '_version'?: "version";
}

export interface AgentWantedArtefact__Output {
  'from': (string);
  'sha256'?: (string);
  'login'?: (string);
  'user'?: (string);
  'staysFile'?: (boolean);
  'role'?: (string);
  'version'?: (string);
  '_sha256'?: "sha256";
  '_login'?: "login";
  '_user'?: "user";
  '_staysFile'?: "staysFile";
  '_role'?: "role";
  '_version'?: "version";
}
