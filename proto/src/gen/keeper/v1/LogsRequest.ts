// Original file: proto/keeper/v1/deploy.proto


export interface LogsRequest {
  'namespace'?: (string);
  'target'?: (string);
  'lines'?: (number);
  'cursor'?: (string);
  'orOld'?: (boolean);
}

export interface LogsRequest__Output {
  'namespace': (string);
  'target': (string);
  'lines': (number);
  'cursor': (string);
  'orOld': (boolean);
}
