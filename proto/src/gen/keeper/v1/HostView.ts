// Original file: proto/keeper/v1/deploy.proto

import type { Long } from '@grpc/proto-loader';

export interface HostView {
  'name'?: (string);
  'state'?: (string);
  'sinceMs'?: (number | string | Long);
  'labels'?: ({[key: string]: string});
  'processes'?: (number);
  'up'?: (number);
  'drainedBy'?: (string);
  'drainedMs'?: (number | string | Long);
  'drainedReason'?: (string);
  'users'?: (string)[];
  'folders'?: (string)[];
  'memoryBytes'?: (number | string | Long);
  'version'?: (string);
  'stopped'?: (number);
}

export interface HostView__Output {
  'name': (string);
  'state': (string);
  'sinceMs': (string);
  'labels': ({[key: string]: string});
  'processes': (number);
  'up': (number);
  'drainedBy': (string);
  'drainedMs': (string);
  'drainedReason': (string);
  'users': (string)[];
  'folders': (string)[];
  'memoryBytes': (string);
  'version': (string);
  'stopped': (number);
}
