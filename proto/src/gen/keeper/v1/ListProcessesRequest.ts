// Original file: proto/keeper/v1/operations.proto


export interface ListProcessesRequest {
  'namespace'?: (string);
  'target'?: (string);
  'orOld'?: (boolean);
  'sessionsOnly'?: (boolean);
  'withAgentUsage'?: (boolean);
  'withReaders'?: (boolean);
  'withoutSession'?: (boolean);
}

export interface ListProcessesRequest__Output {
  'namespace': (string);
  'target': (string);
  'orOld': (boolean);
  'sessionsOnly': (boolean);
  'withAgentUsage': (boolean);
  'withReaders': (boolean);
  'withoutSession': (boolean);
}
