// Original file: proto/keeper/v1/agent.proto


export interface AgentPathList {
  'items'?: (string)[];
}

export interface AgentPathList__Output {
  'items': (string)[];
}
