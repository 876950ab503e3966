// Original file: proto/keeper/v1/changes.proto


export interface UnbridgedNode {
  'name'?: (string);
  'path'?: (string);
  'reason'?: (string);
  'failed'?: (boolean);
}

export interface UnbridgedNode__Output {
  'name': (string);
  'path': (string);
  'reason': (string);
  'failed': (boolean);
}
