// Original file: proto/keeper/v1/deploy.proto


export interface ChangeDataResponse {
  'path'?: (string);
  'from'?: (string);
  'to'?: (string);
  'hasRefused'?: (boolean);
}

export interface ChangeDataResponse__Output {
  'path': (string);
  'from': (string);
  'to': (string);
  'hasRefused': (boolean);
}
