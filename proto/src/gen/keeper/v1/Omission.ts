// Original file: proto/keeper/v1/life.proto


export interface Omission {
  'instance'?: (string);
  'reason'?: (string);
}

export interface Omission__Output {
  'instance': (string);
  'reason': (string);
}
