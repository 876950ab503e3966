// Original file: proto/keeper/v1/changes.proto


export interface EndWaveRequest {
  'namespace'?: (string);
  'changeSet'?: (string);
}

export interface EndWaveRequest__Output {
  'namespace': (string);
  'changeSet': (string);
}
