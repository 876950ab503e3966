// Original file: proto/keeper/v1/rollout.proto


export interface PauseRolloutRequest {
  'namespace'?: (string);
  'target'?: (string);
  'paused'?: (boolean);
  'author'?: (string);
  'reason'?: (string);
}

export interface PauseRolloutRequest__Output {
  'namespace': (string);
  'target': (string);
  'paused': (boolean);
  'author': (string);
  'reason': (string);
}
