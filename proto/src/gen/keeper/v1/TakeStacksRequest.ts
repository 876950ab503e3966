// Original file: proto/keeper/v1/stacks.proto


export interface TakeStacksRequest {
  'namespace'?: (string);
  'target'?: (string);
}

export interface TakeStacksRequest__Output {
  'namespace': (string);
  'target': (string);
}
