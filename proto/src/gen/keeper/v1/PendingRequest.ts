// Original file: proto/keeper/v1/control.proto


export interface PendingRequest {
  'namespace'?: (string);
  'id'?: (string);
  'orOld'?: (boolean);
  'wholeDiff'?: (boolean);
}

export interface PendingRequest__Output {
  'namespace': (string);
  'id': (string);
  'orOld': (boolean);
  'wholeDiff': (boolean);
}
