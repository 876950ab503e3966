// Original file: proto/keeper/v1/access.proto


export interface CheckAccessRequest {
  'who'?: (string);
  'action'?: (string);
  'name'?: (string);
}

export interface CheckAccessRequest__Output {
  'who': (string);
  'action': (string);
  'name': (string);
}
