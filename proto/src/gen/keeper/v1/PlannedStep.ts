// Original file: proto/keeper/v1/rollout.proto


export interface PlannedStep {
  'instances'?: (string)[];
}

export interface PlannedStep__Output {
  'instances': (string)[];
}
