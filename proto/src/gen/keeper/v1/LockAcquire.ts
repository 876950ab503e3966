// Original file: proto/keeper/v1/calls.proto


export interface LockAcquire {
  'name'?: (string);
}

export interface LockAcquire__Output {
  'name': (string);
}
