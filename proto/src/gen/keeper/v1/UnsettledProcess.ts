// Original file: proto/keeper/v1/changes.proto


export interface UnsettledProcess {
  'role'?: (string);
  'instance'?: (string);
  'state'?: (string);
  'reason'?: (string);
  'wasSick'?: (boolean);
}

export interface UnsettledProcess__Output {
  'role': (string);
  'instance': (string);
  'state': (string);
  'reason': (string);
  'wasSick': (boolean);
}
