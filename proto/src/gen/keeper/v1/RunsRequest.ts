// Original file: proto/keeper/v1/deploy.proto


export interface RunsRequest {
  'namespace'?: (string);
  'target'?: (string);
  'limit'?: (number);
}

export interface RunsRequest__Output {
  'namespace': (string);
  'target': (string);
  'limit': (number);
}
