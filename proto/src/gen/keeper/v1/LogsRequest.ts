// Original file: proto/keeper/v1/deploy.proto


export interface LogsRequest {
  'namespace'?: (string);
  'target'?: (string);
  'lines'?: (number);
  'cursor'?: (string);
}

export interface LogsRequest__Output {
  'namespace': (string);
  'target': (string);
  'lines': (number);
  'cursor': (string);
}
