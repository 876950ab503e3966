// Original file: proto/keeper/v1/calls.proto

import type { LifeState as _keeper_v1_LifeState, LifeState__Output as _keeper_v1_LifeState__Output } from '../../keeper/v1/LifeState.js';
import type { HeldSlot as _keeper_v1_HeldSlot, HeldSlot__Output as _keeper_v1_HeldSlot__Output } from '../../keeper/v1/HeldSlot.js';

export interface ChosenInstance {
  'name'?: (string);
  'role'?: (string);
  'state'?: (_keeper_v1_LifeState);
  'labels'?: ({[key: string]: string});
  'addresses'?: ({[key: string]: string});
  'load'?: (number | string);
  'slot'?: (_keeper_v1_HeldSlot | null);
  'metadata'?: ({[key: string]: string});
  'weight'?: (number);
  'unknown'?: (boolean);
  '_slot'?: "slot";
  '_weight'?: "weight";
  '_unknown'?: "unknown";
}

export interface ChosenInstance__Output {
  'name': (string);
  'role': (string);
  'state': (_keeper_v1_LifeState__Output);
  'labels': ({[key: string]: string});
  'addresses': ({[key: string]: string});
  'load': (number);
  'slot'?: (_keeper_v1_HeldSlot__Output | null);
  'metadata': ({[key: string]: string});
  'weight'?: (number);
  'unknown'?: (boolean);
  '_slot'?: "slot";
  '_weight'?: "weight";
  '_unknown'?: "unknown";
}
