// Original file: proto/keeper/v1/session.proto


export interface Queued {
  'ahead'?: (number);
  'nextWithinMs'?: (number);
}

export interface Queued__Output {
  'ahead': (number);
  'nextWithinMs': (number);
}
