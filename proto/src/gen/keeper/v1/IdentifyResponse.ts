// Original file: proto/keeper/v1/admin.proto


export interface IdentifyResponse {
  'clusterId'?: (string);
  'isTokenUnknown'?: (boolean);
}

export interface IdentifyResponse__Output {
  'clusterId': (string);
  'isTokenUnknown': (boolean);
}
