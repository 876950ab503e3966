// Original file: proto/keeper/v1/rollout.proto


export interface CanaryProfiles {
  'changed'?: (string);
  'unchanged'?: (string);
  'id'?: (string);
  'error'?: (string);
  'name'?: (string);
  'place'?: (string);
  'cost'?: (number | string);
  'costWithout'?: (number | string);
}

export interface CanaryProfiles__Output {
  'changed': (string);
  'unchanged': (string);
  'id': (string);
  'error': (string);
  'name': (string);
  'place': (string);
  'cost': (number);
  'costWithout': (number);
}
