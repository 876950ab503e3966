// Original file: proto/keeper/v1/stacks.proto


export interface ExitsRequest {
  'namespace'?: (string);
  'target'?: (string);
  'orOld'?: (boolean);
}

export interface ExitsRequest__Output {
  'namespace': (string);
  'target': (string);
  'orOld': (boolean);
}
