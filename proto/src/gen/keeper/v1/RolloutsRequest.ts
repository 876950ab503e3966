// Original file: proto/keeper/v1/rollout.proto


export interface RolloutsRequest {
  'namespace'?: (string);
  'target'?: (string);
  'withWatches'?: (boolean);
  'orOld'?: (boolean);
}

export interface RolloutsRequest__Output {
  'namespace': (string);
  'target': (string);
  'withWatches': (boolean);
  'orOld': (boolean);
}
