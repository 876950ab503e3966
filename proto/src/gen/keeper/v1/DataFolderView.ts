// Original file: proto/keeper/v1/deploy.proto


export interface DataFolderView {
  'role'?: (string);
  'name'?: (string);
  'host'?: (string);
  'state'?: (string);
  'hostState'?: (string);
}

export interface DataFolderView__Output {
  'role': (string);
  'name': (string);
  'host': (string);
  'state': (string);
  'hostState': (string);
}
