// Original file: proto/keeper/v1/life.proto

import type { LifeState as _keeper_v1_LifeState, LifeState__Output as _keeper_v1_LifeState__Output } from '../../keeper/v1/LifeState.js';
import type { Long } from '@grpc/proto-loader';

export interface Peer {
  'number'?: (number);
  'name'?: (string);
  'labels'?: ({[key: string]: string});
  'addresses'?: ({[key: string]: string});
  'state'?: (_keeper_v1_LifeState);
  'away'?: (boolean);
  'load'?: (number);
  'slot'?: (number);
  'epoch'?: (number | string | Long);
  'fields'?: (number);
  'firstAddress'?: (string);
  'metadata'?: ({[key: string]: string});
  'weight'?: (number);
  'unknown'?: (boolean);
  '_weight'?: "weight";
}

export interface Peer__Output {
  'number': (number);
  'name': (string);
  'labels': ({[key: string]: string});
  'addresses': ({[key: string]: string});
  'state': (_keeper_v1_LifeState__Output);
  'away': (boolean);
  'load': (number);
  'slot': (number);
  'epoch': (string);
  'fields': (number);
  'firstAddress': (string);
  'metadata': ({[key: string]: string});
  'weight'?: (number);
  'unknown': (boolean);
  '_weight'?: "weight";
}
