// Original file: proto/keeper/v1/deploy.proto


export interface AgentQuestionsRequest {
  'namespace'?: (string);
  'host'?: (string);
}

export interface AgentQuestionsRequest__Output {
  'namespace': (string);
  'host': (string);
}
