// Original file: proto/keeper/v1/rollout.proto


export interface WaitingChangeSet {
  'id'?: (string);
  'names'?: (string)[];
  'author'?: (string);
}

export interface WaitingChangeSet__Output {
  'id': (string);
  'names': (string)[];
  'author': (string);
}
