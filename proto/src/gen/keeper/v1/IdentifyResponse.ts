// Original file: proto/keeper/v1/admin.proto


export interface IdentifyResponse {
  'clusterId'?: (string);
  'isTokenUnknown'?: (boolean);
  'endpoints'?: (string)[];
  'release'?: (string);
}

export interface IdentifyResponse__Output {
  'clusterId': (string);
  'isTokenUnknown': (boolean);
  'endpoints': (string)[];
  'release': (string);
}
