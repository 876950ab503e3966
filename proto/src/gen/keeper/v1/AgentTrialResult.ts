// Original file: proto/keeper/v1/agent.proto


export interface AgentTrialResult {
  'id'?: (string);
  'fault'?: (string);
  'commandFault'?: (string);
  'taken'?: (number)[];
  '_fault'?: "fault";
  '_commandFault'?: "commandFault";
}

export interface AgentTrialResult__Output {
  'id': (string);
  'fault'?: (string);
  'commandFault'?: (string);
  'taken': (number)[];
  '_fault'?: "fault";
  '_commandFault'?: "commandFault";
}
