// Original file: proto/keeper/v1/rollout.proto


export interface PlannedWatch {
  'watchMs'?: (number);
  'goesBack'?: (boolean);
}

export interface PlannedWatch__Output {
  'watchMs': (number);
  'goesBack': (boolean);
}
