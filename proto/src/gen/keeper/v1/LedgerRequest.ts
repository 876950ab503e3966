// Original file: proto/keeper/v1/admin.proto


export interface LedgerRequest {
  'name'?: (string);
  'namespace'?: (string);
  'orOld'?: (boolean);
  'withLost'?: (boolean);
}

export interface LedgerRequest__Output {
  'name': (string);
  'namespace': (string);
  'orOld': (boolean);
  'withLost': (boolean);
}
