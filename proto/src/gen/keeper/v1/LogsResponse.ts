// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface LogsResponse {
  'text'?: (Buffer | Uint8Array | string);
  'cursor'?: (string);
  'more'?: (boolean);
  'oldSinceMs'?: (number | string | Long);
}

export interface LogsResponse__Output {
  'text': (Buffer);
  'cursor': (string);
  'more': (boolean);
  'oldSinceMs': (string);
}
