// Original file: proto/keeper/v1/telemetry.proto


export interface SeriesRequest {
  'namespace'?: (string);
  'instance'?: (string);
}

export interface SeriesRequest__Output {
  'namespace': (string);
  'instance': (string);
}
