// Original file: proto/keeper/v1/deploy.proto


export interface ChangeHostRequest {
  'namespace'?: (string);
  'name'?: (string);
  'action'?: (string);
  'author'?: (string);
  'reason'?: (string);
}

export interface ChangeHostRequest__Output {
  'namespace': (string);
  'name': (string);
  'action': (string);
  'author': (string);
  'reason': (string);
}
