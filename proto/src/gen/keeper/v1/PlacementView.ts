// Original file: proto/keeper/v1/deploy.proto

import type { ExitView as _keeper_v1_ExitView, ExitView__Output as _keeper_v1_ExitView__Output } from '../../keeper/v1/ExitView.js';
import type { PlacementUsage as _keeper_v1_PlacementUsage, PlacementUsage__Output as _keeper_v1_PlacementUsage__Output } from '../../keeper/v1/PlacementUsage.js';
import type { Long } from '@grpc/proto-loader';

export interface PlacementView {
  'role'?: (string);
  'name'?: (string);
  'host'?: (string);
  'state'?: (string);
  'sinceMs'?: (number | string | Long);
  'reason'?: (string);
  'up'?: (boolean);
  'restartDue'?: (boolean);
  'pid'?: (number);
  'version'?: (string);
  'restarts'?: (number);
  'exits'?: (_keeper_v1_ExitView)[];
  'labels'?: ({[key: string]: string});
  'addresses'?: ({[key: string]: string});
  'usage'?: (_keeper_v1_PlacementUsage | null);
  'dataHost'?: (string);
}

export interface PlacementView__Output {
  'role': (string);
  'name': (string);
  'host': (string);
  'state': (string);
  'sinceMs': (string);
  'reason': (string);
  'up': (boolean);
  'restartDue': (boolean);
  'pid': (number);
  'version': (string);
  'restarts': (number);
  'exits': (_keeper_v1_ExitView__Output)[];
  'labels': ({[key: string]: string});
  'addresses': ({[key: string]: string});
  'usage': (_keeper_v1_PlacementUsage__Output | null);
  'dataHost': (string);
}
