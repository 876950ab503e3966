// Original file: proto/keeper/v1/deploy.proto


export interface ChangeDataRequest {
  'namespace'?: (string);
  'name'?: (string);
  'action'?: (string);
  'host'?: (string);
  'empty'?: (boolean);
  'author'?: (string);
  'reason'?: (string);
  'dryRun'?: (boolean);
}

export interface ChangeDataRequest__Output {
  'namespace': (string);
  'name': (string);
  'action': (string);
  'host': (string);
  'empty': (boolean);
  'author': (string);
  'reason': (string);
  'dryRun': (boolean);
}
