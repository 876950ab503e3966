// Original file: proto/keeper/v1/deploy.proto


export interface DataFoldersRequest {
  'namespace'?: (string);
  'after'?: (string);
}

export interface DataFoldersRequest__Output {
  'namespace': (string);
  'after': (string);
}
