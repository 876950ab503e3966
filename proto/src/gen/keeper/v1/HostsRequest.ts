// Original file: proto/keeper/v1/deploy.proto


export interface HostsRequest {
  'namespace'?: (string);
  'orOld'?: (boolean);
}

export interface HostsRequest__Output {
  'namespace': (string);
  'orOld': (boolean);
}
