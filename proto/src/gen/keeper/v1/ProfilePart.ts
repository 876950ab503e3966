// Original file: proto/keeper/v1/calls.proto


export interface ProfilePart {
  'id'?: (string);
  'data'?: (Buffer | Uint8Array | string);
  'last'?: (boolean);
  'error'?: (string);
  'longPause'?: (boolean);
  'pauseMs'?: (number | string);
  '_error'?: "error";
}

export interface ProfilePart__Output {
  'id': (string);
  'data': (Buffer);
  'last': (boolean);
  'error'?: (string);
  'longPause': (boolean);
  'pauseMs': (number);
  '_error'?: "error";
}
