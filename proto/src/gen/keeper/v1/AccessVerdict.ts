// Original file: proto/keeper/v1/access.proto


export interface AccessVerdict {
  'allowed'?: (boolean);
  'line'?: (number);
  'reason'?: (string);
}

export interface AccessVerdict__Output {
  'allowed': (boolean);
  'line': (number);
  'reason': (string);
}
