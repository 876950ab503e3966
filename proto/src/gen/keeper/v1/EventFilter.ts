// Original file: proto/keeper/v1/calls.proto


export interface EventFilter {
  'kind'?: (string);
  'role'?: (string);
  '_role'?: "role";
}

export interface EventFilter__Output {
  'kind': (string);
  'role'?: (string);
  '_role'?: "role";
}
