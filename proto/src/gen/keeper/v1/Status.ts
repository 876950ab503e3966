// Original file: proto/keeper/v1/session.proto


export interface Status {
  'code'?: (string);
  'message'?: (string);
  'detailsJson'?: (string);
  'retryable'?: (boolean);
  'streamReplaced'?: (boolean);
}

export interface Status__Output {
  'code': (string);
  'message': (string);
  'detailsJson': (string);
  'retryable': (boolean);
  'streamReplaced': (boolean);
}
