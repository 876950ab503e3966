// Original file: proto/keeper/v1/telemetry.proto


export interface KeptProfilesRequest {
  'namespace'?: (string);
  'target'?: (string);
}

export interface KeptProfilesRequest__Output {
  'namespace': (string);
  'target': (string);
}
