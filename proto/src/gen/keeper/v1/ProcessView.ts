// Original file: proto/keeper/v1/operations.proto

import type { LifeState as _keeper_v1_LifeState, LifeState__Output as _keeper_v1_LifeState__Output } from '../../keeper/v1/LifeState.js';
import type { Long } from '@grpc/proto-loader';

export interface ProcessView {
  'role'?: (string);
  'name'?: (string);
  'state'?: (_keeper_v1_LifeState);
  'away'?: (boolean);
  'load'?: (number);
  'slot'?: (number);
  'epoch'?: (number | string | Long);
  'reason'?: (string);
  'stoppedBy'?: (string);
  'stoppedMs'?: (number | string | Long);
  'host'?: (string);
  'pid'?: (number);
  'startedMs'?: (number | string | Long);
  'labels'?: ({[key: string]: string});
  'addresses'?: ({[key: string]: string});
  'metadata'?: ({[key: string]: string});
  'weight'?: (number);
  'unknown'?: (boolean);
  'awaitedKeepers'?: (string)[];
  '_weight'?: "weight";
}

export interface ProcessView__Output {
  'role': (string);
  'name': (string);
  'state': (_keeper_v1_LifeState__Output);
  'away': (boolean);
  'load': (number);
  'slot': (number);
  'epoch': (string);
  'reason': (string);
  'stoppedBy': (string);
  'stoppedMs': (string);
  'host': (string);
  'pid': (number);
  'startedMs': (string);
  'labels': ({[key: string]: string});
  'addresses': ({[key: string]: string});
  'metadata': ({[key: string]: string});
  'weight'?: (number);
  'unknown': (boolean);
  'awaitedKeepers': (string)[];
  '_weight'?: "weight";
}
