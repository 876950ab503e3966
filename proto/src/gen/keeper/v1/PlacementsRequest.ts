// Original file: proto/keeper/v1/deploy.proto


export interface PlacementsRequest {
  'namespace'?: (string);
  'target'?: (string);
  'withUsage'?: (boolean);
  'after'?: (string);
}

export interface PlacementsRequest__Output {
  'namespace': (string);
  'target': (string);
  'withUsage': (boolean);
  'after': (string);
}
