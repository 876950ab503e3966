// Original file: proto/keeper/v1/deploy.proto


export interface LogsResponse {
  'text'?: (Buffer | Uint8Array | string);
  'cursor'?: (string);
  'more'?: (boolean);
}

export interface LogsResponse__Output {
  'text': (Buffer);
  'cursor': (string);
  'more': (boolean);
}
