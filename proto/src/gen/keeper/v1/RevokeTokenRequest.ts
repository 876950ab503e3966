// Original file: proto/keeper/v1/access.proto


export interface RevokeTokenRequest {
  'name'?: (string);
  'author'?: (string);
  'names'?: (string)[];
}

export interface RevokeTokenRequest__Output {
  'name': (string);
  'author': (string);
  'names': (string)[];
}
