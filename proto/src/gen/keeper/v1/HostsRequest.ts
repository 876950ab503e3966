// Original file: proto/keeper/v1/deploy.proto


export interface HostsRequest {
  'namespace'?: (string);
}

export interface HostsRequest__Output {
  'namespace': (string);
}
