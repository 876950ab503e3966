// Original file: proto/keeper/v1/session.proto

import type { Long } from '@grpc/proto-loader';

export interface HeartbeatReply {
  'sequence'?: (number | string | Long);
  'ttlMs'?: (number);
  'heartbeatIntervalMs'?: (number);
  'reconnectDelayMs'?: (number);
  'leaderlessMs'?: (number);
  'confirmed'?: (number | string | Long);
  'trouble'?: (string);
}

export interface HeartbeatReply__Output {
  'sequence': (string);
  'ttlMs': (number);
  'heartbeatIntervalMs': (number);
  'reconnectDelayMs': (number);
  'leaderlessMs': (number);
  'confirmed': (string);
  'trouble': (string);
}
