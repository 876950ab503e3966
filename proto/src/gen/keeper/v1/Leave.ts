// Original file: proto/keeper/v1/session.proto


export interface Leave {
  'reason'?: (string);
  'exitCode'?: (number);
  '_exitCode'?: "exitCode";
}

export interface Leave__Output {
  'reason': (string);
  'exitCode'?: (number);
  '_exitCode'?: "exitCode";
}
