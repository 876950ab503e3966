// Original file: proto/keeper/v1/telemetry.proto


export interface KeptProfilesRequest {
  'namespace'?: (string);
  'target'?: (string);
  'allKinds'?: (boolean);
}

export interface KeptProfilesRequest__Output {
  'namespace': (string);
  'target': (string);
  'allKinds': (boolean);
}
