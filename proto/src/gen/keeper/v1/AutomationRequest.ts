// Original file: proto/keeper/v1/operations.proto


export interface AutomationRequest {
  'namespace'?: (string);
  'orOld'?: (boolean);
}

export interface AutomationRequest__Output {
  'namespace': (string);
  'orOld': (boolean);
}
