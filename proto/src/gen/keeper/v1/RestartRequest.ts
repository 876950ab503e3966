// Original file: proto/keeper/v1/deploy.proto


export interface RestartRequest {
  'namespace'?: (string);
  'target'?: (string);
  'author'?: (string);
  'reason'?: (string);
  'dryRun'?: (boolean);
  'watchMs'?: (number);
}

export interface RestartRequest__Output {
  'namespace': (string);
  'target': (string);
  'author': (string);
  'reason': (string);
  'dryRun': (boolean);
  'watchMs': (number);
}
