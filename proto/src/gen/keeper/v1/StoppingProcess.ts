// Original file: proto/keeper/v1/operations.proto


export interface StoppingProcess {
  'role'?: (string);
  'name'?: (string);
  'state'?: (string);
  'reason'?: (string);
}

export interface StoppingProcess__Output {
  'role': (string);
  'name': (string);
  'state': (string);
  'reason': (string);
}
