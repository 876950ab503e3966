// Original file: proto/keeper/v1/rollout.proto


export interface TroubledProcess {
  'role'?: (string);
  'instance'?: (string);
  'condition'?: (string);
  'reason'?: (string);
}

export interface TroubledProcess__Output {
  'role': (string);
  'instance': (string);
  'condition': (string);
  'reason': (string);
}
