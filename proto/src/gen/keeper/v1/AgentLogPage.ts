// Original file: proto/keeper/v1/agent.proto


export interface AgentLogPage {
  'text'?: (Buffer | Uint8Array | string);
  'cursor'?: (string);
  'more'?: (boolean);
}

export interface AgentLogPage__Output {
  'text': (Buffer);
  'cursor': (string);
  'more': (boolean);
}
