// Original file: proto/keeper/v1/telemetry.proto


export interface ProcessProfile {
  'instance'?: (string);
  'profile'?: (Buffer | Uint8Array | string);
  'error'?: (string);
  'id'?: (string);
  'longPause'?: (boolean);
  'pprof'?: (Buffer | Uint8Array | string);
  'version'?: (string);
}

export interface ProcessProfile__Output {
  'instance': (string);
  'profile': (Buffer);
  'error': (string);
  'id': (string);
  'longPause': (boolean);
  'pprof': (Buffer);
  'version': (string);
}
