// Original file: proto/keeper/v1/life.proto

import type { LifeState as _keeper_v1_LifeState, LifeState__Output as _keeper_v1_LifeState__Output } from '../../keeper/v1/LifeState.js';
import type { CommandInfo as _keeper_v1_CommandInfo, CommandInfo__Output as _keeper_v1_CommandInfo__Output } from '../../keeper/v1/CommandInfo.js';
import type { Long } from '@grpc/proto-loader';

export interface Life {
  'state'?: (_keeper_v1_LifeState);
  'epoch'?: (number | string | Long);
  'load'?: (number);
  'reason'?: (string);
  'needsSlot'?: (boolean);
  'commands'?: (_keeper_v1_CommandInfo)[];
  'sameCommands'?: (boolean);
  'errors'?: (number);
  'probeFault'?: (string);
  'probes'?: (number);
  'metadata'?: ({[key: string]: string});
  'weight'?: (number);
  '_weight'?: "weight";
}

export interface Life__Output {
  'state': (_keeper_v1_LifeState__Output);
  'epoch': (string);
  'load': (number);
  'reason': (string);
  'needsSlot': (boolean);
  'commands': (_keeper_v1_CommandInfo__Output)[];
  'sameCommands': (boolean);
  'errors': (number);
  'probeFault': (string);
  'probes': (number);
  'metadata': ({[key: string]: string});
  'weight'?: (number);
  '_weight'?: "weight";
}
