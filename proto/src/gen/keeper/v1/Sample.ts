// Original file: proto/keeper/v1/session.proto

import type { Long } from '@grpc/proto-loader';

export interface Sample {
  'cpu'?: (number);
  'rssBytes'?: (number | string | Long);
  'lagUs'?: (number);
  'metrics'?: (Buffer | Uint8Array | string);
  'stallUs'?: (number);
  'stallAgoMs'?: (number);
}

export interface Sample__Output {
  'cpu': (number);
  'rssBytes': (string);
  'lagUs': (number);
  'metrics': (Buffer);
  'stallUs': (number);
  'stallAgoMs': (number);
}
